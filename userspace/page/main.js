// SPDX-License-Identifier: GPL-2.0-or-later
/* The page: data come in (live.js), each part shows what it is about. */
import { allowActions, prepareActions, showProgress } from "./action.js";
import { showAge } from "./age.js";
import { get, signOut } from "./api.js";
import { make, say } from "./dom.js";
import { configuration } from "./files.js";
import { eventList, incidentStory } from "./history.js";
import { incidentHistory } from "./incidents.js";
import { data, start } from "./live.js";
import { nodeList } from "./nodes.js";
import { packageList } from "./packages.js";
import { withProblems } from "./problems.js";
import { network, storage } from "./tables.js";
import { showTop } from "./top.js";

const parts = [showTop, packageList(), nodeList(), incidentHistory(), incidentStory(),
	eventList(), network(), storage(), configuration()];
let waiting = false;

function draw() {
	waiting = false;
	if (!data.cluster) {
		showAge(data);
		return;
	}
	data.nodes = withProblems(data.nodes, "node", data.problems);
	data.packages = withProblems(data.packages, "package", data.problems);
	for (const show of parts)
		show(data);
}

/* However many news come, once for each picture that the screen shows. */
function drawSoon() {
	if (!waiting)
		requestAnimationFrame(draw);
	waiting = true;
}

/* The command is pasted into root's shell, so it has only a name that is safe there. */
function wayToAct(me) {
	if (!/^\w[\w.@-]{0,31}$/.test(me.user))
		return [`To act, you need an administrator's role for USER_HOST ${me.host}.`];
	return ["To act, have root run ", make("code", {}, `cmom admin ${me.user}`),
		" on a node, and reload this page."];
}

/* Who looks, and what he may do. */
async function showMe() {
	const element = document.getElementById("me");

	try {
		const me = await get("/v1/me");
		const { packages = [], ...all } = me.may;
		const any = packages.length || Object.values(all).some(Boolean);

		data.me = me;
		allowActions();
		document.getElementById("sign-out").hidden = !me.signed_in;
		if (any)
			say(element, `You are ${me.user}`);
		else
			element.replaceChildren(`You are ${me.user}, and may look only. `,
				...wayToAct(me));
	} catch (error) {
		setTimeout(showMe, 5000);
	}
}

document.getElementById("sign-out").addEventListener("click", () => signOut().catch(() =>
	say(document.getElementById("me"), "No answer. To sign out, close the browser.")));
prepareActions();
showMe();
start(drawSoon);
setInterval(() => {
	if (document.hidden)
		return;
	showAge(data);
	showProgress();
}, 1000);
