/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What packages and agents print is for root and the administrators of that package. It stands in
 * a few fields of the daemons' answers, which redact.c lists. Each exit passes its answers through
 * here before it builds problems, stories or alerts from them.
 */
#ifndef TOCSIN_REDACT_H
#define TOCSIN_REDACT_H

#include <base/base_json.h>
#include <role/role.h>

/* Who gets an answer. Without @conf only root has a role. */
struct redact_reader {
	const struct conf *conf;
	struct role_user user;
};

/* May @reader see the values and the output of @package; with NULL, those of the cluster file? */
bool redact_may_read(const struct redact_reader *reader, const char *package);

/**
 * redact - any answer of cmcld or cmclconfd, without what @reader may not see
 * @reader: NULL stands for everybody
 * @answer: is not changed
 * Return: a new reference, which shares all unchanged parts; NULL without memory or @answer.
 */
json_t *redact(const struct redact_reader *reader, json_t *answer);

/* The same for each answer in @reports; see reports.h. */
json_t *redact_reports(const struct redact_reader *reader, json_t *reports);

/* The same in place of *@answer. */
void redact_replace(const struct redact_reader *reader, json_t **answer);

/* Puts @value in place of the quotation of an event, as cmclconfd returns it. */
void redact_event_requote(json_t *event, const char *key, const char *value);

/* The key of such an event that has a quotation, or NULL. */
const char *redact_event_key(const json_t *event);

#endif
