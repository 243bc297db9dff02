// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The problems of /v1/problem as the page shows them. cmomd decides what is wrong and how bad it
 * is; the page adds only colours and buttons.
 */

const LEVELS = { critical: "bad", warning: "warn" };
const PASSING = new Set(["package_changing", "node_changing"]);
const OUTAGES = new Set(["package_down", "package_failed", "package_halt_failed"]);

/* The commands that the page can give, with kind and verb of their action. It takes one node. */
const COMMANDS = [
	[/^tocsin start --cluster$/, "cluster", "run"],
	[/^tocsin start (?<name>\w\S*)$/, "node", "run"],
	[/^tocsin stop -f (?<name>\w\S*)$/, "node", "halt"],
	[/^tocsin start (?<name>\w\S*)$/, "package", "enable"],
	[/^tocsin start --enable (?<name>\w\S*)( (?<node>\S+)( \w\S*)*)?$/, "package", "enable"],
	[/^tocsin stop (?<name>\w\S*)( (?<node>\S+))?$/, "package", "halt"],
	[/^tocsin move (?<name>\w\S*)( (?<node>\S+))?$/, "package", "move"],
	[/^tocsin maintain --end (?<name>\w\S*)$/, "package", "resume"],
];

/* One of judge.js. A notice has no colour of alarm. */
export function levelOf(problem) {
	return LEVELS[problem.severity] || (PASSING.has(problem.id) ? "busy" : "off");
}

/* The package should run, and does not. */
export function isOutage(problem) {
	return OUTAGES.has(problem.id);
}

/* The sentence without its cause. */
export function titleOf(problem) {
	return problem.why ? problem.text.slice(0, -problem.why.length - 2) : problem.text;
}

/* Its cause, without the command that the remedy has, too. */
export function causeOf({ why, command }) {
	const before = why.slice(0, -command?.length), advice = /: \w+ $/;

	return why.endsWith(command) && advice.test(before) ? before.replace(advice, "") : why;
}

/*
 * The action that does what @command does: kind, name, verb and node. null: there is none.
 * As for the verbs, a name is that of a node unless it is among the names of @packages.
 */
export function actionOf(command, packages) {
	for (const [pattern, kind, verb] of COMMANDS) {
		const found = pattern.exec(command);

		if (found && !(kind === "node" && packages.includes(found.groups.name)))
			return { kind, verb, name: "", ...found.groups };
	}
	return null;
}

/* Copies of the nodes or packages, each with the problems of its own. */
export function withProblems(objects, kind, problems) {
	const own = new Map(objects.map((one) => [one.name, []]));

	for (const problem of problems || [])
		if (problem.kind === kind && own.has(problem.object))
			own.get(problem.object).push(problem);
	return objects.map((one) => ({ ...one, problems: own.get(one.name) }));
}
