// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * What is wrong or waits for somebody, and what to do.
 *
 * A problem has key, level, title, text (more about it), remedy (in words), command (to type on
 * a node), and kind, name and verbs: what can be done from the page.
 */
import { RANK, packageState, thinPaths } from "./judge.js";
import { names, plural } from "./words.js";

const NOTHING = { text: "", remedy: "", command: "", verbs: [] };

/* ---- packages ---- */

/* Where its log tells more. */
function lastNode(p, lines) {
	const line = lines.find((one) => one.what === "package-why" && one.fields.package === p.name &&
		one.fields.owner !== "-");

	return p.node || p.last_halt_failed || (line && line.fields.owner);
}

function logOf(p) {
	return `/var/log/tocsin/${p.name}.log (or its script_log_file)`;
}

function downPackage(p, lines) {
	const barred = p.nodes.filter((one) => one.switching === false).map((one) => one.name);
	const node = lastNode(p, lines);
	const log = `Read ${logOf(p)} on ${node || "the node where it ran"}`;

	if (p.state === "halt_aborted")
		return { remedy: `Parts of it may still run on ${node}. ${log}; then halt it again, or ` +
			"clear up by hand and enable it.", command: `cmhaltpkg ${p.name}`,
		verbs: ["halt", "enable"] };
	if (p.auto_run && !barred.length)
		return { remedy: "It starts by itself as soon as one of its nodes can take it: " +
			`${names(p.nodes.map((one) => one.name))}.` };
	if (p.auto_run)
		return { remedy: `${log}, mend the cause, then let it run on ${names(barred)} again.`,
			command: `cmmodpkg -e -n ${barred[0]} ${p.name}`, verbs: ["enable"] };
	return { remedy: `${log}, mend the cause, then enable it: that starts it.`,
		command: `cmmodpkg -e ${p.name}`, verbs: ["enable"] };
}

function packageProblem(p, lines) {
	const state = packageState(p);
	const where = p.node ? " on " + p.node : "";
	const base = { ...NOTHING, key: "package " + p.name, level: state.level, kind: "package",
		name: p.name, text: state.text };

	if (state.level === "bad")
		return { ...base, title: `${p.name} is not running: ${state.words}${where}`,
			...downPackage(p, lines) };
	return { ...base, title: `${p.name} runs${where}, but needs a look`,
		remedy: state.remedy || `Read ${logOf(p)}${where}.` };
}

/* Switched off by somebody, and easily forgotten. */
function forgotten(packages) {
	const waiting = packages.filter((p) => p.state === "running" && p.auto_run === false);
	const one = waiting.length === 1;

	return !waiting.length ? [] : [{ ...NOTHING, key: "auto_run", level: "off", kind: "package",
		name: waiting[0].name, title: `${names(waiting.map((p) => p.name))} would not move by ` +
			(one ? "itself" : "themselves"),
		text: "AUTO_RUN is disabled", remedy: "Enable it when the work is done.",
		command: `cmmodpkg -e ${waiting[0].name}`, verbs: one ? ["enable"] : [] }];
}

/* ---- nodes ---- */

function nodeProblem(node) {
	const base = { ...NOTHING, key: "node " + node.name, kind: "node", name: node.name };
	const start = { command: `cmrunnode ${node.name}`, verbs: ["run"] };

	if (node.safe_waiting)
		return { ...base, level: "bad", title: `${node.name} is lost, and may not be dead yet`,
			text: "its packages start elsewhere as soon as it must have reset itself" };
	if (node.state === "halted")
		return { ...base, ...start, level: "off", title: `${node.name} is halted`,
			remedy: "Start it when the work on it is done." };
	if (node.state === "joining")
		return { ...base, level: "busy", title: `${node.name} is joining the cluster` };
	if (node.status === "unknown")
		return { ...base, level: "unknown", title: `${node.name}: its state is not known`,
			remedy: "Look at its power, console and network." };
	return { ...base, ...start, level: "bad", title: `${node.name} is down`,
		remedy: "Look at its power, console and network. It comes back by itself after its boot; " +
			"if it does not, start it." };
}

/* What a node that answers says about itself. */
function ownProblems(node) {
	const base = { ...NOTHING, kind: "node", name: node.name };
	const out = [];

	if (node.status === "up" && node.armed === false)
		out.push({ ...base, key: "armed " + node.name, level: "warn",
			title: `The safety timer of ${node.name} is not armed`, remedy: "Read why.",
			command: "journalctl -t cmcld" });
	if (node.cmsrvassistd === false)
		out.push({ ...base, key: "assist " + node.name, level: "bad",
			title: `${node.name} can neither start nor halt packages`,
			text: "cmsrvassistd is not connected", remedy: "Read why.",
			command: "systemctl status tocsin-cmsrvassistd" });
	if (node.duplicate)
		out.push({ ...base, key: "duplicate " + node.name, level: "bad",
			title: `Two machines claim to be ${node.name}`,
			text: `The duplicate has hardware address ${node.duplicate}`,
			remedy: "Take it off the cluster's networks." });
	if (node.no_session)
		out.push({ ...base, key: "session " + node.name, level: "bad",
			title: `${node.name} has no session with ${node.no_session.join(", ")}`,
			text: "Heartbeats pass, TCP port 5300 does not",
			remedy: "Look for a firewall between the nodes." });
	if (node.low_space)
		out.push({ ...base, key: "space " + node.name, level: "warn",
			title: `${node.name} is short of disk space`, text: node.low_space,
			remedy: "Make room, or logs and crash dumps are lost." });
	return out;
}

/* ---- what connects them ---- */

function quorumProblem(server) {
	const remedies = {
		access_denied: "It refuses this cluster: its list of hosts must have all nodes.",
		state_lost: "It has lost its state; it votes again when all nodes agree.",
	};

	return { ...NOTHING, key: "quorum", level: "warn", kind: "quorum_server", name: server.name,
		title: `The quorum server ${server.name} does not answer`, text: server.why || "",
		remedy: remedies[server.state] || "Start qs there, or look for the network between." };
}

function pathProblem(node) {
	const lost = node.paths.filter((path) => path.state !== "up");

	return { ...NOTHING, key: "path " + node.name, level: "warn", kind: "path", name: node.name,
		title: `Heartbeats reach ${node.name} on one network only`,
		text: lost.map((path) => `${path.local} to ${path.remote} is ${path.state}`).join("; "),
		remedy: "Look at cables, switch ports and addresses of the other one." };
}

/* A group or drive that has lost disks or its reservation, on any node. */
function storageProblem(one) {
	return { ...NOTHING, key: `storage ${one.node} ${one.name}`, level: "warn", kind: "storage",
		name: one.name, title: one.missing > 0 ?
			`${one.name} on ${one.node}: ${plural(one.missing, "disk")} missing` :
			`${one.name} on ${one.node}: its reservation is ${one.reservation}`,
		text: one.note || "", remedy: "Look at the disks and what connects them." };
}

function waitingProblem(cluster) {
	return { ...NOTHING, key: "waiting", level: "warn", kind: "cluster", name: cluster.name,
		title: `${cluster.self} waits for ${cluster.waiting.for}`,
		remedy: cluster.waiting.remedy || "" };
}

/* The node that answers takes no part in the cluster: of the others it can tell nothing. */
function outside(data) {
	return { ...NOTHING, key: "outside", level: "unknown", kind: "node", name: data.answered,
		title: `${data.answered} takes no part in the cluster`,
		remedy: "First see what another node says: its page, or cmviewcl there. If the " +
			`cluster runs, let ${data.answered} join it. Only if no node is up, start the ` +
			"cluster: cmruncl.",
		command: `cmrunnode ${data.answered}`, verbs: ["run"] };
}

/* Worst first. @data: see live.js */
export function problems(data) {
	const server = data.cluster.quorum_server;

	if (data.cluster.status !== "up")
		return data.cluster.waiting ? [waitingProblem(data.cluster)] : [outside(data)];
	const ill = data.packages.filter((p) => ["bad", "warn"].includes(packageState(p).level));
	const storage = [...data.groups, ...data.drives].filter((one) => one.missing > 0 ||
		one.reservation === "lost" || one.reservation === "fault");
	const all = [
		...(data.cluster.waiting ? [waitingProblem(data.cluster)] : []),
		...ill.map((p) => packageProblem(p, data.lines)),
		...data.nodes.filter((node) => node.status !== "up").map(nodeProblem),
		...data.nodes.flatMap(ownProblems),
		...(server && server.status !== "up" ? [quorumProblem(server)] : []),
		...thinPaths(data.nodes).map(pathProblem),
		...storage.map(storageProblem),
		...forgotten(data.packages),
	];

	return all.sort((a, b) => RANK[a.level] - RANK[b.level]);
}
