// Writes numbers, times and lists as people say them.

import { shorten } from './text.js';

const number = new Intl.NumberFormat('en');

/** Returns "1,991". */
export const digits = (value) => number.format(value);

/** Returns "1 member" or "9 members". */
export const count = (value, noun) => `${digits(value)} ${noun}${value === 1 ? '' : 's'}`;

/** Returns "0.4 ms", "31 ms" or "1.2 s". */
export const duration = (millis) => (millis >= 1000 ? span(millis, 1) : millis === 0 ? '< 1 ms'
	: `${millis < 10 ? Number(millis.toFixed(1)) : Math.round(millis)} ms`);

/** Returns "8 s", "17 min", "5 h" or "3 d". */
export function span(millis, decimals = 0) {
	const seconds = millis / 1000;
	if (seconds < 100 && seconds !== 60) {
		return `${seconds.toFixed(seconds < 10 ? decimals : 0)} s`;
	}
	if (seconds < 6000) {
		return `${Math.round(seconds / 60)} min`;
	}
	return seconds < 172_800 ? `${Math.round(seconds / 3600)} h` : `${Math.round(seconds / 86_400)} d`;
}

/** Returns "now" or "23 s ago". */
export const ago = (millis) => (millis < 1500 ? 'now' : `${span(millis)} ago`);

/** Returns "06:10:02 UTC", and before that the date unless it is today's. */
export function clock(millis, now) {
	const [time, today] = [millis, now].map((each) => new Date(each).toISOString());
	return `${time.startsWith(today.slice(0, 10)) ? '' : `${time.slice(5, 10)} `}${time.slice(11, 19)} UTC`;
}

/** Returns "a", "a and b" or, beyond the most names that there is room for, "a, b and 7 more". */
export function list(names, most = 3) {
	const shown = names.slice(0, names.length > most ? Math.max(most - 1, 1) : -1);
	const last = names.length > most ? `${digits(names.length - shown.length)} more` : names.at(-1);
	return shown.length ? `${shown.map((name) => shorten(name)).join(', ')} and ${shorten(last)}` : shorten(last ?? '');
}
