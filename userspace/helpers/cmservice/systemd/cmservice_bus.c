// SPDX-License-Identifier: GPL-2.0-or-later
/* Requests to systemd. Replies are converted to JSON, in which a property is found at once. */
#include "cmservice_bus.h"
#include "cmservice_link.h"

#include <base/base_json.h>

#include <signal.h>
#include <stdlib.h>

/* A service has about 400 properties. These are kept of GetAll; any other costs a request. */
static const char *const kept_names[] = {
	"Accept", "ActiveEnterTimestampMonotonic", "ActiveExitTimestamp",
	"ActiveExitTimestampMonotonic", "ActiveState", "After", "Before", "BindsTo", "BoundBy",
	"ConditionResult", "ConditionTimestampMonotonic", "ConsistsOf", "ControlGroup",
	"Documentation", "DropInPaths", "DynamicUser", "ExecMainExitTimestampMonotonic",
	"ExecStart", "ExecStartPost", "ExecStartPre", "ExecStop", "FragmentPath", "Group", "Id",
	"InactiveExitTimestampMonotonic", "Job", "LoadState",
	"NRestarts", "Names", "NeedDaemonReload", "OnSuccess", "PartOf", "Persistent",
	"RemainAfterExit", "RequiredBy", "Requires", "Requisite", "Result", "RootDirectory",
	"RootImage", "Slice", "StateChangeTimestampMonotonic", "SubState", "TimeoutStartUSec",
	"TimeoutStopUSec", "TriggeredBy", "Triggers", "Type", "UnitFileState", "Upholds", "User",
	"WantedBy", "Wants", "WatchdogUSec", "WorkingDirectory",
};

/* Places in an entry of ListUnits, and in one of ExecStart. */
enum { LISTED_ID, LISTED_LOAD = 2, LISTED_ACTIVE, LISTED_SUB, LISTED_JOB = 7 };
enum { EXEC_PATH, EXEC_ARGV, EXEC_MAY_FAIL, EXEC_BEGAN = 4, EXEC_PID = 7, EXEC_CODE, EXEC_STATUS };

#define TEXT_COPY(to, value)	base_str_print(to, sizeof(to), "%s", json_string_value(value) ?: "")

/* The properties of each unit while service_bus_remember() is on; else NULL. */
static json_t *memos;

void service_bus_remember(bool on)
{
	if (!on)
		json_decref(memos);
	memos = on ? memos ?: json_object() : NULL;
}

static bool is_kept(const char *name)
{
	for (size_t i = 0; i < sizeof(kept_names) / sizeof(kept_names[0]); i++)
		if (*name == *kept_names[i] && !strcmp(name, kept_names[i]))
			return true;
	return false;
}

/* ---- replies; each function returns NULL on failure ---- */

static json_t *value_read(sd_bus_message *reply);

static json_t *basic_read(sd_bus_message *reply, char type)
{
	union { const char *text; int number; u32 count; u64 time; } value;

	if (sd_bus_message_read_basic(reply, type, &value) <= 0)
		return NULL;
	switch (type) {
	case SD_BUS_TYPE_STRING:
		return json_string_nocheck(value.text);
	case SD_BUS_TYPE_BOOLEAN:
		return json_boolean(value.number);
	case SD_BUS_TYPE_INT32:
		return json_integer(value.number);
	case SD_BUS_TYPE_UINT32:
		return json_integer(value.count);
	case SD_BUS_TYPE_UINT64:
		return json_integer((json_int_t)value.time);
	default:
		return json_null();
	}
}

static json_t *properties_read(sd_bus_message *reply)
{
	json_auto_t *all = json_object();
	const char *name;
	int more;

	while ((more = sd_bus_message_enter_container(reply, 'e', "sv")) > 0)
		if (sd_bus_message_read_basic(reply, 's', &name) <= 0 ||
		    (is_kept(name) ? utf8_object_set_new(all, name, value_read(reply)) :
		     sd_bus_message_skip(reply, "v")) < 0 ||
		    sd_bus_message_exit_container(reply) < 0)
			return NULL;
	return more ? NULL : json_incref(all);
}

/* An array or a structure. */
static json_t *list_read(sd_bus_message *reply)
{
	json_auto_t *list = json_array();

	while (!sd_bus_message_at_end(reply, false))
		if (json_array_append_new(list, value_read(reply)))
			return NULL;
	return json_incref(list);
}

static json_t *value_read(sd_bus_message *reply)
{
	json_auto_t *value = NULL;
	const char *contents;
	bool properties;
	char type;

	if (sd_bus_message_peek_type(reply, &type, &contents) <= 0)
		return NULL;
	if (!contents)
		return basic_read(reply, type);
	properties = !strcmp(contents, "{sv}");
	if (sd_bus_message_enter_container(reply, type, contents) <= 0)
		return NULL;
	if (type == SD_BUS_TYPE_VARIANT)
		value = value_read(reply);
	else
		value = properties ? properties_read(reply) : list_read(reply);
	return sd_bus_message_exit_container(reply) < 0 ? NULL : json_incref(value);
}

/* ---- requests; the caller releases @out ---- */

int service_bus_call(const char *method, const char *types, ...)
{
	va_list args;
	int err;

	service_bus_remember(false);
	va_start(args, types);
	err = service_link_call(SYSTEMD_PATH, SYSTEMD ".Manager", method, NULL, types, args);
	va_end(args);
	return err;
}

static int query(json_t **out, const char *path, const char *interface, const char *method,
		 const char *types, ...)
{
	bus_message_auto *reply = NULL;
	va_list args;
	int err;

	va_start(args, types);
	err = service_link_call(path, interface, method, &reply, types, args);
	va_end(args);
	if (err < 0)
		return err;
	*out = value_read(reply);
	return *out ? 0 : -EBADMSG;
}

/*
 * systemd loads a unit whose object is asked for. Any instance stands for a template.
 * @name: NULL for all properties
 */
static int unit_query(json_t **out, const char *unit, const char *interface, const char *name)
{
	char instance[UNIT_NAME_SIZE], *path;
	int err = sd_bus_path_encode(SYSTEMD_PATH "/unit", unit_instance(unit, "tocsin", instance),
				     &path);

	if (err < 0)
		return err;
	err = name ? query(out, path, SYSTEMD_PROPERTIES, "Get", "ss", interface, name) :
	      query(out, path, SYSTEMD_PROPERTIES, "GetAll", "s", interface);
	free(path);
	return err;
}

/*
 * Gets the remembered properties of @unit, at least those of @interface. The interface Unit is
 * fetched only when it is needed: for UnitFileState, systemd searches all its directories.
 */
static int memo_get(json_t **out, const char *unit, const char *interface)
{
	json_t *known = json_object_get(memos, unit);
	bool whole = !strcmp(interface, SYSTEMD ".Unit");
	int err = 0;

	if (known && (!whole || json_object_get(known, "Id")))
		*out = json_incref(known);
	else if (!(err = unit_query(out, unit, whole ? "" : interface, NULL)))
		utf8_object_set(memos, unit, *out);
	return err;
}

static int property_get(json_t **out, const char *unit, const char *interface, const char *name)
{
	json_auto_t *all = NULL;
	int err;

	if (!memos || !is_kept(name))
		return unit_query(out, unit, interface, name);
	err = memo_get(&all, unit, interface);
	*out = json_incref(json_object_get(all, name));
	return *out ? 0 : err ?: -ENOENT;
}

/* ---- properties ---- */

static const char *text_at(const json_t *list, size_t index)
{
	return json_string_value(json_array_get(list, index)) ?: "";
}

static u64 number_at(const json_t *list, size_t index)
{
	return (u64)json_integer_value(json_array_get(list, index));
}

/* Of a list of strings, the last one that contains @part; NULL: none. */
static const json_t *entry_find(const json_t *list, const char *part)
{
	for (size_t i = json_array_size(list); i--; )
		if (strstr(text_at(list, i), part))
			return json_array_get(list, i);
	return NULL;
}

int service_bus_state(const char *unit, struct unit_state *state)
{
	json_auto_t *all = NULL;
	int err = memos ? memo_get(&all, unit, SYSTEMD ".Unit") :
		  unit_query(&all, unit, SYSTEMD ".Unit", NULL);
	const json_t *drop_in = entry_find(json_object_get(all, "DropInPaths"), "/" UNIT_DROP_IN);

	*state = (struct unit_state){
		.job = (u32)number_at(json_object_get(all, "Job"), 0),
		.active_since = (u64)base_json_int(all, "ActiveEnterTimestampMonotonic"),
		.active_until = (u64)base_json_int(all, "ActiveExitTimestampMonotonic"),
		.inactive_until = (u64)base_json_int(all, "InactiveExitTimestampMonotonic"),
		.changed_us = (u64)base_json_int(all, "StateChangeTimestampMonotonic"),
		.checked_us = (u64)base_json_int(all, "ConditionTimestampMonotonic"),
		.left_us = (u64)base_json_int(all, "ActiveExitTimestamp"),
		.drop_in = unit_is_run_file(json_string_value(drop_in) ?: ""),
		.needs_reload = base_json_flag(all, "NeedDaemonReload"),
		.condition_met = base_json_flag(all, "ConditionResult"),
	};
	state->guarded = drop_in && !state->drop_in;
	TEXT_COPY(state->id, json_object_get(all, "Id"));
	TEXT_COPY(state->load, json_object_get(all, "LoadState"));
	TEXT_COPY(state->active, json_object_get(all, "ActiveState"));
	TEXT_COPY(state->sub, json_object_get(all, "SubState"));
	TEXT_COPY(state->fragment, json_object_get(all, "FragmentPath"));
	TEXT_COPY(state->file, json_object_get(all, "UnitFileState"));
	TEXT_COPY(state->trigger, entry_find(json_object_get(all, "TriggeredBy"), ""));
	return err;
}

int service_bus_activity(const char *unit, struct unit_state *state)
{
	json_auto_t *list = NULL, *since = NULL;
	char instance[UNIT_NAME_SIZE];
	int err = query(&list, SYSTEMD_PATH, SYSTEMD ".Manager", "ListUnitsByNames", "as", 1,
			unit_instance(unit, "tocsin", instance));
	const json_t *entry = json_array_get(list, 0);

	*state = (struct unit_state){ .job = (u32)number_at(entry, LISTED_JOB) };
	if (!entry)
		return err ?: -ENOENT;
	TEXT_COPY(state->id, json_array_get(entry, LISTED_ID));
	TEXT_COPY(state->load, json_array_get(entry, LISTED_LOAD));
	TEXT_COPY(state->active, json_array_get(entry, LISTED_ACTIVE));
	TEXT_COPY(state->sub, json_array_get(entry, LISTED_SUB));
	if (unit_is_up(state))
		err = unit_query(&since, unit, SYSTEMD ".Unit", "ActiveEnterTimestampMonotonic");
	state->active_since = (u64)json_integer_value(since);
	return err;
}

bool service_bus_has_unloaded(const char *unit)
{
	json_auto_t *path = NULL;

	return query(&path, SYSTEMD_PATH, SYSTEMD ".Manager", "GetUnit", "s", unit) == -ENOENT;
}

static const char *interface_of(const char *unit)
{
	if (unit_is(unit, ".timer"))
		return SYSTEMD ".Timer";
	if (unit_is(unit, ".socket"))
		return SYSTEMD ".Socket";
	if (unit_is(unit, ".mount"))
		return SYSTEMD ".Mount";
	return unit_is(unit, ".path") ? SYSTEMD ".Path" : SYSTEMD ".Service";
}

const char *service_bus_property(const char *unit, const char *name)
{
	static char text[BASE_PATH_MAX];
	json_auto_t *value = NULL;

	if (property_get(&value, unit, interface_of(unit), name))
		return "";
	if (json_is_boolean(value))
		return json_is_true(value) ? "yes" : "no";
	TEXT_COPY(text, value);
	return text;
}

const char *service_bus_related(const char *unit, const char *name, const char *part)
{
	static char text[256];
	json_auto_t *list = NULL;

	property_get(&list, unit, SYSTEMD ".Unit", name);
	TEXT_COPY(text, entry_find(list, part));
	return text;
}

int service_bus_list(const char *unit, const char *name, json_t *set)
{
	json_auto_t *list = NULL;
	int err = property_get(&list, unit, SYSTEMD ".Unit", name);

	for (size_t i = 0; i < json_array_size(list); i++)
		if (utf8_object_set_new(set, text_at(list, i), json_false()))
			return -ENOMEM;
	return err;
}

int service_bus_loaded(const char *pattern, json_t *set)
{
	json_auto_t *list = NULL;
	int err = query(&list, SYSTEMD_PATH, SYSTEMD ".Manager", "ListUnitsByPatterns", "asas", 0,
			1, pattern);

	for (size_t i = 0; i < json_array_size(list); i++)
		if (utf8_object_set_new(set, text_at(json_array_get(list, i), LISTED_ID),
					json_false()))
			return -ENOMEM;
	return err;
}

json_t *service_bus_value(const char *unit, const char *name)
{
	json_t *value = NULL;

	property_get(&value, unit, SYSTEMD ".Service", name);
	return value;
}

u64 service_bus_number(const char *unit, const char *name)
{
	json_auto_t *value = service_bus_value(unit, name);

	return (u64)json_integer_value(value);
}

static int command_visit(const json_t *entry, unit_command_visitor visit, void *arg)
{
	const json_t *words = json_array_get(entry, EXEC_ARGV);
	char **argv = calloc(json_array_size(words) + 1, sizeof(*argv));
	const struct unit_command command = {
		.path = text_at(entry, EXEC_PATH), .argv = argv,
		.began_us = number_at(entry, EXEC_BEGAN),
		.may_fail = json_is_true(json_array_get(entry, EXEC_MAY_FAIL)),
		.exited = number_at(entry, EXEC_CODE) == CLD_EXITED,
		.status = (int)number_at(entry, EXEC_STATUS),
		.pid = (pid_t)number_at(entry, EXEC_PID),
	};

	if (!argv)
		return -ENOMEM;
	for (size_t i = 0; i < json_array_size(words); i++)
		argv[i] = (char *)text_at(words, i);
	visit(&command, arg);
	free(argv);
	return 0;
}

int service_bus_commands(const char *unit, const char *name, unit_command_visitor visit, void *arg)
{
	json_auto_t *list = NULL;
	int err = property_get(&list, unit, SYSTEMD ".Service", name);

	for (size_t i = 0; !err && i < json_array_size(list); i++)
		err = command_visit(json_array_get(list, i), visit, arg);
	return err;
}

bool service_bus_stopping(const struct unit_state *state)
{
	json_auto_t *type = NULL;
	char path[80];

	base_str_print(path, sizeof(path), SYSTEMD_PATH "/job/%u", state->job);
	if (state->job)
		query(&type, path, SYSTEMD_PROPERTIES, "Get", "ss", SYSTEMD ".Job", "JobType");
	return !strcmp(json_string_value(type) ?: "", "stop");
}
