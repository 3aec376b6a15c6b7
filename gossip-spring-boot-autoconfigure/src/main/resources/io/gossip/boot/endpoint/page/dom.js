// Creates elements, and changes the page to match them. Names, zones and metadata come from other hosts. They reach the
// page only through these functions, as text or as the value of an attribute, and never as markup.

const isGiven = (value) => value !== undefined && value !== null && value !== false;

function create(element, attributes, children) {
	Object.entries(attributes).filter(([, value]) => isGiven(value))
		.forEach(([name, value]) => element.setAttribute(name, value));
	element.append(...children.flat(Infinity).filter(isGiven));
	return element;
}

/** Lets a name such as orders@10.0.0.7:7946 wrap after its @ or an IPv6 address, and no text within a number. */
function wrappable(child) {
	const parts = typeof child === 'string' ? child.split(/([@\]]|\b\d[\d.]{0,3} (?:m?s|min|h|d)\b|\d[\d.,:]{1,19}\d)/) : [];
	const span = (attributes, children) => create(document.createElement('span'), attributes, children);
	const marked = (part) => (part.length > 1 ? span({ class: 'whole' }, [part]) : [part, html('wbr', {})]);
	return parts.length > 1 ? span({}, parts.map((part, i) => (i % 2 ? marked(part) : part))) : child;
}

/** Returns a new HTML element. Children are elements or text. */
export const html = (tag, attributes, ...children) =>
	create(document.createElement(tag), attributes, children.flat(Infinity).map(wrappable));

/** Returns a new SVG element. */
export const svg = (tag, attributes, ...children) =>
	create(document.createElementNS('http://www.w3.org/2000/svg', tag), attributes, children);

/** Returns a button. Its data says what a click does. */
export const button = (attributes, ...text) => html('button', { type: 'button', ...attributes }, text);

/** Returns a symbol of the page, centred at a point. */
export const symbol = (name, size, x, y) => svg('use', { href: `#${name}`, class: `symbol ${name}`,
	transform: `translate(${x} ${y}) scale(${size / 20})` });

/** Returns a symbol for use within text. */
export const icon = (name, size = 16) => svg('svg', { class: 'icon', width: size, height: size, 'aria-hidden': 'true' },
	symbol(name, size, size / 2, size / 2));

/**
 * Shows new content in a box. Elements that stay the same are kept, and with them the focus, a text selection, the
 * scroll position and running animations.
 */
export function show(box, ...content) {
	const wanted = content.flat(Infinity).filter(isGiven);
	wanted.forEach((next, i) => {
		const now = box.childNodes[i];
		if (now?.nodeName !== next.nodeName) {
			box.insertBefore(next, now ?? null);
			now?.remove();
		}
		else if (next.nodeType === Node.TEXT_NODE) {
			if (now.data !== next.data) {
				now.data = next.data;
			}
		}
		else {
			now.getAttributeNames().filter((name) => !next.hasAttribute(name)).forEach((name) => now.removeAttribute(name));
			for (const { name, value } of next.attributes) {
				if (now.getAttribute(name) !== value) {
					now.setAttribute(name, value);
				}
			}
			show(now, ...next.childNodes);
		}
	});
	while (box.childNodes.length > wanted.length) {
		box.lastChild.remove();
	}
}
