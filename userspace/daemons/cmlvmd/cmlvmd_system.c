// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * A host without a system ID gets one: <node>.<cluster>, in lvmlocal.conf, which LVM lays
 * over lvm.conf.  A group without system ID, such as the root group, stays open to this
 * host; one that has an ID is nobody's without this.  The ID stays when the node is
 * renamed, and one that the administrator has chosen is never changed.
 */
#include "cmlvmd_work.h"

#include <pthread.h>
#include <stdlib.h>
#include <sys/stat.h>

#define SIZE_MAX_OF_FILE	(1024 * 1024)

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;

static int add(const struct lvmd_work *work, const char *path, char **former)
{
	char *whole;
	int length, err;
	ssize_t size = base_file_read(path, SIZE_MAX_OF_FILE, former);
	struct stat st = { .st_mode = 0644 };

	if (size < 0 && size != -ENOENT)
		return (int)size;
	stat(path, &st);
	length = asprintf(&whole, "%s%s"
			  "# Added by cmlvmd: who this host is, for volume groups that belong "
			  "to one host.\n"
			  "global { system_id_source = \"lvmlocal\" }\n"
			  "local { system_id = \"%s.%08x\" }\n",
			  *former ? *former : "",
			  size > 0 && (*former)[size - 1] != '\n' ? "\n" : "",
			  work->node.name, (unsigned int)(work->node.cluster_id >> 32));
	if (length < 0)
		return -ENOMEM;
	err = base_file_write(path, whole, (size_t)length, st.st_mode & 0777);
	free(whole);
	return err;
}

static int give(struct lvmd_work *work, char out[LVM_SYSTEM_ID_MAX])
{
	char path[BASE_PATH_MAX];
	char *former = NULL;
	int err;

	base_str_print(path, sizeof(path), "%s/lvmlocal.conf", work->daemon->options.lvm_etc);
	err = add(work, path, &former);
	if (!err)
		err = lvm_system_id(&work->lvm, out);
	if (!err && out[0]) {
		base_log(BASE_LOG_NOTICE, "%s: this host had no system ID for LVM and is now %s. "
			 "New volume groups belong to this host; existing ones are unchanged",
			 path, out);
		ipc_job_progress(work->job, "this host now has the LVM system ID %s (%s)", out,
				 path);
		free(former);
		return 0;
	}
	/* LVM does not take it: everything as before. */
	if (former)
		base_file_write(path, former, strlen(former), 0644);
	free(former);
	return ipc_job_fail(work->job, err ? err : -EINVAL, "this host has no LVM system ID, and "
			    "writing one to %s did not help: %s; set system_id_source and "
			    "system_id by hand, see lvmsystemid(7)", path,
			    err ? strerror(-err) : "LVM reads another file");
}

int lvmd_system_id(struct lvmd_work *work, char out[LVM_SYSTEM_ID_MAX])
{
	int err;

	pthread_mutex_lock(&lock);
	err = lvm_system_id(&work->lvm, out);
	if (err)
		ipc_job_fail(work->job, err, "lvm systemid: %s", work->lvm.said);
	else if (!out[0])
		err = give(work, out);
	pthread_mutex_unlock(&lock);
	return err;
}
