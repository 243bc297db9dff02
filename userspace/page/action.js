// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * What changes something: first its consequences, which the cluster itself foretells, then the
 * name to be typed when something that runs will stop.
 */
import { get, post } from "./api.js";
import { icon, make, say } from "./dom.js";
import { worst } from "./judge.js";
import { data, doing, lookAgain } from "./live.js";
import { actionOf } from "./problems.js";
import { awaitStarts, startsOf } from "./result.js";
import { span } from "./words.js";

const WORDS = {
	standby: "Standby",
	run: "Run", halt: "Halt", move: "Move", enable: "Enable", disable: "Disable",
	maintain: "Maintain", resume: "Resume", restart: "Restart",
};
const STOPS = ["halt", "move", "restart", "stays_down"];
/* Without it a node that runs packages is not halted: the preview says what becomes of them. */
const FORCED = { "node halt": true, "node standby": true, "cluster halt": true };
const WHERE = {
	run: "where it may run first", move: "the next one in its list",
	enable: "all: it starts and moves by itself", disable: "all: it does not move by itself",
};

const ui = {};
let asked = null;		/* { kind, name, verb, node } */
let opener = null;		/* the button that has opened the dialog */
let starts = [];		/* of the preview: which package is to run where */
let turn = 0;			/* answers for an earlier choice are dropped */
let token = "";
let state = "";			/* asking, ready, refused, working, done */
let beganMs = 0;

function objectText({ name, verb, node }) {
	return (name || "the cluster") + (node ? ` ${verb === "move" ? "to" : "on"} ${node}` : "");
}

function title() {
	return `${WORDS[asked.verb]} ${objectText(asked)}`;
}

function path() {
	return "/v1/" + [asked.kind, asked.name, asked.verb].filter(Boolean).map(encodeURIComponent)
		.join("/");
}

function askedPackage() {
	return asked.kind === "package" && data.packages.find((one) => one.name === asked.name);
}

/* The node that the cluster has chosen in the preview. By now it might choose another one. */
function previewedNode() {
	const p = askedPackage();
	const start = starts.find((one) => one.package === asked.name);

	return ["run", "move"].includes(asked.verb) && p && !p.instances && start && start.to;
}

function body(isPreview) {
	const out = { preview: isPreview };
	const node = asked.node || ui.node.value || (!isPreview && previewedNode());

	if (asked.kind === "package" && node)
		out.node = node;
	if (FORCED[`${asked.kind} ${asked.verb}`])
		out.force = true;
	return out;
}

/* What has to be typed; "": nothing. */
function wanted() {
	return ui.confirm.hidden ? "" : asked.name || data.cluster.name;
}

function enter(news) {
	state = news;
	ui.form.dataset.state = news;
	ui.do.hidden = news === "done" || news === "refused";
	ui.do.disabled = news !== "ready" || ui.name.value.trim() !== wanted();
	say(ui.close, news === "ready" || news === "asking" ? "Cancel" : "Close");
	ui.name.disabled = news === "working" || news === "done";
	ui.node.disabled = ui.name.disabled;
	ui.progress.hidden = news !== "working";
}

function tell(level, ...children) {
	ui.preview.replaceChildren(make("p", { class: "said" }, icon(level), make("span", {},
		...children)));
}

function tellError(error) {
	tell("bad", make("b", {}, error.message));
	if (error.remedy)
		ui.preview.append(make("p", {}, `What to do: ${error.remedy}`));
}

/* ---- consequences ---- */

function effectText(effect) {
	const texts = {
		start: `${effect.package} starts on ${effect.to}`,
		halt: `${effect.package} is halted` + (effect.from ? ` on ${effect.from}` : ""),
		move: `${effect.package} moves from ${effect.from} to ${effect.to}`,
		restart: `${effect.package} is halted and started again on ${effect.to}`,
		maintenance_on: `${effect.package} is no longer watched, started or moved`,
		maintenance_off: `${effect.package} leaves maintenance mode`,
		stays_down: `${effect.package} will run nowhere`,
		enable: `${effect.package} is enabled` + (effect.to ? ` on ${effect.to}` : ""),
		disable: `${effect.package} is disabled` + (effect.from ? ` on ${effect.from}` : ""),
	};

	return (texts[effect.action] || `${effect.package}: ${effect.action}`) +
		(effect.why ? `: ${effect.why}` : "");
}

function showPreview(answer) {
	const stops = answer.effects.filter((effect) => STOPS.includes(effect.action));

	tell(stops.length ? "warn" : "good", make("b", {}, answer.text || "Nothing else changes."));
	if (answer.effects.length > 1)
		ui.preview.append(make("ul", {}, ...answer.effects.map((effect) =>
			make("li", {}, effectText(effect)))));
	ui.confirm.hidden = !stops.length && asked.verb !== "halt";
	say(ui.ask, `Type ${wanted()} to confirm`);
}

/* @takesFocus: false while the user goes through the list of nodes */
async function preview(takesFocus) {
	const mine = ++turn;

	ui.confirm.hidden = true;
	enter("asking");
	tell("busy", "Asking what will happen…");
	try {
		const me = await get("/v1/me");
		const answer = await post(path(), body(true), me.token);

		if (mine !== turn)
			return;
		token = me.token;
		starts = startsOf(answer.effects, asked);
		showPreview(answer);
		enter("ready");
	} catch (error) {
		if (mine !== turn)
			return;
		tellError(error);
		enter("refused");
	}
	if (takesFocus)
		(state === "refused" ? ui.close : ui.confirm.hidden ? ui.do : ui.name).focus();
}

/* ---- doing it ---- */

/* What it waits for; not read aloud each time. */
export function showProgress() {
	const now = asked && asked.kind === "package" ? doing(asked.name) : "";

	if (state === "working")
		say(ui.progress, `${span(Date.now() - beganMs)}${now ? `: ${asked.name} ${now}` : ""}`);
}

/* It is done only if the packages run as the preview has said. */
function showResult(answer, deviations) {
	const [first, ...rest] = deviations.map((one) => one.text);

	tell(worst(deviations.map((one) => one.level)), make("b", {}, first ||
		`Done: ${answer.message}`));
	for (const text of [...rest, answer.note].filter(Boolean))
		ui.preview.append(make("p", {}, text));
}

async function carryOut() {
	const mine = ++turn;

	enter("working");
	ui.confirm.hidden = true;
	beganMs = Date.now();
	showProgress();
	tell("busy", "Under way. It goes on when you close this.");
	ui.close.focus();
	try {
		const answer = await post(path(), body(false), token);
		const deviations = await awaitStarts(starts, () => mine === turn).catch((error) =>
			[{ level: "unknown", text: `The result is not known: ${error.message}` }]);

		if (mine === turn)
			showResult(answer, deviations);
	} catch (error) {
		if (mine === turn)
			tellError(error);
	}
	if (mine === turn)
		enter("done");
	lookAgain();
}

/* ---- the dialog ---- */

function nodeChoice() {
	const p = askedPackage();
	const words = !asked.node && WHERE[asked.verb];
	const up = new Set(data.nodes.filter((node) => node.status === "up" && !node.standby)
		.map((node) => node.name));
	/* A halted instance has no switching either, and can be run. */
	const isDisabled = (node) => p.instances ? node.on_purpose : node.switching === false;
	const fits = (node) => asked.verb === "enable" || (!isDisabled(node) &&
		(asked.verb === "disable" || (up.has(node.name) && node.name !== p.node)));
	const nodes = !p || !words ? [] : (p.nodes || []).filter(fits);

	ui.where.hidden = !nodes.length;
	ui.node.replaceChildren(make("option", { value: "" }, words || ""),
		...nodes.map((node) => make("option", { value: node.name }, node.name)));
}

/* The button may be gone with the state that it was for. Then the nearest place takes the focus. */
function returnFocus() {
	const places = [opener, opener.closest("li > details")?.firstChild,
		opener.closest("section")?.querySelector("h2[tabindex]"),
		document.getElementById(asked.kind === "package" ? "packages-title" : "nodes-title")];

	places.find((one) => one && one.getClientRects().length).focus();
}

function open(action, button) {
	asked = action;
	opener = button;
	say(ui.title, title() + "?");
	say(ui.do, title());
	ui.name.value = "";
	nodeChoice();
	ui.dialog.showModal();
	preview(true);
}

/* Only who may do it sees it (style.css); the cluster asks again in any case. */
export function allow(button) {
	const { kind, name } = button.dataset;
	const may = data.me ? data.me.may : {};

	button.classList.toggle("allowed", Boolean(may[kind] ||
		(kind === "package" && may.packages && may.packages.includes(name))));
}

/* Opens the dialog. @short: what it is for is seen from where it is */
export function actionButton(action, short) {
	const { kind, name, verb } = action;
	const button = make("button", { type: "button", "data-kind": kind, "data-name": name,
		"data-verb": verb, click: () => open(action, button) }, WORDS[verb],
	make("span", { class: short ? "unseen" : null }, " " + objectText(action)), "…");

	allow(button);
	return button;
}

/* A button that gives the advised @command, or null. */
export function commandButton(command, packages = data.packages.map((one) => one.name)) {
	const action = actionOf(command, packages);

	return action && actionButton(action);
}

/* data.me is there, or has changed. */
export function allowActions() {
	document.querySelectorAll("[data-kind]").forEach(allow);
}

export function prepareActions() {
	const parts = ["form", "title", "where", "node", "preview", "progress", "confirm", "ask",
		"name", "close", "do"];

	for (const part of parts)
		ui[part] = document.getElementById(`action-${part}`);
	ui.dialog = document.getElementById("action");
	ui.name.addEventListener("input", () => enter(state));
	ui.node.addEventListener("change", () => preview(false));
	ui.close.addEventListener("click", () => ui.dialog.close());
	ui.form.addEventListener("submit", (event) => {
		event.preventDefault();
		if (!ui.do.disabled && state === "ready")
			carryOut();
	});
	ui.dialog.addEventListener("close", () => {
		/* This event comes later than the closing: the dialog may be open again. */
		if (ui.dialog.open)
			return;
		turn++;
		returnFocus();
	});
}
