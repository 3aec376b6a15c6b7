// Shows the jobs and the caches, with one row for each.

import { html, icon } from './dom.js';
import { byName, hasFailed, isOverdue, needsAttention } from './model.js';
import { opener } from './side.js';
import { fit } from './text.js';
import { ago, count, digits, duration, span } from './words.js';

/** Returns a table. Each cell knows its column, because a narrow window shows the cells one below the other. */
const sheet = (rows, columns) => html('table', {},
	html('thead', {}, html('tr', {}, Object.keys(columns).map((name) => html('th', { scope: 'col' }, name)))),
	html('tbody', {}, rows.map((row) => html('tr', {}, Object.entries(columns)
		.map(([name, cell]) => html('td', { 'data-column': name }, html('div', {}, cell(row))))))));

const status = (text, isProblem, title) => html('span', { class: isProblem && 'problem', title },
	isProblem && [icon('trouble', 14), ' '], text);

const dim = (text) => html('span', { class: 'dim' }, text);

/** Returns the scheduled jobs of this node's service, worst first. */
export function jobs(cluster) {
	const { jobs: all, named, now } = cluster;
	const rank = (job) => (needsAttention(job) ? 0 : job.pause ? 1 : 2);
	return sheet([...all].sort((a, b) => rank(a) - rank(b) || byName(a.name, b.name)), {
		Job: ({ name }) => html('b', {}, name.split(/(?<=\.)/).map((part) => [part, html('wbr', {})])),
		Owner: (job) => (job.owner ? opener(job.owner, named) : job.pause ? dim('–')
			: job.awaitsInitialDelay ? dim('waits for its initial delay') : withoutOwner(job, cluster)),
		'Last run': (job) => (job.lastRun ? lastRun(job, now) : dim('has not run yet')),
		'Next run': (job) => [nextRun(job, now), job.schedule && html('small', {}, job.schedule)]
	});
}

/** A node that has just started is no cause for alarm, because it has yet to learn who else could run the job. */
function withoutOwner(job, { node, members, ownership: { ineligibleReason: reason } }) {
	const isStarting = node.phase === 'JOINING' || reason?.startsWith('it is waiting')
		|| members.some(({ isSelf, availability }) => isSelf && availability === 'STARTING');
	return [isStarting && !isOverdue(job) ? dim('not decided yet') : status('has no owner', true),
		(reason || isStarting) && html('small', {}, `This node ${(reason ?? 'it is joining').replace(/^it /, '')
			.replace(/^fewer/, 'waits, because fewer')}`)];
}

/** Names the instance if the run has failed or it is not the owner, because that is where to look for the log. */
function lastRun(job, now) {
	const { outcome, startTime, scheduledTime, durationMillis, instance, failure } = job.lastRun;
	const text = Number.isFinite(job.runningMillis)
		? `${outcome === 'RUNNING' ? 'running' : 'failed, but running'} for ${span(job.runningMillis)}`
		: `${outcome.toLowerCase()} ${ago(Math.max(0, now - Date.parse(startTime)) - (durationMillis ?? 0))}`;
	return [status(text, hasFailed(job), `scheduled for ${scheduledTime}`),
		failure && html('small', { title: failure }, failure.replace(/.*\./, '')),
		html('small', { title: instance }, hasFailed(job) || instance !== job.owner ? `on ${fit(instance, 185)}`
			: Number.isFinite(durationMillis) && `took ${duration(durationMillis)}`)];
}

function nextRun(job, now) {
	const { nextTime, overdueMillis, awaitsInitialDelay, pause } = job;
	if (pause) {
		return [html('span', { title: pause.since }, html('b', {}, 'paused'), ` ${ago(Math.max(0, now - Date.parse(pause.since)))}`),
			html('span', { title: pause.instance }, pause.user ? ` by ${pause.user}` : ` on ${fit(pause.instance, 120)}`)];
	}
	if (overdueMillis >= 1000) {
		return status(`${isOverdue(job) ? 'overdue by' : 'due for'} ${span(overdueMillis)}`, isOverdue(job), nextTime);
	}
	return nextTime && !awaitsInitialDelay ? status(`in ${span(Math.max(0, Date.parse(nextTime) - now))}`, false, nextTime)
		: dim('–');
}

/** Returns the caches of this node. Nothing is marked as a problem, because instances differ during a deployment. */
export const caches = ({ caches: { shared, unshared }, named }) => [
	sheet(shared, {
		Cache: ({ name }) => html('b', {}, name),
		'Shared by': (cache) => sharedBy(cache, named),
		Clears: clears,
		'Keys sent': ({ keysSent }) => digits(keysSent),
		'Keys received': ({ keysReceived }) => digits(keysReceived)
	}),
	html('p', { class: 'dim' }, 'Each instance counts from its own start, so the numbers need not agree between instances.'),
	unshared.length > 0 && [html('h2', {}, 'Changed by annotations, but not shared'), html('p', {}, unshared.join(', ')),
		html('p', { class: 'dim' }, 'Add those that are local to gossip.cache.names.')]
];

function sharedBy({ instances, listedBy, notListedBy }, named) {
	const more = instances - listedBy - notListedBy.length;
	return [html(listedBy < instances ? 'b' : 'span', {}, `${digits(listedBy)} of ${count(instances, 'instance')}`),
		listedBy < instances && html('small', {}, 'not by ', notListedBy.map((name, i) => [i > 0 && ', ', opener(name, named)]),
			more > 0 && ` and ${digits(more)} more`)];
}

function clears(cache) {
	const causes = Object.entries(cache.clears).filter(([, times]) => times > 0);
	return causes.length ? causes.map(([cause, times]) => html('div', {}, `${cause}: ${digits(times)}`)) : dim('none');
}
