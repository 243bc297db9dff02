// SPDX-License-Identifier: GPL-2.0-or-later
/* The standby check: a pv that cannot be reserved, and the files that it compares. */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include "cmclconfd_digest.h"
#include "cmclconfd_standby.h"
#include "cmclconfd_verify.h"

#include <arpa/inet.h>
#include <pthread.h>
#include <stdlib.h>
#include <sys/un.h>
#include <base/base_json.h>
#include <unistd.h>

static const char cluster[] = "CLUSTER_NAME c\nNODE_NAME n1\nNETWORK_INTERFACE eth0\n"
			      "HEARTBEAT_IP 10.1.0.1/24\n";

static void *cmlvmd(void *listener)
{
	static const char answer[] =
		"{\"result\":{\"warnings\":[\"advice\",\"no start\"],\"fatal\":[\"no start\"]}}";
	u32 size = htonl(sizeof(answer) - 1);
	char request[512];
	int fd;

	while ((fd = accept(*(int *)listener, NULL, NULL)) >= 0) {
		send(fd, &size, sizeof(size), MSG_NOSIGNAL);
		send(fd, answer, sizeof(answer) - 1, MSG_NOSIGNAL);
		while (read(fd, request, sizeof(request)) > 0)
			;
		close(fd);
	}
	return NULL;
}

static void pv_without_reservations(void **state)
{
	static const char package[] = "package_name db\npv /dev/null\n";
	static struct conf_report report;
	static struct conf conf;
	char run[] = "/tmp/clconfd-ready-XXXXXX";
	struct clconfd daemon = { .options.node = "n1", .options.run = mkdtemp(run) };
	json_auto_t *faults = json_array(), *standby = NULL, *owner = NULL;
	struct sockaddr_un address = { .sun_family = AF_UNIX };
	int listener = socket(AF_UNIX, SOCK_STREAM, 0);
	pthread_t thread;

	conf_init(&conf);
	conf_parse_cluster(&conf, cluster, strlen(cluster), 0, &report);
	conf_parse_package(&conf, package, strlen(package), 1, &report);
	assert_int_equal(conf_check(&conf, &report), 0);
	base_str_print(address.sun_path, sizeof(address.sun_path), "%s/cmlvmd.sock", run);
	assert_int_equal(bind(listener, (struct sockaddr *)&address, sizeof(address)), 0);
	assert_int_equal(listen(listener, 1), 0);
	assert_int_equal(pthread_create(&thread, NULL, cmlvmd, &listener), 0);

	clconfd_check_packages(&(struct clconfd_check){
		.daemon = &daemon, .conf = &conf, .parts = CLCONFD_ALL, .faults = faults });
	standby = clconfd_standby_check(&daemon, &conf, conf.package, false, CLCONFD_ALL);
	owner = clconfd_standby_check(&daemon, &conf, conf.package, true, CLCONFD_ALL);
	shutdown(listener, SHUT_RDWR);
	pthread_join(thread, NULL);
	close(listener);
	unlink(address.sun_path);
	rmdir(run);

	assert_int_equal(json_array_size(faults), 2);
	assert_string_equal(base_json_text(base_json_find(faults, "severity", "error"), "text"),
			    "package db: pv /dev/null: no start");
	assert_int_equal(base_json_int(standby, "errors"), 1);
	assert_string_equal(base_json_text(standby, "error"), "pv /dev/null: no start");
	/* The disks of a package that runs here are left alone. */
	assert_int_equal(base_json_int(owner, "errors"), 0);
}

static void files_on_the_storage_are_left_out(void **state)
{
	static const char package[] =
		"package_name db\nfs_name f\nfs_directory /srv/db\nfs_type tmpfs\n"
		"external_script /opt/db\nservice_name a\nservice_cmd /srv/db/run\n"
		"service_name b\nservice_unit db@one.service\n";
	static struct conf_report report;
	static struct conf conf;
	struct clconfd daemon = { .options.node = "n1" };
	json_auto_t *paths = NULL, *expected = json_pack(
		"[sssss]", "/opt/db", "/etc/systemd/system/db@one.service",
		"/etc/systemd/system/db@one.service.d", "/etc/systemd/system/db@.service",
		"/etc/systemd/system/db@.service.d");

	conf_init(&conf);
	conf_parse_cluster(&conf, cluster, strlen(cluster), 0, &report);
	conf_parse_package(&conf, package, strlen(package), 1, &report);
	assert_int_equal(conf_check(&conf, &report), 0);
	paths = clconfd_digest_paths(&daemon, &conf, conf.package);
	assert_true(json_equal(paths, expected));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(pv_without_reservations),
		cmocka_unit_test(files_on_the_storage_are_left_out),
	};

	return cmocka_run_group_tests_name("ready", tests, NULL, NULL);
}
