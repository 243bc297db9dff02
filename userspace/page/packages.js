// SPDX-License-Identifier: GPL-2.0-or-later
/* The list of packages: what is wrong first. */
import { actionButton } from "./action.js";
import { badge, keep, make, say } from "./dom.js";
import { packageFile } from "./files.js";
import { packageLog } from "./log.js";
import { RANK, isMigrating, isMoving, packageState, placesOf } from "./judge.js";
import { data, doing } from "./live.js";
import { facts, fit, longList, openRow } from "./rows.js";
import { clock, names, plural, shortSpan } from "./words.js";

const VERBS = ["run", "halt", "move", "restart", "enable", "disable", "maintain", "resume"];
const MOST = 100;

function create(p) {
	const parts = openRow("state", "name", "where", "note");

	say(parts.name, p.name);
	for (const verb of VERBS)
		parts.buttons.append(actionButton({ kind: "package", name: p.name, verb }, true));
	parts.enable = make("p", { class: "buttons" });
	parts.buttons.after(parts.enable);
	parts.row.firstChild.append(packageFile(p.name), packageLog(p.name));
	return parts.row;
}

function whereText(p) {
	const current = (p.nodes || []).filter((node) => node.current);

	if (p.instances && current.length)
		return `on ${names(current.map((node) => node.name))}`;
	return p.node ? `on ${p.node}` : p.status === "unknown" ? "" : "on no node";
}

function disabledOn(p) {
	return (p.nodes || []).filter((node) => node.switching === false).map((node) => node.name);
}

/* Of the last migration, while the run that it has begun or kept goes on. */
function migrationText(p) {
	if (p.migration !== "done")
		return p.migration === "failed" ? `the migration to ${p.migration_node} has failed` : "";
	const end = data.lines.find(({ what, fields }) => what === "migration-end" &&
		fields.package === p.name && Number(fields.run) === p.run);

	return "migrated" + (end ? ` with a pause of ${shortSpan(end.fields.pause_ms * 1e6)}` : "");
}

function noteText(p, state) {
	const restarts = (p.services || []).reduce((sum, one) => sum + (one.restarts || 0), 0);
	const first = (p.nodes || []).find((node) => node.order === 0);

	if (p.doing)
		return p.doing;
	if (state.text)
		return state.text;
	return [
		p.migrationText,
		p.primary_of ? `primary of ${p.primary_of}` : "",
		(p.instances || []).filter((one) => one.role === "primary")
			.map((one) => `primary on ${one.name}`).join(),
		p.node && !p.primary_of && first && first.name !== p.node ?
			`first choice: ${first.name}` : "",
		disabledOn(p).length ? `disabled on ${names(disabledOn(p))}` : "",
		restarts ? `${plural(restarts, "restart")} of its services` : "",
	].filter(Boolean).join("; ");
}

function nodeText(node, index) {
	const marks = [index === 0 ? "first choice" : "", node.switching === false ?
		"disabled there" : "", node.current ? "runs here" : ""].filter(Boolean);

	return node.name + (marks.length ? ` (${marks.join(", ")})` : "");
}

function serviceText(service) {
	const most = service.max_restarts === "unlimited" ? "" : ` of ${service.max_restarts}`;

	return `${service.name} is ${service.status}` +
		(service.restarts ? `, restarted ${service.restarts}${most} times` : "");
}

function replicaText(one) {
	const detail = one.detail ? `(${one.detail})` : "";

	return [`${one.name}: ${one.role}`, one.score === null ? "no score" : `score ${one.score}`,
		[one.replica_state !== one.role && one.replica_state, detail].filter(Boolean)
			.join(" "),
		"progress_percent" in one && !detail.includes("%") &&
			`${one.progress_percent} % done`,
		"timeline" in one && `timeline ${one.timeline}`,
		"lag_bytes" in one && `lag ${one.lag_bytes} bytes`,
		one.degraded && "degraded"].filter(Boolean).join(", ");
}

function drillText(p) {
	if (!data.drills || p.instances)
		return "";
	const drill = data.drills.get(p.name);

	if (!drill)
		return "none yet";
	const when = (us) => clock(us / 1000, 0).slice(0, -3);
	const last = ["passed", "data_not_tested"].includes(drill.result) ? "" :
		`${drill.result} ${when(drill.time_us)}; `;

	if (!drill.passed_us)
		return `${last}never passed`;
	const warnings = drill.warnings || [];
	const passed = [`${last}last passed ${when(drill.passed_us)}`,
		!drill.data_tested && "data not tested", drill.reset && "with a reset",
		!drill.client && "without a client", drill.skipped && `${drill.skipped} skipped`,
		warnings.length && `${warnings.length} warning${warnings.length > 1 ? "s" : ""}`]
		.filter(Boolean).join(", ") + (drill.changed ? "; changed since" : "; no change since");

	return !drill.checked ? passed : [`${passed}.`, ...warnings.map((text) => `Warning: ${text}`),
		...(drill.skipped_steps || []).map((text) => `Skipped: ${text}.`), drill.checked].join(" ");
}

function fittingVerbs(p) {
	if (p.state === "halt_aborted")
		return ["run", "halt", "enable"];
	if (p.state === "detached")
		return [];
	if (p.instances)
		return ["run", "halt", p.auto_run ? "disable" : "enable"];
	return [...(p.node ? ["halt", "move", "restart"] : ["run"]),
		p.auto_run ? "disable" : "enable", p.maintenance ? "resume" : "maintain"];
}

function update(row, p) {
	const { parts } = row;
	const state = packageState(p);

	row.className = "level-" + state.level;
	badge(parts.state, state.level, state.words);
	say(parts.where, whereText(p));
	say(parts.note, noteText(p, state));
	parts.more.replaceChildren(facts(
		["What it is", p.description],
		["Why it is so", p.why],
		["May run on", (p.nodes || []).map(nodeText).join(", ")],
		["Replicas", (p.instances || []).filter((one) => one.role).map(replicaText)
			.join("; ")],
		["Moves by itself", p.auto_run ? "yes" : "no: AUTO_RUN is disabled"],
		["Drill", p.drillText],
		["Services", (p.services || []).map(serviceText).join("; ")],
		["Addresses", (p.addresses || []).map((one) => `${one.address} is ${one.status}` +
			(one.why ? `: ${one.why}` : "")).join("; ")],
		["Storage", (p.storage || []).map((one) => `${one.directory || one.name} is ` +
			one.status).join("; ")]));
	fit(parts.buttons, fittingVerbs(p));
	keep(parts.enable, disabledOn(p), {
		key: (node) => node, update: () => {},
		create: (node) => actionButton({ kind: "package", name: p.name, verb: "enable", node }),
	});
}

function matches(p, words) {
	const text = [p.name, p.node || "", ...placesOf(p), packageState(p).words, p.description || ""]
		.join(" ").toLowerCase();

	return words.every((word) => text.includes(word));
}

export function packageList() {
	const filter = document.getElementById("filter");
	const show = longList("package-list", "packages-more", MOST,
		{ key: (p) => p.name, create, update });
	let packages = [];

	function draw() {
		const words = filter.value.toLowerCase().split(/\s+/).filter(Boolean);
		const found = packages.filter((p) => matches(p, words));
		const rank = new Map(found.map((p) => [p, RANK[packageState(p).level]]));

		found.sort((a, b) => rank.get(a) - rank.get(b) ||
			a.name.localeCompare(b.name, "en", { numeric: true }));
		const shown = show(found.map((p) => ({ ...p, drillText: drillText(p),
			migrationText: migrationText(p),
			doing: isMoving(p) || isMigrating(p) ? doing(p.name) : "" })));

		say(document.getElementById("packages-count"), words.length || shown < packages.length ?
			`${shown} of ${packages.length}` : String(packages.length));
	}
	filter.addEventListener("input", draw);
	return () => {
		packages = data.packages;
		draw();
	};
}
