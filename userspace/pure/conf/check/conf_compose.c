// SPDX-License-Identifier: GPL-2.0-or-later
/* Files are read by lines, because a halt must also work with a file that Compose refuses. */
#include <conf/conf_compose.h>
#include <conf/conf_container.h>
#include <conf/conf_report.h>

static const char *last_part(const char *path)
{
	const char *slash = strrchr(path, '/');

	return slash ? slash + 1 : path;
}

/* Return: the number of words that the option has; 0 for another option, or a repeated one. */
static size_t option_read(char *const *word, const char *letter, const char *name,
			  const char **value)
{
	size_t length = strlen(name);

	if (*value)
		return 0;
	if (!strncmp(*word, name, length) && (*word)[length] == '=') {
		*value = *word + length + 1;
		return 1;
	}
	if (!strcmp(*word, letter) || !strcmp(*word, name))
		*value = word[1];
	return *value ? 2 : 0;
}

bool conf_compose_up_read(char *const *argv, struct conf_compose_options *options)
{
	const char *program = *argv ? last_part(*argv++) : "";
	size_t words;

	*options = (struct conf_compose_options){ NULL };
	if (!strcmp(program, "docker") && *argv && !strcmp(*argv, "compose"))
		argv++;
	else if (strcmp(program, "docker-compose"))
		return false;
	while (*argv && (words = option_read(argv, "-f", "--file", &options->file) ?:
				 option_read(argv, "-p", "--project-name", &options->name)))
		argv += words;
	if (!*argv || strcmp(*argv, "up"))
		return false;
	while (*++argv)
		if (**argv != '-' && (*argv)[strspn(*argv, "0123456789")])
			return false;
	return !strchr(options->file ?: "", '$') && !strchr(options->name ?: "", '$');
}

/* Find the next line that has @key after characters of @indent, and move @text behind it. */
static bool value_next(const char **text, const char *indent, const char *key,
		       char value[CONF_COMPOSE_NAME_SIZE])
{
	while (**text) {
		const char *at = *text + strspn(*text, indent);

		*text += strcspn(*text, "\n");
		*text += strspn(*text, "\n");
		if (strncmp(at, key, strlen(key)))
			continue;
		at += strlen(key);
		at += strspn(at, " \t\"'");
		conf_out_join(value, CONF_COMPOSE_NAME_SIZE, at, (const char *)NULL);
		value[strcspn(value, " \t\"'\r\n")] = '\0';
		return true;
	}
	return false;
}

const char *conf_compose_policy(const char *yaml)
{
	char value[CONF_COMPOSE_NAME_SIZE], option[CONF_COMPOSE_NAME_SIZE];
	const char *policy = NULL;

	while (!policy && value_next(&yaml, " ", "restart:", value)) {
		CONF_SAY(option, "--restart ", value);
		policy = conf_container_policy(option);
	}
	return policy;
}

void conf_compose_name(const char *given, const char *env, const char *yaml, const char *directory,
		       char name[CONF_COMPOSE_NAME_SIZE])
{
	char value[CONF_COMPOSE_NAME_SIZE];

	if (given || !(value_next(&env, " \t", "COMPOSE_PROJECT_NAME=", value) ||
		       value_next(&yaml, "", "name:", value)))
		CONF_SAY(value, given ?: last_part(directory));
	for (const char *at = value; *at; at++) {
		if (*at >= 'A' && *at <= 'Z')
			*name++ = (char)(*at - 'A' + 'a');
		else if ((*at >= 'a' && *at <= 'z') || strchr("-_0123456789", *at))
			*name++ = *at;
	}
	*name = '\0';
}
