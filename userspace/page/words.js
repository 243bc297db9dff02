// SPDX-License-Identifier: GPL-2.0-or-later
/* Times and events in plain words. */

export function plural(count, one, many) {
	return count + " " + (count === 1 ? one : many || one + "s");
}

/* "web", "web and db", "web, db and 3 more" */
export function names(list, most = 3) {
	const shown = list.length <= most ? list : list.slice(0, most - 1);
	const rest = list.length - shown.length;
	const last = rest ? rest + " more" : shown[shown.length - 1];
	const first = rest ? shown : shown.slice(0, -1);

	return first.length ? first.join(", ") + " and " + last : last || "";
}

export function span(ms) {
	const s = Math.max(0, Math.round(ms / 1000));

	if (s < 120)
		return s + " s";
	if (s < 7200)
		return Math.floor(s / 60) + " min";
	return s < 172800 ? Math.floor(s / 3600) + " h" : Math.floor(s / 86400) + " days";
}

/* 150000 ns: "0.15 ms"; 4000000000 ns: "4.0 s" */
export function shortSpan(ns) {
	const ms = ns / 1e6;

	if (ms >= 1000)
		return ms < 60000 ? (ms / 1000).toFixed(1) + " s" : span(ms);
	return (ms < 10 ? ms.toFixed(2) : String(Math.round(ms))) + " ms";
}

/* Local time; with the day when it is another one. */
export function clock(ms, now = Date.now()) {
	const when = new Date(ms);
	const two = (number) => String(number).padStart(2, "0");
	const time = [when.getHours(), when.getMinutes(), when.getSeconds()].map(two).join(":");
	const day = [when.getFullYear(), two(when.getMonth() + 1), two(when.getDate())].join("-");

	return when.toDateString() === new Date(now).toDateString() ? time : day + " " + time;
}

/* ---- events ---- */

const STATES = {
	starting: (f) => `${f.package} starts on ${f.owner}`,
	running: (f) => `${f.package} runs on ${f.owner}`,
	halting: (f) => `${f.package} is being halted on ${f.owner}`,
	halted: (f) => f.instance ? `${f.package} has stopped on ${f.instance}` :
		`${f.package} is down`,
	halt_aborted: (f) => `${f.package} could not be halted on ${f.owner}`,
};

const EVENTS = {
	"package-why": (f) => STATES[f.state] && STATES[f.state](f) + (f.text ? ` (${f.text})` : ""),
	"migration-begin": (f) => `${f.package} begins to migrate from ${f.owner} to ${f.peer}`,
	"migration-end": (f) => `${f.package} has migrated from ${f.peer} to ${f.owner}; its guest ` +
		`was paused for ${shortSpan(f.pause_ms * 1e6)}`,
	"migration-failed": (f) => `${f.package} has not migrated to ${f.peer}: ${f.text}`,
	"view-installed": (f) => "members are now " + String(f.members).split(",").join(", "),
	/* A node that is back is told of the end of its earlier membership, too. */
	"excluded": (f, node) => f.back !== "1" && f.peer !== node &&
		(f.clean === "1" ? `${f.peer} has left the cluster` : `${f.peer} is no longer a member`),
	"peer-silent": (f) => `no heartbeat from ${f.peer}`,
	"peer-heard": (f, node) => `${node} hears ${f.peer}`,
	"peer-gasp": (f) => `${f.peer} reports that it is going down`,
	"session-lost": (f, node) => `${node} hears ${f.peer}, but has no session with it`,
	"withdraws": (f, node) => `${node} withdraws from the cluster for lack of sessions`,
	"duplicate": (f) => `two machines claim to be ${f.peer}`,
	"node-safe": (f) => `takeover wait for ${f.peer} is over`,
	"takes-part": (f, node) => `${node} has started, and looks for the cluster`,
	"left": (f, node) => `${node} ${f.asked === "0" ? "restarts cmcld" : "has left the cluster"}`,
	"toc-request": (f, node) => `${node} resets itself: ${f.why}`,
	"watchdog-has-reset": (f, node) => `${node} was reset by its hardware watchdog`,
	"no-quorum": (f, node) => `${node} has no quorum: ${f.votes} of ${f.members} members`,
	"evicted": (f, node) => `${node} learns that it was evicted`,
	"split-brain": (f, node) => `${node} finds that ${f.peer} has run as a cluster of its own`,
	"lease-at-risk": (f, node) => `the ${f.lease} lease of ${node} is about to expire`,
	"purge-end": (f, node) => `${node} has ended its packages, without a reset`,
	"service-exit": (f, node) => `a service of ${f.package} has ended on ${node}`,
	"service-restart": (f, node) => `a service of ${f.package} is started again on ${node}`,
	"monitor-failed": (f, node) => `the monitor of ${f.resource} has failed on ${node}`,
	"start-refused": (f, node) => `${node} cannot take ${f.package}: ${f.why}`,
	"address-conflict": (f) => `another machine uses ${f.address} of ${f.package}`,
	"address-missing": (f, node) => `address ${f.address} of ${f.package} is missing on ${node}`,
	"address-failed": (f, node) => `address ${f.address} of ${f.package} cannot be set on ${node}`,
	"storage-killed": (f) => `storage of ${f.package} took too long: ${f.last}`,
	"storage-given-up": (f) => `storage of ${f.package} hangs: ${f.last}`,
	"timeout": (f) => `the ${f.phase} of ${f.package} has timed out`,
};

/* All nodes write down what all of them see, within this time. */
const TOGETHER_MS = 30000;
const SHARED = {
	"package-why": ["package", "instance", "run", "state"],
	"migration-begin": ["package", "run", "peer"],
	"migration-end": ["package", "run"],
	"migration-failed": ["package", "run", "peer"],
	"view-installed": ["epoch"],
	"excluded": ["epoch", "peer"],
	"node-safe": ["peer", "incarnation"],
	"peer-gasp": ["peer", "incarnation"],
	"peer-silent": ["peer", "incarnation"],
};

/* What makes two events one. */
function lineKey(event) {
	const shared = SHARED[event.what];

	return JSON.stringify([event.what, ...shared ? shared.map((name) => event.fields[name]) :
		[event.node, event.time_us]]);
}

/*
 * Finds the events that are no news. A node that joins first writes down the state in which it
 * finds each package, with the reason of long ago. @events: newest first
 */
function statesFound(events) {
	const found = new Set();
	const known = new Map();

	for (const event of [...events].reverse()) {
		const { what, node, fields } = event;
		const unit = `${fields.package}/${fields.instance}`;

		if (what === "takes-part")
			known.set(node, new Set());
		if (what !== "package-why" || !known.has(node) || known.get(node).has(unit))
			continue;
		known.get(node).add(unit);
		if (fields.state !== "starting" || fields.owner !== node)
			found.add(event);
	}
	return found;
}

/**
 * For a time line: newest first, each once, only what has words.
 * @events: of /v1/event, newest first
 */
export function timeLine(events) {
	const lines = [];
	const open = new Map();
	const old = statesFound(events);

	for (const event of events) {
		const words = EVENTS[event.what] && EVENTS[event.what](event.fields, event.node);
		const key = lineKey(event);
		const seen = { ms: event.time_us / 1000, node: event.node, words, fields: event.fields };
		let line = open.get(key);

		if (!words || old.has(event))
			continue;
		if (!line || line.ms - seen.ms > TOGETHER_MS) {
			line = { key: `${key} ${event.time_us}`, what: event.what };
			lines.push(line);
			open.set(key, line);
		}
		/* The first who saw it tells when. */
		Object.assign(line, seen);
	}
	return lines.sort((a, b) => b.ms - a.ms);
}

/* ---- what goes on ---- */

const STEPS = {
	"start-begin": () => "begins to start",
	"halt-begin": () => "begins to halt",
	"script-begin": (f) => `runs ${f.script} ${f.verb}`,
	"service-start": (f) => `starts service ${f.service}`,
	"service-stop": (f) => `waits for service ${f.service} to end`,
	"service-kill": (f) => `kills service ${f.service}`,
	"storage": (f) => `storage: ${f.text}`,
	"address-up": (f) => `has set address ${f.address}`,
	"address-down": (f) => `has removed address ${f.address}`,
};

/* The last step of each package, by name: ms and words. @events: newest first */
export function lastSteps(events) {
	const steps = new Map();

	for (const { what, fields, time_us: us } of events)
		if (fields.package && !steps.has(fields.package) && what !== "package-why")
			steps.set(fields.package, STEPS[what] && { ms: us / 1000, words: STEPS[what](fields) });
	return steps;
}
