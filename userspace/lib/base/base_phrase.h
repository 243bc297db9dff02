/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Words that are part of a format. They stand in text that has no room for an id, and programs of
 * this and other releases look for them there. Writers and readers use these names; tidy refuses
 * a change of the words.
 */
#ifndef TOCSIN_BASE_PHRASE_H
#define TOCSIN_BASE_PHRASE_H

/* Begins the headline of an incident that cmdrill has caused. */
#define PHRASE_DRILL		"Drill: "
/* Ends the reason why cmcld refuses a standby. Advice for the user of cmhaltnode follows. */
#define PHRASE_UNCHANGED	". Nothing was changed"
/* In the log of a package: cmservice could not stop a service. */
#define PHRASE_NOT_STOPPED	": not stopped, it may still be active"
/* In the error of a package: the agent names the commands that help. The agents write it. */
#define PHRASE_ADVICE		" run cm"
#define PHRASE_ADVICE_VERB	" run tocsin "

/* The module's line about a peer that it hears, which cmcrash reads in a dump. */
#define PHRASE_HEARD_NODE	"tocsin: node "
#define PHRASE_HEARD_REST	" heard, incarnation "

/* Why a probe has failed: in the log of a package, and in the output of cmservice --client. */
#define PHRASE_PROBE_EXIT	"exit "
#define PHRASE_PROBE_HTTP	"HTTP status "
#define PHRASE_PROBE_SILENT	"no answer"

#endif
