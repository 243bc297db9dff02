// SPDX-License-Identifier: GPL-2.0-or-later
// rooms: pure/conf helpers/cmservice/agent/ocf_meta.c kmod/core
/*
 * Any bytes as a cluster file, or beside a good cluster as a package file or as a file
 * of tape drives, by the first byte.  What is taken must print, read back and encode the
 * same.  The bytes are also read as a module's definition, an agent's meta-data, shell text
 * and a line of the history.
 */
#include <conf/conf_binary.h>
#include <conf/conf_compose.h>
#include <conf/conf_container.h>
#include <conf/conf_module.h>
#include <conf/conf_print.h>
#include <conf/conf_check.h>
#include <conf/conf_redact.h>
#include "ocf.h"

#include "must.h"

static const char good_cluster[] =
	"CLUSTER_NAME fuzz\nQS_HOST 10.9.0.9\n"
	"NODE_NAME n1\nNETWORK_INTERFACE eth0\nHEARTBEAT_IP 10.1.0.1/24\n"
	"NODE_NAME n2\nNETWORK_INTERFACE eth0\nHEARTBEAT_IP 10.1.0.2/24\n";

static struct conf first, second;
static struct conf_report report;
static char text[1 << 20];
static u8 one[CONF_BINARY_MAX], two[CONF_BINARY_MAX];

enum kind {
	CLUSTER,
	PACKAGE,
	TAPES,
};

static const struct conf_module *any_module(const char *name)
{
	static const char definition[] =
		"attribute XFS\nrepeat yes\nattribute TKIT_DIR\ntype path\n"
		"attribute QUOTA_MON\ntype yes_no\ndefault no\n";
	static struct conf_module module;

	must(module.count || !conf_module_parse(&module, definition, sizeof(definition) - 1));
	return &module;
}

static void read_compose(const char *text)
{
	char name[CONF_COMPOSE_NAME_SIZE], program[] = "docker-compose", *argv[16] = { program };
	char *words = strdup(text), *rest = words;
	struct conf_compose_options options;

	must(!conf_compose_policy(text) || strstr(text, "restart:"));
	for (size_t i = 1; i < 15; i++)
		argv[i] = strsep(&rest, " ");
	must(!conf_compose_up_read(argv, &options) || strstr(text, "up"));
	conf_compose_name(options.name, text, text, text, name);
	must(!name[strspn(name, "abcdefghijklmnopqrstuvwxyz0123456789-_")]);
	free(words);
}

static void read_descriptions(const char *body, size_t length)
{
	static struct conf_module module;
	struct conf_container_command command;
	struct ocf_description about;
	struct ocf_parameter parameter;
	char *copy = strndup(body, length);
	const char *xml = copy;
	int err = conf_module_parse(&module, body, length);

	must(!err == !module.fault[0]);
	ocf_description_read(xml, &about);
	while (ocf_parameter_next(&xml, &parameter)) {
		must(xml > copy && xml <= copy + length);
		ocf_description_read(xml, &about);
		must(!strpbrk(about.text, "\n\033") && !strpbrk(about.preset, "\n\033"));
	}
	read_compose(copy);
	must(conf_redact_change(copy) <= length);
	must(ocf_action_timeout_ms(copy, "stop", 0) <= OCF_TIMEOUT_MAX_MS);
	for (const char *at = copy; conf_container_command_next(&at, &command); )
		must(command.engine && at > copy && at <= copy + length);
	must(!conf_container_policy(copy) || strstr(copy, "--restart"));
	free(copy);
}

/* @more: a file of @kind beside the cluster file */
static void read_all(struct conf *conf, const char *cluster, size_t cluster_length,
		     enum kind kind, const char *more, size_t more_length)
{
	memset(&report, 0, sizeof(report));
	conf_init(conf);
	conf_parse_cluster(conf, cluster, cluster_length, 0, &report);
	if (kind == PACKAGE)
		conf_parse_modular(conf, more, more_length, 1, &report, any_module);
	if (kind == TAPES)
		conf_parse_tapes(conf, more, more_length, 1, &report);
	if (!report.errors)
		conf_check(conf, &report);
	/* Against itself it finds only warnings. */
	conf_check_new(conf, conf, &report);
	for (u16 i = 0; i < report.count; i++) {
		char line[CONF_ERROR_TEXT_MAX];

		must(conf_print_error(&report, &report.error[i], line, sizeof(line)) > 0);
	}
}

static void read_back(enum kind kind)
{
	static char other[1 << 20];
	int length = conf_print_cluster(&first, text, sizeof(text));
	int other_length = 0;
	int size;

	must(length > 0);
	if (kind == TAPES)
		other_length = conf_print_tapes(&first, other, sizeof(other));
	must(other_length >= 0);
	if (kind == PACKAGE) {
		must(first.package_count == 1);
		other_length = conf_print_package(&first, &first.package[0], other,
						  sizeof(other));
		must(other_length > 0);
	}
	read_all(&second, text, (size_t)length, kind, other, (size_t)other_length);
	must(!report.errors);
	size = conf_encode(&first, one, sizeof(one));
	must(size > 0 && conf_encode(&second, two, sizeof(two)) == size);
	must(!memcmp(one, two, (size_t)size));
	must(!conf_decode(&second, one, (size_t)size, NULL));
}

int LLVMFuzzerTestOneInput(const u8 *data, size_t size);

int LLVMFuzzerTestOneInput(const u8 *data, size_t size)
{
	enum kind kind = !size ? CLUSTER : data[0] & 1 ? PACKAGE : data[0] & 4 ? TAPES : CLUSTER;
	const char *body = (const char *)data + (size ? 1 : 0);

	if (!size)
		return 0;
	read_descriptions(body, size - 1);
	if (kind != CLUSTER)
		read_all(&first, good_cluster, sizeof(good_cluster) - 1, kind, body, size - 1);
	else
		read_all(&first, body, size - 1, kind, NULL, 0);
	if (!report.errors)
		read_back(kind);
	return 0;
}
