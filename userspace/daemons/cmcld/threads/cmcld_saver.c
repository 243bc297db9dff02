// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_saver.h"

#include <semaphore.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <tocsin/base.h>

#include "cmcld_realtime.h"

struct cmcld_saver {
	const char *path;
	const void *data;
	size_t size;
	atomic_int result;
	sem_t work;
	pthread_t thread;
};

/* A wake-up without a write ends the thread. */
static void *run(void *arg)
{
	struct cmcld_saver *saver = arg;

	for (;;) {
		if (sem_wait(&saver->work))
			continue;
		if (saver->result != -EINPROGRESS)
			return NULL;
		saver->result = base_file_write(saver->path, saver->data, saver->size, 0600);
	}
}

int cmcld_saver_start(const char *path, struct cmcld_saver **out)
{
	struct cmcld_saver *saver = calloc(1, sizeof(*saver));
	int err;

	if (!saver)
		return -ENOMEM;
	saver->path = path;
	sem_init(&saver->work, 0, 0);
	err = cmcld_realtime_thread(&saver->thread, 0, "cmcld-saver", run, saver);
	if (err)
		free(saver);
	else
		*out = saver;
	return err;
}

void cmcld_saver_stop(struct cmcld_saver *saver)
{
	if (!saver)
		return;
	sem_post(&saver->work);
	pthread_join(saver->thread, NULL);
	free(saver);
}

void cmcld_saver_write(struct cmcld_saver *saver, const void *data, size_t size)
{
	saver->data = data;
	saver->size = size;
	saver->result = -EINPROGRESS;
	sem_post(&saver->work);
}

int cmcld_saver_result(struct cmcld_saver *saver)
{
	return saver->result;
}
