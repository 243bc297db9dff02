// SPDX-License-Identifier: GPL-2.0-or-later
/* Collecting the known secrets. */
#include "secret_private.h"

#include <stdlib.h>

/* A shorter value can be a part of a harmless word by chance. */
#define INSIDE_MIN	8
/* Of one text.  A log with a token in each line must not slow the search down. */
#define LEARNED_MAX	64

static struct secret **place_of(struct secrets *secrets, const char *text, size_t length)
{
	struct secret **place = &secrets->list[secret_list_of(*text)];

	while (*place && ((*place)->length != length || memcmp((*place)->text, text, length)))
		place = &(*place)->next;
	return place;
}

void secrets_add(struct secrets *secrets, const char *text, size_t length)
{
	struct secret **place, *secret;

	if (conf_secret_is_common(text, length))
		return;
	place = place_of(secrets, text, length);
	if (*place)
		return;
	secret = calloc(1, sizeof(*secret) + length + 1);
	if (!secret) {
		secrets->failed = true;
		return;
	}
	memcpy(secret->text, text, length);
	secret->length = length;
	secret->word = length < INSIDE_MIN ||
		       !secret->text[strspn(secret->text, "abcdefghijklmnopqrstuvwxyz")] ||
		       !secret->text[strspn(secret->text, "0123456789")];
	*place = secret;
}

static void known_add(void *secrets, const char *text, size_t length, bool known)
{
	if (known)
		secrets_add(secrets, text, length);
}

void secrets_spare(struct secrets *secrets, const char *name)
{
	struct secret **place = place_of(secrets, name, strlen(name)), *secret = *place;

	if (secret)
		*place = secret->next;
	free(secret);
}

/* Every user knows these names, and no text can do without them. */
static void names_spare(struct secrets *secrets, const struct conf *conf)
{
	secrets_spare(secrets, conf->cluster.name);
	for (u16 i = 0; i < conf->cluster.node_count; i++)
		secrets_spare(secrets, conf->cluster.node[i].name);
	for (u16 i = 0; i < conf->package_count; i++) {
		secrets_spare(secrets, conf->package[i].name);
		for (u8 s = 0; s < conf->package[i].service_count; s++)
			secrets_spare(secrets, conf->package[i].service[s].name);
	}
}

void secrets_add_conf(struct secrets *secrets, const struct conf *conf)
{
	conf_secret_in_file(conf, NULL, known_add, secrets);
	for (u16 i = 0; i < conf->package_count; i++)
		conf_secret_in_file(conf, &conf->package[i], known_add, secrets);
	names_spare(secrets, conf);
}

void secrets_add_set(struct secrets *secrets, const struct secrets *other)
{
	secrets->failed |= other->failed;
	for (size_t i = 0; i < sizeof(other->list) / sizeof(other->list[0]); i++)
		for (const struct secret *secret = other->list[i]; secret; secret = secret->next)
			secrets_add(secrets, secret->text, secret->length);
}

void secrets_add_line(struct secrets *secrets, const struct conf_secret_line *line)
{
	conf_secret_in_line(line, known_add, secrets);
}

struct lesson {
	struct secrets *secrets;
	unsigned int count;
};

static void learned_add(void *arg, const char *text, size_t length, bool known)
{
	struct lesson *lesson = arg;

	if (!known || lesson->count == LEARNED_MAX || *place_of(lesson->secrets, text, length))
		return;
	lesson->count++;
	secrets_add(lesson->secrets, text, length);
}

void secrets_learn(struct secrets *secrets, const char *text, size_t length)
{
	conf_secret_in_text(text, length, learned_add, &(struct lesson){ secrets, 0 });
}

void secrets_free(struct secrets *secrets)
{
	for (size_t i = 0; i < sizeof(secrets->list) / sizeof(secrets->list[0]); i++)
		for (struct secret *secret; (secret = secrets->list[i]); free(secret))
			secrets->list[i] = secret->next;
	secrets->failed = false;
}
