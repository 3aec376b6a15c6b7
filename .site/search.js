// Rspress finds only the exact phrase. This hook adds the sections that contain all words of a query, in any order.

const MAX_RESULTS = 12;

let sections;

/** Splits the pages of Rspress's own index at their headings. */
async function loadSections() {
	const { getSearchIndexURL } = await import('@rspress/core/dist/theme/components/Search/logic/providers/LocalProvider.js');
	const pages = await (await fetch(getSearchIndexURL('en', ''))).json();
	return pages.flatMap(({ title, routePath, content, toc }) => [{ text: title, charIndex: 0 }, ...toc]
		.map(({ id, text, charIndex }, i) => ({ title, heading: id ? `${title} > ${text}` : title,
			link: id ? `${routePath}#${id}` : routePath, text: content.slice(charIndex, toc[i]?.charIndex) })));
}

/** Matches the beginning of a word without its ending, so that "blocked" also finds "blocks". */
const pattern = (word) => new RegExp(`\\b${word.replace(/^(.{3,}?)(ing|ed|s)$/, '$1')}`, 'gi');

/** Returns 0 if a word is missing. A word counts most in the heading, and more in a short text than in a long one. */
function score({ heading, text }, words) {
	const count = (where, word) => where.match(word)?.length ?? 0;
	return words.reduce((product, word) => product * (count(heading, word) + count(text, word) / (2 + text.length / 500)), 1);
}

export async function onSearch(query, [{ result }]) {
	const words = (query.toLowerCase().match(/\w+/g) ?? []).map(pattern);
	if (words.length < 2) {
		return;
	}
	sections ??= await loadSections();
	result.push(...sections.map((section) => ({ ...section, score: score(section, words) }))
		.filter(({ score, link }) => score > 0 && !result.some((exact) => exact.link === link))
		.sort((a, b) => b.score - a.score).slice(0, MAX_RESULTS)
		.map(({ title, heading, link }) => ({ type: 'header', title, header: heading, link, query, highlightInfoList: [] })));
}
