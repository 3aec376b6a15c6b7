// @ts-check
// Measures and shortens text for pictures, in which the browser does not wrap it.

const canvas = /** @type {CanvasRenderingContext2D} */ (document.createElement('canvas').getContext('2d'));

const { fontFamily } = getComputedStyle(document.documentElement);

/**
 * Returns the width of a text in pixels. The page gives all digits the same width, which a canvas cannot do.
 * @param {string} text
 */
export function widthOf(text, size = 13, isBold = false) {
	canvas.font = `${isBold ? 650 : 400} 100px ${fontFamily}`;
	return canvas.measureText(text.replace(/\d/g, '0')).width * size / 100;
}

/**
 * Returns a text of at most so many characters. It loses its middle, because names often differ only at the end.
 * @param {string} text
 */
export function shorten(text, most = 50) {
	const all = [...text];
	const half = Math.max(Math.floor((most - 1) / 2), 1);
	return all.length <= most ? text : `${all.slice(0, half).join('')}…${all.slice(-half).join('')}`;
}

/**
 * Returns a text that fits into a width.
 * @param {string} text
 * @param {number} width
 */
export function fit(text, width, size = 13, isBold = false) {
	let most = Math.min([...text].length, Math.ceil(4 * width / size));
	while (most > 3 && widthOf(shorten(text, most), size, isBold) > width) {
		most -= 2;
	}
	return shorten(text, most);
}
