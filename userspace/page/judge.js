// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * States in words and colours. Functions of data: no page, no clock. How bad a state is comes
 * from the problems of the node or package (problems.js).
 *
 * Levels: bad, critical; warn, a warning; busy, it changes just now; unknown; off, on purpose;
 * good.
 */
import { isOutage, levelOf } from "./problems.js";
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

export function isMoving(p) {
	return Boolean(MOVING[p.status]);
}

function packageWords(p) {
	if (p.status === "unknown")
		return "not known";
	if (MOVING[p.status])
		return MOVING[p.status];
	if (p.state === "halt_aborted")
		return "halt failed";
	if (p.state === "maintenance")
		return p.node ? "in maintenance" : "halted for maintenance";
	if (p.status === "partially_down")
		return "partly down";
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
			text: p.state === "running" ? first.text : first.why };
	/* The news of a change come before its problem does, and a halted cluster lists none. */
	return { words, text: "", level: p.status === "unknown" ? "unknown" :
		p.state === "running" ? "good" : isMoving(p) ? "busy" : "off" };
}

/* Where else it could run if its node failed now. */
function alternates(p, up) {
	return (p.nodes || []).filter((node) => node.name !== p.node && node.switching !== false &&
		node.storage !== "down" &&
		up.has(node.name));
}

/* ---- one more failure ---- */

function upNodes(nodes) {
	return new Set(nodes.filter((node) => node.status === "up").map((node) => node.name));
}

function quorumLeft(data, up) {
	const server = data.cluster.quorum_server || data.cluster.lock_lun;
	const kind = data.cluster.lock_lun ? "lock LUN" : "quorum server";

	if (up.size > 2)
		return "";
	if (up.size < 2)
		return up.size ? "only one node is up" : "no node is up";
	if (!server)
		return "two nodes are up, and no quorum server is configured: if one fails, both stop";
	if (server.status !== "up" || server.arbiter === false)
		return `two nodes are up, and the ${kind} does not take part: if one fails, both stop`;
	return "";
}

/* Would the packages go on running if any one node failed now? */
export function survival(data) {
	const up = upNodes(data.nodes);
	const quorum = quorumLeft(data, up);
	const running = data.packages.filter((p) => p.node &&
		["running", "maintenance", "detached"].includes(p.state) &&
		p.type !== "multi_node" && p.type !== "system_multi_node");
	const stuck = running.filter((p) => p.state !== "running" || !p.auto_run ||
		!alternates(p, up).length);

	if (data.nodes.length && data.nodes.every((node) => node.state === "halted"))
		return { level: "off", words: "No node is up", text: "" };
	if (data.cluster.status !== "up")
		return { level: "unknown", words: "Not known", text: "" };
	if (quorum)
		return { level: "bad", words: "No", text: quorum };
	if (stuck.length)
		return { level: "warn", words: "Not for all", text:
			`${names(stuck.map((p) => p.name))} would stay down` };
	return { level: "good", words: "Yes", text: "any one node may fail, and all packages go on" };
}

/* ---- nodes ---- */

function nodeWords(node) {
	if (node.status === "up")
		return node.state === "reforming" ? "up, re-forming" : "up";
	if (node.state === "halted" || node.state === "joining")
		return node.state;
	return node.status === "unknown" ? "not known" : "down";
}

export function nodeState(node) {
	const [first] = node.problems;

	return { words: nodeWords(node), level: first ? levelOf(first) :
		node.status === "up" ? "good" : node.status === "unknown" ? "unknown" : "off" };
}
