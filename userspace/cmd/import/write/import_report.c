// SPDX-License-Identifier: GPL-2.0-or-later
/* The report: a line for each thing in the input. It never has the value of a parameter. */
#include "import_report.h"
#include "import_fail.h"
#include "import_maintenance.h"
#include "import_pass.h"
#include "import_resource.h"
#include "import_script.h"
#include "import_text.h"

#include <limits.h>
#include <stdlib.h>

#include <base/base_utf8.h>

#include <conf/conf_fence.h>
#include <conf/conf_lun.h>

static const char *const verdict_words[] = {
	[NOT_NEEDED] = "not needed",
	[CARRIED] = "carried over",
	[LEFT_OUT] = "left out",
	[NOT_POSSIBLE] = "not possible",
};

static const char without_devices[] =
	"- A node that loses the majority resets itself. Without a fence device, a paused virtual\n"
	"  machine runs on for a moment when it resumes; only a reservation stops its writes.";

static const char with_devices[] =
	"- A node that loses the majority resets itself, so a takeover goes on even if the node's\n"
	"  fence devices fail. Only with FENCE_POLICY required, or if the devices break a tie,\n"
	"  does it wait until the node is off.";

static const char differences[] =
	"- A package starts, halts and moves as a whole. A service that fails is restarted alone.\n"
	"- A monitor that times out is tolerated twice in a row.\n"
	"- A failed stop resets no node while a command waits, or if the cluster needs the node.\n"
	"- Neither knows of the other: stop and disable Pacemaker on all nodes before\n"
	"  tocsin start --cluster.";

struct entry *import_entry(struct import *im, const struct element *element, const char *format,
			   ...)
{
	struct entry *entry = arena_take(im->arena, sizeof(*entry));
	va_list args;

	va_start(args, format);
	entry->subject = arena_vprint(im->arena, format, args);
	va_end(args);
	entry->place = element ? element->number : UINT_MAX;
	entry->number = im->entry_count++;
	entry->next = im->entries;
	im->entries = entry;
	import_spend(im, 5);
	return entry;
}

void import_say(struct import *im, struct entry *entry, enum verdict verdict, const char *format,
		...)
{
	va_list args;

	if (entry->reason && verdict <= entry->verdict)
		return;
	entry->verdict = verdict;
	va_start(args, format);
	entry->reason = arena_vprint(im->arena, format, args);
	va_end(args);
}

void import_note(struct import *im, struct entry *entry, const char *format, ...)
{
	const char *note;
	va_list args;

	va_start(args, format);
	note = arena_vprint(im->arena, format, args);
	va_end(args);
	if (!strstr(entry->reason, note))
		entry->reason = arena_print(im->arena, "%s; %s", entry->reason, note);
}

void import_hold(struct import *im, struct resource *resource, struct entry *entry,
		 const char *reason)
{
	import_say(im, entry, NOT_POSSIBLE, "%s", reason);
	if (!resource) {
		im->held = im->held ?: entry;
		entry->holds = true;
		return;
	}
	each_within(resource, at) {
		if (!import_is_member(at) && (at->kind != ROLE || at->lost))
			continue;
		at->held = at->held ?: entry;
		entry->holds = true;
	}
}

const struct entry *import_package_held(const struct import *im, const struct package *package)
{
	for (unsigned int i = 0; i < package->member_count; i++)
		if (package->member[i]->held)
			return package->member[i]->held;
	return package->role && package->role->held ? package->role->held : im->held;
}

static int entry_compare(const void *one, const void *other)
{
	const struct entry *a = *(struct entry *const *)one, *b = *(struct entry *const *)other;

	if (a->place != b->place)
		return a->place < b->place ? -1 : 1;
	return a->number < b->number ? -1 : a->number > b->number;
}

static PRINTS(3) void print(struct import *im, struct import_file *report, const char *format, ...)
{
	va_list args;

	va_start(args, format);
	import_text(im, report, NULL, base_utf8_line(arena_vprint(im->arena, format, args)));
	va_end(args);
}

static void unmanaged_print(struct import *im, struct import_file *report,
			    const struct package *package)
{
	const char *name = package->name;

	print(im, report, "Package %s has auto_run no, because it is unmanaged. Pacemaker leaves "
	      "it running when it stops, so stop it by hand before tocsin start --cluster. "
	      "tocsin start %s starts it.", name, name);
	if (package->type == CONF_FAILOVER)
		print(im, report, "  After tocsin apply, sh " IMPORT_SCRIPT " begins its "
		      "maintenance mode, and tocsin maintain --end %s must end that first.", name);
}

static void packages_print(struct import *im, struct import_file *report)
{
	each_package(im, package) {
		const struct entry *held = import_package_held(im, package);

		if (held)
			print(im, report, "Package %s has auto_run no, because %s is not possible. "
			      "Change that only if it is safe without.", package->name,
			      held->subject);
		if (package->commands.text)
			print(im, report, "Package %s must not start without the attributes of its "
			      "agent. After tocsin apply, run: sh " IMPORT_SCRIPT "%s",
			      package->name, import_package_waits(im, package) ?
			      " (it also removes the line auto_run no)" : "");
		if (package->guest)
			print(im, report, "Package %s needs its guest's definition in libvirt. "
			      "After tocsin apply, which may warn of that, run: sh " IMPORT_SCRIPT,
			      package->name);
		if (import_package_is_unmanaged(im, package))
			unmanaged_print(im, report, package);
	}
	if (import_has_standby(im))
		print(im, report, "A node is in standby, so the packages wait with auto_run no. "
		      "After tocsin apply, run: sh " IMPORT_SCRIPT);
}

/* Says what needs a person if two nodes have no arbiter, and one of them has no fence device. */
static void person_print(struct import *im, struct import_file *report)
{
	const struct conf_node *node = im->conf->cluster.node;

	if (im->conf->cluster.node_count != 2 || conf_arbiter_name(im->conf) ||
	    (node[0].fence_count && node[1].fence_count))
		return;
	print(im, report, "Planned moves, failed services, shutdowns and panics with last words "
	      "need no person. But if a node without a fence device loses its power, hangs or is "
	      "cut off, the other does not take its packages over. Then make sure that it is "
	      "powered off, and say so:");
	for (u16 i = 0; i < 2; i++)
		if (!node[i].fence_count)
			print(im, report, "  %s# tocsin start --cluster -f --powered-off %s",
			      node[!i].name, node[i].name);
	print(im, report, "For a takeover without you, add a quorum server with -q HOST, a lock "
	      "LUN, or a fence device for each node.");
}

static void drills_print(struct import *im, struct import_file *report)
{
	const struct conf_cluster *cluster = &im->conf->cluster;

	if (!conf_has_fence_device(im->conf) || cluster->node_count < 2)
		return;
	print(im, report, "A fence device is used only after its drill, which reboots its node. So "
	      "run these after tocsin start --cluster, before you apply the packages. Add "
	      "--outlet for a node with a power strip.");
	for (u16 i = 0; i < cluster->node_count; i++)
		if (cluster->node[i].fence_count)
			print(im, report, "  %s# tocsin drill --fence %s", cluster->node[!i].name,
			      cluster->node[i].name);
}

void import_report_write(struct import *im)
{
	struct entry **sorted = arena_take(im->arena, im->entry_count * sizeof(*sorted));
	unsigned int count[NOT_POSSIBLE + 1] = { 0 };
	struct import_file report = { 0 };

	for (struct entry *entry = im->entries; entry; entry = entry->next)
		sorted[entry->number] = entry;
	qsort(sorted, im->entry_count, sizeof(*sorted), entry_compare);
	for (unsigned int i = 0; i < im->entry_count; i++) {
		const struct entry *entry = sorted[i];

		core_assert(entry->reason);
		count[entry->verdict]++;
		print(im, &report, "%-12s  %s: %s%s", verdict_words[entry->verdict], entry->subject,
		      entry->reason, entry->holds ? "; so auto_run is no" : "");
	}
	import_text(im, &report, NULL, "");
	print(im, &report, "Tocsin differs from Pacemaker in these ways, whatever the files say:");
	import_text(im, &report, NULL, conf_has_fence_device(im->conf) ?
		    with_devices : without_devices);
	import_text(im, &report, NULL, differences);
	import_text(im, &report, NULL, "");
	person_print(im, &report);
	drills_print(im, &report);
	packages_print(im, &report);
	if (count[LEFT_OUT])
		print(im, &report, "Left out of the fencing: %u. Tocsin also works without fence "
		      "devices.", count[LEFT_OUT]);
	print(im, &report, "Packages: %u. Carried over: %u, not needed: %u, not possible: %u.",
	      im->package_count, count[CARRIED], count[NOT_NEEDED], count[NOT_POSSIBLE]);
	im->result->report = report.text;
	im->result->complete = !count[NOT_POSSIBLE];
}
