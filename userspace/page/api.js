// SPDX-License-Identifier: GPL-2.0-or-later
/* Questions and requests to the server that this page is from. */

const PATIENCE_MS = 6000;
/* Journals of all nodes, and of one that does not answer. */
const SLOW_PATIENCE_MS = 20000;
const SLOW = /^\/v1\/(event|story|incidents|volume_group|tape_drive)/;

/* @remedy: what to do, or "" */
class Refusal extends Error {
	constructor(text, remedy, code) {
		super(text);
		this.remedy = remedy || "";
		this.code = code;
	}
}

/* There was no answer at all, so there is no reason to tell. */
export class Silence extends Refusal {
	constructor() {
		super("no answer");
	}
}

async function answerOf(response) {
	let answer = null;

	try {
		answer = await response.json();
	} catch (error) {
		throw new Refusal(`the answer (HTTP ${response.status}) makes no sense`,
			"Is this the address of a node of the cluster?");
	}
	/* The token was removed. The server has a page that says so. */
	if (response.status === 401)
		location.replace(addressOf("/sign-out"));
	if (!response.ok)
		throw new Refusal(answer.error || `HTTP ${response.status}`, answer.remedy, answer.code);
	return answer;
}

/* An address that the browser was given with a password is none that scripts may ask. */
function addressOf(path) {
	return location.origin + path;
}

export async function get(path) {
	const abort = new AbortController();
	const timer = setTimeout(() => abort.abort(), SLOW.test(path) ? SLOW_PATIENCE_MS : PATIENCE_MS);

	try {
		return await answerOf(await fetch(addressOf(path), { signal: abort.signal,
			cache: "no-store" }));
	} catch (error) {
		throw error instanceof Refusal ? error : new Silence();
	} finally {
		clearTimeout(timer);
	}
}

/* Halting may take as long as a script wants to: it ends when it ends. */
export async function post(path, body, token) {
	let response = null;

	try {
		response = await fetch(addressOf(path), { method: "POST", body: JSON.stringify(body),
			headers: { "Content-Type": "application/json", "X-Tocsin-Token": token } });
	} catch (error) {
		throw new Refusal("The connection was lost. Whether it was done is not known.",
			"Look at the state before you try again.");
	}
	return answerOf(response);
}

/*
 * Makes the browser forget the token, by a request that is always refused. Not every browser
 * forgets it without asking for another one.
 */
export async function signOut() {
	const ask = (path) => fetch(addressOf(path), { cache: "no-store" });

	await ask("/sign-out");
	location.replace(addressOf((await ask("/v1/me")).ok ? "/sign-out?ask" : "/sign-out"));
}
