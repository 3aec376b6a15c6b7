// @ts-check
// Keeps the keyboard's focus with its member, although drawing reuses a row or a line for another one.

/** @param {Element | null} element */
const memberOf = (element) => element?.getAttribute('data-open') || element?.getAttribute('data-member');

/**
 * Draws, and then moves the focus to its member in the same box, or else to that box.
 * @param {() => void} draw
 */
export function keepingFocus(draw) {
	const id = memberOf(document.activeElement);
	const box = document.activeElement?.closest('section, aside');
	draw();
	if (id && box instanceof HTMLElement && memberOf(document.activeElement) !== id) {
		const same = [...box.querySelectorAll('.title'), ...box.querySelectorAll('button')]
			.find((each) => memberOf(each) === id);
		(same instanceof HTMLElement ? same : box).focus({ preventScroll: true });
	}
}
