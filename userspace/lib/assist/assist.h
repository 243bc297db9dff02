/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cmcld <-> cmsrvassistd: who starts what, and how it ended.
 *
 * cmsrvassistd listens on ASSIST_SOCKET (unix, SOCK_SEQPACKET, mode 0600; only
 * its own uid is served, one client at a time, a newer one replaces the older).  cmcld
 * connects and never blocks on it: O_NONBLOCK, and it tries again every 100 ms
 * while cmsrvassistd is away (PKG_ASSIST_LOST, then PKG_ASSIST_READY after READY).
 *
 * One message is one packet: struct assist_head, then a body of words, each a
 * text that ends with NUL ("key=value").  Numbers in the head are in the byte
 * order of the machine: the socket never leaves it.
 *
 *   cmcld                                   cmsrvassistd
 *   HELLO(incarnation; node, cluster,       ends everything that belongs to another
 *         relocatable addresses)            incarnation, removes addresses nobody
 *                                           here owns
 *                                   <----   FOUND(slot, run, services) for each
 *                                           package that runs; then READY
 *   PREPARE(slot, run; package)    ---->    (nothing)
 *   CHECK(package)                 ---->    STORAGE(run 0, state; text)
 *                                   <----   STORAGE(run, state; up, text) after READY, on
 *                                           each change, and each second while LOST
 *   UNPREPARE(name)                ---->    (nothing)
 *   PROBE(run; package)            ---->    PROBED(run, service)
 *   SYNC(name)                     ---->    SYNCED, when the node's caches are on its disks
 *                                   <----   OUTPUT(run, enum assist_output; text)
 *   GUARD(name), UNGUARD(name)     ---->    (nothing)
 *   START(slot, run; package)      ---->    STEP ... then STARTED(outcome, clean)
 *   HALT(slot, run, reason; package) -->    STEP ... then HALTED(outcome)
 *   AMEND(serial, run, cancel,
 *         services; package)       ---->    STEP ... then AMENDED(serial, enum pkg_amended; text)
 *   SERVICE_START(slot, run, service,
 *                 restarts)        ---->    (nothing, or SERVICE_EXIT)
 *                                   <----   SERVICE_EXIT(slot, run, service, status)
 *                                   <----   COMING(slot, run, services) when a restart begins
 *                                           or its service is up, and after READY
 *                                   <----   ADDRESS(slot, run, state; address, text)
 *                                           whenever the state of an address changes
 *                                           while its package is up or starting, and
 *                                           after READY for each that is not well
 *                                   <----   STALL(slot, run, enum assist_stall) each
 *                                           second while its storage is silent in a
 *                                           halt, and once afterwards
 *
 * A HELLO holds ASSIST_ADDRESSES_MAX addresses.  With more cmcld says HELLO again after
 * each READY, until all were named; what was FOUND with the last one counts.
 *
 * START and HALT carry the package's steps as words, "type=value", in the order of the
 * package file; how they follow each other is cmsrvassistd's business, which has a module
 * for each type.  What belongs to a step follows it: ".name=value"; before the first step
 * such a word is for the package as a whole.  A type that cmsrvassistd has no module for
 * is answered with PKG_UNABLE, and a STEP that names it.
 *
 *   pre, external		a script, with start and stop
 *   run_script, halt_script	a control script
 *   address			10.0.0.5/24; the prefix length is the subnet's
 *   service			its name; then cmd, for /bin/sh, and service_halt, in ns
 *				(both without the point, as in the first release); its
 *				other keywords, with times in ms; .scripted if cmrunserv starts it
 *   module			a user module; the package has .module_attribute=module/NAME=value
 *
 * PREPARE has the body of a START that may follow; it takes no exclusive step.  UNPREPARE, HALT,
 * a START with another run or body, and the end of the connection undo it.
 *
 * PROBE has the same body, and asks whether a unit or an agent is active; PROBED names the first,
 * or PKG_NOBODY.  The run is a serial.  START, UNGUARD and another PROBE end it without an answer.
 * UNGUARD lets the package's units be started by hand, until GUARD or the end of the connection.
 *
 * AMEND gives a run that is up a definition with more steps, or with fewer; only those steps are
 * taken. @slot is a serial, and @service the number of services that cmcld knows of. With @number 1
 * it begins nothing: it undoes an addition that is under way, and asks for the answer again.
 *
 * MIGRATE has the body of a START, an enum pkg_migration_task in @service and the attempt in
 * @number.  MIGRATED repeats these two, with the agent's progress as its text; @begun: the task
 * goes on; @clean: it has not failed.  A START with an attempt in @number resumes that guest.
 *
 * HALT while a start is under way ends the start (its script is killed) and
 * undoes it; only HALTED is reported then.  HALT of what does not run here
 * cleans up and reports HALTED.  START first removes whatever an earlier run left
 * on this node.  Repeating a START or HALT that is under way changes nothing.
 */
#ifndef TOCSIN_ASSIST_H
#define TOCSIN_ASSIST_H

#include "assist_storage.h"
#include <conf/conf.h>
#include <pkg/pkg.h>

#define ASSIST_SOCKET		"/run/tocsin/cmsrvassistd.sock"
#define ASSIST_STATE_DIR	"/run/tocsin/packages"
#define ASSIST_LOG_DIR		"/var/log/tocsin"	/* <package>.log */
#define ASSIST_VERSION		1
#define ASSIST_PATH_MAX		1023
#define ASSIST_VALUE_MAX	511	/* of what belongs to a step */
#define ASSIST_VARIABLES_MAX	(CONF_PEVS_MAX + 8)
/* A word is key=value; what a key, a name or an address adds to a text is below 128. */
#define ASSIST_WORD_MAX		(CONF_TEXT_MAX + 128U)
#define ASSIST_STEP_WORDS_MAX	(CONF_PKG_ITEMS_MAX + CONF_PKG_ADDRESSES_MAX + \
				 3 * CONF_SERVICES_MAX + 2)
/* The largest package that can be configured. */
#define ASSIST_ADDRESSES_MAX	300
#define ASSIST_MESSAGE_MAX	((ASSIST_VARIABLES_MAX + CONF_SERVICES_MAX) * ASSIST_WORD_MAX + \
				 (2U * CONF_SCRIPTS_MAX + 8) * (ASSIST_PATH_MAX + 128U) + \
				 (CONF_PKG_ADDRESSES_MAX + 2U * CONF_SERVICES_MAX) * 128U + \
				 CONF_PKG_ITEMS_MAX * (ASSIST_VALUE_MAX + 64U))

enum assist_type {
	ASSIST_HELLO = 1,
	ASSIST_START,
	ASSIST_HALT,
	ASSIST_SERVICE_START,
	ASSIST_PREPARE,
	ASSIST_UNPREPARE,
	ASSIST_PROBE = 16,
	ASSIST_GUARD,
	ASSIST_UNGUARD,
	ASSIST_AMEND = 20,
	ASSIST_MIGRATE,
	ASSIST_CHECK = 32,
	ASSIST_SYNC = 48,
	ASSIST_FOUND = 64,
	ASSIST_READY,
	ASSIST_STARTED,
	ASSIST_HALTED,
	ASSIST_SERVICE_EXIT,
	ASSIST_STEP,
	ASSIST_ADDRESS,
	ASSIST_STORAGE = 72,
	ASSIST_STALL = 80,
	ASSIST_COMING,
	ASSIST_PROBED = 96,
	ASSIST_AMENDED = 98,
	ASSIST_MIGRATED,
	ASSIST_SYNCED = 112,
	ASSIST_OUTPUT,
};

/* What the text of an OUTPUT is.  These numbers also travel between nodes. */
enum assist_output {
	ASSIST_OUTPUT_START,		/* one of the last lines before a step of a start failed */
	ASSIST_OUTPUT_HALT,		/* the same for a step of a halt */
	ASSIST_OUTPUT_LEFT,		/* what a failed halt was seen to have left */
	ASSIST_OUTPUT_MIGRATION,	/* why a task of a migration has failed */
	ASSIST_OUTPUT_ERROR,		/* the error of a step or a service; "": it has none */
	ASSIST_OUTPUTS
};

#define ASSIST_OUTPUT_MAX	400

enum assist_stall {
	ASSIST_STALL_NONE,
	ASSIST_STALL_TOO_LONG,
	ASSIST_STALL_BEGUN,
};

/* The state of a relocatable address whose package is up or starting. */
enum assist_address_state {
	ASSIST_ADDRESS_UP,
	ASSIST_ADDRESS_MISSING,		/* taken away, and cannot be put back; text: why */
	ASSIST_ADDRESS_CONFLICT,	/* another host has it, too; text: hardware address */
	ASSIST_ADDRESS_CLOSED,		/* its barrier drops the clients' packets; text: why */
	ASSIST_ADDRESS_CLOSED_LONG,	/* the same for several seconds, while the package is up */
	ASSIST_ADDRESS_SOURCE_FAILED,	/* ip_source has no effect; text: why */
	ASSIST_ADDRESS_NOT_SOURCE,	/* a warning of release 0.6, which counts as up */
	ASSIST_ADDRESS_STATES
};

/**
 * struct assist_head - start of every message
 * @slot: index of the package in cmcld's struct conf at the time of START or
 *	HALT; given back unchanged.  After a change of the configuration the index
 *	may differ: what names the package for sure is package.name, which every
 *	message from cmsrvassistd but READY carries, and SERVICE_START should
 * @run: run id of the record
 * @number: STARTED, HALTED: enum pkg_outcome; HALT: enum pkg_halt_reason;
 *	SERVICE_START: restarts so far; SERVICE_EXIT: status as of waitpid(), or
 *	-1 when it is not known (cmsrvassistd was restarted meanwhile); FOUND: bit
 *	set of services alive; ADDRESS: enum assist_address_state; STORAGE: enum pkg_storage;
 *	COMING: bit set of the services that were restarted, and are not up yet
 * @service: STARTED, HALTED: enum pkg_step_kind of the first step down that failed; the text
 *	is what the step is about
 * @clean: STARTED: nothing was left behind; SERVICE_EXIT: cmrunserv -r allows another restart;
 *	START: the last halt here succeeded, or the administrator has cleaned up after it
 * @begun: HALT: of a run that was started here: its own definition counts, if it is still known
 * @recovers: START, HALT: the package has recovery_policy automatic
 * @sight: STARTED, HALTED: enum pkg_sight
 * @commanded: HALTED: the halt follows a stop that has failed under cmrestartpkg -s
 * @takes: HELLO, READY: a bit for each thing that the sender understands; previous_release.h
 * @t_ns: CLOCK_BOOTTIME when it was sent
 */
struct assist_head {
	u16 version;
	u16 type;
	u16 slot;
	u16 service;
	u32 run;
	s32 number;
	u16 node;
	u8 clean;
	u8 takes;
	u8 begun;
	u8 recovers;
	u8 sight;
	u8 commanded;
	u64 incarnation;
	u64 t_ns;
};

static_assert(sizeof(struct assist_head) == 40, "no hidden padding");

/**
 * struct assist_package - all that is needed to start and to halt a package
 * Texts point into the message (or the caller's memory); NULL where not given.
 * @variable: "NAME=value" (PEVs, upper case) for scripts and services
 * @word: the steps, see assist_step_next()
 */
struct assist_package {
	const char *name;
	const char *node;
	const char *cluster;
	const char *log_file;
	u64 run_timeout_ns;		/* of the whole start; 0: none */
	u64 halt_timeout_ns;		/* of the whole halt */
	bool fail_fast;			/* node_fail_fast: what resets the node is
					 * reported before anything is cleaned up */
	u16 variable_count;
	u16 word_count;
	const char *variable[ASSIST_VARIABLES_MAX];
	const char *word[ASSIST_STEP_WORDS_MAX];
};

/* A relocatable address; @address.prefix_len: of the subnet that carries it. */
struct assist_address {
	struct conf_address address;
};

/**
 * struct assist_message - a message, taken apart
 * @package: PREPARE, START, HALT, CHECK; HELLO: node and cluster; READY: nothing; all others:
 *	@package.name only
 * @text: STEP: what is being done, for progress ("service-start web1"); ADDRESS
 * @address: HELLO: every relocatable address of the configuration; ADDRESS: one
 */
struct assist_message {
	struct assist_head head;
	struct assist_package package;
	const char *text;
	struct assist_storage storage;
	struct assist_writes writes;
	u16 address_count;
	struct assist_address address[ASSIST_ADDRESSES_MAX];
};

/**
 * assist_encode - write a message into @buffer
 * Which parts of the body are written follows from head.type.
 * Return: its length in bytes, or -EMSGSIZE when it exceeds @size or
 * ASSIST_MESSAGE_MAX.
 */
int assist_encode(const struct assist_message *message, void *buffer, size_t size);

/**
 * assist_decode - take a message apart
 * Texts in @message point into @buffer, which must outlive it.
 * Return: 0, or -EPROTO with @why (static text) naming what is wrong.
 */
int assist_decode(struct assist_message *message, const void *buffer, size_t length,
		  const char **why);

/**
 * assist_step_next - walk through the steps
 * @at: index in @word of the last one; -1 to begin
 * Return: index of the next one, or word_count.
 */
u16 assist_step_next(const struct assist_package *package, int at);
/* Of which type is the step at @at? Its value, or NULL when it is of another one. */
const char *assist_step_value(const struct assist_package *package, u16 at, const char *type);
/* As conf_storage_of(), conf_storage_has() and conf_storage_maker(). */
const struct conf_storage_kind *assist_step_storage(const struct assist_package *package, u16 at,
						    u16 flags);
bool assist_has_storage(const struct assist_package *package, u16 flags);
const struct conf_storage_kind *assist_maker(const struct assist_package *package, u16 flags,
					     const char *device);
/* The device in word @at, if that is a source of the layer at @step; or NULL. */
const char *assist_step_source(const struct assist_package *package, u16 step, u16 at);
/* What belongs to it, by name; NULL: not given. */
const char *assist_step_detail(const struct assist_package *package, u16 at, const char *name);
/* What belongs to the package. */
const char *assist_setting(const struct assist_package *package, const char *name);

/**
 * assist_package_fill - what cmsrvassistd needs of a configured package
 * @scratch: memory for texts that are put together here; lives as long as @out
 * Return: 0, or -E2BIG when @size bytes do not hold them.
 */
int assist_package_fill(struct assist_package *out, const struct conf *conf, u16 package,
			const char *node_name, char *scratch, size_t size);

/**
 * assist_hello_fill - relocatable addresses of @conf into a HELLO
 * @first: how many of them earlier HELLOs have named
 * Return: how many are named with this one; -ENOENT: no such node.
 */
int assist_hello_fill(struct assist_message *hello, const struct conf *conf,
		      u16 node, u64 incarnation, u32 first);

/* How many relocatable addresses there are. */
u32 assist_address_count(const struct conf *conf);

/* ---- the environment of scripts and services: packages.rst, Scripts ---- */

/* Where programs are looked for. */
#define ASSIST_PATH	"/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"

/**
 * struct assist_run - what depends on the run
 * @run: 0: none, a validation
 * @halt_reason: NULL: it is not being halted
 * @service: NULL: a script
 * @module: whose script it is, or NULL
 */
struct assist_run {
	u32 run;
	const char *halt_reason;
	const char *service;
	const char *module;
	u32 restarts;
};

/* "NAME=value" ..., NULL; NULL without memory. */
char **assist_environment_make(const struct assist_package *package,
			       const struct assist_run *run);
void assist_environment_free(char **environment);

#endif
