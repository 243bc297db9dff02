// SPDX-License-Identifier: GPL-2.0-or-later
/* How old all this is, and who has told it: old data never look fresh. */
import { badge, icon, make, say } from "./dom.js";
import { isStale, link } from "./live.js";
import { clock, span } from "./words.js";

const MARKS = { bad: "✖ ", warn: "▲ ", busy: "… ", unknown: "? ", off: "", good: "" };
const byId = (id) => document.getElementById(id);

/* Read aloud when it changes: @age, which grows, is not part of it. */
export function showHeadline(level, text, age = "") {
	const top = byId("top");
	const name = byId("cluster").textContent || "Tocsin";

	if (top.dataset.level !== level)
		byId("headline-icon").replaceChildren(icon(level));
	top.dataset.level = level;
	top.className = "top level-" + level;
	say(byId("headline"), text);
	say(byId("headline-age"), age);
	document.title = MARKS[level] + name + (level === "good" ? "" : ": " + text);
}

/* The same page at the other nodes, when it is clear what they are called. @at: a location */
export function otherPages(data, at) {
	const host = at.hostname.replace(/^\[|\]$/g, "");
	const self = data.answered;
	const isHere = (one) => one.node === self && one.address === host;
	const subnet = data.subnets.find((one) => one.interfaces.some(isHere));
	/* A heartbeat network may have several subnets, with routers between them. */
	const network = data.subnets.filter((one) => one === subnet ||
		(subnet && subnet.heartbeat && one.path === subnet.path)).flatMap((one) => one.interfaces);
	const pages = [];

	for (const { name } of data.nodes.filter((node) => node.name !== self)) {
		const there = network.find((one) => one.node === name);
		const url = new URL(at.origin);

		if (there)
			url.hostname = there.address.includes(":") ? `[${there.address}]` : there.address;
		else if (host === self || host.startsWith(self + "."))
			url.hostname = name + host.slice(self.length);
		else
			continue;
		pages.push({ name, url: url.href });
	}
	return pages;
}

function showOthers(data, wanted) {
	const element = byId("elsewhere");
	const pages = wanted ? otherPages(data, location) : [];

	if (element.hidden && pages.length)
		element.replaceChildren("Ask another node: ", ...pages.slice(0, 8).map((page) =>
			make("a", { href: page.url }, page.name)));
	element.hidden = !pages.length;
}

function words(data, now) {
	const self = data.cluster ? data.cluster.self : "";
	const by = self === data.answered ? self : `${self}, through ${data.answered},`;
	const age = span(now - link.heardMs);

	if (link.asking || (!link.heardMs && !link.error))
		return ["busy", "Asking…"];
	if (!link.heardMs)
		return ["bad", "No answer"];
	return isStale() ? ["bad", `Connection lost: last answer ${age} ago`] :
		["good", `${by} answered ${age} ago`];
}

function staleWords() {
	const why = link.error && !link.silent ? ` (${link.error})` : "";

	if (!link.heardMs)
		return `${location.host} does not answer${why}.`;
	return link.asking ? `This was so at ${clock(link.heardMs)}. Asking what is now…` :
		`Connection lost${why}. What you see was so at ${clock(link.heardMs)}, and may be ` +
		"different now.";
}

/* Each second, too: time passes also when nothing comes. */
export function showAge(data) {
	const isOld = isStale() && Boolean(link.heardMs || link.error);
	const isElsewhere = data.cluster && (data.cluster.self !== data.answered ||
		data.cluster.status !== "up");

	badge(byId("link"), ...words(data, Date.now()));
	document.body.classList.toggle("stale", isOld);
	showOthers(data, isOld || isElsewhere);
	if (isOld)
		showHeadline("unknown", staleWords());
}
