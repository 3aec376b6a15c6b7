import js from '@eslint/js';
import globals from 'globals';

// Exempt, so that a change to one of these files need not reformat it. Every other script is checked.
const exempt = ['cluster', 'dom', 'map', 'model', 'ring', 'shapes', 'sheets', 'side', 'story', 'table', 'tiles', 'times',
	'words'];

export default [
	{ ignores: exempt.map((name) => `**/endpoint/page/${name}.js`) },
	js.configs.recommended,
	{ languageOptions: { globals: globals.browser } }
];
