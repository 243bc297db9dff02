/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Alerts (monitoring.rst). Times are seconds since 1970, because they pass between nodes.
 *
 * The book is what one sender leaves to the next, a JSON object:
 *
 *	version, cluster	1, and the cluster's id
 *	epoch, serial		order two books
 *	incidents		by id: those that were told, with the packages that were down then
 *	since			incidents that ended before this time are no news
 *	places, takeovers	constants; see <bytes/previous_release.h>
 *	told			by key: the problems that were told and have not gone
 *	history			by key: when it was told in the last hour
 *	outbox			message, to, and for each channel that is still due: tries, next,
 *				error
 */
#ifndef TOCSIN_ALERT_H
#define TOCSIN_ALERT_H

#include <base/base.h>
#include <base/base_json.h>
#include <conf/conf.h>
#include <time.h>

#define ALERT_MAIL	"mail"
#define ALERT_COMMAND	"command"
/* Then sendmail or the command is killed. */
#define ALERT_DELIVERY_NS	(30 * BASE_NS_PER_S)

/* ---- who gets them ---- */

/**
 * alert_settings - what a configuration says about alerts
 * Return: a new object: cluster, id, command, mail (addresses), packages (addresses by name, of
 * those that have some), invalid (sentences about words that are no address).
 */
json_t *alert_settings(const struct conf *conf);
bool alert_has_mail(const json_t *settings);
bool alert_is_wanted(const json_t *settings);

/* Is it an address that sendmail cannot take for an option, a file or a program? */
bool alert_is_address(const char *word);

/* Return: a new list of the cluster's addresses, and those of the packages that @news is about. */
json_t *alert_recipients(const json_t *settings, const json_t *news);

/* ---- what is news ---- */

json_t *alert_book_new(const char *cluster_id);
/* Is it of this release's format, and of this cluster? */
bool alert_book_fits(const json_t *book, const char *cluster_id);
/* @other: may be NULL */
bool alert_book_is_newer(const json_t *book, const json_t *other);

/**
 * struct alert_watch - what a sender remembers between its looks; zeroed at first
 * @pending: the keys of what is not told yet, since @first, and unchanged since @changed
 * @unrest: since when a takeover is under way; 0: none is
 * @held: when a message last waited for one
 * @absent: by key, since when a problem that was told is not in the list
 */
struct alert_watch {
	json_t *pending, *absent;
	time_t first, changed, unrest, held;
};

void alert_watch_clear(struct alert_watch *watch);

/* @status, @reports: as for problem_list(); @incidents: the record's list, NULL if not known */
struct alert_look {
	const json_t *status, *reports;
	time_t now;
	const json_t *incidents;
};

/**
 * alert_news - compare the cluster with the book
 * Return: NULL while no message is due; else a new object with the lists incidents, takeovers,
 * problems, resolved and still_down. It is returned again until alert_book_note() has got it.
 */
json_t *alert_news(struct alert_watch *watch, json_t *book, const struct alert_look *look);
void alert_book_note(json_t *book, const json_t *news, const struct alert_look *look);

/* ---- the message ---- */

/* @tell: returns a new story of the package in that incident, or with NULL in its last one */
struct alert_teller {
	json_t *(*tell)(const void *arg, const char *package, const char *incident);
	const void *arg;
};

/**
 * alert_message - the JSON that programs get, with subject and text for people
 * @news: NULL: a test
 * @teller: may be NULL
 */
json_t *alert_message(const json_t *settings, const json_t *news,
		      const struct alert_teller *teller, const char *sender, time_t now);

/* Return: the input for sendmail, which the caller frees; NULL without memory. */
char *alert_mail(const json_t *message, const json_t *to);

/* ---- the outbox ---- */

/* Return: how many older messages were dropped to make room. */
unsigned int alert_outbox_add(json_t *book, const json_t *settings, json_t *message, json_t *to);
bool alert_outbox_is_due(const json_t *entry, const char *channel, time_t now);
/* Is the attempt after so many failures the last one? */
bool alert_outbox_is_last(size_t tries);

/**
 * alert_outbox_settle - note how a delivery has ended
 * @error: NULL: it is done
 * Return: seconds until the next attempt; 0: there is none.
 */
unsigned int alert_outbox_settle(json_t *book, const char *id, const char *channel,
				 const char *error, time_t now);

#endif
