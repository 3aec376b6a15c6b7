// @ts-check
// Decides which failures are over, so that the page only mentions them.

/**
 * @typedef {{ id: string, name: string, state: string, since?: string, metadata: Record<string, string> }} Member
 * @typedef {{ kind: string, change?: string, id?: string, member?: string, time: string, suspectedMillis?: number }} Event
 */

/** After ten minutes, a failure is over, a member that left is no longer on the map, and this node is no longer new. */
export const RECENT_MILLIS = 600_000;

/**
 * Returns the ids of the failed members that are old or have been replaced. Each new instance replaces one, the oldest
 * of its service.
 * @param {{ node: { name: string }, members: Member[], events: Event[] }} answer of the endpoint, with the newest event first
 * @param {Member[]} failed
 * @param {number} now
 */
export function pastFailures({ node, members, events }, failed, now) {
	const failedAt = (/** @type {Member} */ { since }) => (since ? Date.parse(since) : now);
	// By name, because the view hides a process once it has been restarted.
	const services = new Map(members.map(({ name, metadata }) => [name, metadata['gossip.service']]));
	// A replacement can join while a silent member is still only suspected.
	const suspectedMillis = (/** @type {Member} */ member) =>
		events.find(({ kind, id }) => kind === 'Failed' && id === member.id)?.suspectedMillis ?? 0;
	const oldestFirst = [...failed].sort((a, b) => failedAt(a) - failedAt(b));
	const past = new Set();
	// This node has no event for its own join, which is when it found the older members.
	const found = events.findLast(({ change, id }) => change === 'found' && failed.some((member) => member.id === id));
	for (const { member: name = '', time } of [...found ? [{ ...found, member: node.name }] : [], ...arrivals(events)]) {
		const replaced = services.has(name) && oldestFirst.find((member) => {
			const millisAfter = Date.parse(time) - failedAt(member);
			return !past.has(member.id) && member.name !== name && services.get(member.name) === services.get(name)
				&& millisAfter >= -suspectedMillis(member) && millisAfter <= RECENT_MILLIS;
		});
		if (replaced) {
			past.add(replaced.id);
		}
	}
	failed.filter((member) => now - failedAt(member) > RECENT_MILLIS).forEach(({ id }) => past.add(id));
	return past;
}

/**
 * Returns the joins of new instances, the oldest first. One that is back under its name only takes its own place.
 * @param {Event[]} events
 */
function arrivals(events) {
	const names = new Set();
	return [...events].reverse().filter(({ kind, change, member }) => {
		const isNew = kind === 'Joined' && !change && !names.has(member);
		names.add(member);
		return isNew;
	});
}
