// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmsnmpd.h"

#include <base/base_log.h>

#include <pthread.h>
#include <sys/eventfd.h>
#include <time.h>
#include <unistd.h>

/* @first: place of the oldest; @numbers: given so far; @lost: since the last one was sent */
static struct {
	pthread_mutex_t lock;
	int wake_fd;
	json_t *state;
	u64 version;
	struct snmpd_trap trap[SNMPD_QUEUE_MAX];
	unsigned int first, count;
	u32 numbers;
	u32 lost;
} board = { .lock = PTHREAD_MUTEX_INITIALIZER };

int snmpd_board_open(void)
{
	board.wake_fd = eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);
	return board.wake_fd < 0 ? -errno : board.wake_fd;
}

/* ---- the state ---- */

void snmpd_board_state_set(json_t *state)
{
	json_t *old;

	pthread_mutex_lock(&board.lock);
	old = board.state;
	board.state = state;
	board.version++;
	pthread_mutex_unlock(&board.lock);
	json_decref(old);
}

json_t *snmpd_board_state(u64 *version)
{
	json_t *state;

	pthread_mutex_lock(&board.lock);
	state = json_incref(board.state);
	*version = board.version;
	pthread_mutex_unlock(&board.lock);
	return state;
}

/* ---- traps ---- */

static u64 real_ms(void)
{
	struct timespec now;

	clock_gettime(CLOCK_REALTIME, &now);
	return (u64)now.tv_sec * 1000 + (u64)now.tv_nsec / BASE_NS_PER_MS;
}

static void drop_first(void)
{
	board.first = (board.first + 1) % SNMPD_QUEUE_MAX;
	board.count--;
}

void snmpd_board_tell(const struct snmpd_trap *trap)
{
	struct snmpd_trap *place;
	u64 one = 1;

	pthread_mutex_lock(&board.lock);
	if (board.count == SNMPD_QUEUE_MAX) {
		drop_first();
		board.lost++;
	}
	place = &board.trap[(board.first + board.count++) % SNMPD_QUEUE_MAX];
	*place = *trap;
	place->number = ++board.numbers;
	place->real_ms = real_ms();
	pthread_mutex_unlock(&board.lock);
	/* It fails only when the reader has much to read anyway. */
	if (write(board.wake_fd, &one, sizeof(one)) < 0)
		return;
}

bool snmpd_board_first(struct snmpd_trap *trap)
{
	bool there;

	pthread_mutex_lock(&board.lock);
	there = board.count;
	if (there)
		*trap = board.trap[board.first];
	pthread_mutex_unlock(&board.lock);
	return there;
}

void snmpd_board_sent(u32 number)
{
	u32 lost;

	pthread_mutex_lock(&board.lock);
	/* It may have been dropped meanwhile. */
	if (board.count && board.trap[board.first].number == number)
		drop_first();
	lost = board.lost;
	board.lost = 0;
	pthread_mutex_unlock(&board.lock);
	if (lost)
		base_log(BASE_LOG_WARNING, "%u traps were dropped: snmpd was unreachable for too "
			 "long",
			 lost);
}
