// @ts-check
// Decides which failures are over, so that the page only mentions them.

/**
 * @typedef {{ id: string, name: string, state: string, since?: string, metadata: Record<string, string> }} Member
 * @typedef {{ kind: string, change?: string, id?: string, member?: string, time: string, suspectedMillis?: number }} Event
 */

/** After ten minutes, a failure is over, a member that left is no longer on the map, and this node is no longer new. */
export const RECENT_MILLIS = 600_000;

/**
 * Returns the ids of the failed members that are old or have been replaced. A failure opens a vacancy in its service, and
 * a join fills one. The members alone cannot tell which are open, because the view hides a process once it has a
 * successor at its address, so that a member that has returned looks like the replacement of another.
 * @param {{ node: { name: string }, members: Member[], events: Event[] }} answer of the endpoint, with the newest event first
 * @param {Member[]} failed
 * @param {number} now
 */
export function pastFailures({ node, members, events }, failed, now) {
	const services = new Map(members.map(({ name, metadata }) => [name, metadata['gossip.service']]));
	const failures = failed.map(({ id, name, since }) => ({ kind: 'Failed', id, member: name,
		time: since ?? new Date(now).toISOString(),
		suspectedMillis: events.find((event) => event.kind === 'Failed' && event.id === id)?.suspectedMillis }));
	const others = events.filter(({ kind, id }) => kind !== 'Failed' || !failures.some((failure) => failure.id === id));
	// This node has no event for its own join, which is when it found the older members.
	const found = events.findLast(({ change, id, member }) => change === 'found'
		&& (member === node.name || failed.some((each) => each.id === id)));
	const ownJoin = found ? [{ kind: 'Joined', member: node.name, time: found.time }] : [];
	// A replacement can join while a silent member is still only suspected.
	const at = (/** @type {Event} */ { time, suspectedMillis = 0 }) => Date.parse(time) - suspectedMillis;
	/** @type {Event[]} */
	const changes = [...failures, ...others.reverse(), ...ownJoin].filter(({ time }) => now - Date.parse(time) <= RECENT_MILLIS);
	/** @type {Event[]} */
	let vacancies = [];
	for (const event of changes.sort((a, b) => at(a) - at(b))) {
		const open = vacancies.filter(({ member = '' }) => services.get(member) === services.get(event.member ?? ''));
		// A member that leaves meanwhile needs a successor too, or a rolling restart would count as a replacement.
		if (event.kind === 'Failed' || (event.kind === 'Left' && open.length)) {
			vacancies.push(event);
		}
		else if (event.kind === 'Joined') {
			// A member that returns fills its own vacancy, and one that was already running fills no other.
			const filled = open.find(({ member, time }) => member === event.member && Date.parse(time) <= at(event))
				?? (!event.change && open[0]);
			vacancies = vacancies.filter((vacancy) => vacancy !== filled);
		}
	}
	return new Set(failures.filter((failure) => !vacancies.includes(failure)).map(({ id }) => id));
}
