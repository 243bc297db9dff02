// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The steps of rest_guest.sh whose timing matters.
 *
 *   probe window NAME MS    let the host count instructions for MS, and print the traffic
 *   probe cut PORT          take a port of the bridge down, and print the time
 */
#include <err.h>
#include <net/if.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/io.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <time.h>
#include <unistd.h>

/* QEMU pauses at a write to this port, until the host has read the instruction counter. */
#define PVPANIC_PORT	0x505

struct traffic {
	unsigned long long bytes;
	unsigned long long packets;
};

static double seconds(clockid_t clock)
{
	struct timespec now;

	clock_gettime(clock, &now);
	return now.tv_sec + now.tv_nsec / 1e9;
}

/* What the nodes have sent is what their ports of the bridge have received. */
static struct traffic traffic_read(void)
{
	FILE *file = fopen("/proc/net/dev", "r");
	struct traffic sum = { 0 }, port;
	char line[512];

	if (!file)
		err(1, "/proc/net/dev");
	while (fgets(line, sizeof(line), file)) {
		if (sscanf(line, " port%*u: %llu %llu", &port.bytes, &port.packets) != 2)
			continue;
		sum.bytes += port.bytes;
		sum.packets += port.packets;
	}
	fclose(file);
	return sum;
}

static void window(const char *name, unsigned int length_ms)
{
	struct traffic before, after;
	double begin, end;

	if (ioperm(PVPANIC_PORT, 1, 1))
		err(1, "ioperm");
	before = traffic_read();
	begin = seconds(CLOCK_MONOTONIC_RAW);
	outb(1, PVPANIC_PORT);
	usleep(length_ms * 1000);
	outb(1, PVPANIC_PORT);
	end = seconds(CLOCK_MONOTONIC_RAW);
	after = traffic_read();
	printf("window %s %.6f %llu %llu\n", name, end - begin, after.bytes - before.bytes,
	       after.packets - before.packets);
}

static void cut(const char *port)
{
	/* cmcld logs the first clock, corosync the second. */
	double raw = seconds(CLOCK_MONOTONIC_RAW), real = seconds(CLOCK_REALTIME);
	int fd = socket(AF_INET, SOCK_DGRAM, 0);
	struct ifreq request = { 0 };

	snprintf(request.ifr_name, sizeof(request.ifr_name), "%s", port);
	if (ioctl(fd, SIOCGIFFLAGS, &request))
		err(1, "%s", port);
	request.ifr_flags &= ~IFF_UP;
	if (ioctl(fd, SIOCSIFFLAGS, &request))
		err(1, "%s", port);
	close(fd);
	printf("cut %.6f %.6f\n", raw, real);
}

int main(int argc, char **argv)
{
	if (argc == 4 && !strcmp(argv[1], "window"))
		window(argv[2], strtoul(argv[3], NULL, 10));
	else if (argc == 3 && !strcmp(argv[1], "cut"))
		cut(argv[2]);
	else
		errx(2, "usage: probe window NAME MS | probe cut PORT");
	return 0;
}
