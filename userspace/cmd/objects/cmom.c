// SPDX-License-Identifier: GPL-2.0-or-later
/* cmom: questions about the cluster's objects. */
#include "cmd.h"
#include "cmd_admin_role.h"
#include "cmd_http.h"
#include "cmd_objects.h"
#include "cmd_setup.h"
#include "cmd_token.h"

#include <string.h>

static const struct cmd_help help = {
	.usage = "[OPTION...] CLASS [FIELD=VALUE]...\n[OPTION...] CLASS NAME\n"
		 "token list|add USER|remove USER\n"
		 "admin USER\n"
		 "setup [-n NODE]... [--admin USER] [--renew | --certificates DIRECTORY]",
	.text =
	"Shows objects of the cluster: of a class, those that fit all conditions. Conditions are\n"
	"written with = != ~ (contains) < > <= >=; quote the last four for the shell. Classes:\n"
	"cluster node package service interface subnet path volume_group disk tape_drive\n"
	"quorum_server configuration event problem version. The exit code is 1 when a node did\n"
	"not answer and its objects are missing.\n\n"
	"  -c FIELD,...  only these fields\n"
	"  -v            all fields\n"
	"  -s FIELD,...  sort by these; -FIELD: the other way round\n"
	"  -f FORMAT     table (default), line (for scripts), json\n"
	"  -l N          N objects at the most (default 1000)\n"
	"  -p N          the N-th page of as many\n"
	"  token         who may ask from other hosts (HTTPS), on all nodes; for root\n"
	"  admin         let USER act on the page: give the role FULL_ADMIN, from any host\n\n"
	"setup opens the web page to other hosts, on TCP port 5303 of all nodes. It makes a\n"
	"certificate for each node that has none, and prints the addresses and, if there is no\n"
	"token yet, a first one. It is for root, and can be repeated.\n\n"
	"  -n NODE       set up only this node, and make no token; may be repeated\n"
	"  --admin USER  the first token is for USER, who may act; else it is for the user\n"
	"                admin, who may only look\n"
	"  --renew       replace the certificates that setup has made\n"
	"  --certificates DIRECTORY\n"
	"                install the site's own instead: NODE.crt and NODE.key for each node, or\n"
	"                cmomd.crt and cmomd.key for all\n",
	.examples =
	"  cmom package status=down              packages that are down\n"
	"  cmom -c name,why package web          why it is where it is\n"
	"  cmom -f json service 'restarts>0'     for a program\n"
	"  cmom -s -time_us -l 20 event          the last 20 events of all nodes\n"
	"  cmom setup                            the web page, for other hosts\n"
	"  cmom setup --admin ann                the same, and ann may act there\n",
};

struct asked {
	enum cmd_format format;
	const char *fields, *order, *limit, *page;
	bool verbose;
};

static void parameter(struct http_url *url, const char *name, const char *value)
{
	if (!value)
		return;
	http_url_add(url, strchr(url->text, '?') ? "&" : "?");
	http_url_add(url, name);
	http_url_add(url, "=");
	http_url_quote(url, value);
}

static bool is_condition(const char *word)
{
	return word[strcspn(word, "=!~<>")];
}

/* "CLASS [NAME] [CONDITION]..." as a URL. Return: a word too many, or NULL. */
static const char *url_make(struct http_url *url, const struct asked *asked, int argc, char **argv)
{
	const char *fields = asked->fields;
	int at = 1;

	http_url_add(url, "/v1/");
	http_url_quote(url, argv[0]);
	if (argc > 1 && !is_condition(argv[1])) {
		http_url_add(url, "/");
		http_url_quote(url, argv[at++]);
		return argv[at];
	}
	if (!fields && !asked->verbose && asked->format == CMD_FORMAT_TABLE)
		fields = objects_fields(argv[0]);
	for (; at < argc; at++) {
		if (!is_condition(argv[at]))
			return argv[at];
		parameter(url, "where", argv[at]);
	}
	parameter(url, "fields", fields);
	parameter(url, "order", asked->order);
	parameter(url, "limit", asked->limit);
	parameter(url, "page", asked->page);
	return NULL;
}

/* One object has no list around it. */
static json_t *items_of(json_t *answer, const struct asked *asked)
{
	json_t *items = json_object_get(answer, "items"), *item;
	char fields[1000], *rest, *name;

	if (json_is_array(items) && json_object_get(answer, "missing"))
		return json_incref(items);
	if (!asked->fields)
		return utf8_pack("[O]", answer);
	item = json_object();
	snprintf(fields, sizeof(fields), "%s", asked->fields);
	rest = fields;
	while ((name = strsep(&rest, ",")))
		utf8_object_set(item, name, json_object_get(answer, name) ?
				json_object_get(answer, name) : json_null());
	return utf8_pack("[o]", item);
}

static int missing_tell(const json_t *answer)
{
	const json_t *one;
	int code = CMD_OK;
	size_t i;

	json_array_foreach(json_object_get(answer, "missing"), i, one)
		code = cmd_error("the answer lacks what %s knows: %s",
				 json_string_value(json_object_get(one, "node")),
				 json_string_value(json_object_get(one, "why")));
	return code;
}

/* More than a page? Say so, where it does not get among the data. */
static void rest_tell(const json_t *answer, const json_t *items)
{
	json_int_t total = json_integer_value(json_object_get(answer, "total"));

	if (total > (json_int_t)json_array_size(items))
		fprintf(stderr, "%s: %zu of %lld are shown: -l N, -p N\n", cmd_name,
			json_array_size(items), (long long)total);
}

static int print(const struct asked *asked, const char *class, json_t *answer)
{
	json_t *items = items_of(answer, asked);

	if (asked->format == CMD_FORMAT_JSON) {
		json_dumpf(answer, stdout, JSON_INDENT(2));
		putchar('\n');
	} else if (asked->format == CMD_FORMAT_LINE) {
		objects_lines(stdout, class, items);
	} else if (json_object_get(answer, "missing") || asked->fields) {
		objects_table(stdout, items);
	} else {
		/* One object, all its fields: a row would be too long. */
		objects_sheet(stdout, answer);
	}
	rest_tell(answer, items);
	json_decref(items);
	return missing_tell(answer);
}

int cmom_main(int argc, char **argv)
{
	struct asked asked = { .format = CMD_FORMAT_TABLE };
	struct http_url url = { .used = 0 };
	const char *surplus;
	json_t *answer;
	int option, code;

	if (argc > 1 && !strcmp(argv[1], "setup"))
		return setup_command(argc - 1, argv + 1, &help);
	while ((option = cmd_option(argc, argv, "vf:c:s:l:p:", NULL, &help)) != -1) {
		if (option == 'v')
			asked.verbose = true;
		else if (option == 'c')
			asked.fields = optarg;
		else if (option == 's')
			asked.order = optarg;
		else if (option == 'l')
			asked.limit = optarg;
		else if (option == 'p')
			asked.page = optarg;
		else if (cmd_format_parse(optarg, &asked.format))
			return CMD_USAGE;
	}
	argc -= optind;
	argv += optind;
	if (!argc)
		return cmd_usage_error("name a class");
	if (!strcmp(argv[0], "token"))
		return token_command(argc - 1, argv + 1);
	if (!strcmp(argv[0], "admin"))
		return admin_role_command(argc - 1, argv + 1);
	if (!strcmp(argv[0], "setup"))
		return cmd_usage_error("setup comes first, before its options");
	surplus = url_make(&url, &asked, argc, argv);
	if (surplus)
		return cmd_usage_error("'%s' is not a condition; write FIELD=VALUE", surplus);
	code = http_get(&url, &answer);
	if (!code)
		code = print(&asked, argv[0], answer);
	json_decref(answer);
	return code;
}
