// Copies the documents into one folder for the generator, and translates their links from the layout of the repository
// to that of the site. The generator then checks the anchors.
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import { posix as path } from 'node:path';

const ROOT = `${import.meta.dirname}/..`;
const INDEX = 'gossip-spring-boot-starter/docs/README.md';
const IMAGE = /\.(png|svg)$/;
const LANGUAGES = { java: 'java', json: 'json', sql: 'sql', xml: 'xml', yaml: 'yaml', yml: 'yaml' };

// Code and comments are matched too, so that what looks like a link inside them is left alone.
const LINK = /```[\s\S]*?```|`[^`]*`|<!--[\s\S]*?-->|\]\(([^)#:]+)(#[^)]*)?\)/g;

const read = (file) => fs.readFileSync(`${ROOT}/${file}`, 'utf8');

/** Writes the pages into a folder and returns the sidebar, which has a group for each table of documents in the index. */
export function writePages(folder) {
	const files = execFileSync('git', ['ls-files', '-z', '--cached', '--others', '--exclude-standard'], { cwd: ROOT })
		.toString().split('\0').filter((file) => file && fs.existsSync(`${ROOT}/${file}`));
	const routes = new Map([['README.md', '/index'], [INDEX, '/guide']]);
	const problems = [];

	function write(name, content) {
		fs.mkdirSync(path.dirname(folder + name), { recursive: true });
		fs.writeFileSync(folder + name, content);
	}

	function addPage(file) {
		const name = path.basename(file, '.md');
		const route = '/' + ((name === 'README') ? path.basename(path.dirname(file)) : name.toLowerCase());
		// SECURITY.md in .github and the guide security.md have the same name.
		routes.set(file, (file === '.github/SECURITY.md') ? '/security-policy' : route);
		if (new Set(routes.values()).size < routes.size) {
			throw new Error(`${file} would become ${route}.html, which another page already is. Rename one of them.`);
		}
		return routes.get(file);
	}

	// GitHub Pages serves no names that begin with a dot.
	const published = (file) => `/files/${file}`.replaceAll('/.', '/');

	function copy(file) {
		write(`/public${published(file)}`, fs.readFileSync(`${ROOT}/${file}`));
		return published(file);
	}

	function extraPage(file, body) {
		const page = published(file).replaceAll('.', '-') + '-page.md';
		write(page, `---\nsearch: false\noutline: false\n---\n\n# ${path.basename(file)}\n\n\`${file}\`${body}\n`);
		return page;
	}

	/** Returns where a file or folder is on the site. One that is not a document gets a page that shows it. */
	function addressOf(file) {
		const route = routes.get(file) ?? routes.get(path.join(file, 'README.md'));
		if (route) {
			return `${route}.md`;
		}
		if (files.includes(file)) {
			const download = `<a href="./${path.basename(copy(file))}" download>Download</a>`;
			const language = LANGUAGES[path.extname(file).slice(1)] ?? 'text';
			return extraPage(file, ` · ${download}\n\n~~~~${language}\n${read(file).trimEnd()}\n~~~~`);
		}
		const items = files.filter((each) => each.startsWith(`${file}/`))
			.map((each) => `- [\`${path.relative(file, each)}\`](${addressOf(each)})`);
		return items.length ? extraPage(file, `\n\n${items.join('\n')}`) : null;
	}

	const groups = read(INDEX).split(/^## /m).slice(1).map((section) => ({
		text: section.split('\n')[0],
		items: [...section.matchAll(/^\| \[([^\]]+)\]\(([^)#]+\.md)\)/gm)]
			.map(([, text, link]) => ({ text, link: addPage(path.join(path.dirname(INDEX), link)) })),
	}));
	files.filter((file) => /^([^/]+\/(docs\/)?)?[^/]+\.md$/.test(file) && !routes.has(file))
		.forEach((file) => problems.push(`${file} is missing from the navigation. Add a row for it to ${INDEX}.`));

	fs.rmSync(folder, { recursive: true, force: true });
	for (const [document, route] of [...routes].filter(([file]) => files.includes(file))) {
		write(`${route}.md`, read(document).replace(LINK, (match, link, anchor = '') => {
			if (!link) {
				return match;
			}
			const file = path.join(path.dirname(document), link).replace(/\/$/, '');
			const address = !fs.existsSync(`${ROOT}/${file}`) ? null : IMAGE.test(file) ? copy(file) : addressOf(file);
			if (!address) {
				problems.push(`${document} links to ${link}, which is not in the repository.`);
			}
			return `](${address}${anchor})`;
		}));
	}
	if (problems.length) {
		throw new Error(problems.join('\n'));
	}
	write('/public/icon.svg', read('gossip-spring-boot-autoconfigure/src/main/resources/io/gossip/boot/endpoint/page/cluster.svg'));
	return [{ text: 'Overview', link: '/' }, { text: 'Reference guide', link: '/guide' }, ...groups.filter((group) => group.items.length)];
}
