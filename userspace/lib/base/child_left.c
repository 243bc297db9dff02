// SPDX-License-Identifier: GPL-2.0-or-later
#include "child_left.h"

#include "child.h"

#include <pthread.h>
#include <sys/wait.h>

struct left {
	pid_t pid;		/* 0: free */
	char what[CHILD_WHAT_MAX];
};

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
/* Some more than the limit: threads that were let in before it was reached. */
static struct left list[2 * CHILD_LEFT_MAX];

static unsigned int reap_ended(void)
{
	unsigned int count = 0;

	for (unsigned int i = 0; i < 2 * CHILD_LEFT_MAX; i++) {
		if (!list[i].pid)
			continue;
		if (waitpid(list[i].pid, NULL, WNOHANG))
			list[i].pid = 0;
		else
			count++;
	}
	return count;
}

void child_left_add(pid_t pid, const char *what)
{
	pthread_mutex_lock(&lock);
	for (unsigned int i = 0; i < 2 * CHILD_LEFT_MAX; i++) {
		if (list[i].pid)
			continue;
		list[i].pid = pid;
		base_str_print(list[i].what, sizeof(list[i].what), "%s", what ? what : "");
		break;
	}
	pthread_mutex_unlock(&lock);
}

bool child_left_has(const char *what)
{
	char cut[CHILD_WHAT_MAX];
	bool has;

	base_str_print(cut, sizeof(cut), "%s", what ? what : "");
	pthread_mutex_lock(&lock);
	has = reap_ended() >= CHILD_LEFT_MAX;
	for (unsigned int i = 0; cut[0] && i < 2 * CHILD_LEFT_MAX; i++)
		has |= list[i].pid && !strcmp(list[i].what, cut);
	pthread_mutex_unlock(&lock);
	return has;
}

unsigned int child_left(void)
{
	unsigned int count;

	pthread_mutex_lock(&lock);
	count = reap_ended();
	pthread_mutex_unlock(&lock);
	return count;
}
