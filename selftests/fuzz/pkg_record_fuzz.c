// SPDX-License-Identifier: GPL-2.0-or-later
// rooms: pure/pkg pure/attr pure/conf pure/member/base/member_value.c kmod/core
/*
 * Any bytes as the record of a package (first byte even) or as a message of another
 * node.  What is taken must encode and decode to the same bytes; the package manager
 * must live with it, and tell its status.  The same bytes also serve as the saved list of the
 * definitions that have run.
 */

#include <pkg/base/pkg_private.h>
#include "../unit/conf_by_hand.h"
#include "must.h"

#define SELF	1
#define OTHER	2

static struct conf conf;
static struct pkg_kept kept;

MUST_AGAIN(pkg, record, PKG_MESSAGE_MAX)
MUST_AGAIN(pkg, message, PKG_MESSAGE_MAX)

static void give(struct pkg *pkg, u64 now_ns, const struct pkg_event *event)
{
	struct pkg_action action;
	struct pkg_status status;

	pkg_step(pkg, now_ns, event);
	for (u32 i = 0; i < 1000 && pkg_next(pkg, now_ns, &action); i++)
		continue;
	must(!pkg_status_get(pkg, 1, &status));
	must(!pkg_status_get(pkg, 0, &status));
	must(status.fact.by <= conf.package_count);
}

static struct pkg *begin(bool recalling)
{
	static struct pkg *pkg;
	struct core_view view = { .epoch = 1, .coordinator = SELF, .count = 2 };
	const struct pkg_event event = { .type = PKG_VIEW, .view = &view, .no_waits = true };

	if (!pkg)
		pkg = malloc(pkg_size());
	must(pkg);
	memcpy(package_by_hand(&conf, 0)->name, "web", 4);
	conf.package[0].auto_run = true;
	conf.package[0].node_count = 2;
	conf.package[0].node[0].id = SELF;
	conf.package[0].node[1].id = OTHER;
	conf.package[0].service_count = 2;
	/* "web" needs the multi-node package "wec", whose name is one bit away. */
	conf.package_count = 2;
	conf.package[1] = conf.package[0];
	conf.package[1].name[2] = 'c';
	conf.package[1].type = CONF_MULTI_NODE;
	conf.package[1].placement.dependency_count = 0;
	conf.package[0].placement.dependency_count = 1;
	conf.package[0].placement.dependency[0].package = 1;
	view.member[0] = (struct core_member){ .id = SELF, .incarnation = 11 };
	view.member[1] = (struct core_member){ .id = OTHER, .incarnation = 22 };
	view.hash = core_view_hash(&view);
	pkg_init(pkg, SELF, 11, CORE_NS_PER_S);
	pkg_configure(pkg, &conf);
	if (recalling)
		must(pkg_detach_recall(pkg, NULL, 0));
	give(pkg, 1, &event);
	return pkg;
}

static void recall_definitions(struct pkg *pkg, const u8 *data, size_t size)
{
	static const char magic[8] = "tried 1\n";
	struct pkg_saved *block = &kept.file.record[0];
	size_t room = sizeof(block->byte) - sizeof(magic);

	memset(block, 0, sizeof(*block));
	memcpy(block->byte, magic, sizeof(magic));
	memcpy(block->byte + sizeof(magic), data, size < room ? size : room);
	kept.count = 1;
	pkg_kept_definitions_recall(pkg, &kept);
}

int LLVMFuzzerTestOneInput(const u8 *data, size_t size)
{
	struct pkg_event event = { .type = PKG_COMMITTED };
	struct pkg *pkg;

	if (size < 2 || size > PKG_MESSAGE_MAX)
		return 0;
	pkg_kept_load(&kept, 0, data, size);
	pkg = begin(data[0] & 2);
	recall_definitions(pkg, data + 1, size - 1);
	if (data[0] & 1) {
		message_again(data + 1, (u16)(size - 1));
		event.type = PKG_MESSAGE;
		event.message.from = OTHER;
		event.message.data = data + 1;
		event.message.length = (u16)(size - 1);
	} else {
		record_again(data + 1, (u16)(size - 1));
		event.committed.key = PKG_KEY_FIRST;
		event.committed.data = data + 1;
		event.committed.length = (u16)(size - 1);
	}
	give(pkg, 2, &event);
	event.type = PKG_TIMER;
	give(pkg, 3 * CORE_NS_PER_S, &event);
	return 0;
}
