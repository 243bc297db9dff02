// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * What is known of the cluster, kept up to date: one stream for changes, and a question every
 * few seconds, since a stream of a node that has died just stays silent. Both end while nobody
 * sees the page.
 */
import { get, Silence } from "./api.js";
import { isMigrating, isMoving } from "./judge.js";
import { lastSteps, span, timeLine } from "./words.js";

const POLL_MS = 4000;
const AGAIN_MS = 500;
const STALE_MS = 10000;
const SLOW_MS = 60000;
/* Journals are written a little later, and reading those of all nodes costs something. */
const SETTLE_MS = 1500;
const PAUSE_MS = 3000;
const ALL = "?limit=10000";
/* Steps of the agreement, and of starts that went well, tell an operator nothing. */
const EVENTS = "/v1/event?order=-time_us&limit=1000&where=what!=membership&where=what!=accepted" +
	"&where=what!=step&where=what!=package-state";

/**
 * @cluster: null until the first answer; @answered: the node that is asked
 * @problems: worst first; null: not known
 * @lines: of the time line; @steps: what each package did last
 * @eventsMissing: nodes whose journals are not in them; null until the first answer
 * @groups, @drives: as each node sees them
 * @record: the incidents of the period; null: not known
 * @story: of the incident @chosen, or else of the last; null: there is none, see @storyNote
 */
export const data = {
	cluster: null, answered: "", nodes: [], packages: [], groups: [], drives: [], lines: [],
	steps: new Map(), problems: null, versions: [], drills: null,
	eventsMissing: null, record: null, story: null, storyNote: "", chosen: null,
	subnets: [], me: null,
};

/**
 * @silent: @error only says that nothing came
 * @heardMs: last answer; @error: of the last question; @failures: questions without answer since
 * @asking: the page was hidden, and knows nothing new yet; @offsetMs: the node's clock minus ours
 */
export const link = {
	heardMs: 0, error: "", silent: false, failures: 0, asking: false, offsetMs: 0,
	streaming: false,
};

let changed = () => {};
let stream = null;
let periodS = 7 * 86400;
let visit = 0;			/* answers to questions before the page was hidden are old */
const timers = {};
/* When it was told last; Infinity: it is being asked for. And: something has happened since. */
let historyMs = 0;
let isHistoryOld = false;
/* One question at a time. And: something has happened since it was asked. */
let isAskingProblems = false;
let areProblemsOld = false;

/* One question may get lost. */
export function isStale() {
	return link.failures > 1 || Date.now() - link.heardMs > STALE_MS;
}

function later(name, ms, act) {
	clearTimeout(timers[name]);
	timers[name] = setTimeout(act, ms);
}

function hear() {
	Object.assign(link, { heardMs: Date.now(), error: "", failures: 0, asking: false });
}

function take(answer) {
	hear();
	if (answer.time)
		link.offsetMs = Date.parse(answer.time) - link.heardMs;
	if (answer.node)
		data.answered = answer.node;
	return answer;
}

async function optional(path) {
	try {
		return await get(path);
	} catch (error) {
		return null;
	}
}

/* ---- what changes all the time ---- */

/* Apart from the rest: the answer may wait for a node that hangs. */
function askProblems() {
	const mine = visit;

	areProblemsOld = isAskingProblems;
	if (isAskingProblems)
		return;
	isAskingProblems = true;
	optional("/v1/problem" + ALL).then((answer) => {
		isAskingProblems = false;
		if (mine === visit) {
			data.problems = answer && answer.items;
			changed();
		}
		if (areProblemsOld && !document.hidden)
			askProblems();
	});
}

async function pollOnce() {
	const mine = visit;
	const asked = [get("/v1/cluster"), get("/v1/node" + ALL)];

	if (!link.streaming)
		asked.push(get("/v1/package" + ALL));
	const [cluster, nodes, packages] = await Promise.all(asked);

	if (mine !== visit)
		return;
	take(cluster);
	data.cluster = cluster.items[0] || { name: "", status: "unknown", self: cluster.node };
	data.nodes = nodes.items;
	if (packages && !link.streaming)
		data.packages = packages.items;
}

async function poll() {
	const mine = visit;

	askProblems();
	try {
		await pollOnce();
	} catch (error) {
		if (mine !== visit)
			return;
		Object.assign(link, { error: error.message, silent: error instanceof Silence,
			failures: link.failures + 1, asking: false });
		/* A proxy may keep the stream open although its server is gone. */
		reopenStream();
	}
	if (mine !== visit)
		return;
	changed();
	later("poll", link.failures === 1 ? AGAIN_MS : POLL_MS, poll);
}

function onStatus(event) {
	const lists = JSON.parse(event.data);

	hear();
	if (lists.packages) {
		data.packages = lists.packages;
		link.streaming = true;
	}
	for (const news of lists.nodes || []) {
		const node = data.nodes.find((one) => one.name === news.name);

		if (node)
			Object.assign(node, news);
	}
	changed();
	askProblems();
	later("poll", lists.nodes ? 200 : POLL_MS, poll);
	askHistorySoon();
}

function openStream() {
	stream = new EventSource(location.origin + "/v1/events/stream");
	stream.addEventListener("status", onStatus);
	stream.addEventListener("down", () => {
		link.streaming = false;
		later("poll", 0, poll);
	});
	stream.addEventListener("error", () => {
		link.streaming = false;
		later("poll", 200, poll);
		if (stream.readyState === EventSource.CLOSED)
			reopenStream();
	});
}

function closeStream() {
	if (stream)
		stream.close();
	stream = null;
	link.streaming = false;
}

/* Until the new stream has told the packages, each poll asks for them. */
function reopenStream() {
	closeStream();
	later("stream", POLL_MS, openStream);
}

/* ---- what all nodes have to be asked for ---- */

async function askRecord() {
	const mine = periodS;
	const since = Math.max(0, Math.floor((Date.now() + link.offsetMs) / 1000) - periodS);
	const record = await optional(`/v1/incidents?since=${since}`);

	if (mine !== periodS)
		return;
	data.record = record;
	changed();
}

async function askStory() {
	const mine = data.chosen;
	const answer = await optional("/v1/story" + (mine ? `?${mine}` : ""));
	const story = answer && answer.kind !== "none" ? answer : null;
	const storyNote = mine && !story ? "Its details could not be obtained." : "";

	if (mine !== data.chosen)
		return;
	Object.assign(data, { story, storyNote });
	changed();
}

export function choosePeriod(seconds) {
	periodS = seconds;
	askRecord();
}

/* @incident: its id; null: the last one. @name: one of its packages, if that matters. */
export function chooseIncident(incident, name) {
	data.chosen = incident && new URLSearchParams({ incident, ...name && { package: name } });
	Object.assign(data, { story: null, storyNote: "Asking…" });
	changed();
	askStory();
}

async function askHistory() {
	const mine = visit;

	historyMs = Infinity;
	isHistoryOld = false;
	const [events, versions, drills] = await Promise.all([optional(EVENTS),
		optional("/v1/version" + ALL), optional("/v1/drill" + ALL), askRecord(), askStory()]);

	if (mine !== visit)
		return;
	if (events) {
		data.lines = timeLine(events.items);
		data.steps = lastSteps(events.items);
		data.eventsMissing = events.missing;
	}
	data.versions = versions ? versions.items : [];
	data.drills = drills && !drills.missing.length ?
		new Map(drills.items.map((one) => [one.package, one])) : null;
	changed();
	historyMs = Date.now();
	later("history", isHistoryOld || data.packages.some(isMoving) ? PAUSE_MS : SLOW_MS,
		askHistory);
}

/* Something has happened, and more may follow. */
function askHistorySoon() {
	if (!isHistoryOld && historyMs !== Infinity)
		later("history", Math.max(SETTLE_MS, historyMs + PAUSE_MS - Date.now()), askHistory);
	isHistoryOld = true;
}

async function askStorage() {
	const mine = visit;
	const [groups, drives, subnets] = await Promise.all([optional("/v1/volume_group" + ALL),
		optional("/v1/tape_drive" + ALL), optional("/v1/subnet" + ALL)]);

	if (mine !== visit)
		return;
	data.groups = groups ? groups.items : [];
	data.drives = drives ? drives.items : [];
	data.subnets = subnets ? subnets.items : data.subnets;
	changed();
	later("storage", SLOW_MS, askStorage);
}

/* What a package does that starts, halts or migrates, and for how long; "": not known. */
export function doing(name) {
	const step = data.steps.get(name);
	const p = data.packages.find((one) => one.name === name);

	if (p && isMigrating(p))
		return `migrates to ${p.migration_node}: ` +
			(p.migration === "copy" ? `${p.migration_percent} % copied` : "its guest is paused");
	return step ? `${step.words}, for ${span(Date.now() + link.offsetMs - step.ms)}` : "";
}

/* ---- while somebody looks ---- */

function begin() {
	visit++;
	link.asking = true;
	openStream();
	poll();
	askHistory();
	askStorage();
}

function end() {
	visit++;
	closeStream();
	for (const timer of Object.values(timers))
		clearTimeout(timer);
}

/* @onChange: something is new, or the connection is */
export function start(onChange) {
	changed = onChange;
	document.addEventListener("visibilitychange", () => {
		end();
		if (!document.hidden)
			begin();
	});
	if (!document.hidden)
		begin();
}

/* Somebody has changed something and wants to see it. */
export function lookAgain() {
	later("poll", 0, poll);
	askHistorySoon();
}
