// Draws the members: a few in a ring around the view that they share, many as tiles by zone.

import { svg } from './dom.js';
import { ring } from './ring.js';
import { SMALL, tiles } from './tiles.js';

/** Returns whether a cluster is small enough for a ring. */
export const isRing = ({ members }, width) => members.length <= Math.min(SMALL, width / 78);

/** Returns the picture, which may be higher than its box, and the place of each member in it. */
export function map(cluster, size, marked) {
	const { parts, places, height } = (isRing(cluster, size.width) && ring(cluster, size, marked))
		|| tiles(cluster, size, marked);
	const outlines = places.filter(({ member }) => member.isSelf || [marked.open, marked.cursor].includes(member.id))
		.map(({ member, x, y, w, h }) => svg('rect', { class: `outline ${member.id === marked.cursor ? 'cursor' : ''}`,
			x: x - w / 2 - 4, y: y - h / 2 - 4, width: w + 8, height: h + 8, rx: Math.min(w, h) / 4 + 4 }));
	const picture = svg('svg', { width: size.width, height, viewBox: `0 0 ${size.width} ${height}`, role: 'img',
		'aria-label': `${places.length} members. ${cluster.facts[0].title}.` }, parts, outlines);
	return { places, picture };
}

/** Returns the member at a point. */
export const find = (places, x, y) => places.find((place) => Math.abs(place.x - x) <= place.w / 2 + 3
	&& Math.abs(place.y - y) <= place.h / 2 + 3)?.member;

/** Returns the next member in the direction of an arrow key. */
export function next(places, id, dx, dy) {
	const from = places.find((place) => place.member.id === id);
	const cost = (place) => {
		const along = (place.x - from.x) * dx + (place.y - from.y) * dy;
		return along > 1 ? along + 3 * Math.abs((place.x - from.x) * dy + (place.y - from.y) * dx) : Infinity;
	};
	const nearest = from && places.reduce((best, place) => (cost(place) < cost(best) ? place : best), from);
	return (nearest ?? places[0])?.member;
}
