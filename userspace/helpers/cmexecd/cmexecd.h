/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cmexecd does on one node what cmcp, cmsync, cmcompare, cmexec, cmdo and cmscancl ask for.
 * Requests come from this node's cmclconfd. Paths, names, arguments, data and digests in them are
 * hexadecimal, so any bytes arrive unchanged. The client chooses the id of a command or copy.
 *
 * The event loop follows commands. Whatever touches a file runs in a job, since a disk may hang.
 */
#ifndef CMEXECD_H
#define CMEXECD_H

#include <base/base_json.h>
#include <base/base_log.h>
#include <installed/installed_tree.h>
#include <ipc/ipc_bytes.h>
#include <ipc/ipc_job.h>

#include <limits.h>

#define EXECD_ID_MAX		40
/* A command or a copy whose client is silent for so long is ended. */
#define EXECD_ABANDONED_S	60
#define EXECD_SHA256_SIZE	32

struct execd {
	struct installed_dirs dirs;
	sd_event *event;
	struct ipc_server *server;
	struct ipc_jobs *jobs;
	u64 busy_ns;
};

/* ---- cmexecd_run.c: commands ---- */

/* "start" {id, argv, by} -> {}; "stop" {id} -> {} */
void execd_start(struct ipc_request *request, json_t *args, void *arg);
/* {id, stdout, stderr: bytes the client has} -> {stdout, stderr: the next ones, code?} */
void execd_output(struct ipc_request *request, json_t *args, void *arg);
void execd_stop(struct ipc_request *request, json_t *args, void *arg);
/* Once a second. Return: how many there are. */
unsigned int execd_runs_tend(u64 now_ns);
void execd_runs_end(void);

/* ---- cmexecd_place.c ---- */

/**
 * struct execd_place - a file of a request
 * @path: for messages
 * @directory: a descriptor of the directory that has @leaf
 */
struct execd_place {
	char path[BASE_PATH_MAX];
	char leaf[NAME_MAX + 1];
	int directory;
};

/**
 * execd_place_open - find the file that the job's "path" and "name" stand for
 * "name" is below "path", and no symbolic link is followed on the way from one to the other.
 * Return: 0, or -errno after ipc_job_fail().
 */
int execd_place_open(struct ipc_job *job, struct execd_place *place);
/* ipc_job_fail() with the path and the words for @error. */
int execd_place_fail(struct ipc_job *job, const struct execd_place *place, int error);
/* Its path without symbolic links. Return: 0 or -errno. */
int execd_place_real(const struct execd_place *place, char real[BASE_PATH_MAX]);

/* ---- cmexecd_label.c ---- */

/*
 * Labels the new file @name in the directory of @place. It gets the label of the file that it is to
 * replace, or else that of its source, if the source has the same path. Return: 0 or -errno.
 */
int execd_label_set(const struct ipc_job *job, const struct execd_place *place, const char *name);

/* ---- cmexecd_list.c, cmexecd_put.c: files ---- */

/* {path, recursive, follow, digests, for_all} -> {path, entries} */
void execd_list(struct ipc_request *request, json_t *args, void *arg);
/* {path, name, offset, size} -> {data} */
void execd_get(struct ipc_request *request, json_t *args, void *arg);
/* {id, path, same_path, offset, data, by} and an entry -> {}. The last piece renames the file. */
void execd_put(struct ipc_request *request, json_t *args, void *arg);
/* Once a second. Return: how many copies are under way. */
unsigned int execd_puts_tend(u64 now_ns);

/* ---- cmexecd_rolling.c ---- */

/* {record} saves the progress of cmdo --rolling; {} -> {record, boot, leads} */
void execd_rolling(struct ipc_request *request, json_t *args, void *arg);
/* Before the first request: write the run's summary again if a reboot has removed it. */
void execd_rolling_recall(const struct execd *daemon);

#endif
