import js from '@eslint/js';
import globals from 'globals';

// These files are older than the check.
const older = ['cluster', 'dom', 'map', 'model', 'ring', 'shapes', 'sheets', 'side', 'story', 'table', 'tiles', 'times',
	'words'];

export default [
	{ ignores: older.map((name) => `**/endpoint/page/${name}.js`) },
	js.configs.recommended,
	{ languageOptions: { globals: globals.browser } }
];
