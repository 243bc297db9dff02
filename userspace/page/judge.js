// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * What a state means to who runs the cluster. Functions of data: no page, no clock.
 *
 * Levels: bad, it should run and does not; warn, it runs, and somebody should look; busy, it
 * changes just now; unknown; off, on purpose; good.
 */
import { names } from "./words.js";

export const RANK = { bad: 0, warn: 1, busy: 2, unknown: 3, off: 4, good: 5 };

const ORDERLY = new Set(["none", "administrator", "cluster is being halted",
	"node is being halted", "cluster started", "failback"]);

export function worst(levels) {
	return levels.reduce((one, other) => RANK[other] < RANK[one] ? other : one, "good");
}

/* ---- packages ---- */

const ADDRESS_REMEDIES = {
	conflict: "Find that machine, and take the address away from it.",
	missing: "It is put back by itself; find out what takes it away: journalctl -t cmsrvassistd",
};

/* @remedy: beside its log */
function runningPackage(p) {
	const address = (p.addresses || []).find((one) => ADDRESS_REMEDIES[one.status]);
	const storage = (p.storage || []).find((one) => one.status === "down");
	const fault = (p.nodes || []).find((one) => one.storage_why && (!storage || one.current));

	if (p.status === "restarting")
		return { level: "warn", words: "restarting", text: p.why };
	if (p.outside)
		return { level: "warn", words: "running", text: p.outside };
	if (address)
		return { level: "warn", words: "running", remedy: ADDRESS_REMEDIES[address.status],
			text: `its address ${address.address}: ${address.why || address.status}` };
	if (storage)
		return { level: "warn", words: "running", text: `its storage ${storage.name} is down` +
			(fault ? `: ${fault.storage_why}` : "") };
	if (fault)
		return { level: "warn", words: "running", text: `on ${fault.name}: ${fault.storage_why}` };
	return { level: "good", words: "running", text: "" };
}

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

/* Level, words for the state, and why it is so when that is no matter of course. */
export function packageState(p) {
	if (p.status === "unknown")
		return { level: "unknown", words: "not known", text: "" };
	if (MOVING[p.status])
		return { level: "busy", words: MOVING[p.status], text: p.why || "" };
	if (p.state === "halt_aborted")
		return { level: "bad", words: "halt failed", text: p.why || "" };
	if (p.state === "maintenance")
		return { level: "off", words: p.node ? "in maintenance" : "halted for maintenance",
			text: "the cluster does not watch, start or move it" };
	if (p.state === "detached")
		return { level: "warn", words: "detached", text: p.why || "",
			remedy: "Let its node join the cluster again: cmrunnode" };
	if (p.status === "partially_down")
		return { level: "warn", words: "partly down", text: "it does not run on " +
			names((p.nodes || []).filter((node) => !node.current).map((node) => node.name)) };
	if (p.state === "running")
		return runningPackage(p);
	if (p.auto_run)
		return { level: "bad", words: "waits for a node", text: p.waits || p.why || "" };
	if (p.state === "failed" || !ORDERLY.has(p.reason))
		return { level: "bad", words: "failed", text: p.why || "" };
	return { level: "off", words: "halted", text: p.reason === "none" ? "" : p.why || "" };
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
	const server = data.cluster.quorum_server;

	if (up.size > 2)
		return "";
	if (up.size < 2)
		return up.size ? "only one node is up" : "no node is up";
	if (!server)
		return "two nodes are up, and no quorum server is configured: if one fails, both stop";
	if (server.status !== "up" || server.arbiter === false)
		return "two nodes are up, and the quorum server does not take part: if one fails, " +
			"both stop";
	return "";
}

/* Nodes that heartbeats reach on a single way, while others have more. */
export function thinPaths(nodes) {
	const thin = [];

	for (const node of nodes) {
		const paths = node.paths || [];
		const good = paths.filter((path) => path.state === "up").length;

		if (node.status === "up" && good === 1 && paths.length > 1)
			thin.push(node);
	}
	return thin;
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

export function nodeState(node) {
	if (node.status === "up")
		return node.state === "reforming" ? { level: "busy", words: "up, re-forming" } :
			{ level: "good", words: "up" };
	if (node.state === "halted")
		return { level: "off", words: "halted" };
	if (node.state === "joining")
		return { level: "busy", words: "joining" };
	return node.status === "unknown" ? { level: "unknown", words: "not known" } :
		{ level: "bad", words: "down" };
}
