// SPDX-License-Identifier: GPL-2.0-or-later
/* The one sentence on top: does every package run that should? */
import { isMigrating, nodeState, packageState, placesOf, worst } from "./judge.js";
import { isOutage, levelOf, titleOf } from "./problems.js";
import { names } from "./words.js";

/*
 * When a package that is down last ran, in ms; 0: not in the record of incidents. A start that has
 * failed since then may have an outage of its own, and each instance has.
 */
export function packageSince(record, p) {
	const open = (record ? record.incidents : []).flatMap((one) => one.packages)
		.filter((one) => one.name === p.name && one.up_us === null && !one.removed_us);

	return Math.max(0, ...open.map((one) => wholeOutage(record, one).down_us)) / 1000;
}

/* Of the outages in @record that end together with @part, the one that began first. */
export function wholeOutage(record, part) {
	const isSame = (one) => ["name", "instance", "up_us", "removed_us"]
		.every((field) => one[field] === part[field]);

	return record.incidents.flatMap((one) => one.packages).filter(isSame)
		.reduce((first, one) => one.down_us < first.down_us ? one : first, part);
}

export function nodeSince(lines, name) {
	const last = lines.find((line) => (line.what === "excluded" && line.fields.peer === name) ||
		(line.what === "left" && line.node === name));

	return last ? last.ms : 0;
}

/* The application's own error is named. Other causes are left to the list: they can be long. */
function outage(down, data) {
	const problems = down.map((p) => p.problems.find(isOutage));
	const failed = problems.find((one) => one.error);

	if (down.length > 1)
		return { isOutage: true, text: `${down.length} of ${data.packages.length} packages are ` +
			`not running: ${names(down.map((p) => p.name))}.` +
			(failed ? ` ${failed.object}: ${failed.error}.` : "") };
	return { isOutage: true, about: down[0].name, sinceMs: packageSince(data.record, down[0]),
		text: titleOf(problems[0]) + (failed ? `: ${failed.error}.` : ".") };
}

function running(data, halted) {
	const all = data.packages.length;
	const off = halted.length ? ` ${names(halted.map((p) => p.name))} ` +
		`${halted.length === 1 ? "is" : "are"} halted on purpose.` : "";

	if (!all)
		return "No package is configured.";
	if (halted.length === all)
		return all === 1 ? `${data.packages[0].name} is halted on purpose.` :
			"All packages are halted on purpose.";
	if (halted.length)
		return "Every package that should run is running." + off;
	return all === 1 ? `${data.packages[0].name} is running.` : `All ${all} packages are running.`;
}

function changing(busy) {
	const one = busy[0];
	const place = isMigrating(one) ? ` to ${one.migration_node}` :
		one.node ? ` on ${one.node}` : "";

	return busy.length > 1 ?
		`${busy.length} packages are changing: ${names(busy.map((p) => p.name))}.` :
		`${one.name} is ${packageState(one).words}${place}.`;
}

function lostNodes(nodes) {
	const down = nodes.filter((node) => nodeState(node).words === "down");

	return !down.length ? "" : ` ${names(down.map((node) => node.name))} ` +
		`${down.length === 1 ? "is" : "are"} down.`;
}

function clusterDown(data) {
	const self = data.answered;

	if ((data.problems || []).some((one) => one.id === "cluster_halted"))
		return "The cluster is halted.";
	/* The others may be well without it. */
	if (data.cluster.status === "starting")
		return `${self} is ${data.cluster.phase}. Other nodes know more.`;
	if (data.cluster.status === "down")
		return `${self} has left the cluster. Other nodes know more.`;
	return `What is running is not known: cmcld does not run on ${self}, and no other node ` +
		"is known to be a member.";
}

function groupOf(p) {
	const has = (id) => p.problems.some((one) => one.id === id);

	if (p.status === "unknown")
		return "unknown";
	if (placesOf(p).length)
		return "running";
	if (p.problems.some(isOutage))
		return "down";
	return has("package_halted") || has("package_maintenance") ? "halted" : "changing";
}

function sentence(data) {
	const groups = { down: [], changing: [], unknown: [], halted: [], running: [] };

	for (const p of data.packages)
		groups[groupOf(p)].push(p);
	if (groups.down.length)
		return outage(groups.down, data);
	if (groups.changing.length)
		return { text: changing(groups.changing) };
	if (groups.unknown.length)
		return { text: `Whether ${names(groups.unknown.map((p) => p.name))} runs is not known.` };
	return { text: running(data, groups.halted) };
}

/*
 * The level of the worst problem, and a text; about: the package whose outage it names;
 * sinceMs. @data: see live.js
 */
export function headline(data) {
	const level = !data.problems ? "unknown" :
		worst(data.problems.map(levelOf).filter((one) => one !== "off"));

	if (data.cluster.status !== "up")
		return { level: level === "good" ? "unknown" : level, text: clusterDown(data) };
	const told = sentence(data);
	const lost = lostNodes(data.nodes);
	/* A sign of alarm beside a sentence that says only that all runs would puzzle. */
	const risk = !told.isOutage && (level === "bad" || (level === "warn" && !lost)) ?
		` ${titleOf(data.problems[0])}.` : "";
	const wasDown = level === "good" && data.problems.some((one) => one.id === "cluster_was_down") ?
		" The whole cluster was down earlier." : "";

	return { ...told, level, text: told.text + lost + risk + wasDown };
}
