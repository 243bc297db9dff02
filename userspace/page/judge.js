// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * States in words and colours. Functions of data: no page, no clock. How bad a state is comes
 * from the problems of the node or package (problems.js).
 *
 * Levels: bad, critical; warn, a warning; busy, it changes just now; unknown; off, on purpose;
 * good.
 */
import { causeOf, isOutage, levelOf, titleOf } from "./problems.js";
import { names } from "./words.js";

export const RANK = { bad: 0, warn: 1, busy: 2, unknown: 3, off: 4, good: 5 };

export function worst(levels) {
	return levels.reduce((one, other) => RANK[other] < RANK[one] ? other : one, "good");
}

/* ---- packages ---- */

const MOVING = {
	starting: "starting",
	halting: "halting",
	failing: "failed, halting",
	relocate_wait: "waits to be moved",
	halt_wait: "waits to halt",
	fail_wait: "failed, waits to halt",
};

const RUNNING = ["up", "restarting", "detached"];

export function isMigrating(p) {
	return p.migration === "copy" || p.migration === "handover";
}

export function isMoving(p) {
	return Boolean(MOVING[p.status]);
}

/* The nodes on which it runs now. */
export function placesOf(p) {
	if (p.instances)
		return p.instances.filter((one) => RUNNING.includes(one.status)).map((one) => one.name);
	return p.node && RUNNING.includes(p.status) ? [p.node] : [];
}

function packageWords(p) {
	if (p.status === "unknown")
		return "not known";
	if (isMigrating(p) && p.state !== "halt_aborted")
		return "migrating";
	if (MOVING[p.status])
		return MOVING[p.status];
	if (p.state === "halt_aborted")
		return "halt failed";
	if (p.state === "maintenance")
		return p.node ? "in maintenance" : "halted for maintenance";
	if (p.status === "partially_down")
		return "partly down";
	if (p.problems.some((one) => one.id === "package_frozen"))
		return "frozen";
	if (p.status === "restarting")
		return "restarting";
	if (p.state === "running" || p.state === "detached")
		return p.state;
	if (p.problems.some((one) => one.id === "package_failed"))
		return "failed";
	return p.status === "start_wait" || p.problems.some(isOutage) ? "waits for a node" : "halted";
}

/* Level, words for the state, and what its worst problem says. */
export function packageState(p) {
	const [first] = p.problems;
	const words = packageWords(p);

	if (first)
		return { level: levelOf(first), words,
			text: p.state === "running" ? titleOf(first) : causeOf(first) };
	/* The news of a change come before its problem does, and a halted cluster lists none. */
	return { words, text: "", level: p.status === "unknown" ? "unknown" :
		isMigrating(p) ? "busy" : p.state === "running" ? "good" : isMoving(p) ? "busy" : "off" };
}

/* ---- one more failure ---- */

/*
 * Would the packages go on running if any one node failed now? The package manager answers for
 * each package, and the problems tell what is in the way of its takeovers.
 */
export function survival(data) {
	const find = (problems, ...values) =>
		(problems || []).find((one) => values.includes(one.takeover));
	const up = data.nodes.filter((node) => node.status === "up").length;
	const tie = find(data.problems, "tie");
	const doubt = find(data.problems, "stalled", "unfit", "doubtful");
	const unchecked = (data.versions || []).filter((one) => one.unchecked);
	const stuck = data.packages.filter((p) => p.node &&
		((p.failover && p.failover !== "ready") || find(p.problems, "none")));
	const unanswered = data.packages.some((p) => p.state === "running" && !p.failover);

	if (data.nodes.length && data.nodes.every((node) => node.state === "halted"))
		return { level: "off", words: "No node is up", text: "" };
	if (data.cluster.status !== "up" || !data.problems)
		return { level: "unknown", words: "Not known", text: "" };
	if (up < 2 || (up === 2 && tie))
		return { level: "bad", words: "No", text: up < 2 ? "only one node is up" :
			"two nodes are up without a working tie-breaker: neither can take over" };
	if (stuck.length)
		return { level: "warn", words: "Not for all", text:
			`${names(stuck.map((p) => p.name))} would stay down` };
	if (unanswered)
		return { level: "unknown", words: "Not known", text: "" };
	if (doubt)
		return { level: "warn", words: "Not certain", text: titleOf(doubt) };
	if (unchecked.length)
		return { level: "warn", words: "Not certain", text:
			`${names(unchecked.map((one) => one.node))} could not be checked` };
	return { level: "good", words: "Yes", text: "the packages that run would go on" };
}

/* ---- nodes ---- */

function nodeWords(node) {
	if (node.status === "up")
		return node.state === "reforming" ? "up, re-forming" : node.standby ? "in standby" : "up";
	if (node.state === "halted" || node.state === "joining")
		return node.state;
	return node.status === "unknown" ? "not known" : "down";
}

export function nodeState(node) {
	const [first] = node.problems;

	return { words: nodeWords(node), level: first ? levelOf(first) :
		node.status === "up" ? "good" : node.status === "unknown" ? "unknown" : "off" };
}
