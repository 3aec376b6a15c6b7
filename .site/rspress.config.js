import { writePages } from './pages.js';

const here = import.meta.dirname;
const pages = `${here}/target/pages`;

const textOf = (node) => node.value ?? node.children?.map(textOf).join('') ?? '';

/** Marks the table cells with a long text for site.css, because CSS cannot select them by itself. */
function markLongCells(node) {
	if (node.tagName === 'td' && textOf(node).length > 60) {
		node.properties.className = ['sentences'];
	}
	node.children?.forEach(markLongCells);
}

export default {
	title: 'Gossip for Spring Boot',
	logoText: 'Gossip for Spring Boot',
	logo: '/icon.svg',
	icon: '/icon.svg',
	root: pages,
	outDir: `${here}/../target/site`,
	base: process.env.SITE_BASE || '/',
	globalStyles: `${here}/site.css`,
	// With .html in its links, the site works on any web server.
	route: { cleanUrls: false },
	search: { searchHooks: `${here}/search.js` },
	llms: false,
	// A sitemap needs absolute addresses, and the host of the site is not known here.
	sitemap: false,
	markdown: {
		link: { checkDeadLinks: true, checkAnchors: true },
		rehypePlugins: [() => markLongCells],
	},
	builderConfig: {
		output: { cleanDistPath: true },
		// With the cache, a link to a missing anchor passes if the page that it leads to has not changed.
		performance: { buildCache: false, printFileSize: false },
	},
	themeConfig: {
		nav: [
			{ text: 'Getting started', link: '/getting-started' },
			{ text: 'Reference guide', link: '/guide' },
			{ text: 'Javadoc', link: '/api/index.html' },
		],
		sidebar: { '/': writePages(pages) },
	},
};
