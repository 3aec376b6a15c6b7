// @ts-check
// Keeps what people look at in the URL's fragment, as in #table&member=orders-1&search=eu, for reloads and links.

/** Returns what the fragment names. Any text is accepted, because a chat may have cut or changed it. */
export function readLink() {
	const parts = new URLSearchParams(location.hash.slice(1));
	return { view: [...parts.keys()].find((key) => !['member', 'search'].includes(key)),
		member: parts.get('member') ?? '', search: parts.get('search')?.trim() ?? '' };
}

/**
 * Changes parts of the fragment. Assigning `location.hash` would scroll to the section of that name.
 * @param {{ view?: string, member?: string, search?: string }} change
 */
export function changeLink(change) {
	const { view, ...rest } = { ...readLink(), ...change };
	const parts = [view !== 'map' && encodeURIComponent(view ?? ''),
		String(new URLSearchParams(Object.entries(rest).filter(([, value]) => value)))].filter(Boolean);
	// Opening a member is a step that Back undoes. Closing it is none, and the next member reuses the step.
	const isStep = rest.member && !readLink().member && !history.state?.isStep;
	history[isStep ? 'pushState' : 'replaceState'](isStep ? { isStep: true } : history.state, '',
		parts.length ? `#${parts.join('&')}` : location.pathname + location.search);
}
