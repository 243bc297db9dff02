/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A real cmomd in a process of its own, and what it asks: omd_fakes.h. */
#ifndef OMD_WORLD_H
#define OMD_WORLD_H

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include "../cmcld/cmcld_demo_conf.h"
#include "../ipc/ipc_listens.h"
#include "cmomd.h"
#include "omd_fakes.h"
#include "omd_http.h"

#include <ftw.h>
#include <conf/conf_binary.h>

#include <sys/mman.h>
#include <sys/stat.h>

#define WORLD		static __attribute__((unused))
/* Also cmomd's deadline: an answer must not be missing because the host is busy. */
#define PATIENCE_NS	(120 * BASE_NS_PER_S)

static char top[64];
static pid_t omd_pid, cmcld_pid, cmclconfd_pid, cmlvmd_pid;
static struct omd_options options;

#define until(condition) do {							\
	u64 until_start = base_clock_ns();					\
	while (!(condition)) {							\
		if (base_clock_ns() - until_start > PATIENCE_NS)		\
			fail_msg("%s:%d: never: %s", __FILE__, __LINE__, #condition); \
		poll(NULL, 0, 2);						\
	}									\
} while (0)

WORLD char *in_top(const char *name)
{
	static char path[8][200];
	static int turn;
	char *out = path[turn++ & 7];

	snprintf(out, sizeof(path[0]), "%s/%s", top, name);
	return out;
}

WORLD void file_write(const char *name, const char *text)
{
	assert_int_equal(base_file_write(in_top(name), text, strlen(text), 0600), 0);
}

/* @more: lines of the cluster file */
WORLD void configuration_make(const char *more)
{
	static const char *const packages[] = {
		"package_name p1\npackage_description B\xfcro\n"
		"service_name httpd\nservice_cmd /bin/true\n",
		"package_name p2\nservice_name sshd\nservice_cmd /bin/true\n", NULL
	};
	struct conf *conf = demo_conf(more, 0, packages);
	u8 *data = malloc(CONF_BINARY_MAX);
	int size;

	assert_non_null(conf);
	size = conf_encode(conf, data, CONF_BINARY_MAX);
	assert_true(size > 0);
	assert_int_equal(base_file_write(in_top("cmclconfig"), data, (size_t)size, 0600), 0);
	free(data);
	free(conf);
}

WORLD void omd_silent(enum base_log_level level, const char *line)
{
}

WORLD void omd_start(void)
{
	omd_pid = fork();
	if (!omd_pid) {
		prctl(PR_SET_PDEATHSIG, SIGKILL);
		if (!getenv("OMD_LOG"))
			base_log_redirect(omd_silent);
		_exit(omd_run(&options) ? 1 : 0);
	}
	http_socket = in_top(OMD_SOCKET);
	until(({ int fd = http_connect(); if (fd >= 0) close(fd); fd >= 0; }));
}

WORLD void omd_end(void)
{
	fake_end(&omd_pid, in_top(OMD_SOCKET));
}

WORLD void cmcld_begin(void)
{
	cmcld_pid = fake_start(in_top("cmcld.sock"), fake_cmcld);
	until(server_listens(in_top("cmcld.sock")));
}

WORLD void cmcld_end(void)
{
	fake_end(&cmcld_pid, in_top("cmcld.sock"));
}

/* Three nodes, two packages, one node that answers for itself; each test has its own. */
WORLD int setup(void **state)
{
	static char socket[200], page[200];

	snprintf(page, sizeof(page), "%s", in_top("page"));
	omd_end();
	cmcld_end();
	memset(fakes, 0, sizeof(*fakes));
	fakes->nodes = 3;
	fakes->packages = 2;
	options = (struct omd_options){
		.etc = top, .run = top, .page = page, .node = "n1",
		.names = "cluster.example.com", .deadline_ns = PATIENCE_NS,
		.connection = -1,
	};
	cmcld_begin();
	omd_start();
	snprintf(socket, sizeof(socket), "%s", in_top(OMD_SOCKET));
	http_socket = socket;
	return 0;
}

WORLD int world_make(void **state)
{
	snprintf(top, sizeof(top), "/tmp/tocsin-omd-%d", (int)getpid());
	mkdir(top, 0755);
	mkdir(in_top("page"), 0755);
	fakes = mmap(NULL, sizeof(*fakes), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1,
		     0);
	assert_true(fakes != MAP_FAILED);
	configuration_make("QS_HOST 192.0.2.9\n");
	cmclconfd_pid = fake_start(in_top("cmclconfd.sock"), fake_cmclconfd);
	cmlvmd_pid = fake_start(in_top("cmlvmd.sock"), fake_cmlvmd);
	until(server_listens(in_top("cmclconfd.sock")) && server_listens(in_top("cmlvmd.sock")));
	return 0;
}

WORLD int remove_one(const char *path, const struct stat *file, int type, struct FTW *where)
{
	return remove(path);
}

WORLD int world_remove(void **state)
{
	omd_end();
	cmcld_end();
	fake_end(&cmclconfd_pid, in_top("cmclconfd.sock"));
	fake_end(&cmlvmd_pid, in_top("cmlvmd.sock"));
	return nftw(top, remove_one, 8, FTW_DEPTH | FTW_PHYS);
}

#endif
