// SPDX-License-Identifier: GPL-2.0-or-later
/* An update that the membership refuses: the package library hears of it, and asks again. */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <stdio.h>
#include <string.h>

#include "cmcld_admin.h"
#include "cmcld_demo_conf.h"
#include "cmcld_fake_nl.h"
#include "cmcld_kernel.h"
#include "cmcld_member.h"
#include "cmcld_nodes.h"
#include "cmcld_outage.h"
#include "cmcld_pet.h"
#include "cmcld_pkg.h"
#include "cmcld_publish.h"

/* Below the second after which what nobody answered is proposed again. */
#define SEEN_MS		900

static const char package_text[] =
	"package_name web\npackage_type failover\nnode_name n1\nauto_run yes\n"
	"service_name httpd\nservice_cmd /bin/true\n";

static struct cmcld_config config;
static struct cmcld cmcld;
static char text[64 * 1024];

/* Stand-ins: a snapshot needs all parts of the daemon. */
void cmcld_publish_mark(struct cmcld *daemon)
{
}

void cmcld_publish_now(struct cmcld *daemon)
{
}

static void on_end(void *arg, u64 now_ns)
{
	cmcld_loop_stop(cmcld.loop);
}

static unsigned int refusals(void)
{
	const char *at = text;
	unsigned int count = 0;

	while ((at = strstr(at, "was not ordered"))) {
		count++;
		at++;
	}
	return count;
}

/*
 * The packages are told of a view that the membership does not have, so that it refuses
 * whatever they propose.  The last timer comes last also where all of them are late.
 */
static void a_refused_update_is_tried_again_at_once(void **state)
{
	struct core_view view = { .epoch = 1, .coordinator = 1, .count = 1 };
	FILE *file = tmpfile();
	int before = dup(STDERR_FILENO);
	int last = cmcld_loop_timer_add(cmcld.loop, on_end, NULL);

	assert_non_null(file);
	fflush(stderr);
	dup2(fileno(file), STDERR_FILENO);
	view.member[0] = (struct core_member){ .id = 1, .incarnation = cmcld.incarnation };
	view.hash = core_view_hash(&view);
	cmcld_loop_timer_set(cmcld.loop, last, base_clock_ns() + SEEN_MS * BASE_NS_PER_MS);
	cmcld_pkg_view(&cmcld, &view, NULL, 0);
	cmcld_loop_run(cmcld.loop);
	fflush(stderr);
	dup2(before, STDERR_FILENO);
	close(before);
	rewind(file);
	text[fread(text, 1, sizeof(text) - 1, file)] = '\0';
	fclose(file);
	assert_in_range(refusals(), 2, UINT32_MAX);
}

static int setup(void **state)
{
	char error[CMCLD_CONFIG_TEXT_MAX] = "";
	int err;

	config.conf = demo_conf("", 0, (const char *const[]){ package_text, NULL });
	if (!config.conf)
		return -1;
	config.self = conf_node_by_id(config.conf, 1);
	cmcld = (struct cmcld){ .config = &config, .conf = config.conf, .self = 1 };
	err = cmcld_kernel_attach(&config, &cmcld.kernel, &cmcld.incarnation, error);
	cmcld.publisher = cmcld_publisher_create();
	cmcld.loop = cmcld_loop_create();
	err = err ? err : cmcld_pet_create(&cmcld);
	err = err ? err : cmcld_member_create(&cmcld, NULL);
	err = err ? err : cmcld_outage_create(&cmcld);
	err = err ? err : cmcld_nodes_create(&cmcld);
	err = err ? err : cmcld_pkg_create(&cmcld);
	return err ? err : cmcld_admin_create(&cmcld);
}

static int teardown(void **state)
{
	cmcld_admin_destroy(&cmcld);
	cmcld_pkg_destroy(&cmcld);
	cmcld_nodes_destroy(&cmcld);
	cmcld_outage_destroy(&cmcld);
	cmcld_member_destroy(&cmcld);
	cmcld_pet_destroy(&cmcld);
	cmcld_loop_destroy(cmcld.loop);
	cmcld_publisher_destroy(cmcld.publisher);
	cmcld_kernel_detach(cmcld.kernel);
	free((struct conf *)config.conf);
	return 0;
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_refused_update_is_tried_again_at_once),
	};

	return cmocka_run_group_tests(tests, setup, teardown);
}
