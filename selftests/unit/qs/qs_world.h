/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A real quorum server process with its files, and up to three clients. */
#ifndef QS_WORLD_H
#define QS_WORLD_H

#include "qs_run.h"

#include <member/arbiter.h>
#include <net/net_qs.h>

#include <arpa/inet.h>
#include <dirent.h>
#include <fcntl.h>
#include <netinet/in.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "../base/growing_log.h"

#define PATIENCE_NS	(60 * BASE_NS_PER_S)
#define PROD		0x1111ULL
#define TEST		0x2222ULL

static sd_event *loop;
static char directory[64], auth_file[96], state_directory[96], log_file[96];
static u16 port;
static pid_t server;
static const u8 prod_key[BASE_KEY_SIZE] = { 1 }, test_key[BASE_KEY_SIZE] = { 2 };

struct peer {
	struct net_qs *qs;
	struct net_qs_status status;
	struct member_message answer;
	unsigned int answers, changes;
};

static struct peer peer[3];

#define run_until(condition) do {						\
	u64 until_start = base_clock_ns();					\
	while (!(condition)) {							\
		if (base_clock_ns() - until_start > PATIENCE_NS)		\
			fail_msg("%s:%d: never: %s", __FILE__, __LINE__, #condition); \
		sd_event_run(loop, 10000);					\
	}									\
} while (0)

static void write_auth(const char *text)
{
	assert_int_equal(base_file_write(auth_file, text, strlen(text), 0600), 0);
}

static void write_auth_both(void)
{
	char prod[65], test[65], text[300];

	base_hex_write(prod, prod_key, sizeof(prod_key));
	base_hex_write(test, test_key, sizeof(test_key));
	snprintf(text, sizeof(text), "prod %s 127.0.0.0/8\n%016llx %s\n", prod, TEST, test);
	write_auth(text);
}

static void start_server(void)
{
	struct qs_options options = { .auth_file = auth_file,
				      .state_directory = state_directory, .addresses = 1 };
	int log;

	server = fork();
	assert_true(server >= 0);
	if (server)
		return;
	log = open(log_file, O_WRONLY | O_CREAT | O_APPEND, 0600);
	dup2(log, STDOUT_FILENO);
	if (net_address_parse("127.0.0.1", port, &options.address[0]))
		_exit(99);
	_exit(qs_run(&options) ? 1 : 0);
}

static int stop_server(int signal_number)
{
	int status;

	assert_int_equal(kill(server, signal_number), 0);
	assert_int_equal(waitpid(server, &status, 0), server);
	server = 0;
	return status;
}

static bool log_has(const char *text)
{
	char *log;
	bool found;

	if (growing_log_read(log_file, &log) < 0)
		return false;
	found = strstr(log, text) != NULL;
	free(log);
	return found;
}

static void pick_port(void)
{
	struct sockaddr_in address = { .sin_family = AF_INET,
				       .sin_addr.s_addr = htonl(INADDR_LOOPBACK) };
	socklen_t size = sizeof(address);
	int fd = socket(AF_INET, SOCK_STREAM, 0);

	assert_int_equal(bind(fd, (struct sockaddr *)&address, sizeof(address)), 0);
	getsockname(fd, (struct sockaddr *)&address, &size);
	port = ntohs(address.sin_port);
	close(fd);
}

static int setup(void **state)
{
	sigset_t none;

	sigemptyset(&none);
	sigprocmask(SIG_SETMASK, &none, NULL);
	snprintf(directory, sizeof(directory), "/tmp/tocsin-qs-XXXXXX");
	assert_non_null(mkdtemp(directory));
	snprintf(auth_file, sizeof(auth_file), "%s/auth", directory);
	snprintf(state_directory, sizeof(state_directory), "%s/state", directory);
	snprintf(log_file, sizeof(log_file), "%s/log", directory);
	assert_true(sd_event_new(&loop) >= 0);
	memset(peer, 0, sizeof(peer));
	write_auth_both();
	pick_port();
	start_server();
	run_until(log_has("Server is up"));
	return 0;
}

static void remove_all(const char *path)
{
	DIR *dir = opendir(path);
	struct dirent *entry;
	char name[400];

	while (dir && (entry = readdir(dir))) {
		snprintf(name, sizeof(name), "%s/%s", path, entry->d_name);
		unlink(name);
	}
	if (dir)
		closedir(dir);
	rmdir(path);
}

static int teardown(void **state)
{
	unsigned int i;

	for (i = 0; i < 3; i++) {
		net_qs_destroy(peer[i].qs);
		peer[i].qs = NULL;
	}
	if (server)
		stop_server(SIGKILL);
	sd_event_unref(loop);
	remove_all(state_directory);
	remove_all(directory);
	return 0;
}

#endif
