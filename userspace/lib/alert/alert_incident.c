// SPDX-License-Identifier: GPL-2.0-or-later
/* Which incidents of the record are news, and which takeovers they have. */
#include "alert_private.h"

#include <bytes/previous_release.h>

#define US_PER_S	1000000
/* A new book looks back so far: the cluster may have had no sender yet. */
#define FRESH_S		60
/* Outages of a package with so much service between them are not related. */
#define APART_US	(5 * US_PER_S)
/* Ids that the sender's record lacks are kept, because the next sender's may have them. */
#define IDS_MAX		1000

static const char *id_of(const json_t *incident)
{
	return base_json_text(incident, "id");
}

static json_t *outages_of(const json_t *incident)
{
	return json_object_get(incident, "packages");
}

static bool has_ended(const json_t *incident)
{
	return json_is_integer(json_object_get(incident, "end_us"));
}

static bool is_failure(const json_t *incident)
{
	return !base_json_flag(incident, "planned") &&
	       (json_array_size(outages_of(incident)) ||
		base_json_is(incident, "cause", "cluster_down"));
}

static bool is_takeover(const json_t *outage)
{
	return base_json_is(outage, "kind", "failover") && base_json_int(outage, "up_us") &&
	       !*base_json_text(outage, "instance") && !base_json_flag(outage, "by_hand") &&
	       !base_json_is(outage, "to", base_json_text(outage, "from"));
}

/* Takeovers and other outages of a package flap independently. */
static const char *flap_key(const json_t *outage, char key[ALERT_KEY_MAX])
{
	base_str_print(key, ALERT_KEY_MAX, "%s%s", base_json_text(outage, "name"),
		       is_takeover(outage) ? "" : " down");
	return key;
}

/* ---- the book ---- */

/* Return: NULL if the incident was not told; else the packages that were down at that time. */
static json_t *awaited_of(const json_t *book, const char *id)
{
	return json_object_get(json_object_get(book, "incidents"), id);
}

static void mark_told(json_t *book, const json_t *incident)
{
	json_t *awaited = json_object(), *outage;
	size_t at;

	json_array_foreach(outages_of(incident), at, outage)
		if (!base_json_int(outage, "up_us") && !*base_json_text(outage, "instance"))
			utf8_object_set_new(awaited, base_json_text(outage, "name"), json_true());
	utf8_object_set_new(json_object_get(book, "incidents"), id_of(incident), awaited);
}

static bool is_begun(const json_t *book)
{
	return json_is_object(json_object_get(book, "incidents"));
}

/* Gives the book its list of incidents, when the sender first has the record. */
static void begin(json_t *book, const struct alert_look *look)
{
	json_object_set_new(book, "incidents", json_object());
	json_object_set_new(book, "since", json_integer(look->now - FRESH_S));
	json_object_set_new(book, PREVIOUS_BOOK_PLACES, utf8_pack("{s:{}}", "*"));
}

static void prune(json_t *book, const struct alert_look *look)
{
	json_t *all = json_object_get(book, "incidents"), *awaited;
	const char *id;
	void *next;

	json_object_foreach_safe(all, next, id, awaited) {
		if (base_json_find(look->incidents, "id", id))
			continue;
		json_object_clear(awaited);
		if (json_object_size(all) > IDS_MAX)
			json_object_del(all, id);
	}
}

void alert_incidents_note(json_t *book, const json_t *news, const struct alert_look *look)
{
	json_auto_t *keys = json_object();
	char key[ALERT_KEY_MAX];
	json_t *item, *outage;
	const char *name;
	size_t at, k;

	json_array_foreach(json_object_get(news, "takeovers"), at, outage)
		json_object_foreach(json_object_get(book, "incidents"), name, item)
			json_object_del(item, base_json_text(outage, "package"));
	json_array_foreach(json_object_get(news, "incidents"), at, item) {
		mark_told(book, item);
		/* A drill must not make the next accident wait as a flap. */
		if (base_json_flag(item, "drill"))
			continue;
		json_array_foreach(outages_of(item), k, outage)
			utf8_object_set_new(keys, flap_key(outage, key), json_true());
	}
	json_object_foreach(keys, name, item)
		alert_history_add(book, name, look->now);
	if (look->incidents)
		prune(book, look);
}

/* ---- the news ---- */

/* @takeovers: by package; @up_us: by package, the end of its last outage in the news */
struct gather {
	const struct alert_search *search;
	json_t *takeovers, *up_us;
};

static size_t times_told(const struct alert_search *search, const char *key)
{
	return alert_history_count(search->book, key, search->look->now);
}

static void takeover_add(const struct gather *gather, const json_t *incident, const json_t *outage)
{
	const char *name = base_json_text(outage, "name");
	/* A primary depends on its replica, and only the reason says that this has failed. */
	const char *why = base_json_is(outage, "cause", "dependency") ? "reason" : "why";

	utf8_object_set_new(gather->takeovers, name, utf8_pack(
		"{s:s, s:s, s:s, s:s, s:s, s:I, s:b, s:s}", "package", name,
		"from", base_json_text(outage, "from"), "to", base_json_text(outage, "to"),
		"cause", base_json_text(outage, "cause"), "why", base_json_text(outage, why),
		"count", base_json_int(json_object_get(gather->takeovers, name), "count") + 1,
		"flapping", times_told(gather->search, name) + 1 >= ALERT_FLAPS,
		"incident", id_of(incident)));
}

/* The incidents of flapping packages wait for a pause, or go with another message. */
static void incident_add(const struct gather *gather, json_t *incident)
{
	const struct alert_search *search = gather->search;
	bool urgent = base_json_is(incident, "cause", "cluster_down");
	char key[ALERT_KEY_MAX];
	const json_t *outage;
	size_t at;

	json_array_foreach(outages_of(incident), at, outage) {
		size_t told = times_told(search, flap_key(outage, key));
		time_t age = alert_history_age(search->book, key, search->look->now);

		urgent |= told < ALERT_FLAPS || age >= ALERT_FLAP_PAUSE_S;
		if (told + 1 < ALERT_FLAPS)
			utf8_object_set(gather->up_us, base_json_text(outage, "name"),
					json_object_get(outage, "up_us"));
		if (is_takeover(outage))
			takeover_add(gather, incident, outage);
	}
	alert_search_add(search, "incidents", json_incref(incident),
			 urgent ? id_of(incident) : NULL);
}

/* A takeover can end after its incident was told. */
static void find_late(const struct gather *gather, const json_t *incident, json_t *awaited)
{
	const json_t *outage;
	size_t at;

	json_array_foreach(outages_of(incident), at, outage) {
		const char *name = base_json_text(outage, "name");

		if (!json_object_get(awaited, name))
			continue;
		if (is_takeover(outage)) {
			takeover_add(gather, incident, outage);
			utf8_object_set_new(gather->search->urgent, name, json_true());
		} else if (has_ended(incident)) {
			json_object_del(awaited, name);
		}
	}
}

static bool needs_own_message(const struct gather *gather, const json_t *incident)
{
	const json_t *outage;
	size_t at;

	if (times_told(gather->search, ALERT_ALL) + 1 >= ALERT_BURST)
		return false;
	json_array_foreach(outages_of(incident), at, outage) {
		json_int_t up_us = base_json_int(gather->up_us, base_json_text(outage, "name"));

		if (up_us && base_json_int(outage, "down_us") - up_us >= APART_US)
			return true;
	}
	return false;
}

/* A record can gain old incidents, from the journals or from other nodes. */
static bool predates(const json_t *incident, const json_t *book)
{
	return has_ended(incident) &&
	       base_json_int(incident, "end_us") / US_PER_S < base_json_int(book, "since");
}

bool alert_incidents_find(const struct alert_search *search)
{
	json_auto_t *takeovers = json_object(), *up_us = json_object();
	const struct gather gather = { search, takeovers, up_us };
	const struct alert_look *look = search->look;
	json_t *book = search->book, *item;
	const char *name;
	size_t at;

	if (!look->incidents)
		return false;
	if (!is_begun(book))
		begin(book, look);
	/* The clock was set back. */
	if (base_json_int(book, "since") > look->now)
		json_object_set_new(book, "since", json_integer(look->now - FRESH_S));
	json_array_foreach(look->incidents, at, item) {
		json_t *awaited = awaited_of(book, id_of(item));

		if (json_object_size(awaited))
			find_late(&gather, item, awaited);
		if (awaited || !is_failure(item))
			continue;
		if (predates(item, book))
			mark_told(book, item);
		else if (needs_own_message(&gather, item))
			break;
		else
			incident_add(&gather, item);
	}
	json_object_foreach(takeovers, name, item)
		alert_search_add(search, "takeovers", json_incref(item), NULL);
	return at < json_array_size(look->incidents);
}

json_t *alert_incidents_down(const json_t *incidents)
{
	json_t *down = json_object(), *incident, *outage;
	size_t at, k;

	json_array_foreach(incidents, at, incident) {
		if (has_ended(incident) || !is_failure(incident))
			continue;
		json_array_foreach(outages_of(incident), k, outage)
			if (!base_json_int(outage, "up_us"))
				utf8_object_set_new(down, base_json_text(outage, "name"),
						    json_true());
	}
	return down;
}
