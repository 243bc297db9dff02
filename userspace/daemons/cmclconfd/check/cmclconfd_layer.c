// SPDX-License-Identifier: GPL-2.0-or-later
/* Can this node open the MD arrays and LUKS volumes of a package, and does nothing else? */
#include "cmclconfd_layer.h"
#include "cmclconfd_advice.h"
#include "cmclconfd_hazard.h"

#include <glob.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <conf/conf_storage_kind.h>
#include <storage/lvm_mirror.h>
#include <storage/mdconf.h>
#include <unistd.h>

#define TOOL_NS		(30 * BASE_NS_PER_S)
#define FILE_MAX	(1024 * 1024)
#define CRYPTTAB	"/etc/crypttab"

struct check {
	const struct conf *conf;
	const struct conf_package *package;
	json_t *faults;
	const struct conf_item *item;
	struct lvm lvm;
};

static const char *device_of(const struct check *check)
{
	return conf_text(check->conf, check->item->value);
}

static void say(struct check *check, const char *severity, const char *format, ...)
	__attribute__((format(printf, 3, 4)));

static void say(struct check *check, const char *severity, const char *format, ...)
{
	char whole[CLCONFD_TEXT_MAX];
	va_list args;

	base_str_print(whole, sizeof(whole), "package %s: %s %s: %s", check->package->name,
		       conf_item_keyword(check->item), device_of(check), format);
	va_start(args, format);
	clconfd_fault_add(check->faults, severity, whole, args);
	va_end(args);
}

/* The next line of the block after @item that has @keyword, or NULL. */
static const struct conf_item *detail(const struct check *check, const struct conf_item *item,
				      const char *keyword)
{
	while ((item = conf_item_next(check->conf, check->package, item, NULL)) &&
	       item->tag != check->item->tag)
		if (!strcmp(conf_item_keyword(item), keyword))
			return item;
	return NULL;
}

static const char *detail_text(const struct check *check, const char *keyword)
{
	const struct conf_item *item = detail(check, check->item, keyword);

	return item ? conf_text(check->conf, item->value) : "";
}

/* The replica that a primary promotes may be DRBD's. */
static bool may_promote_drbd(const struct conf *conf, const struct conf_package *package)
{
	return conf_item_next(conf, package, NULL, "primary_of");
}

bool clconfd_layer_makes(const struct conf *conf, const struct conf_package *package,
			 const char *device)
{
	return conf_storage_maker(conf, package, CONF_STORAGE_LAYER, device) ||
	       (may_promote_drbd(conf, package) && !strncmp(device, "/dev/drbd", 9));
}

bool clconfd_layer_hides(const struct conf *conf, const struct conf_package *package)
{
	const struct conf_item *item = NULL;
	bool closed = false;

	while ((item = conf_item_next(conf, package, item, NULL))) {
		const struct conf_storage_kind *kind = conf_storage_of(item, CONF_STORAGE_LAYER);

		if (kind)
			closed = kind->prefix || access(conf_text(conf, item->value), F_OK);
		if (closed && kind && !(kind->flags & CONF_STORAGE_ON_GROUPS))
			return true;
		if (closed && conf_storage_above(item) &&
		    !conf_storage_maker(conf, package, CONF_STORAGE_GROUP,
					conf_text(conf, item->value)))
			return true;
	}
	return may_promote_drbd(conf, package);
}

/* ---- MD ---- */

/* mdadm reads the first of its two files that exists, and the directory beside it. */
static bool is_assembled_by_udev(const char *uuid)
{
	const char *file = access("/etc/mdadm/mdadm.conf", F_OK) &&
			   !access("/etc/mdadm.conf", F_OK) ? "/etc/mdadm.conf" :
			   "/etc/mdadm/mdadm.conf";
	struct mdconf_verdict verdict = { 0 };
	char pattern[BASE_PATH_MAX];
	glob_t files;

	base_str_print(pattern, sizeof(pattern), "%s{,.d/*.conf}", file);
	if (glob(pattern, GLOB_BRACE, NULL, &files))
		return true;
	for (size_t i = 0; i < files.gl_pathc; i++) {
		char *text;

		if (base_file_read(files.gl_pathv[i], FILE_MAX, &text) < 0)
			continue;
		mdconf_scan(text, uuid, &verdict);
		free(text);
	}
	globfree(&files);
	return mdconf_assembles(&verdict);
}

/* Return: false: there is no use in asking for more. */
static bool check_member(struct check *check, struct lvm_mirror *mirror, const char *member)
{
	const char *const argv[] = { "mdadm", "--examine", member, NULL };
	struct lvm_leg *leg = &mirror->leg[mirror->count++];
	char *text = NULL;
	int err = lvm_exec(&check->lvm, member, argv, &text);

	if (!err)
		err = lvm_member_parse(text, mirror, leg);
	free(text);
	if (err == -ENOPKG)
		say(check, "error", "mdadm is not installed; install it");
	else if (err == -EXDEV)
		say(check, "error", "raid_member %s belongs to another array than the one before "
		    "it", member);
	else if (err)
		say(check, "warning", "raid_member %s %s", member, access(member, F_OK) ?
		    "is missing on this node" : "shows no MD superblock of version 1");
	return err != -ENOPKG;
}

/* The members of an array in use are read at different times, so one superblock decides. */
static void check_parity(struct check *check, const struct lvm_mirror *mirror)
{
	const struct lvm_leg *newest = lvm_mirror_newest(mirror);

	if (!newest || !newest->failed || !mirror->write_hole)
		return;
	say(check, "warning", "a disk has failed, so after a crash the array starts only by force; "
	    "on the package's node, run cmvgchange -r %s", device_of(check));
	json_object_set_new(json_array_get(check->faults, json_array_size(check->faults) - 1),
			    "no_takeover", json_true());
}

static void check_raid(struct check *check)
{
	struct lvm_mirror *mirror = calloc(1, sizeof(*mirror));
	const struct conf_item *item = check->item;
	bool asking = true;

	if (!mirror)
		return;
	while (asking && mirror->count < LVM_LEGS_MAX &&
	       (item = detail(check, item, "raid_member")))
		asking = check_member(check, mirror, conf_text(check->conf, item->value));
	if (asking && !mirror->uuid[0])
		say(check, "error", "this node sees none of its members");
	else if (asking && is_assembled_by_udev(mirror->uuid))
		say(check, "error", "this node would assemble it by itself, also while another one "
		    "uses it; in mdadm.conf, make its only line \"ARRAY <ignore> "
		    "UUID=%.8s:%.8s:%.8s:%.8s\", then run %s", mirror->uuid,
		    mirror->uuid + 8, mirror->uuid + 16, mirror->uuid + 24,
		    access("/usr/sbin/update-initramfs", X_OK) && !access("/usr/bin/dracut", X_OK) ?
		    "dracut -f" : "update-initramfs -u");
	check_parity(check, mirror);
	free(mirror);
}

/* ---- LUKS ---- */

/* "name source key options" */
static bool is_opened_at_boot(char *line, const char *name, const char *source, const char *uuid)
{
	char *save = NULL, *field[4];

	for (int i = 0; i < 4; i++)
		field[i] = strtok_r(i ? NULL : line, " \t\r", &save);
	if (!field[1] || field[0][0] == '#')
		return false;
	for (char *option; field[3] && (option = strsep(&field[3], ","));)
		if (!strcmp(option, "noauto"))
			return false;
	return !strcmp(field[0], name) || !strcmp(field[1], source) ||
	       (*uuid && strcasestr(field[1], uuid));
}

static void check_crypttab(struct check *check, const char *source, const char *uuid)
{
	const char *name = strrchr(device_of(check), '/') + 1;
	char *text, *rest, *line;

	if (base_file_read(CRYPTTAB, FILE_MAX, &text) < 0)
		return;
	for (rest = text; (line = strsep(&rest, "\n"));)
		if (is_opened_at_boot(line, name, source, uuid))
			say(check, "error", CRYPTTAB " has a line for it, so this node opens it at "
			    "boot; remove the line");
	free(text);
}

/* The file is not read here. */
static void check_key_file(struct check *check, const char *path)
{
	char advice[CLCONFD_TEXT_MAX];
	struct stat st;
	int err = stat(path, &st) ? errno : 0;

	if (err)
		say(check, "error", "luks_key_file %s: %s; %s", path, strerror(err),
		    clconfd_advice_copy(path, advice));
	else if (!S_ISREG(st.st_mode) || !st.st_size)
		say(check, "error", "luks_key_file %s is empty, or not a regular file", path);
	if (err || !S_ISREG(st.st_mode) || !(st.st_mode & 077))
		return;
	say(check, "warning", "luks_key_file %s is open to other users; chmod 600 %s", path, path);
	clconfd_hazard_mark(check->faults, check->package->name);
}

static void check_luks(struct check *check)
{
	const char *source = detail_text(check, "luks_source");
	const char *const argv[] = { "cryptsetup", "luksUUID", "--disable-locks", source, NULL };
	bool later = clconfd_layer_makes(check->conf, check->package, source) ||
		     conf_storage_maker(check->conf, check->package, CONF_STORAGE_GROUP, source);
	char *uuid = NULL;
	int err = lvm_exec(&check->lvm, source, argv, &uuid);

	if (err == -ENOPKG)
		say(check, "error", "cryptsetup is not installed; install it");
	else if (access(source, F_OK) && !later)
		say(check, "error", "luks_source %s: there is no such device", source);
	else if (err && !access(source, F_OK) && strncmp(source, "/dev/drbd", 9))
		say(check, err == -EIO ? "error" : "warning", "luks_source %s shows no LUKS header",
		    source);
	check_key_file(check, detail_text(check, "luks_key_file"));
	check_crypttab(check, source, err ? "" : base_str_trim(uuid));
	free(uuid);
}

void clconfd_layers(const struct conf *conf, const struct conf_package *package, json_t *faults)
{
	struct check check = {
		.conf = conf, .package = package, .faults = faults, .lvm.timeout_ns = TOOL_NS
	};

	while ((check.item = conf_item_next(conf, package, check.item, "raid_device")))
		check_raid(&check);
	while ((check.item = conf_item_next(conf, package, check.item, "luks_device")))
		check_luks(&check);
}
