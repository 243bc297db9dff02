// SPDX-License-Identifier: GPL-2.0-or-later
#include "descriptor.h"

#include <errno.h>
#include <string.h>
#include <sys/socket.h>

/* One byte, with one descriptor. */
struct parcel {
	char byte;
	struct iovec data;
	struct msghdr message;
	alignas(struct cmsghdr) char control[CMSG_SPACE(sizeof(int))];
};

static void parcel_init(struct parcel *parcel)
{
	*parcel = (struct parcel){
		.data = { &parcel->byte, 1 },
		.message = { .msg_iov = &parcel->data, .msg_iovlen = 1,
			     .msg_control = parcel->control,
			     .msg_controllen = sizeof(parcel->control) },
	};
}

int descriptor_send(int connection, int fd)
{
	struct parcel parcel;
	struct cmsghdr *head;

	parcel_init(&parcel);
	head = CMSG_FIRSTHDR(&parcel.message);
	head->cmsg_level = SOL_SOCKET;
	head->cmsg_type = SCM_RIGHTS;
	head->cmsg_len = CMSG_LEN(sizeof(fd));
	memcpy(CMSG_DATA(head), &fd, sizeof(fd));
	return sendmsg(connection, &parcel.message, MSG_DONTWAIT | MSG_NOSIGNAL) < 0 ? -errno : 0;
}

int descriptor_receive(int connection)
{
	const struct cmsghdr *head;
	struct parcel parcel;
	int fd;

	parcel_init(&parcel);
	while (recvmsg(connection, &parcel.message, MSG_CMSG_CLOEXEC) < 0)
		if (errno != EINTR)
			return -errno;
	head = CMSG_FIRSTHDR(&parcel.message);
	if (!head || head->cmsg_type != SCM_RIGHTS || head->cmsg_len != CMSG_LEN(sizeof(fd)))
		return -EPROTO;
	memcpy(&fd, CMSG_DATA(head), sizeof(fd));
	return fd;
}
