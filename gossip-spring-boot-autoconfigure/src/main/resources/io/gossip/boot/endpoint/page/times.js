// Draws the time line: a lane for each process of a small cluster, else for each zone.

import { svg, symbol } from './dom.js';
import { byName, startOf } from './model.js';
import { entries, grouped } from './story.js';
import { fit, widthOf } from './text.js';
import { digits, span } from './words.js';

const STEPS_SECONDS = [15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 14400, 21600];

const MAX_LANES = 6;

const LANE = 26;

const STATE_AFTER = { Joined: 'alive', Recovered: 'alive', Suspected: 'suspect', Failed: 'failed', Left: 'left' };

const DAY_MILLIS = 86_400_000;

/** Returns the distance of the ticks. The time line reaches back to each failure, and else to the first long silence. */
function stepMillis(ages, failures) {
	const silence = ages.findIndex((age, i) => age > 8 * Math.max(45_000, ages[i - 1] ?? 0));
	const reach = 1.05 * Math.max(45_000, ...ages.slice(0, silence < 0 ? ages.length : silence),
		...failures.map(({ sinceMillis }) => sinceMillis ?? 0));
	return STEPS_SECONDS.map((step) => 1000 * step).find((step) => 4 * step >= reach) ?? DAY_MILLIS * Math.ceil(reach / 4 / DAY_MILLIS);
}

/** Returns an event for each failure that the headline mentions, newest first, also if the node has not kept the event. */
function failureEvents({ failures, events, now }) {
	return [...failures].sort((a, b) => a.sinceMillis - b.sinceMillis).map(({ id, name, zone, sinceMillis }) => {
		const last = events.find((event) => event.id === id && ['Joined', 'Failed'].includes(event.kind));
		return last?.kind === 'Failed' ? last : { kind: 'Failed', id, member: name, zone, time: new Date(now - (sinceMillis ?? 0)).toISOString() };
	});
}

/** Returns the time line as a picture of the given width. */
export function times(cluster, width, isSmall, most = MAX_LANES) {
	const failed = failureEvents(cluster);
	const events = [...new Set([...cluster.events, ...failed])].sort((a, b) => Date.parse(b.time) - Date.parse(a.time));
	const all = entries(events).filter(({ kind }) => kind !== 'found')
		.map((entry) => ({ ...entry, age: cluster.now - entry.at }));
	const step = stepMillis(all.map(({ age }) => age), cluster.failures);
	const shown = all.filter(({ age }) => age <= 4 * step);
	const zoneOf = (event) => (event.kind.startsWith('Zone') ? event.change : event.zone ?? cluster.named.get(event.member)?.zone ?? '');
	const failuresFirst = [...failed, ...[...shown.filter(({ kind }) => kind === 'Failed'), ...shown].map(({ event }) => event)];
	const zones = [...new Set([...cluster.zones.map(({ name }) => name), ...failuresFirst.map(zoneOf)])].sort(byName);
	const lanes = isSmall ? busiest(processes(cluster, shown), 'id', failuresFirst.map(({ id }) => id), most)
		: busiest(zones.map((name) => ({ name })), 'name', failuresFirst.map(zoneOf), most);
	// If the names would leave too little room, they are shortened, or on a phone each stands above its lane.
	const names = Math.max(130, ...lanes.map(({ name }) => widthOf(name) + 12));
	const [left, above] = names > width * 0.4 && width < 600 ? [26, 16] : [Math.min(names, width * 0.4), 0];
	const x = (age) => left + (width - left - 14) * Math.max(0, 1 - age / (4 * step));
	const height = lanes.length * (LANE + above) + 26;
	return svg('svg', { width, height, viewBox: `0 0 ${width} ${height}`, role: 'img',
		'aria-label': `Events of the last ${span(4 * step)}` },
	[0, 1, 2, 3, 4].map((i) => [
		svg('path', { class: 'grid', d: `M${x(i * step)} 0V${height - 22}` }),
		svg('text', { class: 'dim', x: x(i * step), y: height - 6, 'text-anchor': i ? 'middle' : 'end' },
			i ? `−${span(i * step)}` : cluster.isStale ? 'then' : 'now')
	]),
	lanes.map((lane, i) => {
		const y = (i + 1) * (LANE + above) - LANE / 2;
		return [svg('text', { x: 0, y: y + 4 - above }, fit(lane.name || 'no zone', above ? width : left - 10)), isSmall
			? life({ ...cluster, events }, lane, x, y) : marks(shown.filter(({ event }) => zoneOf(event) === lane.name), x, y)];
	}));
}

/** Returns the zones or processes that come first among the subjects of events. If there is room, others follow. */
function busiest(lanes, key, subjects, most) {
	const rank = (lane) => (subjects.includes(lane[key]) ? subjects.indexOf(lane[key]) : subjects.length);
	const chosen = [...lanes].sort((a, b) => rank(a) - rank(b)).slice(0, most);
	return lanes.filter((lane) => chosen.includes(lane));
}

/** Returns all processes of a tiny cluster, else those with an event, else this node. The view may no longer have them. */
function processes({ members }, shown) {
	const withEvents = new Map(shown.map(({ event: { id, member } }) => [id, { id, name: member }]));
	const all = new Map([...withEvents, ...members.map((member) => [member.id, member])]);
	const found = [...all.values()].filter(({ id }) => members.length < MAX_LANES || withEvents.has(id));
	return found.length ? found.sort((a, b) => byName(a.name, b.name)) : members.filter((member) => member.isSelf);
}

/** Draws the states in which this node has seen a process: a bar for each, and a symbol at each change. */
function life({ events, now, self }, process, x, y) {
	const own = events.filter((event) => event.id === process.id && STATE_AFTER[event.kind]).reverse();
	// Without its join, which may be forgotten, the lane begins when both this node and the process were running.
	let state = { Joined: 'left', Recovered: 'suspect' }[own[0]?.kind] ?? 'alive';
	let from = x(own.length ? now - Math.max(startOf(self) || 0, startOf(process) || 0) : process.sinceMillis ?? Infinity);
	const bar = (to) => to > from && svg('path', { class: `life ${state}`, d: `M${from} ${y}H${to}` });
	const bars = [];
	const symbols = [];
	for (const event of own) {
		const at = x(now - Date.parse(event.time));
		bars.push(bar(at));
		from = at;
		const isNews = event.change !== 'found' || state === 'failed';
		state = STATE_AFTER[event.kind];
		if (at > x(Infinity) && isNews) {
			symbols.push(symbol(state === 'alive' ? 'joined' : state, 15, at, y));
		}
	}
	state = process.state?.toLowerCase() ?? state;
	return [bar(x(0)), bars, symbols];
}

/** Draws what happened in a zone, failures on top. Equal symbols at one place become one with their number. */
function marks(shown, x, y) {
	const groups = grouped(shown, ([first], { symbol: name, age }) => first.symbol === name && x(first.age) - x(age) < 16);
	const layer = (group) => (group[0].symbol === 'failed' ? 1 : 0);
	groups.sort((a, b) => layer(a) - layer(b));
	return [svg('path', { class: 'grid', d: `M${x(Infinity)} ${y}H${x(0)}` }), groups.map((group) => {
		const at = x(group[0].age);
		return [symbol(group[0].symbol, 15, at, y),
			group.length > 1 && svg('text', { class: 'count', x: at - 10, y: y + 4 }, digits(group.length))];
	})];
}
