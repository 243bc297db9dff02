// SPDX-License-Identifier: GPL-2.0-or-later
/* The first screen: what is wrong, since when, what to do, and how old the answer is. */
import { commandButton } from "./action.js";
import { showAge, showHeadline } from "./age.js";
import { badge, icon, make, say } from "./dom.js";
import { headline, nodeSince, packageSince } from "./headline.js";
import { lastChange } from "./history.js";
import { nodeState, survival, worst } from "./judge.js";
import { isStale, link } from "./live.js";
import { causeOf, isOutage, levelOf, titleOf } from "./problems.js";
import { longList } from "./rows.js";
import { clock, names, span } from "./words.js";

const byId = (id) => document.getElementById(id);

/* ---- what is wrong ---- */

function create(problem) {
	const parts = {
		title: make("b", {}), since: make("span", { class: "quiet" }),
		line: make("p", {}), why: make("p", { class: "why" }),
		todo: make("p", { class: "todo" }), icon: make("span", {}),
		buttons: make("span", { class: "buttons" }),
	};
	const row = make("li", {}, parts.icon, make("div", {}, parts.line, parts.why, parts.todo),
		parts.buttons);

	parts.line.append(parts.title, parts.since);
	row.parts = parts;
	row.dataset.problem = problem.id;
	/* The list of packages may arrive after the problems. */
	parts.buttons.append(commandButton(problem.command,
		problem.kind === "package" ? [problem.object] : []) || "");
	return row;
}

function label(text) {
	return make("span", { class: "quiet" }, text + " ");
}

function update(row, problem) {
	const { parts } = row;
	const level = levelOf(problem);

	row.problem = problem;
	row.className = "level-" + level;
	if (row.level !== level)
		parts.icon.replaceChildren(icon(level));
	row.level = level;
	say(parts.title, titleOf(problem));
	parts.why.hidden = !problem.why;
	parts.why.replaceChildren(label("Why"), make("span", {}, causeOf(problem)));
	/* What the sentence on top has said is not said again. */
	parts.line.hidden = problem.isTold;
	parts.todo.hidden = !problem.remedy && !problem.command;
	parts.todo.replaceChildren(label("What to do"), make("span", {}, problem.remedy, " ",
		problem.command ? make("code", {}, problem.command) : null));
}

/* Its age is no change: it would have the row made anew each minute. */
function showAges(data, now) {
	for (const row of byId("problems").children) {
		const { id, object } = row.problem;
		const p = isOutage(row.problem) && data.packages.find((one) => one.name === object);
		const ms = p ? packageSince(data.record, p) : id === "node_failed" || id === "node_halted" ?
			nodeSince(data.lines, object) : 0;

		say(row.parts.since, ms ? ` since ${clock(ms, now)} (${span(now - ms)})` : "");
	}
}

const showList = longList("problems", "problems-more", 6, {
	key: (one) => [one.id, one.object, one.part, one.node, one.command].join("\n"), create, update,
});

function showProblems(data, summary, now) {
	showList((data.problems || []).map((one) =>
		({ ...one, isTold: isOutage(one) && one.object === summary.about })));
	showAges(data, now);
}

/* ---- facts ---- */

function showNodes(data) {
	const up = data.nodes.filter((node) => node.status === "up");
	const away = data.nodes.filter((node) => node.status !== "up");
	const words = new Map();

	for (const node of away)
		words.set(nodeState(node).words, [...words.get(nodeState(node).words) || [], node.name]);
	if (data.cluster.status !== "up" && data.nodes.some((node) => node.status === "unknown"))
		badge(byId("fact-nodes"), "unknown", "Not known");
	else
		badge(byId("fact-nodes"), worst(away.map((node) => nodeState(node).level)),
			[`${up.length} of ${data.nodes.length} up`, ...Array.from(words, ([word, list]) =>
				`${names(list)} ${word}`)].join("; "));
}

/* ---- all of it ---- */

export function showTop(data) {
	const now = Date.now() + link.offsetMs;
	const summary = headline(data);
	const survives = survival(data);

	showProblems(data, summary, now);
	showNodes(data);
	badge(byId("fact-survival"), survives.level, survives.words +
		(survives.text ? `: ${survives.text}` : ""));
	say(byId("fact-last"), lastChange(data, now));
	say(byId("cluster"), data.cluster.name);
	showAge(data);
	if (!isStale())
		showHeadline(summary.level, summary.text, summary.sinceMs ?
			`since ${clock(summary.sinceMs, now)} (${span(now - summary.sinceMs)})` : "");
}
