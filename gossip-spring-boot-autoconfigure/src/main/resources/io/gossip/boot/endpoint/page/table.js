// Shows the members as a table, worst first.

import { button, html, icon } from './dom.js';
import { byName, look, serviceOf } from './model.js';
import { shorten } from './text.js';
import { ago, digits } from './words.js';

/** Rows are added while people scroll, because thousands at once would be slow. */
export const ROWS = 100;

/** Returns a column whose long texts are shortened. The details of the member have them in full. */
const brief = (text) => [text, (member) => html('span', { title: text(member) }, shorten(text(member), 24))];

/** The columns: the text by which they are sorted, and what they show if that is something else. */
const COLUMNS = {
	State: [(member) => String(look(member).rank),
		(member) => [icon(look(member).symbol, 14), member.isStale && ' was', ` ${look(member).word}`]],
	Name: [({ name }) => name, ({ id, name }) => button({ 'data-open': id, title: name }, shorten(name, 64))],
	Zone: brief(({ zone }) => zone),
	Address: [({ address }) => address],
	Since: [({ shownMillis }) => String(Math.round(shownMillis)),
		({ shownMillis }) => (shownMillis === undefined ? '–' : ago(shownMillis))],
	Service: brief(serviceOf),
	Version: brief(({ metadata }) => metadata.version ?? '')
};

/** Returns the first rows of the members, sorted by a column. A column that is empty for all is left out. */
export function table(members, sort, rows, open) {
	const [key] = COLUMNS[sort];
	const sorted = [...members].sort((a, b) => byName(key(a), key(b))).slice(0, rows);
	const columns = Object.entries(COLUMNS).filter(([, [text]]) => !members.length || members.some(text));
	return [
		html('table', {},
			html('thead', {}, html('tr', {}, columns.map(([name]) => html('th', { scope: 'col',
				'aria-sort': name === sort && 'ascending' }, button({ 'data-sort': name }, name))))),
			html('tbody', {}, sorted.map((member) => html('tr', { class: member.id === open && 'chosen' },
				columns.map(([name, [text, cell = text]]) => html('td', { 'data-column': name }, html('div', {}, cell(member)))))))),
		members.length > rows && button({ 'data-more': true }, `Show more (${digits(members.length - rows)} left)`)
	];
}
