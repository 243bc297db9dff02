// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Senders up to ac747628 have no record, and compare the packages with their places in the book.
 * During an upgrade the book passes between both kinds of senders.
 */
#include "alert_private.h"

/* No package has this name, so an earlier sender drops it from the places. */
#define OWN	"*"

bool alert_places_are_own(const json_t *book)
{
	return json_object_get(json_object_get(book, "places"), OWN) &&
	       json_is_object(json_object_get(book, "incidents"));
}

void alert_places_note(json_t *book, const json_t *status)
{
	json_t *before = json_object_get(book, "places"), *package;
	json_t *places = utf8_pack("{s:{}}", OWN);
	size_t at;

	json_array_foreach(json_object_get(status, "packages"), at, package) {
		const char *name = base_json_text(package, "name");
		const char *node = base_json_text(package, "node");

		if (*node && base_json_is(package, "state", "running"))
			utf8_object_set_new(places, name, utf8_pack(
				"{s:s, s:I}", "node", node, "run", base_json_int(package, "run")));
		else if (json_object_get(before, name))
			utf8_object_set(places, name, json_object_get(before, name));
	}
	json_object_set_new(book, "places", places);
}

bool alert_places_cover(const json_t *book, const json_t *incident)
{
	const json_t *places = json_object_get(book, "places"), *outage;
	json_auto_t *down = alert_book_down(book);
	size_t at;

	if (!places || base_json_is(incident, "cause", "cluster_down"))
		return false;
	json_array_foreach(json_object_get(incident, "packages"), at, outage) {
		const char *name = base_json_text(outage, "name");
		const char *from = base_json_text(outage, "from");

		if (base_json_is(json_object_get(json_object_get(book, "takeovers"), name), "from",
				 from) ||
		    (base_json_is(json_object_get(places, name), "node", from) &&
		     !json_object_get(down, name)))
			return false;
	}
	return true;
}
