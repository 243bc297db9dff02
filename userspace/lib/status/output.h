/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What the scripts and services of a package have printed, as the request "output" returns it.
 * A line is an object with time_us, program and text. It has "estimated" if
 * it had no time of its own, and "what" if it is an event.
 */
#ifndef TOCSIN_OUTPUT_H
#define TOCSIN_OUTPUT_H

#include <base/base.h>
#include <base/base_json.h>

/* By default a node returns so many lines of the log, and as many of the journal. */
#define OUTPUT_LINES	200

/**
 * struct output_log - a piece of a package's log
 * @text: @size bytes that begin with a line, and room for one more; it is cut into strings
 * @modified_us: when the file was last written
 * @since_us: leave out what is known to be older
 * @events: include Tocsin's events
 * @units: as keys, the units whose lines cmservice may have copied from the journal; or NULL
 * @journal_us: from this time on the journal itself has those lines, and the copies are left out
 */
struct output_log {
	char *text;
	size_t size;
	u64 modified_us, since_us;
	bool events;
	const json_t *units;
	u64 journal_us;
};

/**
 * output_log_lines - the lines of a package's log, whose times never go back
 * Programs write to the log directly, so most of their lines have no time. Such a line gets the
 * last time that stands above it, which is usually the start of its program.
 * Return: a new array.
 */
json_t *output_log_lines(const struct output_log *log);

/**
 * output_merge - the "events" of several nodes in order of time; equal times keep their order
 * @nodes: a list of {"name", "events"}; each of the lines gets its "node"
 * Return: a new array, or NULL without memory.
 */
json_t *output_merge(const json_t *nodes);

#endif
