// Reads the answer of the endpoint: which members there are, and what is wrong.

import { ago, count, digits, duration, list } from './words.js';

/** The words for the states, worst first. */
export const STATES = { SUSPECT: 'suspected', FAILED: 'failed', LEFT: 'left', ALIVE: 'alive' };

/** After ten minutes, a failure is no headline any more, and a member that left is no longer on the map. */
const RECENT_MILLIS = 600_000;

/** The words of a search: key="whole value", key=beginning, or any text. */
const WORDS = /([^\s=]+)=(?:("(?:\\.|[^"\\])*")|(\S*))|\S+/g;

/** Compares texts, and numbers in them by their value. */
export const byName = new Intl.Collator('en', { numeric: true }).compare;

/** Returns the cluster as the node sees it, from the JSON of the endpoint. */
export function read(answer) {
	const now = Date.parse(answer.time);
	const heard = new Map(answer.views.flatMap((view, i) => Object.entries(view.heardMillisAgo)
		.map(([name, millis]) => [name, { millis, view: view.viewHash, isOther: i > 0 }])));
	const unreachable = answer.zones.filter((zone) => !zone.reachable).map((zone) => zone.name);
	const all = answer.members.map((member) => ({
		...member,
		isSelf: member.id === answer.node.id,
		isCut: unreachable.includes(member.zone),
		sinceMillis: member.since && now - Date.parse(member.since),
		heard: heard.get(member.name),
		accusers: member.accusers ?? []
	})).sort((a, b) => byName(a.name, b.name));
	const members = all.filter((member) => member.state !== 'LEFT' || isRecent(member));
	const zones = new Map(answer.zones.map((zone) => [zone.name, { ...zone, members: [] }]));
	members.forEach((member) => zones.get(member.zone)?.members.push(member));
	const cluster = { ...answer, now, members, heard, named: new Map(all.map((member) => [member.name, member])),
		zones: [...zones.values()].filter((zone) => zone.members.length).sort((a, b) => byName(a.name, b.name)) };
	const found = [...facts(cluster)];
	return { ...cluster, facts: found.length ? found : [allIsWell(cluster)] };
}

const isRecent = ({ sinceMillis }) => !(sinceMillis > RECENT_MILLIS);

/** Returns the name of a member's service, or an empty text. */
export const serviceOf = ({ metadata }) => metadata['gossip.service'] ?? '';

/** Returns whether a member has all words of a search: in its name, zone, state, address or metadata. */
export function matches(member, query) {
	const { name, zone, state, address, id, metadata } = member;
	return [...query.toLowerCase().matchAll(WORDS)].every(([word, key, whole, start]) => (key === undefined
		? [name, zone, STATES[state], address, id].some((text) => text.toLowerCase().includes(word))
		: Object.entries({ ...metadata, zone, service: serviceOf(member) }).some(([each, value]) => each.toLowerCase() === key
			&& (whole ? JSON.stringify(value).toLowerCase() === whole : value.toLowerCase().startsWith(start)))));
}

/** Returns ", all in eu-1" or ", 8 of them in eu-1", if that is worth saying. */
export function where(members) {
	const size = (zone) => members.filter((member) => member.zone === zone).length;
	const zone = [...new Set(members.map((member) => member.zone))].sort((a, b) => size(b) - size(a))[0];
	return !zone || members.length < 2 || size(zone) < members.length * 0.6 ? ''
		: size(zone) === members.length ? `, all in ${zone}` : `, ${digits(size(zone))} of them in ${zone}`;
}

/** Returns "a failed" or "3 members failed, all in eu-1". */
const who = (members, one, many = one) => (members.length === 1 ? `${members[0].name} ${one}`
	: `${digits(members.length)} members ${many}${where(members)}`);

/** Returns what people should know, worst first. The first fact is the headline. */
function* facts(cluster) {
	const { members, zones } = cluster;
	yield* ownFacts(cluster);
	for (const zone of zones.filter((each) => !each.reachable)) {
		yield { symbol: 'zone', title: `${zone.name} is unreachable`,
			text: `None of its ${count(zone.members.length, 'member')} answers. They have not failed yet: perhaps only `
				+ 'the network between the zones is broken.' };
	}
	const reached = members.filter((member) => !member.isCut);
	const suspects = reached.filter((member) => member.state === 'SUSPECT');
	if (suspects.length) {
		const accusers = [...new Set(suspects.flatMap((member) => member.accusers))];
		yield { symbol: 'suspect', title: who(suspects, 'does not answer', 'do not answer'),
			text: (accusers.length ? `Suspected by ${list(accusers)}. ` : '')
				+ `Without an answer, ${suspects.length === 1 ? 'it is' : 'they are'} declared failed.` };
	}
	const failed = reached.filter((member) => member.state === 'FAILED' && isRecent(member));
	if (failed.length) {
		yield { symbol: 'failed', title: who(failed, 'failed'), text: whyFailed(cluster, failed) };
	}
	const others = members.filter((member) => member.heard?.isOther);
	if (others.length) {
		yield { symbol: 'other', title: who(others, 'has another view', 'have another view'),
			text: 'They see other members than this node. Updates need a second or two to spread.' };
	}
}

function allIsWell({ members, heard }) {
	const size = members.filter((member) => member.state === 'ALIVE').length;
	return { symbol: 'alive', title: size > 1 ? `All ${digits(size)} members are well` : 'This node is the only member',
		text: heard.size ? 'Nobody is suspected, and all see the same members.' : '' };
}

function* ownFacts({ node, status, members, revoked }) {
	const text = status.warnings[0];
	if (status.failure || node.phase === 'BROKEN') {
		yield { symbol: 'failed', title: 'This node stopped because of an internal error',
			text: `${status.failure}. Restart the application, and please report the error.` };
	}
	else if (status.duplicate || node.phase === 'CONFLICT') {
		yield { symbol: 'failed', title: `The name ${node.name} is taken`,
			text: text ?? `Another live process has it at ${status.duplicate}.` };
	}
	else if (status.isolated) {
		yield { symbol: 'zone', title: `${node.name} sees no other member`, text: text ?? 'It keeps trying to join.' };
	}
	else if (node.phase !== 'JOINED') {
		const what = { JOINING: 'is joining', LEAVING: 'is leaving', LEFT: 'has left the cluster' }[node.phase];
		yield { symbol: 'left', title: `This node ${what ?? 'does not run'}`, text: 'You see what it knew last.' };
	}
	const barred = members.filter(({ name }) => revoked.includes(name));
	if (barred.length) {
		yield { symbol: 'failed', title: who(barred, 'is revoked', 'are revoked'), text: '' };
	}
}

function whyFailed({ events }, failed) {
	const last = failed.reduce((a, b) => (a.sinceMillis < b.sinceMillis ? a : b));
	const event = events.find((each) => each.kind === 'Failed' && each.id === last.id);
	const when = ago(last.sinceMillis).replace('now', 'just now');
	return failed.length > 1 ? `${list(failed.map((member) => member.name))}, the last one ${when}.`
		: `It failed ${when}${event ? `: ${cause(event)}` : ''}.`;
}

/** Returns "suspected by a for 1.1 s, and 2 others confirmed it". */
export function cause({ accuser, suspectedMillis, confirmations }) {
	return !accuser ? 'reported by another member' : `suspected by ${accuser}`
		+ (suspectedMillis ? ` for ${duration(suspectedMillis)}` : '')
		+ (confirmations ? `, and ${count(confirmations, 'other')} confirmed it` : '');
}

/** Returns the five figures: a value, what it is part of, and what it means. */
export function figures({ status, members, zones, heard, spread }) {
	const known = members.filter((member) => member.state !== 'LEFT' && (member.state !== 'FAILED' || isRecent(member)))
		.length;
	const alive = members.filter((member) => member.state === 'ALIVE' && !member.isCut).length;
	const agree = Math.floor(100 * (1 - status.divergence));
	const { localHealth, maxLocalHealth, suspicionsPerMinute } = status;
	const health = !localHealth ? 'well' : localHealth < maxLocalHealth / 2 ? 'slow' : 'overloaded';
	return [
		{ value: digits(alive), of: alive < known && `of ${digits(known)}`, isBad: alive < known,
			text: zones.every((zone) => zone.reachable) ? 'members alive' : 'members in reach' },
		{ value: `${agree} %`, text: `of ${count(heard.size + 1, 'view')} agree`, isBad: agree < 100 },
		{ value: spread ? duration(spread.medianMillis) : '–', of: spread && `99 %: ${duration(spread.slowMillis)}`,
			text: 'for updates to arrive' },
		{ value: digits(suspicionsPerMinute), text: 'suspicions a minute', isBad: suspicionsPerMinute > 0 },
		{ value: health, text: 'this node', isBad: health !== 'well' }
	];
}

/** Returns the services, and how many members run each of their versions, the newest first. */
export function services({ members }) {
	const groups = (list, key) => [...Map.groupBy(list, ({ metadata }) => metadata[key] ?? '')]
		.sort(([a], [b]) => byName(a, b));
	return groups(members.filter((member) => member.state === 'ALIVE' && serviceOf(member)), 'gossip.service')
		.map(([name, all]) => ({ name, size: all.length,
			versions: groups(all, 'version').reverse().map(([version, some]) => [version, some.length]) }));
}
