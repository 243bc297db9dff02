// SPDX-License-Identifier: GPL-2.0-or-later
/* What has become of the packages that an action was to start. */
import { get } from "./api.js";
import { isMigrating, isMoving, placesOf } from "./judge.js";
import { names } from "./words.js";

const PACKAGES = "/v1/package?limit=10000";
/* A service with a wrong argument exits just after its start. */
const REST_MS = 1000;

/* The @effects of a preview after which a package should run. */
export function startsOf(effects, asked) {
	return effects.filter((effect) => ["start", "move", "restart"].includes(effect.action) ||
		(effect.action === "stays_down" && asked.verb === "enable"));
}

/* A package also waits while the cluster starts what it needs, or makes room for it. */
function isOnItsWay(p, all) {
	return isMigrating(p) || [p, ...p.instances || []].some((one) => isMoving(one) ||
		one.status === "restarting" || (one.status === "start_wait" && all.some(isMoving)));
}

/* What changes when a package or one of its services is started again. */
function progressOf(p) {
	return [p, ...p.instances || [], ...p.services || []]
		.map((one) => [one.status, one.run, one.restarts]);
}

/* How the package differs from what was foretold: a level and a text; or null. */
function deviation(start, p) {
	if (!p || p.status === "unknown")
		return { level: "unknown", text: `Whether ${start.package} runs is not known.` };
	const places = placesOf(p);
	const instance = (p.instances || []).find((one) => one.name === start.to);
	const why = (instance || p).error || (instance || p).why;
	const end = why ? `: ${why}` : ".";

	if (!places.length)
		return { level: "bad", text: `${p.name} is not running${end}` };
	if (!start.to || places.includes(start.to))
		return null;
	return { level: "warn", text: `${p.name} runs on ${names(places)}, not on ${start.to}${end}` };
}

/**
 * Waits until the packages of @starts have come to rest, for as long as @isWanted().
 * Return: the deviations from the preview; none if each package runs where it was to.
 */
export async function awaitStarts(starts, isWanted) {
	let before = "";

	while (starts.length && isWanted()) {
		const { items } = await get(PACKAGES);
		const own = starts.map((start) => items.find((p) => p.name === start.package));
		const now = own.some((p) => p && isOnItsWay(p, items)) ? "" :
			JSON.stringify(own.map((p) => p && progressOf(p)));

		if (now && now === before)
			return starts.map((start, i) => deviation(start, own[i])).filter(Boolean);
		before = now;
		await new Promise((resolve) => setTimeout(resolve, REST_MS));
	}
	return [];
}
