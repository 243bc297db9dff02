// SPDX-License-Identifier: GPL-2.0-or-later
#include "import_tree.h"

#include <ctype.h>
#include <stdlib.h>
#include <strings.h>

#include <base/base_lines.h>

void tree_fail(struct tree *tree, unsigned int line, const char *format, ...)
{
	va_list args;

	if (tree->fault)
		return;
	va_start(args, format);
	tree->fault = arena_print(tree->arena, "line %u: %s", line,
				  arena_vprint(tree->arena, format, args));
	va_end(args);
}

struct element *tree_open(struct tree *tree, const char *name, unsigned int line, int attributes)
{
	struct element *element, *parent = tree->open;

	if (tree->depth == TREE_DEPTH_MAX)
		tree_fail(tree, line, "nested deeper than %d levels", TREE_DEPTH_MAX);
	if (tree->count == TREE_ELEMENTS_MAX)
		tree_fail(tree, line, "more than %d elements", TREE_ELEMENTS_MAX);
	if (strlen(name) > TREE_NAME_MAX)
		tree_fail(tree, line, "a name is longer than %d bytes", TREE_NAME_MAX);
	if (tree->fault)
		return NULL;
	element = arena_take(tree->arena, sizeof(*element));
	element->name = arena_copy(tree->arena, name, strlen(name));
	element->attribute = arena_take(tree->arena, (2 * (size_t)attributes + 1) * sizeof(char *));
	element->parent = parent;
	element->line = line;
	element->number = ++tree->count;
	if (!parent)
		tree->root = element;
	else if (parent->last)
		parent->last = parent->last->next = element;
	else
		parent->last = parent->child = element;
	tree->open = element;
	tree->depth++;
	return element;
}

void tree_close(struct tree *tree)
{
	tree->open = tree->open->parent;
	tree->depth--;
}

/* ---- corosync.conf ---- */

/* As in corosync, # begins a comment only at the start of a line, and { goes before a colon. */
static void corosync_line(struct tree *tree, char *text, unsigned int line)
{
	char *brace = strchr(text, '{'), *colon = strchr(text, ':');
	struct element *setting;

	if (!*text || *text == '#')
		return;
	if (brace) {
		*brace = '\0';
		if (brace[1])
			tree_fail(tree, line, "text follows the {");
		tree_open(tree, base_str_trim(text), line, 0);
	} else if (colon) {
		*colon = '\0';
		setting = tree_open(tree, base_str_trim(text), line, 1);
		if (!setting)
			return;
		text = base_str_trim(colon + 1);
		setting->attribute[0] = "value";
		setting->attribute[1] = arena_copy(tree->arena, text, strlen(text));
		tree_close(tree);
	} else if (!strcmp(text, "}") && tree->open != tree->root) {
		tree_close(tree);
	} else {
		tree_fail(tree, line, "expected: SECTION {, NAME: VALUE, or the } of a section");
	}
}

bool tree_read_corosync(struct tree *tree, char *text)
{
	unsigned int line = 0;
	char *next;

	tree_open(tree, "", 0, 0);
	while (!tree->fault && (next = base_lines_next(&text)))
		corosync_line(tree, base_str_trim(next), ++line);
	if (tree->open != tree->root)
		tree_fail(tree, tree->open->line, "this section has no }");
	if (!element_child(tree->root, "totem"))
		tree_fail(tree, 1, "there is no section totem, so this is no corosync.conf");
	return !tree->fault;
}

/* ---- elements ---- */

struct element *element_first(const struct element *parent)
{
	return parent ? parent->child : NULL;
}

bool element_is(const struct element *element, const char *name)
{
	return element && !strcmp(element->name, name);
}

struct element *element_child(const struct element *parent, const char *name)
{
	each_child(parent, at)
		if (element_is(at, name))
			return at;
	return NULL;
}

const char *element_get(const struct element *element, const char *name)
{
	if (!element)
		return NULL;
	for (const char **at = element->attribute; *at; at += 2)
		if (!strcmp(*at, name))
			return at[1];
	return NULL;
}

const char *element_text(const struct element *element, const char *name)
{
	return element_get(element, name) ?: "";
}

struct element *element_after(const struct element *element)
{
	if (element->child)
		return element->child;
	while (element && !element->next)
		element = element->parent;
	return element ? element->next : NULL;
}

/* ---- values ---- */

bool value_is(const char *text, const char *word)
{
	return text && !strcasecmp(text, word);
}

bool value_among(const char *text, const char *words)
{
	while (text && *words) {
		size_t length = strcspn(words, " ");

		if (!strncasecmp(text, words, length) && !text[length])
			return true;
		words += length + !!words[length];
	}
	return false;
}

bool value_true(const char *text)
{
	return value_among(text, "true on yes y 1");
}

bool value_false(const char *text)
{
	return value_among(text, "false off no n 0");
}

static int score_cut(long long score)
{
	return score > SCORE_INFINITY ? SCORE_INFINITY :
	       score < -SCORE_INFINITY ? -SCORE_INFINITY : (int)score;
}

bool value_score(const char *text, int *score)
{
	long long number;
	char *end;

	if (!text)
		return false;
	if (value_among(text, "INFINITY +INFINITY -INFINITY")) {
		*score = *text == '-' ? -SCORE_INFINITY : SCORE_INFINITY;
		return true;
	}
	number = strtoll(text, &end, 10);
	if (end != text && *end == '.')
		end += 1 + strspn(end + 1, "0123456789");
	if (end == text || *end)
		return false;
	*score = score_cut(number);
	return true;
}

int value_score_add(int one, int other)
{
	if (one == -SCORE_INFINITY || other == -SCORE_INFINITY)
		return -SCORE_INFINITY;
	if (one == SCORE_INFINITY || other == SCORE_INFINITY)
		return SCORE_INFINITY;
	return score_cut(one + other);
}

static bool take_number(const char **text, u64 *number)
{
	char *end;

	if (!isdigit((unsigned char)**text))
		return false;
	*number = strtoull(*text, &end, 10);
	*text = end;
	return *number <= UINT32_MAX;
}

static bool take_version_part(const char **text, u64 *number)
{
	*number = 0;
	if (**text && !take_number(text, number))
		return false;
	*text += **text == '.';
	return true;
}

bool value_version_compare(const char *one, const char *other, int *order)
{
	u64 left, right;

	if (!one || !other)
		return false;
	for (*order = 0; !*order && (*one || *other); *order = (left > right) - (left < right))
		if (!take_version_part(&one, &left) || !take_version_part(&other, &right))
			return false;
	return true;
}

/* ISO 8601, behind the P. Years and months have no fixed length. */
static bool duration_ms(const char *text, u64 *time_ms)
{
	static const u64 seconds[] = { 7 * 86400, 86400, 3600, 60, 1 };
	static const char units[] = "WDHMS";
	size_t next = 0, end = 2;
	u64 number, sum = 0;

	for (; *text; text++) {
		const char *unit;

		if (*text == 'T' && end == 2) {
			next = end;
			end = strlen(units);
			continue;
		}
		if (!take_number(&text, &number) || !*text)
			return false;
		if (*text == 'S')
			end = strlen(units);	/* Pacemaker takes P10S for PT10S */
		unit = memchr(units + next, *text, end - next);
		if (!unit)
			return false;
		next = (size_t)(unit - units) + 1;
		sum += number * seconds[unit - units] * 1000;
	}
	*time_ms = sum;
	return true;
}

bool value_time_ms(const char *text, u64 *time_ms)
{
	u64 number;

	if (text && *text == 'P')
		return duration_ms(text + 1, time_ms);
	if (!text || !take_number(&text, &number))
		return false;
	text += strspn(text, " ");
	if (!*text || value_among(text, "s sec"))
		*time_ms = number * 1000;
	else if (value_among(text, "ms msec"))
		*time_ms = number;
	else if (value_among(text, "us usec"))
		*time_ms = number / 1000;
	else if (value_among(text, "m min"))
		*time_ms = number * 60000;
	else if (value_among(text, "h hr"))
		*time_ms = number * 3600000;
	else
		return false;
	return true;
}
