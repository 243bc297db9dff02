// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Can the disks of this node's packages be reserved, and is multipathd set up for them?  cmlvmd
 * finds out: this daemon may not send commands to disks.
 */
#include "cmclconfd_verify.h"

#include <base/base_json.h>
#include <conf/conf_item.h>
#include <conf/conf_storage_kind.h>
#include <storage/mounts.h>

#define ANSWER_NS	(30 * BASE_NS_PER_S)

struct check {
	const struct conf *conf;
	const struct conf_package *package;
	json_t *faults, *reservations, *confirmed;
	char socket[BASE_PATH_MAX];
	bool over;			/* cmlvmd does not answer */
};

static void say(const struct check *check, bool fatal, const char *format, ...)
	__attribute__((format(printf, 3, 4)));

static void say(const struct check *check, bool fatal, const char *format, ...)
{
	va_list args;

	va_start(args, format);
	clconfd_fault_add(check->faults, fatal ? "error" : "warning", format, args);
	va_end(args);
}

static bool names_disks(const struct conf_item *item)
{
	const struct conf_storage_kind *kind = conf_storage_above(item) ?:
		conf_storage_of(item, CONF_STORAGE_GROUP | CONF_STORAGE_DISK);

	return kind && kind->flags & CONF_STORAGE_RESERVED;
}

static bool has_only_file_systems(const struct check *check)
{
	const struct conf_item *item = NULL;

	while ((item = conf_item_next(check->conf, check->package, item, NULL)))
		if (names_disks(item))
			return false;
	return true;
}

/* Is the file system on a volume group, array, LUKS volume or DRBD resource of the package? */
static bool lies_on_named(const struct check *check, const struct conf_item *file_system)
{
	const char *device = conf_text(check->conf, file_system->value);
	const struct conf_item *item = NULL;

	while ((item = conf_item_next(check->conf, check->package, item, NULL))) {
		const char *keyword = conf_item_keyword(item), *name;

		if (!conf_storage_of(item, CONF_STORAGE_GROUP | CONF_STORAGE_LAYER))
			continue;
		name = conf_text(check->conf, item->value);
		if (strcmp(keyword, "vg") ? !strcmp(basename(device), basename(name)) :
		    conf_device_is_of_group(device, name))
			return true;
	}
	return !strncmp(device, "/dev/drbd", strlen("/dev/drbd"));
}

/* The worst answer for a package counts. A file system may lie on disks that another line names. */
static void reservation_note(const struct check *check, const struct conf_item *item,
			     const json_t *reply)
{
	const char *name = check->package->name, *word = "unknown";

	if (!check->reservations || check->package->node_count < 2)
		return;
	if (base_json_int(reply, "unreservable") || base_json_int(reply, "unshared"))
		word = "no";
	else if (base_json_int(reply, "reservable"))
		word = "yes";
	else if (reply && !names_disks(item) && lies_on_named(check, item))
		return;
	if (!json_is_false(json_object_get(check->confirmed, name)))
		utf8_object_set_new(check->confirmed, name, json_boolean(
			!strcmp(word, "yes") &&
			base_json_int(reply, "confirmed") == base_json_int(reply, "reservable")));
	if (!strcmp(word, "no") || !json_object_get(check->reservations, name) ||
	    base_json_is(check->reservations, name, "yes"))
		utf8_object_set_new(check->reservations, name, utf8_string(word));
}

static u64 setting_ms(const struct check *check, const char *keyword, u64 usual_ms)
{
	const struct conf_item *item = conf_item_next(check->conf, check->package, NULL, keyword);

	return item ? item->value : usual_ms;
}

/* After how long do silent disks reset the node?  Never, if the package cannot move. */
static json_int_t wait_s(const struct check *check)
{
	u64 ms = setting_ms(check, "storage_halt_timeout", CONF_STORAGE_HALT_MS) +
		 setting_ms(check, "storage_check_timeout",
			    CONF_STORAGE_TIMEOUT_NS / BASE_NS_PER_MS);

	return check->package->node_count > 1 ? (json_int_t)(ms / 1000) : 0;
}

static void examine(struct check *check, const struct conf_item *item)
{
	const char *keyword = conf_item_keyword(item), *name = conf_text(check->conf, item->value);
	/* No other node writes to the disks of a package that cannot move. */
	bool reserves = !check->conf->cluster.forced_pr_disable &&
			(check->package->node_count > 1 || !strcmp(keyword, "pv"));
	struct ipc_call call = {
		.op = "examine", .timeout_ns = ANSWER_NS,
		.args = utf8_pack("{s:s,s:s,s:b,s:b,s:b,s:I}", "keyword", keyword, "name", name,
				  "reserves", reserves, "alone", has_only_file_systems(check),
				  "isolates", check->conf->cluster.isolation_timeout_ns != 0,
				  "wait_s", wait_s(check)),
	};
	json_t *reply = NULL, *text;
	size_t i;

	check->over = check->over || (call.args && ipc_call_path(check->socket, &call, &reply));
	reservation_note(check, item, check->over ? NULL : reply);
	json_array_foreach(json_object_get(reply, "warnings"), i, text)
		say(check, base_json_has(json_object_get(reply, "fatal"), json_string_value(text)),
		    "package %s: %s %s: %s", check->package->name, keyword, name,
		    json_string_value(text));
	json_decref(call.args);
	json_decref(reply);
}

static const char *detail(const struct check *check, const struct conf_item *item,
			  const char *keyword)
{
	while ((item = conf_item_next(check->conf, check->package, item, NULL)) &&
	       strcmp(conf_item_keyword(item), "fs_name"))
		if (!strcmp(conf_item_keyword(item), keyword))
			return conf_text(check->conf, item->value);
	return NULL;
}

/* The name of a partition begins with that of its disk. */
static bool is_examined(const struct check *check, const struct conf_item *item)
{
	const struct conf_item *pv = NULL;
	const char *name;

	if (strcmp(conf_item_keyword(item), "fs_name"))
		return names_disks(item);
	name = conf_text(check->conf, item->value);
	while ((pv = conf_item_next(check->conf, check->package, pv, "pv")))
		if (!strncmp(name, conf_text(check->conf, pv->value),
			     strlen(conf_text(check->conf, pv->value))))
			return false;
	return mounts_is_exclusive(name, detail(check, item, "fs_type"),
				   detail(check, item, "fs_mount_opt"));
}

static void examine_all(const struct clconfd_check *asked, const json_t *facts)
{
	/* Only a pv needs its reservation to start. */
	const char *keyword = asked->parts & CLCONFD_DISK_ADVICE ? NULL : "pv";
	struct check check = {
		.conf = asked->conf, .faults = asked->faults,
		.reservations = json_object_get(facts, "reservations"),
		.confirmed = json_object_get(facts, "confirmed"),
	};
	const struct conf_item *item = NULL;

	base_str_print(check.socket, sizeof(check.socket), "%s/cmlvmd.sock",
		       asked->daemon->options.run);
	while ((check.package = clconfd_check_next(asked, check.package)))
		while ((item = conf_item_next(check.conf, check.package, item, keyword)))
			if (is_examined(&check, item))
				examine(&check, item);
}

void clconfd_reserve(const struct clconfd_check *asked)
{
	examine_all(asked, NULL);
}

json_t *clconfd_reservations(const struct clconfd *daemon, const struct conf *conf)
{
	json_auto_t *faults = json_array();
	json_t *facts = utf8_pack("{s:{},s:{}}", "reservations", "confirmed");
	const struct clconfd_check asked = {
		.daemon = daemon, .conf = conf, .parts = CLCONFD_DISK_ADVICE, .faults = faults,
	};

	examine_all(&asked, facts);
	return facts;
}
