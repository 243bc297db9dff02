// SPDX-License-Identifier: GPL-2.0-or-later
/* The record of incidents: a time axis with each package's downtime, and a list. */
import { icon, make, say } from "./dom.js";
import { wholeOutage } from "./headline.js";
import { chooseIncident, choosePeriod, data } from "./live.js";
import { longList } from "./rows.js";
import { clock, names, plural, shortSpan } from "./words.js";

const TICKS = 4;
const DAY_US = 86400e6;
const byId = (id) => document.getElementById(id);

function lengthText(us) {
	const s = Math.round(us / 1e6);

	if (s < 60)
		return shortSpan(us * 1000);
	return s < 3600 ? `${Math.floor(s / 60)} min ${s % 60} s` :
		`${Math.floor(s / 3600)} h ${Math.floor(s / 60) % 60} min`;
}

/* Only a member learns of each start. */
function isCurrent() {
	return data.cluster.status === "up" && data.cluster.self === data.answered;
}

function outageText(one) {
	const name = one.name + (one.instance ? ` on ${one.instance}` : "");

	if (one.removed_us)
		return `${name} was down until it was removed`;
	if (one.up_us === null)
		return isCurrent() ? `${name} has not run since` : `${name} has no recorded start since`;
	return `${name} was down for ` + (one.outage_us === null ? "an unknown time" :
		`about ${lengthText(one.outage_us)}`);
}

/* Whole packages come before single instances. With @record, each counts from when it last ran. */
function outagesText(incident, record) {
	const all = [...incident.packages].sort((a, b) => Boolean(a.instance) - Boolean(b.instance));
	const text = (one) => outageText(record ? wholeOutage(record, one) : one);
	const rest = new Set(all.slice(2).map((one) => one.name));

	return !all.length ? "" : all.slice(0, 2).map(text).join("; ") +
		(all.length > 2 ? `; also affected: ${names([...rest])}.` : ".");
}

function tell(id, name) {
	chooseIncident(id, name);
	byId("story-section").hidden = false;
	byId("story-title").focus();
}

/* ---- the axis ---- */

/* A lane for each package that was interrupted; the longest unplanned downtime comes first. */
function lanesOf(record) {
	const lanes = new Map();
	const downtime = new Map(record.downtime.map((one) => [one.package, one]));

	for (const { id, planned, drill, headline, begin_us: beginUs, packages } of record.incidents) {
		for (const one of packages) {
			if (!lanes.has(one.name))
				lanes.set(one.name, { name: one.name, unplanned_us: 0, planned_us: 0,
					...downtime.get(one.name), bars: [] });
			lanes.get(one.name).bars.push({ id, planned: planned || drill, name: one.name,
				instance: one.kind !== "cluster_down" && one.instance,
				text: `${clock(beginUs / 1000)} ${headline} ${outageText(one)}.`,
				from: share(record, one.down_us || beginUs),
				to: share(record, one.up_us || one.removed_us || record.until_us) });
		}
	}
	for (const [name, sum] of downtime) {
		if (record.folded && !lanes.has(name))
			lanes.set(name, { name, ...sum, bars: [] });
	}
	return [...lanes.values()].sort((a, b) => b.unplanned_us - a.unplanned_us ||
		b.planned_us - a.planned_us);
}

/* Where a time lies on the axis, in percent. */
function share(record, us) {
	const part = (us - record.since_us) / Math.max(1, record.until_us - record.since_us);

	return Math.round(1000 * Math.min(1, Math.max(0, part))) / 10;
}

/* The keyboard reaches the same incidents in the list. */
function bar(one) {
	const element = make("button", { type: "button", tabindex: -1, title: one.text,
		class: `bar ${one.planned ? "planned" : "unplanned"}${one.instance ? " instance" : ""}`,
		click: () => tell(one.id, one.name) });

	element.style.left = `${one.from}%`;
	element.style.width = `${Math.max(0, one.to - one.from)}%`;
	return element;
}

function updateLane(row, lane) {
	const title = lane.error_us ? `Both may be off by ${lengthText(lane.error_us)} in all` : null;

	row.replaceChildren(make("th", { scope: "row" }, lane.name),
		make("td", {}, make("div", { class: "lane" }, ...lane.bars.map(bar)), lane.unknown ?
			`Not counted: ${plural(lane.unknown, "outage")} of unknown length.` : null),
		...[lane.unplanned_us, lane.planned_us].map((us) =>
			make("td", { class: "number", title }, us ? lengthText(us) : "–")));
}

function showTicks(record) {
	const length = record.until_us - record.since_us;

	byId("ticks").replaceChildren(...Array.from({ length: TICKS + 1 }, (_, i) => {
		const ms = (record.since_us + length * i / TICKS) / 1000;

		return make("span", {}, length > DAY_US / 2 ? clock(ms, 0).slice(5, -3) : clock(ms, ms));
	}));
}

/* ---- the list ---- */

function createRow({ id }) {
	return make("li", {}, make("button", { type: "button", click: () => tell(id) }));
}

function updateRow(row, one) {
	row.firstChild.setAttribute("aria-current", one.isTold);
	row.firstChild.replaceChildren(
		make("span", {}, icon(one.planned || one.drill ? "off" : "bad"),
			one.drill ? "drill" : one.planned ? "planned" : "unplanned"),
		" ", make("time", {}, one.when), " ",
		make("span", {}, one.headline, " ", make("span", { class: "quiet" }, one.outages)));
}

function noteText(record) {
	if (!record)
		return "The record of incidents is not known.";
	const missing = record.missing.map((one) => one.node);

	return (record.incidents.length || record.folded ? "" :
		`No incident is recorded since ${clock(record.since_us / 1000)}. `) +
		(record.folded ?
			"Of further incidents only the number is kept; see tocsin why --list. " : "") +
		(record.gap ? `The record may lack incidents before ${clock(record.gap.end_us / 1000)}. ` :
			"") +
		(isCurrent() ? "" : `${data.answered} is no member, so its record may be out of date. `) +
		(missing.length ? `Missing: the record of ${names(missing, 4)}.` : "");
}

/* On the first screen for a day, also when all is well again. */
function showLastFailure(record) {
	const last = record && record.incidents.filter((one) => !one.planned && !one.drill).pop();

	byId("last-failure").hidden = !last || record.until_us - last.begin_us > DAY_US;
	if (!last)
		return;
	say(byId("last-failure-when"), `Last failure, at ${clock(last.begin_us / 1000)}:`);
	say(byId("last-failure-text"), `${last.headline} ${outagesText(last, record)}`);
	byId("last-failure-tell").onclick = () => tell(last.id);
}

export function incidentHistory() {
	const showLanes = longList("lanes", "lanes-more", 8,
		{ key: (lane) => lane.name, create: () => make("tr", {}), update: updateLane });
	const showRows = longList("incident-list", "incidents-more", 5,
		{ key: (one) => one.id, create: createRow, update: updateRow });
	let shown = {};

	byId("period").addEventListener("change", () => choosePeriod(Number(byId("period").value)));
	return ({ record, story }) => {
		if (record === shown.record && story === shown.story && isCurrent() === shown.current)
			return;
		shown = { record, story, current: isCurrent() };
		const lanes = record ? lanesOf(record) : [];

		byId("axis").hidden = !showLanes(lanes);
		byId("axis-key").hidden = !lanes.some((lane) => lane.bars.some((one) => one.instance));
		byId("incident-list").hidden = !showRows((record ? record.incidents : []).map((one) => ({
			id: one.id, planned: one.planned, drill: one.drill, headline: one.headline,
			outages: outagesText(one),
			when: clock(one.begin_us / 1000), isTold: Boolean(story) && story.incident === one.id,
		})).reverse());
		if (record)
			showTicks(record);
		say(byId("incidents-note"), noteText(record));
		showLastFailure(record);
	};
}
