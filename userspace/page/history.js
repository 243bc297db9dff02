// SPDX-License-Identifier: GPL-2.0-or-later
/* What happened: the time line of events, and the story of an incident. */
import { commandButton } from "./action.js";
import { keep, make, say } from "./dom.js";
import { chooseIncident } from "./live.js";
import { longList } from "./rows.js";
import { clock, names, shortSpan, span } from "./words.js";

function when(ms) {
	return make("time", { datetime: new Date(ms).toISOString() }, clock(ms));
}

/* ---- events ---- */

export function eventList() {
	const missing = document.getElementById("events-missing");
	const show = longList("event-list", "events-more", 12, {
		key: (line) => line.key,
		create: () => make("li", {}),
		update: (row, line) => row.replaceChildren(when(line.ms), " ", line.words),
	});

	return (data) => {
		const silent = (data.eventsMissing || []).map((one) => one.node);

		show(data.lines);
		missing.hidden = !silent.length && data.lines.length > 0;
		say(missing, silent.length ? `Missing: the journal of ${names(silent, 4)}.` :
			data.eventsMissing ? "Nothing in the last day." : "Not known yet.");
	};
}

/* ---- the story ---- */

function lines(title, texts) {
	return !texts || !texts.length ? null : make("section", {}, make("h3", {}, title),
		make("ul", {}, ...texts.map((text) => make("li", {}, text))));
}

function todo(items) {
	return !items || !items.length ? null : make("section", {}, make("h3", {}, "What to do"),
		make("ul", {}, ...items.map((item) => make("li", {}, item.text + " ", item.command ?
			make("code", {}, item.command) : null, " ", commandButton(item.command)))));
}

function phases(story) {
	const longest = Math.max(...story.phases.map((phase) => phase.us));

	return !story.phases.length ? null : make("section", {},
		make("h3", {}, story.up_us === null ? "What took how long" :
			"Why it could not run earlier"),
		make("table", {}, make("tbody", {}, ...story.phases.map((phase) => make("tr",
			{ class: phase.us === longest ? "longest" : null },
			make("th", { scope: "row", class: "number" }, shortSpan(phase.us * 1000)),
			make("td", {}, phase.text || phase.name))))));
}

function step(row) {
	return make("tr", {}, make("td", { class: "number" }, `${Math.round(row.after_us / 1000)} ms`),
		make("th", { scope: "row" }, row.node), make("td", {}, row.text));
}

function timeline(story) {
	return !story.timeline.length ? null : make("details", {},
		make("summary", {}, `Time line, ${story.timeline.length} steps`),
		make("div", { class: "scroll", tabindex: 0, role: "region", "aria-label": "Time line" },
			make("table", {}, make("tbody", {}, ...story.timeline.map(step)))));
}

function tell(element, story) {
	const begin = story.begin_us ? make("p", { class: "quiet" }, "It began at ",
		when(story.begin_us / 1000), ".") : null;
	const printed = story.printed || [];
	const parts = [
		...(story.errors || []).map((text) => make("p", { class: "lead" }, text)),
		make("p", { class: "lead" }, story.headline), ...story.answer.map((text) =>
			make("p", {}, text)), begin,
		make("div", { class: "parts" },
			...[lines("What was seen", story.seen.filter((text) => !printed.includes(text))),
				lines("What was printed", printed),
				lines("What that may mean (a guess)", story.guess), phases(story),
				lines(`Why ${story.to}`, story.to && story.placed),
				lines("Now", [...story.urgent || [], ...story.now]),
				todo(story.todo)].filter(Boolean)),
		timeline(story), lines("Evidence", story.evidence),
		lines("Missing", story.missing.map((one) => `${one.node}: ${one.why}`)),
	];

	element.replaceChildren(...parts.filter(Boolean));
}

export function incidentStory() {
	const section = document.getElementById("story-section");
	const last = document.getElementById("story-last");

	last.addEventListener("click", () => chooseIncident(null));
	return (data) => {
		section.hidden = !data.story && !data.storyNote;
		last.hidden = !data.chosen;
		say(document.getElementById("story-title"), data.chosen ? "The chosen incident" :
			"The last incident");
		say(document.getElementById("story-note"), data.storyNote);
		keep(document.getElementById("story"), data.story ? [data.story] : [],
			{ key: () => "story", create: () => make("div", {}), update: tell });
	};
}

/* For the first screen. */
export function lastChange(data, now) {
	const line = data.lines[0];

	if (line)
		return `${clock(line.ms, now)}, ${span(now - line.ms)} ago: ${line.words}`;
	if (!data.eventsMissing)
		return "not known yet";
	return data.eventsMissing.length ? "not known: journals are missing" :
		"nothing in the last day";
}
