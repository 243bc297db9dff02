// SPDX-License-Identifier: GPL-2.0-or-later
/* A package's file and the history of changes. cmomd decides who sees the values. */
import { get } from "./api.js";
import { make, say } from "./dom.js";
import { data } from "./live.js";
import { clock } from "./words.js";

const RETRY_MS = 5000;

/*
 * A part that asks for @path only while it is open, and again after a change.
 * @show(answer): its elements; @generationOf(answer): the configuration that the answer is of
 */
function folder(title, path, show, generationOf) {
	const body = make("div", {});
	const element = make("details", { class: "folder", toggle: renew },
		make("summary", {}, title), body);
	let shown = null;
	let isAsking = false;

	function renew() {
		const wanted = data.cluster && data.cluster.generation;

		if (!element.open || !element.isConnected || isAsking || shown === wanted)
			return;
		isAsking = true;
		get(path).then((answer) => {
			body.replaceChildren(...show(answer));
			/* A node writes its history a moment after the change. */
			shown = generationOf(answer) < wanted ? null : wanted;
		}).catch((error) => say(body, `Not available: ${error.message}`))
			.then(() => setTimeout(() => {
				isAsking = false;
				renew();
			}, shown === wanted ? 0 : RETRY_MS));
	}
	element.renew = renew;
	return element;
}

function hint(command) {
	return make("p", { class: "quiet" }, "Values are hidden. root sees more with ",
		make("code", {}, command));
}

export function packageFile(name) {
	return folder("Package file", `/v1/package-file?package=${encodeURIComponent(name)}`,
		(file) => [make("pre", {}, file.lines.join("\n")),
			...file.whole ? [] : [hint(`cmgetconf -p ${name}`)]],
		(file) => file.generation);
}

function change(origin) {
	const lines = [origin.step && "a step towards:",
		origin.undo && `undo, back to generation ${origin.before}`, ...origin.changes || [],
		origin.more && `and ${origin.more} more`].filter(Boolean);
	const who = origin.time ? `${clock(origin.time * 1000, 0)}, ` +
		`by ${origin.user} on ${origin.node}` : "time and user not known";

	return make("div", {}, make("b", {}, `Generation ${origin.generation}`), ` ${who}`,
		make("pre", {}, lines.join("\n")));
}

export function configuration() {
	document.getElementById("configuration").append(folder("History of changes", "/v1/history",
		({ history }) => history.length ?
			[...history.map(change), hint("tocsin undo --list")] :
			["This node has recorded no change."],
		({ history }) => history.length ? history[0].generation : 0));
	return () => document.querySelectorAll(".folder[open]").forEach((one) => one.renew());
}
