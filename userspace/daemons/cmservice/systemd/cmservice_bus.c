// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The connection to systemd. Like systemctl as root, it uses systemd's own socket: that needs
 * no D-Bus daemon, which may be absent, or stopped early in a shutdown.
 */
#include "cmservice_bus.h"

#include <signal.h>
#include <stdlib.h>
#include <systemd/sd-bus.h>

#define ADDRESS		"unix:path=/run/systemd/private"
#define SYSTEMD		"org.freedesktop.systemd1"
#define MANAGER		"/org/freedesktop/systemd1"
#define PROPERTIES	"org.freedesktop.DBus.Properties"
#define RETRY_NS	(200 * BASE_NS_PER_MS)
#define TRIES		25

static sd_bus *bus;
static sd_bus_message *reply;
static char error_text[200];
static json_t *followed;

/* All properties of a unit. */
struct memo {
	char unit[UNIT_NAME_SIZE];
	sd_bus_message *all;
	struct memo *next;
};

static struct memo *memos;
static bool remembers;

void service_bus_remember(bool on)
{
	remembers = on;
	while (!on && memos) {
		struct memo *first = memos;

		memos = first->next;
		sd_bus_message_unref(first->all);
		free(first);
	}
}

static int bus_open(void)
{
	int err;

	if (bus && sd_bus_is_open(bus) > 0)
		return 0;
	bus = sd_bus_close_unref(bus);
	err = sd_bus_new(&bus);
	if (err >= 0)
		err = sd_bus_set_address(bus, ADDRESS);
	return err < 0 ? err : sd_bus_start(bus);
}

/* The answer is left in @reply. "systemctl daemon-reexec" closes all connections. */
static int call(const char *path, const char *interface, const char *method, const char *types,
		va_list args)
{
	for (int tries = 1; ; tries++) {
		sd_bus_error error = SD_BUS_ERROR_NULL;
		int err = bus_open();
		va_list copy;

		reply = sd_bus_message_unref(reply);
		va_copy(copy, args);
		if (err >= 0)
			err = sd_bus_call_methodv(bus, SYSTEMD, path, interface, method, &error,
						  &reply, types, copy);
		va_end(copy);
		if (err < 0)
			base_str_print(error_text, sizeof(error_text), "systemd: %s",
				       error.message ?: strerror(-err));
		sd_bus_error_free(&error);
		if (err >= 0 || (bus && sd_bus_is_open(bus) > 0) || tries == TRIES)
			return err;
		service_wait(-1, base_clock_ns() + RETRY_NS);
	}
}

int service_bus_call(const char *method, const char *types, ...)
{
	va_list args;
	int err;

	if (strncmp(method, "List", strlen("List")))
		service_bus_remember(false);
	va_start(args, types);
	err = call(MANAGER, SYSTEMD ".Manager", method, types, args);
	va_end(args);
	return err;
}

static int path_call(const char *path, const char *method, const char *types, ...)
{
	va_list args;
	int err;

	va_start(args, types);
	err = call(path, PROPERTIES, method, types, args);
	va_end(args);
	return err;
}

/* systemd loads a unit whose object is asked for. Any instance stands for a template. */
static int properties_call(const char *unit, const char *method, const char *types, ...)
{
	char name[UNIT_NAME_SIZE], *path;
	va_list args;
	int err = sd_bus_path_encode(MANAGER "/unit", unit_instance(unit, "tocsin", name), &path);

	if (err < 0)
		return err;
	va_start(args, types);
	err = call(path, PROPERTIES, method, types, args);
	va_end(args);
	free(path);
	return err;
}

static int memo_get(const char *unit)
{
	struct memo *memo = memos;
	int err;

	while (memo && strcmp(memo->unit, unit))
		memo = memo->next;
	if (memo) {
		sd_bus_message_unref(reply);
		reply = sd_bus_message_ref(memo->all);
		return sd_bus_message_rewind(reply, true);
	}
	err = properties_call(unit, "GetAll", "s", "");
	memo = err < 0 ? NULL : malloc(sizeof(*memo));
	if (memo) {
		*memo = (struct memo){ .all = sd_bus_message_ref(reply), .next = memos };
		base_str_print(memo->unit, sizeof(memo->unit), "%s", unit);
		memos = memo;
	}
	return err;
}

/* The value is the next thing in @reply. */
static int property_get(const char *unit, const char *interface, const char *name)
{
	const char *found;
	int err;

	if (!remembers)
		return properties_call(unit, "Get", "ss", interface, name);
	err = memo_get(unit);
	if (err >= 0)
		err = sd_bus_message_enter_container(reply, 'a', "{sv}");
	while (err >= 0 && (err = sd_bus_message_enter_container(reply, 'e', "sv")) > 0) {
		err = sd_bus_message_read(reply, "s", &found);
		if (err < 0 || !strcmp(found, name))
			return err;
		err = sd_bus_message_skip(reply, "v");
		if (err >= 0)
			err = sd_bus_message_exit_container(reply);
	}
	return err ?: -ENOENT;
}

static int read_text(char *out, size_t size)
{
	const char *text = "";
	int err = sd_bus_message_read(reply, "v", "s", &text);

	base_str_print(out, size, "%s", text);
	return err;
}

static int read_flag(bool *out)
{
	int flag = 0, err = sd_bus_message_read(reply, "v", "b", &flag);

	*out = flag;
	return err;
}

/* Of a list of strings, one that contains @part; @out stays as it is without one. */
static int read_list(const char *part, char *out, size_t size)
{
	char **list = NULL;
	int err = sd_bus_message_enter_container(reply, 'v', "as");

	if (err >= 0)
		err = sd_bus_message_read_strv(reply, &list);
	for (size_t i = 0; list && list[i]; i++) {
		if (strstr(list[i], part))
			base_str_print(out, size, "%s", list[i]);
		free(list[i]);
	}
	free(list);
	return err < 0 ? err : sd_bus_message_exit_container(reply);
}

static int read_property(const char *name, struct unit_state *state)
{
	char found[BASE_PATH_MAX] = "";
	int err;

	if (!strcmp(name, "Id"))
		return read_text(state->id, sizeof(state->id));
	if (!strcmp(name, "LoadState"))
		return read_text(state->load, sizeof(state->load));
	if (!strcmp(name, "ActiveState"))
		return read_text(state->active, sizeof(state->active));
	if (!strcmp(name, "SubState"))
		return read_text(state->sub, sizeof(state->sub));
	if (!strcmp(name, "FragmentPath"))
		return read_text(state->fragment, sizeof(state->fragment));
	if (!strcmp(name, "UnitFileState"))
		return read_text(state->file, sizeof(state->file));
	if (!strcmp(name, "TriggeredBy"))
		return read_list("", state->trigger, sizeof(state->trigger));
	if (!strcmp(name, "Job"))
		return sd_bus_message_read(reply, "v", "(uo)", &state->job, NULL);
	if (!strcmp(name, "ActiveEnterTimestampMonotonic"))
		return sd_bus_message_read(reply, "v", "t", &state->active_since);
	if (!strcmp(name, "ActiveExitTimestampMonotonic"))
		return sd_bus_message_read(reply, "v", "t", &state->active_until);
	if (!strcmp(name, "StateChangeTimestampMonotonic"))
		return sd_bus_message_read(reply, "v", "t", &state->changed_us);
	if (!strcmp(name, "ConditionTimestampMonotonic"))
		return sd_bus_message_read(reply, "v", "t", &state->checked_us);
	if (!strcmp(name, "ActiveExitTimestamp"))
		return sd_bus_message_read(reply, "v", "t", &state->left_us);
	if (!strcmp(name, "DropInPaths")) {
		err = read_list("/" UNIT_DROP_IN, found, sizeof(found));
		state->drop_in = !strncmp(found, UNIT_RUN_DIR "/", sizeof(UNIT_RUN_DIR));
		state->guarded = found[0] && !state->drop_in;
		return err;
	}
	if (!strcmp(name, "ConditionResult"))
		return read_flag(&state->condition_met);
	if (!strcmp(name, "NeedDaemonReload"))
		return read_flag(&state->needs_reload);
	return sd_bus_message_skip(reply, "v");
}

int service_bus_state(const char *unit, struct unit_state *state)
{
	int err = remembers ? memo_get(unit) :
		  properties_call(unit, "GetAll", "s", SYSTEMD ".Unit");

	memset(state, 0, sizeof(*state));
	if (err >= 0)
		err = sd_bus_message_enter_container(reply, 'a', "{sv}");
	while (err >= 0 && (err = sd_bus_message_enter_container(reply, 'e', "sv")) > 0) {
		const char *name;

		err = sd_bus_message_read(reply, "s", &name);
		if (err >= 0)
			err = read_property(name, state);
		if (err >= 0)
			err = sd_bus_message_exit_container(reply);
	}
	return err;
}

static const char *interface_of(const char *unit)
{
	if (unit_is(unit, ".timer"))
		return SYSTEMD ".Timer";
	if (unit_is(unit, ".socket"))
		return SYSTEMD ".Socket";
	return unit_is(unit, ".path") ? SYSTEMD ".Path" : SYSTEMD ".Service";
}

const char *service_bus_property(const char *unit, const char *name)
{
	static char text[BASE_PATH_MAX];
	int flag;

	if (property_get(unit, interface_of(unit), name) < 0)
		return "";
	if (sd_bus_message_verify_type(reply, 'v', "b") > 0)
		return sd_bus_message_read(reply, "v", "b", &flag) > 0 && flag ? "yes" : "no";
	read_text(text, sizeof(text));
	return text;
}

const char *service_bus_related(const char *unit, const char *name, const char *part)
{
	static char text[256];

	text[0] = 0;
	if (property_get(unit, SYSTEMD ".Unit", name) >= 0)
		read_list(part, text, sizeof(text));
	return text;
}

int service_bus_list(const char *unit, const char *name, json_t *set)
{
	int err = property_get(unit, SYSTEMD ".Unit", name);
	const char *entry;

	if (err >= 0)
		err = sd_bus_message_enter_container(reply, 'v', "as");
	if (err >= 0)
		err = sd_bus_message_enter_container(reply, 'a', "s");
	while (err >= 0 && (err = sd_bus_message_read(reply, "s", &entry)) > 0)
		err = json_object_set_new(set, entry, json_false()) ? -ENOMEM : 0;
	return err;
}

int service_bus_loaded(const char *pattern, json_t *set)
{
	int err = service_bus_call("ListUnitsByPatterns", "asas", 0, 1, pattern);
	const char *unit;

	if (err >= 0)
		err = sd_bus_message_enter_container(reply, 'a', "(ssssssouso)");
	while (err >= 0 && (err = sd_bus_message_read(reply, "(ssssssouso)", &unit, NULL, NULL,
						      NULL, NULL, NULL, NULL, NULL, NULL,
						      NULL)) > 0)
		err = json_object_set_new(set, unit, json_false()) ? -ENOMEM : 0;
	return err;
}

u64 service_bus_number(const char *unit, const char *name)
{
	u64 time_us = 0;
	u32 count = 0;

	if (property_get(unit, SYSTEMD ".Service", name) < 0)
		return 0;
	if (sd_bus_message_verify_type(reply, 'v', "u") > 0)
		return sd_bus_message_read(reply, "v", "u", &count) > 0 ? count : 0;
	sd_bus_message_read(reply, "v", "t", &time_us);
	return time_us;
}

static int command_visit(unit_command_visitor visit, void *arg)
{
	struct unit_command command = { NULL };
	int may_fail = 0, code = 0, err = sd_bus_message_read(reply, "s", &command.path);
	char **argv = NULL, *none[] = { NULL };

	if (err >= 0)
		err = sd_bus_message_read_strv(reply, &argv);
	if (err >= 0)
		err = sd_bus_message_read(reply, "bttttuii", &may_fail, NULL, &command.began_us,
					  NULL, NULL, NULL, &code, &command.status);
	command.argv = argv ?: none;
	command.may_fail = may_fail;
	command.exited = code == CLD_EXITED;
	if (err >= 0)
		visit(&command, arg);
	for (size_t i = 0; argv && argv[i]; i++)
		free(argv[i]);
	free(argv);
	return err < 0 ? err : sd_bus_message_exit_container(reply);
}

int service_bus_commands(const char *unit, const char *name, unit_command_visitor visit, void *arg)
{
	int err = property_get(unit, SYSTEMD ".Service", name);

	if (err >= 0)
		err = sd_bus_message_enter_container(reply, 'v', "a(sasbttttuii)");
	if (err >= 0)
		err = sd_bus_message_enter_container(reply, 'a', "(sasbttttuii)");
	while (err >= 0 && (err = sd_bus_message_enter_container(reply, 'r', "sasbttttuii")) > 0)
		err = command_visit(visit, arg);
	return err;
}

bool service_bus_stopping(const struct unit_state *state)
{
	char path[80], type[32] = "";

	base_str_print(path, sizeof(path), MANAGER "/job/%u", state->job);
	if (state->job && path_call(path, "Get", "ss", SYSTEMD ".Job", "JobType") >= 0)
		read_text(type, sizeof(type));
	return !strcmp(type, "stop");
}

static bool ends_job(sd_bus_message *message, const char *id)
{
	const char *unit;

	return sd_bus_message_is_signal(message, SYSTEMD ".Manager", "JobRemoved") > 0 &&
	       sd_bus_message_read(message, "uos", NULL, NULL, &unit) > 0 && !strcmp(unit, id);
}

/* systemd sends all its signals to direct connections. Return: is one about the unit? */
static bool signals_take(const char *id, const char *path, bool *job_ended)
{
	sd_bus_message *message = NULL;
	bool changed = false;
	int err;

	while ((err = sd_bus_process(bus, &message)) > 0) {
		const char *about = message ? sd_bus_message_get_path(message) : NULL;

		if (about && (!strcmp(about, path) || json_object_get(followed, about)))
			changed = true;
		if (message && ends_job(message, id))
			changed = *job_ended = true;
		message = sd_bus_message_unref(message);
	}
	return changed || err < 0;
}

bool service_bus_wait(const struct unit_state *state, u64 until_ns)
{
	bool job_ended = false;
	char *path;

	if (!state->id[0] || !bus || sd_bus_is_open(bus) <= 0 ||
	    sd_bus_path_encode(MANAGER "/unit", state->id, &path) < 0) {
		service_wait(-1, base_clock_ns() + RETRY_NS);
		return false;
	}
	while (!signals_take(state->id, path, &job_ended) && base_clock_ns() < until_ns)
		service_wait(sd_bus_get_fd(bus), until_ns);
	free(path);
	return job_ended;
}

void service_bus_follow(const char *unit)
{
	char *path;

	if (sd_bus_path_encode(MANAGER "/unit", unit, &path) < 0)
		return;
	followed = followed ?: json_object();
	json_object_set_new(followed, path, json_true());
	free(path);
}

const char *service_bus_error(void)
{
	return error_text;
}
