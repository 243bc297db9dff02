// SPDX-License-Identifier: GPL-2.0-or-later
/* The list of nodes: what is wrong first, and what runs where. */
import { actionButton } from "./action.js";
import { badge, say } from "./dom.js";
import { RANK, nodeState } from "./judge.js";
import { facts, fit, longList, openRow } from "./rows.js";
import { names, shortSpan } from "./words.js";

const MOST = 20;
const MARKS = {
	starting: "starting", halting: "halting", halt_aborted: "halt failed", unknown: "not known",
	maintenance: "in maintenance",
};

function create({ node }) {
	const parts = openRow("state", "name", "note");

	say(parts.name, node.name);
	for (const verb of ["run", "standby", "resume", "halt"])
		parts.buttons.append(actionButton({ kind: "node", name: node.name, verb }, true));
	return parts.row;
}

/* Of another node's interface without heartbeats this node knows no state. */
function interfaceText(one) {
	return `${one.name} ${one.address}` + (one.status === "unknown" ? "" : ` ${one.status}`) +
		(one.heartbeat ? " (heartbeats)" : "");
}

/* The node's own field is newer than @versions, for which all nodes are asked. */
function versionText(node, versions) {
	const known = node.status === "up" && versions.find((one) => one.node === node.name) || {};
	const runs = node.version || known.version;
	const installed = known.installed_version;

	return installed && installed !== runs ? `${runs} (${installed} is installed)` : runs;
}

function update(row, { node, runs, version, isCoordinator, isSelf }) {
	const { parts } = row;
	const state = nodeState(node);

	row.className = "level-" + state.level;
	badge(parts.state, state.level, state.words);
	if (node.status === "up")
		say(parts.note, runs.length ? `runs ${names(runs, 4)}` : "runs no package");
	else
		say(parts.note, "");
	parts.more.replaceChildren(facts(
		["Packages", runs.join(", ")],
		["Coordinator", isCoordinator ? "yes: it decides where packages run" : ""],
		["Version", version],
		["Interfaces", (node.interfaces || []).map(interfaceText).join("; ")],
		["Disk space", node.low_space],
		["Safety timer", !isSelf || node.armed === undefined ? "" : node.armed ?
			"armed" : "not armed"],
		["Longest delay of cmcld", isSelf && node.late_max_ns ? shortSpan(node.late_max_ns) : ""]));
	fit(parts.buttons, node.status === "up" ? [node.standby ? "resume" : "standby", "halt"] :
		["run"]);
}

/* The packages and instances on each node, by its name. */
function packagesByNode(data) {
	const runs = new Map(data.nodes.map((node) => [node.name, []]));

	for (const p of data.packages) {
		for (const one of p.instances || [{ ...p, name: p.node }]) {
			const mark = one.state === "running" ? one.role : MARKS[one.state];

			if (runs.has(one.name) && one.state !== "halted" && one.state !== "failed")
				runs.get(one.name).push(p.name + (mark ? ` (${mark})` : ""));
		}
	}
	return runs;
}

export function nodeList() {
	const show = longList("node-list", "nodes-more", MOST,
		{ key: (one) => one.node.name, create, update });
	const buttons = document.getElementById("cluster-buttons");

	for (const verb of ["run", "halt"])
		buttons.append(actionButton({ kind: "cluster", name: "", verb }));
	return (data) => {
		const runs = packagesByNode(data);
		/* Paths change with each heartbeat, and are shown elsewhere. */
		const items = data.nodes.map((node) => ({
			node: { ...node, paths: undefined, heartbeat: undefined }, runs: runs.get(node.name),
			version: versionText(node, data.versions),
			isCoordinator: data.cluster.coordinator === node.name,
			isSelf: data.cluster.self === node.name,
		}));

		items.sort((a, b) => RANK[nodeState(a.node).level] - RANK[nodeState(b.node).level] ||
			a.node.name.localeCompare(b.node.name, "en", { numeric: true }));
		show(items);
		fit(buttons, data.cluster.status === "up" ? ["halt"] : ["run"]);
	};
}
