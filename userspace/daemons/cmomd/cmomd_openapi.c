// SPDX-License-Identifier: GPL-2.0-or-later
/* The description of all this, made of the tables that requests are read by. */
#include "cmomd_action.h"
#include "cmomd_class.h"
#include "cmomd_page.h"

#include "query.h"
#include <base/version.h>

#include <stdio.h>

static json_t *response(const char *text, json_t *schema)
{
	return utf8_pack("{s:s,s:{s:{s:o}}}", "description", text, "content", "application/json",
			 "schema", schema);
}

static json_t *ref(const char *name)
{
	return utf8_pack("{s:s+}", "$ref", "#/components/schemas/", name);
}

static json_t *responses(json_t *ok)
{
	return utf8_pack("{s:o,s:o,s:o}", "200", response("the answer", ok), "4XX",
			 response("what is wrong with the request", ref("error")), "5XX",
			 response("what keeps it from being answered", ref("error")));
}

static json_t *parameter(const char *in, const char *name, const char *text, json_t *schema)
{
	return utf8_pack("{s:s,s:s,s:s,s:b,s:o}", "in", in, "name", name, "description", text,
			 "required", !strcmp(in, "path"), "schema", schema);
}

static json_t *string_schema(const char *pattern)
{
	return pattern ? utf8_pack("{s:s,s:s}", "type", "string", "pattern", pattern) :
	       utf8_pack("{s:s}", "type", "string");
}

static json_t *number_schema(int max)
{
	return utf8_pack("{s:s,s:i,s:i}", "type", "integer", "minimum", 1, "maximum", max);
}

static json_t *query_parameters(void)
{
	json_t *where = utf8_pack("{s:s,s:o,s:i}", "type", "array", "items",
				  string_schema("^[A-Za-z0-9_.]+(!=|[=~<>]).*$"), "maxItems",
				  QUERY_TERMS_MAX);
	const char *names = "^-?[A-Za-z0-9_.]+(,-?[A-Za-z0-9_.]+)*$";

	return utf8_pack("[o,o,o,o,o]",
			 parameter("query", "where", "FIELD=VALUE, also with != ~ < > <= >=; all "
				   "have to hold", where),
			 parameter("query", "fields", "only these, comma-separated",
				   string_schema("^[A-Za-z0-9_.]+(,[A-Za-z0-9_.]+)*$")),
			 parameter("query", "order", "by these fields; -FIELD: the other way round",
				   string_schema(names)),
			 parameter("query", "limit", "objects on a page",
				   number_schema(QUERY_LIMIT_MAX)),
			 parameter("query", "page", "from 1 on", number_schema(QUERY_PAGE_MAX)));
}

static json_t *class_schema(const struct omd_class *class)
{
	return utf8_pack("{s:s,s:s,s:o}", "type", "object", "description", class->text,
			 "properties", omd_class_properties(class));
}

static json_t *list_schema(const char *class)
{
	return utf8_pack("{s:s,s:{s:{s:s},s:{s:s},s:{s:s},s:{s:s,s:o},s:{s:s},s:{s:s},s:{s:s}}}",
			 "type", "object", "properties", "class", "type", "string", "total",
			 "type", "integer", "page", "type", "integer", "items", "type", "array",
			 "items", ref(class), "node", "type", "string", "time", "type", "string",
			 "missing", "type", "array");
}

static json_t *operation(const char *text, json_t *parameters, json_t *ok)
{
	return utf8_pack("{s:s,s:o,s:o}", "summary", text, "parameters", parameters, "responses",
			 responses(ok));
}

static void class_paths(json_t *paths, const struct omd_class *class)
{
	json_t *parameters = json_array();
	char path[200];
	size_t used;

	used = (size_t)snprintf(path, sizeof(path), "/v1/%s", class->name);
	utf8_object_set_new(paths, path, utf8_pack("{s:o}", "get", operation(
		class->text, query_parameters(), list_schema(class->name))));
	for (size_t i = 0; i < sizeof(class->key) / sizeof(class->key[0]) && class->key[i]; i++) {
		used += (size_t)snprintf(path + used, sizeof(path) - used, "/{%s}", class->key[i]);
		json_array_append_new(parameters, parameter("path", class->key[i], "names it",
							    string_schema(NULL)));
	}
	utf8_object_set_new(paths, path, utf8_pack("{s:o}", "get", operation(
		"one of them", parameters, ref(class->name))));
}

static void action_path(json_t *paths, const struct omd_action *action)
{
	bool named = strcmp(action->class, "cluster");
	json_t *properties = utf8_pack("{s:{s:s}}", "preview", "type", "boolean"), *post;
	char path[100];

	if (action->args & OMD_ARG_NODE)
		json_object_set_new(properties, "node", utf8_pack("{s:[s,s]}", "type", "string",
								  "null"));
	if (action->args & OMD_ARG_FORCE)
		json_object_set_new(properties, "force", utf8_pack("{s:s}", "type", "boolean"));
	snprintf(path, sizeof(path), "/v1/%s%s/%s", action->class, named ? "/{name}" : "",
		 action->verb);
	post = operation(action->text, named ? utf8_pack("[o]", parameter(
				 "path", "name", "names it", string_schema(NULL))) : json_array(),
			 ref("done"));
	json_object_set_new(post, "requestBody", utf8_pack(
		"{s:b,s:{s:{s:{s:s,s:b,s:o}}}}", "required", 0, "content", "application/json",
		"schema", "type", "object", "additionalProperties", 0, "properties", properties));
	utf8_object_set_new(paths, path, utf8_pack("{s:o}", "post", post));
}

static void other_paths(json_t *paths)
{
	static const char *const other[][3] = {
		{ "/v1/me", "who asks, what he may do, and the token for X-Tocsin-Token",
		  "application/json" },
		{ "/v1/story", "what happened last, to package=NAME or to any, or in incident=ID",
		  "application/json" },
		{ "/v1/incidents", "incidents and downtimes; since=, until= (Unix time), package=",
		  "application/json" },
		{ "/v1/package-file", "the file of package=NAME",
		  "application/json" },
		{ "/v1/package-log", "what package=NAME has printed; for its administrators",
		  "application/json" },
		{ "/v1/history", "the changes of the configuration, without values",
		  "application/json" },
		{ "/v1/openapi.json", "this description", "application/json" },
		{ "/v1/events/stream", "changes, as server-sent events", "text/event-stream" },
		{ "/metrics", "metrics for Prometheus", "text/plain" },
	};

	for (size_t i = 0; i < sizeof(other) / sizeof(other[0]); i++)
		utf8_object_set_new(paths, other[i][0], utf8_pack(
			"{s:{s:s,s:{s:{s:s,s:{s:{}}}}}}", "get", "summary", other[i][1],
			"responses", "200", "description", "the answer", "content", other[i][2]));
}

static json_t *schemas(void)
{
	json_t *schemas = utf8_pack(
		"{s:{s:s,s:[s,s],s:{s:{s:s},s:{s:s,s:s},s:{s:s}}},s:{s:s,s:{s:{s:s},s:{s:s},"
		"s:{s:s},s:{s:s},s:{s:s}}}}",
		"error", "type", "object", "required", "error", "code", "properties", "error",
		"type", "string", "code", "type", "integer", "description", "an errno of Linux",
		"remedy", "type", "string", "done", "type", "object", "properties", "message",
		"type", "string", "note", "type", "string", "preview", "type", "boolean", "effects",
		"type", "array", "text", "type", "string");

	for (const struct omd_class *const *class = omd_classes; *class; class++)
		utf8_object_set_new(schemas, (*class)->name, class_schema(*class));
	return schemas;
}

void omd_openapi(struct omd_call *call)
{
	json_t *paths = json_object();

	for (const struct omd_class *const *class = omd_classes; *class; class++)
		class_paths(paths, *class);
	for (const struct omd_action *action = omd_actions; action->class; action++)
		action_path(paths, action);
	other_paths(paths);
	omd_reply_json(call, 200, utf8_pack(
		"{s:s,s:{s:s,s:s,s:s},s:o,s:{s:o}}", "openapi", "3.1.0", "info", "title",
		"Tocsin's cluster objects", "version", TOCSIN_VERSION, "description",
		"The state of a cluster, and the actions on it.", "paths", paths, "components",
		"schemas", schemas()));
}
