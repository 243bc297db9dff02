// SPDX-License-Identifier: GPL-2.0-or-later
#include "names.h"
#include "sim_world.h"

bool sim_gates_block(const struct sim_world *world, u32 node)
{
	const struct sim_gates *gates = &world->node[node].kernel.gates;

	return world->node[node].powered && (gates->shut || gates->idle);
}

static void later(struct sim_world *world, u32 node, sim_event_fn fn, u64 at_ns)
{
	struct sim_event event = {
		.fn = fn, .node = node, .boot = world->node[node].boot, .at_ns = at_ns,
		.arg = { world->node[node].kernel.instance, at_ns },
	};

	sim_queue_put(&world->queue, &event);
}

static void closed(struct sim_world *world, struct sim_event *event)
{
	struct sim_kernel *kernel = &world->node[event->node].kernel;

	sim_trace(world, event->node, "gates", "shut");
	kernel->gates.closing = false;
	kernel->gates.shut = true;
	core_isolation_confirm(kernel->core, sim_node_clock(world, event->node));
	sim_kernel_after(world, event->node);
}

static u64 closing_ns(struct sim_world *world)
{
	bool hangs = !world->nemesis.over &&
		     sim_rng_chance(&world->rng_node, world->params.gates_hang_ppm);

	return sim_rng_below(&world->rng_node, world->params.timeout_ns * (hangs ? 30 : 1) / 10);
}

static void wakes(struct sim_world *world, struct sim_event *event)
{
	u32 node = event->node;
	struct sim_kernel *kernel = &world->node[node].kernel;
	struct sim_gates *gates = &kernel->gates;
	bool close;

	if (event->arg[0] != kernel->instance || event->arg[1] != gates->wake_ns)
		return;
	gates->wake_ns = 0;
	close = core_isolation_advance(kernel->core, sim_node_clock(world, node));
	if (close && !gates->shut) {
		sim_trace(world, node, "gates", "closing");
		gates->closing = true;
		later(world, node, closed, world->now_ns + closing_ns(world));
	} else if (!close && gates->shut) {
		sim_trace(world, node, "gates", "open");
		check_purge_opens(world, node);
		gates->shut = false;
		world->check.openings++;
		check_resumed(world, node);
	}
	sim_kernel_after(world, node);
}

void sim_gates_schedule(struct sim_world *world, u32 node)
{
	struct sim_node *n = &world->node[node];
	struct sim_gates *gates = &n->kernel.gates;
	u64 now_ns, due_ns, at_ns;

	if (!world->params.isolation_ns || gates->closing)
		return;
	now_ns = sim_node_clock(world, node);
	due_ns = core_isolation_due_ns(n->kernel.core, now_ns);
	if (due_ns == CORE_NEVER)
		return;
	at_ns = due_ns > now_ns ? sim_clock_global(&n->clock, due_ns) : world->now_ns;
	at_ns += world->params.interval_ns / 50;
	if (gates->wake_ns && gates->wake_ns <= at_ns)
		return;
	gates->wake_ns = at_ns;
	later(world, node, wakes, at_ns);
}

static enum core_isolation_mode mode_of(const struct sim_world *world, u32 node)
{
	const struct sim_node *n = &world->node[node];
	enum core_isolation_mode before = n->kernel.gates.mode;

	if (!check_packages_of(world, node) && !check_holds_any(world, node))
		return CORE_MODE_IDLE;
	if (world->params.ungated >> node & 1)
		return CORE_MODE_RESET;
	if (before == CORE_MODE_RESET || before == CORE_MODE_IDLE || !n->user.purge.qualifies)
		return CORE_MODE_GATES;
	return CORE_MODE_PURGE;
}

void sim_gates_mode(struct sim_world *world, u32 node)
{
	struct sim_kernel *kernel = &world->node[node].kernel;
	enum core_isolation_mode mode = mode_of(world, node);
	u64 timeout_ns = world->params.isolation_ns;

	if (!timeout_ns ||
	    core_isolation_set(kernel->core, timeout_ns, mode, sim_node_clock(world, node)))
		return;
	if (mode != kernel->gates.mode)
		sim_trace(world, node, "k-mode", "%s", core_mode_name(mode));
	kernel->gates.mode = mode;
	sim_kernel_after(world, node);
	if (kernel->gates.idle == (mode == CORE_MODE_IDLE))
		return;
	kernel->gates.idle = mode == CORE_MODE_IDLE;
	check_resumed(world, node);
}
