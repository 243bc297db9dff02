// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmtaped_table.h"

static int begin(void *arg)
{
	struct taped *daemon = arg;

	daemon->table = taped_table_new(daemon->options.run);
	if (!daemon->table)
		return -ENOMEM;
	return taped_reset_start(daemon) ?: taped_watch_start(daemon);
}

int taped_run(const struct taped_options *options)
{
	static struct taped daemon;

	daemon.options = *options;
	return worker_run(&daemon.worker, &(struct worker_config){
		.run = options->run, .socket = TAPED_SOCKET, .ops = taped_ops, .begin = begin,
		.arg = &daemon });
}
