// SPDX-License-Identifier: GPL-2.0-or-later
/* What a package has printed on all nodes. cmomd answers only the package's administrators. */
import { allow } from "./action.js";
import { get } from "./api.js";
import { make, say } from "./dom.js";
import { clock } from "./words.js";

const RENEW_MS = 3000;

/* Each line of an entry gets the prefix, so that no text can pass for another node's. */
function lineText(line) {
	const prefix = `${clock(line.time_us / 1000, 0)}${line.estimated ? "~" : " "} ${line.node} ` +
		`${line.program.split("\n")[0]}: `;

	return line.text.split("\n").map((text) => prefix + text).join("\n");
}

function noteText({ lines, cut, missing }) {
	return [...missing.map(({ node, why }) => `The output of ${node} is missing: ${why}.`),
		!lines.length && "No output was found.", cut && "Older lines are left out."]
		.filter(Boolean).join(" ");
}

/* It follows the log while it is open and visible. */
export function packageLog(name) {
	const events = make("input", { type: "checkbox", change: renew });
	const text = make("pre", { tabindex: 0 });
	const note = make("p", { class: "quiet" });
	const hint = make("p", { class: "quiet" }, "A time with ~ is estimated. ",
		"In a terminal: ", make("code", {}, `tocsin logs ${name}`));
	const attributes = { class: "folder log", "data-kind": "package", "data-name": name };
	const element = make("details", { ...attributes, toggle: renew }, make("summary", {}, "Log"),
		make("div", {}, text, note, make("label", {}, events, " Show Tocsin's events"), hint));
	let timer = null;
	let isAsking = false;

	function show(answer) {
		const isAtEnd = text.scrollHeight - text.scrollTop - text.clientHeight < 2;

		say(text, answer.lines.map(lineText).join("\n"));
		say(note, noteText(answer));
		if (isAtEnd)
			text.scrollTop = text.scrollHeight;
	}

	async function ask() {
		try {
			if (!document.hidden)
				show(await get(`/v1/package-log?package=${encodeURIComponent(name)}` +
					`&events=${Number(events.checked)}`));
		} catch (error) {
			say(note, `Not available: ${error.message}`);
		}
	}

	function renew() {
		clearTimeout(timer);
		timer = null;
		if (!element.open || !element.isConnected || isAsking)
			return;
		isAsking = true;
		ask().then(() => {
			isAsking = false;
			timer = setTimeout(renew, RENEW_MS);
		});
	}
	element.renew = () => timer || renew();
	allow(element);
	return element;
}
