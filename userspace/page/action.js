// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * What changes something: first its consequences, which the cluster itself foretells, then the
 * name to be typed when something that runs will stop.
 */
import { get, post } from "./api.js";
import { icon, make, say } from "./dom.js";
import { data, doing, lookAgain } from "./live.js";
import { actionOf } from "./problems.js";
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

function body(isPreview) {
	const out = { preview: isPreview };

	if (asked.kind === "package" && (asked.node || ui.node.value))
		out.node = asked.node || ui.node.value;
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

async function preview() {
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
		showPreview(answer);
		enter("ready");
		(ui.confirm.hidden ? ui.do : ui.name).focus();
	} catch (error) {
		if (mine !== turn)
			return;
		tellError(error);
		enter("refused");
		ui.close.focus();
	}
}

/* ---- doing it ---- */

/* What it waits for; not read aloud each time. */
export function showProgress() {
	const now = asked && asked.kind === "package" ? doing(asked.name) : "";

	if (state === "working")
		say(ui.progress, `${span(Date.now() - beganMs)}${now ? `: ${asked.name} ${now}` : ""}`);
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

		if (mine === turn) {
			tell("good", make("b", {}, `Done: ${answer.message}`));
			if (answer.note)
				ui.preview.append(make("p", {}, answer.note));
		}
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
	const p = asked.kind === "package" && data.packages.find((one) => one.name === asked.name);
	const words = !asked.node && WHERE[asked.verb];
	const up = new Set(data.nodes.filter((node) => node.status === "up" && !node.standby)
		.map((node) => node.name));
	const nodes = !p || !words ? [] : (p.nodes || []).filter((node) => asked.verb === "enable" ||
		asked.verb === "disable" || (up.has(node.name) && node.name !== p.node));

	ui.where.hidden = !nodes.length;
	ui.node.replaceChildren(make("option", { value: "" }, words || ""),
		...nodes.map((node) => make("option", { value: node.name }, node.name)));
}

function open(action) {
	asked = action;
	say(ui.title, title() + "?");
	say(ui.do, title());
	ui.name.value = "";
	nodeChoice();
	ui.dialog.showModal();
	preview();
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
		"data-verb": verb, click: () => open(action) }, WORDS[verb],
	make("span", { class: short ? "unseen" : null }, " " + objectText(action)), "…");

	allow(button);
	return button;
}

/* A button that gives the advised @command, or null. */
export function commandButton(command) {
	const action = actionOf(command);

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
	ui.node.addEventListener("change", preview);
	ui.close.addEventListener("click", () => ui.dialog.close());
	ui.form.addEventListener("submit", (event) => {
		event.preventDefault();
		if (!ui.do.disabled && state === "ready")
			carryOut();
	});
	ui.dialog.addEventListener("close", () => {
		turn++;
		/* The button that opened it may have gone with its problem. */
		if (document.activeElement === document.body)
			document.getElementById("packages-title").focus();
	});
}
