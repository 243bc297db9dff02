/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The event functions of nl.h: part of cmcld_fake_nl.h. */
#ifndef CMCLD_FAKE_EVENTS_H
#define CMCLD_FAKE_EVENTS_H

#include "cmcld_fake_kernel.h"

int nl_events_open(struct nl_events **events)
{
	*events = calloc(1, sizeof(**events));
	(*events)->fd = eventfd(0, EFD_NONBLOCK | EFD_CLOEXEC);
	fake_fresh = *events;
	return 0;
}

void nl_events_close(struct nl_events *events)
{
	int i;

	pthread_mutex_lock(&fake_lock);
	for (i = 1; i <= FAKE_NODES; i++)
		if (fake_node[i] && fake_node[i]->events == events)
			fake_node[i] = NULL;
	pthread_mutex_unlock(&fake_lock);
	close(events->fd);
	free(events);
}

int nl_events_fd(const struct nl_events *events)
{
	return events->fd;
}

int nl_events_read(struct nl_events *events, struct nl_event *event)
{
	eventfd_t count;
	int err = -EAGAIN;

	pthread_mutex_lock(&fake_lock);
	if (events->overrun) {
		events->overrun = false;
		err = -ENOBUFS;
	} else if (events->count) {
		err = 0;
		event->core = events->event[events->first];
		event->has_gasp = false;
		event->lost = events->lost;
		events->first = (events->first + 1) % FAKE_EVENTS;
		events->count--;
	} else {
		eventfd_read(events->fd, &count);
	}
	pthread_mutex_unlock(&fake_lock);
	return err;
}

#endif
