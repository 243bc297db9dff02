// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_upkeep.h"
#include "cmclconfd_certificate.h"
#include "cmclconfd_kernels.h"
#include "cmclconfd_peer.h"
#include "cmclconfd_read.h"
#include "cmclconfd_store.h"
#include "cmclconfd_watch.h"

#include <pthread.h>
#include <stdlib.h>
#include <time.h>
#include <unistd.h>
#include <base/base_json.h>

#define PERIOD_S	5
#define HTTPS_ENABLED	"/etc/systemd/system/sockets.target.wants/tocsin-cmomd-tls.socket"

static struct {
	pthread_mutex_t lock;
	json_t *kernel, *certificate;
} shared = { .lock = PTHREAD_MUTEX_INITIALIZER };

/* @value: taken over */
static void publish(json_t **place, json_t *value)
{
	pthread_mutex_lock(&shared.lock);
	json_decref(*place);
	*place = value;
	pthread_mutex_unlock(&shared.lock);
}

void clconfd_upkeep_report(json_t *answer)
{
	json_t *certificate;

	pthread_mutex_lock(&shared.lock);
	json_object_set_new(answer, "bare_boot_kernel", json_deep_copy(shared.kernel));
	certificate = json_deep_copy(shared.certificate);
	pthread_mutex_unlock(&shared.lock);
	if (!certificate)
		return;
	json_object_set_new(certificate, "left_s",
			    json_integer(base_json_int(certificate, "until") - time(NULL)));
	json_object_set_new(answer, "certificate", certificate);
}

/* Return: a number that changes with the certificate or the addresses; 0 if HTTPS is off. */
static u64 certificate_stamp(const struct clconfd *daemon)
{
	if (access(HTTPS_ENABLED, F_OK))
		return 0;
	return clconfd_watch_stamp(clconfd_etc(daemon, "cmomd.crt")) * 1000003 +
	       clconfd_watch_stamp(clconfd_etc(daemon, "cmclconfig"));
}

static json_t *certificate_read(const struct clconfd *daemon)
{
	char *pem = clconfd_slurp("%s", clconfd_etc(daemon, "cmomd.crt"));
	clconfd_conf_auto_t *conf = pem ? clconfd_conf_installed(daemon) : NULL;
	const struct conf_node *self = conf ? conf_node_by_name(conf, daemon->options.node) : NULL;
	json_t *facts = self ? clconfd_certificate_examine(pem, self) : NULL;

	free(pem);
	return facts;
}

static void *run(void *arg)
{
	const struct clconfd *daemon = arg;
	struct clconfd_kernels kernels = { 0 };
	u64 last_stamp = 0;

	for (;;) {
		u64 stamp = certificate_stamp(daemon);

		if (stamp != last_stamp)
			publish(&shared.certificate, stamp ? certificate_read(daemon) : NULL);
		last_stamp = stamp;
		clconfd_kernels_update(&kernels, "", base_clock_ns());
		publish(&shared.kernel, json_deep_copy(kernels.finding));
		clconfd_conf_sweep();
		clconfd_call_sweep();
		sleep(PERIOD_S);
	}
	return NULL;
}

int clconfd_upkeep_start(struct clconfd *daemon)
{
	return clconfd_watch_thread(run, daemon);
}
