/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The drop-in that cmservice gives a unit from its start until its stop has succeeded. */
#ifndef TOCSIN_ASSIST_UNIT_H
#define TOCSIN_ASSIST_UNIT_H

/* It has the same name as the guard, and so replaces it. */
#define UNIT_DROP_IN	"zz-tocsin.conf"
#define UNIT_RUN_DIR	"/run/systemd/system"
/* systemd empties it at each reload, and then runs the generators. */
#define UNIT_GUARD_DIR	"/run/systemd/generator"
/* JSON: for each service_unit of this node, the units that it reaches, each with its kind or "". */
#define UNIT_LISTS	UNIT_GUARD_DIR "/tocsin-lists"
/* The kinds; see struct family. */
#define UNIT_MEMBER	"member"
#define UNIT_PART	"part"
#define UNIT_TEXT_MAX	2048
/* Its first line goes on with the package, and with the service_unit that the unit belongs to. */
#define UNIT_RUNS_FOR	"# Tocsin runs this unit for "
/* As the first line of the file with ASSIST_FREEZE_SUFFIX: the units are being stopped. */
#define ASSIST_THAW_ONLY '-'
/* In /run/tocsin: the guards may be outdated. See tocsin-guard.path. */
#define UNIT_GUARDS_DUE	"guards-due"

#endif
