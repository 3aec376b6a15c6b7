// @ts-check
// Keeps what people look at in the URL's fragment, as in #table&member=orders-1&search=eu, for reloads and links.

/** Returns what the fragment names. Any text is accepted, because a chat may have cut or changed it. */
export function readLink() {
	const parts = new URLSearchParams(location.hash.slice(1));
	return { view: [...parts.keys()].find((key) => !['member', 'search'].includes(key)),
		member: parts.get('member') ?? '', search: parts.get('search')?.trim() ?? '' };
}

/** What the page showed last, and in which pair of history entries: one without a member, and the step that opens it. */
let shown = { ...readLink(), pair: history.state?.pair };

/**
 * Changes parts of the fragment. Assigning `location.hash` would scroll to the section of that name.
 * @param {{ view?: string, member?: string, search?: string }} change
 */
export function changeLink(change) {
	// Opening a member is a step that Back undoes. Closing it is none, and the next member reuses the step.
	if (change.member && !history.state?.isStep) {
		history.replaceState({ pair: Math.random() }, '');
		changeLink({ member: '' });
		history.pushState({ ...history.state, isStep: true }, '');
	}
	const { view, ...rest } = { ...readLink(), ...change };
	const parts = [view !== 'map' && encodeURIComponent(view ?? ''),
		String(new URLSearchParams(Object.entries(rest).filter(([, value]) => value)))].filter(Boolean);
	history.replaceState(history.state, '', parts.length ? `#${parts.join('&')}` : location.pathname + location.search);
	shown = { ...readLink(), pair: history.state?.pair };
}

/** Keeps the view and the search if Back or Forward has moved within a pair. Any other entry is a link of its own. */
export const arrive = () => changeLink(shown.pair && shown.pair === history.state?.pair
	? { view: shown.view, search: shown.search } : {});
