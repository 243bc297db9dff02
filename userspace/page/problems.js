// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The problems of /v1/problem as the page shows them. cmomd decides what is wrong and how bad it
 * is; the page adds only colours and buttons.
 */

const LEVELS = { critical: "bad", warning: "warn" };
const PASSING = new Set(["package_changing", "node_changing"]);
const OUTAGES = new Set(["package_down", "package_failed", "package_halt_failed"]);

/* The buttons of a problem: for which kind of object, the field with its name, and the verbs. */
const ACTIONS = {
	cluster_halted: ["cluster", "part", "run"],
	cluster_unknown: ["node", "node", "run"],
	node_failed: ["node", "object", "run"],
	node_missing: ["node", "object", "run"],
	node_halted: ["node", "object", "run"],
	package_failed: ["package", "object", "enable"],
	package_halt_failed: ["package", "object", "halt", "enable"],
	package_halted: ["package", "object", "enable"],
	package_maintenance: ["package", "object", "resume"],
	auto_run_disabled: ["package", "object", "enable"],
};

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

/* Return: kind, name and verb of each button. */
export function actionsOf(problem) {
	const [kind, field, ...verbs] = ACTIONS[problem.id] || [];

	/* It is enabled already, and the remedy is about one of its nodes. */
	if (problem.id === "package_halted" && problem.node)
		return [];
	return verbs.map((verb) => [kind, problem[field], verb]);
}

/* Copies of the nodes or packages, each with the problems of its own. */
export function withProblems(objects, kind, problems) {
	const own = new Map(objects.map((one) => [one.name, []]));

	for (const problem of problems || [])
		if (problem.kind === kind && own.has(problem.object))
			own.get(problem.object).push(problem);
	return objects.map((one) => ({ ...one, problems: own.get(one.name) }));
}
