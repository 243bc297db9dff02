// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Stories out of lists of events: events/NAME has lines
 *
 *	<wall clock, us> <boot> tocsin-event: ...	as the daemons write them
 *	# package NAME					whose story is asked for; else any
 *	# lost NODE: why				its journal is missing
 *	# node NODE					a node of which there are no events
 *	# dump NODE <us> <verdict>			its crash dump
 *	# crash NODE {JSON}				more members of that answer
 *	# members NODE:STATUS...			the nodes of the status; else there is none
 *	# no member					the status is that of a node that is none
 *	# now {JSON}					a package of the status
 *	# < text | text					the page has the first before the second
 *	# + text					a line of the page holds this
 *	# - text					no line does
 *	# ^ text					the first ten lines without -v hold this
 *	# 1 text					the page without -v holds this just once
 *	# movable NODE					the cluster would accept a move there
 */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <log/event.h>
#include <status/story.h>

#include <dirent.h>
#include <stdlib.h>
#include <string.h>

#define EXPECTED_MAX	64

struct scene {
	json_t *nodes, *status;
	char package[64];
	unsigned int count;
	char expected[EXPECTED_MAX][200];	/* each begins with +, -, <, ^ or 1 */
};

static json_t *node_of(json_t *nodes, const char *name)
{
	json_t *node;
	size_t i;

	json_array_foreach(nodes, i, node)
		if (!strcmp(json_string_value(json_object_get(node, "name")), name))
			return node;
	node = json_pack("{s:s,s:[]}", "name", name, "events");
	json_array_append_new(nodes, node);
	return node;
}

static void take_event(json_t *nodes, const char *text)
{
	static struct event_line line;
	char boot[40];
	long long us;
	json_t *event, *fields = json_object();
	int used;

	assert_int_equal(sscanf(text, "%lld %39s %n", &us, boot, &used), 2);
	assert_int_equal(event_line_parse(&line, text + used, strlen(text + used)), 0);
	for (unsigned int i = 0; i < line.count; i++)
		json_object_set_new(fields, line.pair[i].key, json_string(line.pair[i].value));
	event = json_pack("{s:I,s:s,s:s,s:s,s:I,s:o}", "time_us", (json_int_t)us, "boot", boot,
			  "what", line.what, "node", line.node, "t_ns", (json_int_t)line.t_ns,
			  "fields", fields);
	json_array_append_new(json_object_get(node_of(nodes, line.node), "events"), event);
}

static char movable[64];

static bool may_move(const char *package, const char *node)
{
	return !strcmp(node, movable);
}

static json_t *story_tell(const json_t *nodes, const char *package, const json_t *status)
{
	return story_ask(&(struct story_question){ .nodes = nodes, .package = package,
						   .status = status, .may_move = may_move });
}

static void take_members(struct scene *scene, const char *text)
{
	char name[64], status[16];

	scene->status = json_pack("{s:{s:s},s:[],s:[]}", "cluster", "status", "up", "nodes",
				  "packages");
	for (int used; sscanf(text, " %63[^:]:%15s%n", name, status, &used) == 2; text += used)
		json_array_append_new(json_object_get(scene->status, "nodes"), json_pack(
			"{s:s,s:s,s:s}", "name", name, "status", status, "state",
			strcmp(status, "up") ? "failed" : "running"));
}

static void take_word(struct scene *scene, const char *text)
{
	char name[64], rest[200];
	long long us;

	if (*text && strchr("+-<^1", text[0]) && text[1] == ' ') {
		assert_true(scene->count < EXPECTED_MAX);
		snprintf(scene->expected[scene->count++], 200, "%s", text);
	} else if (!strncmp(text, "members ", 8)) {
		take_members(scene, text + 8);
	} else if (!strcmp(text, "no member")) {
		scene->status = json_object();
	} else if (!strncmp(text, "now {", 5)) {
		assert_int_equal(json_array_append_new(json_object_get(scene->status, "packages"),
						       json_loads(text + 4, 0, NULL)), 0);
	} else if (sscanf(text, "package %63s", scene->package) == 1 ||
		   sscanf(text, "movable %63s", movable) == 1) {
		return;
	} else if (sscanf(text, "node %63s", name) == 1) {
		node_of(scene->nodes, name);
	} else if (sscanf(text, "lost %63[^:]: %199[^\n]", name, rest) == 2) {
		json_object_set_new(node_of(scene->nodes, name), "error", json_string(rest));
	} else if (sscanf(text, "crash %63s %199[^\n]", name, rest) == 2) {
		assert_int_equal(json_object_update_new(
			json_object_get(node_of(scene->nodes, name), "crash"),
			json_loads(rest, 0, NULL)), 0);
	} else if (sscanf(text, "dump %63s %lld %199[^\n]", name, &us, rest) == 3) {
		json_object_set_new(node_of(scene->nodes, name), "crash",
				    json_pack("{s:s,s:I,s:s,s:[{s:I,s:s}]}", "file",
					      "/var/crash/1/dump.1", "time_us", (json_int_t)us,
					      "verdict", rest, "events", "time_us",
					      (json_int_t)us, "text", "the last entry"));
	}
}

static void read_scene(struct scene *scene, const char *name)
{
	char path[4096], line[2048], *end;
	FILE *file;

	snprintf(path, sizeof(path), "%s", __FILE__);
	end = strrchr(path, '/');
	snprintf(end, sizeof(path) - (size_t)(end - path), "/events/%s", name);
	file = fopen(path, "r");
	assert_non_null(file);
	*scene = (struct scene){ .nodes = json_array() };
	*movable = '\0';
	while (fgets(line, sizeof(line), file)) {
		line[strcspn(line, "\n")] = '\0';
		if (line[0] == '#')
			take_word(scene, line + 1 + strspn(line + 1, " "));
		else if (line[0])
			take_event(scene->nodes, line);
	}
	fclose(file);
}

/* The first @most lines.  Lines that were wrapped are one again. */
static char *page_of(const json_t *story, bool all, size_t most)
{
	size_t size, lines = 0;
	char *page, *out;
	FILE *file = open_memstream(&page, &size);

	story_page_write(file, story, all);
	fclose(file);
	out = page;
	for (const char *in = page; *in && lines < most; in++) {
		char c = *in == '\n' ? ' ' : *in;

		lines += *in == '\n';
		if (c != ' ' || out == page || out[-1] != ' ')
			*out++ = c;
	}
	assert_true(all || lines <= STORY_LINES);
	*out = '\0';
	return page;
}

static bool holds(const char *page, char *expected)
{
	char *text = expected + 1 + strspn(expected + 1, " "), *second = strstr(text, " | ");
	const char *found;

	if (*expected == '1')
		return strstr(page, text) && !strstr(strstr(page, text) + 1, text);
	if (*expected != '<')
		return !strstr(page, text) == (*expected == '-');
	assert_non_null(second);
	*second = '\0';
	found = strstr(page, text);
	*second = ' ';
	return found && strstr(page, second + 3) && found < strstr(page, second + 3);
}

static bool check_scene(const char *name)
{
	bool good = true;
	struct scene scene;
	json_t *story;
	char *page, *brief, *top;

	read_scene(&scene, name);
	assert_true(scene.count > 0);
	story = story_tell(scene.nodes, *scene.package ? scene.package : NULL, scene.status);
	assert_non_null(story);
	page = page_of(story, true, SIZE_MAX);
	brief = page_of(story, false, SIZE_MAX);
	top = page_of(story, false, 10);
	for (unsigned int i = 0; i < scene.count; i++) {
		char kind = *scene.expected[i];

		if (!holds(kind == '^' ? top : kind == '1' ? brief : page, scene.expected[i])) {
			print_message("# %s: not so: %s\n", name, scene.expected[i]);
			good = false;
		}
	}
	if (!good)
		story_page_write(stdout, story, true);
	free(page);
	free(brief);
	free(top);
	json_decref(story);
	json_decref(scene.nodes);
	json_decref(scene.status);
	return good;
}

static void each_scene(void **state)
{
	char path[4096], *end;
	struct dirent *entry;
	unsigned int count = 0, failed = 0;
	DIR *directory;

	snprintf(path, sizeof(path), "%s", __FILE__);
	end = strrchr(path, '/');
	snprintf(end, sizeof(path) - (size_t)(end - path), "/events");
	directory = opendir(path);
	assert_non_null(directory);
	while ((entry = readdir(directory))) {
		if (entry->d_name[0] == '.')
			continue;
		print_message("# %s\n", entry->d_name);
		failed += !check_scene(entry->d_name);
		count++;
	}
	closedir(directory);
	assert_int_equal(failed, 0);
	assert_true(count >= 8);
}

static void nothing_is_recorded(void **state)
{
	json_t *nodes = json_pack("[{s:s,s:[]}]", "name", "n1", "events");
	json_t *story = story_tell(nodes, NULL, NULL), *empty = json_object();

	assert_string_equal(json_string_value(json_object_get(story, "kind")), "none");
	json_decref(story);
	story = story_ask(&(struct story_question){ nodes, "web", .found = empty });
	assert_non_null(strstr(json_string_value(json_object_get(story, "headline")),
			       "Nothing is recorded of package web"));
	json_decref(story);
	/* Without the record's answer that is not known. */
	story = story_tell(nodes, "web", NULL);
	assert_non_null(strstr(json_string_value(json_object_get(story, "headline")),
			       "did not answer"));
	json_decref(story);
	json_decref(empty);
	json_decref(nodes);
}

/* ---- whatever comes ---- */

static const char *const whats[] = {
	"package-why", "package-state", "package-placed", "package-start", "package-started",
	"package-halt", "package-halted", "peer-silent", "peer-gasp", "peer-heard", "excluded",
	"node-safe", "view-installed", "service-exit", "toc-request", "takes-part", "step", "?",
	"membership", "accepted", "armed", "storage", "isolated", "isolation-over", "left",
	"last-alive", "view-origin", "package-why", "package-why",
};
static const char *const states[] = {
	"running", "halted", "starting", "halting", "halt_aborted", "",
};
static const char *const names[] = { "n1", "n2", "n3", "-", "", "n1,n2", "%s{n}" };

#define PICK(list) list[random() % (long)(sizeof(list) / sizeof(list[0]))]

/* Any event of the catalog, so that new ones take part. Its own keys are added to @fields. */
static const char *random_kind(json_t *fields)
{
	const struct event_kind *chosen = NULL;
	long count = 0;

	for (const struct event_kind *kind = NULL; (kind = event_kind_next(kind)); )
		if (kind->what && random() % ++count == 0)
			chosen = kind;
	for (const char *key = chosen->keys; key && *key; key += strspn(key, ", ")) {
		char name[64];

		key += snprintf(name, sizeof(name), "%.*s", (int)strcspn(key, ", "), key);
		if (!json_object_get(fields, name))
			json_object_set_new(fields, name, json_sprintf("%ld", random() % 2));
	}
	return chosen->what;
}

static json_t *random_event(void)
{
	json_t *fields = json_pack("{s:s,s:s,s:s,s:s,s:s,s:s,s:s}", "package", PICK(names), "state",
				   PICK(states), "owner", PICK(names), "peer", PICK(names),
				   "members", PICK(names), "clean", random() % 2 ? "0" : "1",
				   "text", "x");
	const char *what;

	json_object_set_new(fields, "run", json_sprintf("%ld", random() % 4));
	json_object_set_new(fields, "reason", json_sprintf("%ld", random() % 24 - 2));
	json_object_set_new(fields, "epoch", json_sprintf("%ld", random() % 4));
	json_object_set_new(fields, "passed", json_string(random() % 2 ? "n1:down,n2:x,," : ":"));
	json_object_set_new(fields, "a", json_sprintf("%ld", random() % 4));
	json_object_set_new(fields, "hash", json_sprintf("%ld", random() % 4));
	json_object_set_new(fields, "empty", json_sprintf("%ld", random() % 2));
	json_object_set_new(fields, "by", json_string(PICK(names)));
	json_object_set_new(fields, "target", json_string(PICK(names)));
	json_object_set_new(fields, "b", json_string("2"));
	if (random() % 4 == 0)
		json_object_set_new(fields, "age_ns", json_string("99999999999999999999"));
	if (random() % 8 == 0)
		json_object_set_new(fields, "package", json_integer(3));
	what = random() % 3 ? PICK(whats) : random_kind(fields);
	return json_pack("{s:s,s:s,s:I,s:I,s:s,s:o}", "what", what, "node", PICK(names),
			 "time_us", (json_int_t)(random() % 100000000), "t_ns",
			 (json_int_t)(random() % 3 ? random() : 0), "boot", PICK(names), "fields",
			 fields);
}

static json_t *random_dump(void)
{
	json_int_t us = random() % 100000000;

	return json_pack("{s:s,s:s,s:I,s:b,s:{s:I},s:[{s:I,s:s}]}", "file", "f", "verdict", "v",
			 "time_us", us, "overdue", (int)(random() % 2), "acknowledged_us",
			 PICK(names), us - random() % 5000000, "events", "time_us", us, "text",
			 "x");
}

/* STORY_SEED and STORY_ROUNDS in the environment choose other stories. */
static void random_events(void **state)
{
	const char *seed = getenv("STORY_SEED"), *rounds = getenv("STORY_ROUNDS");
	json_t *nodes, *events, *story;
	char *page;

	srandom(seed ? (unsigned int)strtoul(seed, NULL, 10) : 16);
	for (int round = 0; round < (rounds ? strtol(rounds, NULL, 10) : 1500); round++) {
		nodes = json_array();
		for (int i = 0; i < 3; i++) {
			events = json_array();
			for (int j = (int)(random() % 40); j; j--)
				json_array_append_new(events, random() % 50 ? random_event() :
						      json_string("no event"));
			json_array_append_new(nodes, json_pack("{s:s,s:o,s:o}", "name", names[i],
							       "events", events, "crash",
							       random_dump()));
		}
		story = story_tell(nodes, random() % 2 ? "n1" : NULL, NULL);
		assert_non_null(story);
		page = page_of(story, round % 2, SIZE_MAX);
		assert_null(strstr(page, "(null)"));
		free(page);
		json_decref(story);
		json_decref(nodes);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_scene),
		cmocka_unit_test(nothing_is_recorded),
		cmocka_unit_test(random_events),
	};

	setenv("TZ", "UTC", 1);
	return cmocka_run_group_tests(tests, NULL, NULL);
}
