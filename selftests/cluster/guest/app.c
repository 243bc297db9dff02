// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The application of the random tests, and the witness of each machine. Both write the ledger
 * (ledger.py): ten times a second they tell the host what exists, a line for each thing:
 *
 *	MACHINE TOKEN.PID TICK KIND NAME PACKAGE WORD
 *
 *	app service|work NAME [WORD...]	this process; of the words the first is reported
 *	app witness			relocatable addresses, mounts and writable volumes
 *
 * The service "web" also tells each TCP client its node, unless the file SICK exists.
 */
#include <arpa/inet.h>
#include <glob.h>
#include <ifaddrs.h>
#include <mntent.h>
#include <signal.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/random.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#define HOST		"192.168.12.254"
#define PORT		7000
#define WEB_PORT	7001
#define SICK		"/run/work.sick"
#define TICK_US		100000
#define EMULATED_US	400000	/* added for the witness, which is costly in a virtual machine */
#define RELOCATABLE	"192.168.10.8"

static struct sockaddr_in host = { .sin_family = AF_INET };
static unsigned int machine, token, tick;
static int fd;

static void tell(const char *kind, const char *name, const char *package, const char *word)
{
	char line[300];
	int length = snprintf(line, sizeof(line), "%u %x.%d %u %s %.60s %.60s %.60s", machine,
			      token, getpid(), tick, kind, name, package ? package : "-",
			      word ? word : "-");

	sendto(fd, line, (size_t)length, 0, (struct sockaddr *)&host, sizeof(host));
}

static void tell_addresses(void)
{
	struct ifaddrs *all;

	if (getifaddrs(&all))
		return;
	for (const struct ifaddrs *at = all; at; at = at->ifa_next) {
		const struct sockaddr_in *address = (const void *)at->ifa_addr;
		char text[INET_ADDRSTRLEN];

		if (address && address->sin_family == AF_INET &&
		    inet_ntop(AF_INET, &address->sin_addr, text, sizeof(text)) &&
		    !strncmp(text, RELOCATABLE, strlen(RELOCATABLE)))
			tell("address", text, NULL, NULL);
	}
	freeifaddrs(all);
}

static void tell_mounts(void)
{
	FILE *table = setmntent("/proc/mounts", "r");
	const struct mntent *entry;

	while (table && (entry = getmntent(table)))
		if (!strncmp(entry->mnt_dir, "/srv/", 5) && !strchr(entry->mnt_dir + 5, '/'))
			tell("mount", entry->mnt_dir, NULL,
			     strncmp(entry->mnt_opts, "ro", 2) ? "rw" : "ro");
	if (table)
		endmntent(table);
}

/* @device: a block device, or the file that stands for it in a container. */
static bool writable(const char *device)
{
	char path[60], text[40] = "";
	struct stat st;
	FILE *file;

	if (stat(device, &st))
		return false;
	snprintf(path, sizeof(path), "/sys/dev/block/%u:%u/ro", major(st.st_rdev),
		 minor(st.st_rdev));
	file = fopen(S_ISBLK(st.st_mode) ? path : device, "r");
	if (!file)
		return false;
	if (!fgets(text, sizeof(text), file))
		text[0] = '\0';
	fclose(file);
	return !strcmp(text, "0\n") || strstr(text, "Writeable");
}

/* A volume's device exists while its group is active. Containers have a stand-in for LVM. */
static void tell_volumes(void)
{
	glob_t found;

	/* The target of a migration has the devices, too; "vm" and "blocks" judge those plays. */
	if (!glob("/run/tocsin/incoming.*", 0, NULL, &found)) {
		globfree(&found);
		return;
	}
	glob(access("/mnt/shared", F_OK) ? "/dev/vg_*/data" : "/run/lvm-state/dm/vg_*/data", 0,
	     NULL, &found);
	for (size_t i = 0; i < found.gl_pathc; i++) {
		char *name = strstr(found.gl_pathv[i], "vg_");

		if (!writable(found.gl_pathv[i]))
			continue;
		name[strcspn(name, "/")] = '\0';
		tell("volume", name, NULL, NULL);
	}
	globfree(&found);
}

/* By its hardware address, since a clone has the name and the addresses of another machine. */
static unsigned int machine_number(void)
{
	FILE *file = fopen("/sys/class/net/eth0/address", "r");
	char text[20];

	if (!file || !fgets(text, sizeof(text), file))
		exit(1);
	fclose(file);
	return (unsigned int)strtoul(text + 15, NULL, 16);
}

static void serve(void)
{
	const struct sockaddr_in any = { .sin_family = AF_INET, .sin_port = htons(WEB_PORT) };
	static int listener = -1;
	int client;

	if (listener < 0) {
		signal(SIGPIPE, SIG_IGN);
		listener = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0);
		setsockopt(listener, SOL_SOCKET, SO_REUSEADDR, &(int){ 1 }, sizeof(int));
		if (bind(listener, (const void *)&any, sizeof(any)) || listen(listener, 16))
			exit(1);
	}
	while ((client = accept(listener, NULL, NULL)) >= 0) {
		if (access(SICK, F_OK))
			dprintf(client, "node%u\n", machine);
		close(client);
	}
}

int main(int argc, char **argv)
{
	if (argc < 2 || getrandom(&token, sizeof(token), 0) < 0)
		return 2;
	machine = machine_number();
	host.sin_port = htons(PORT);
	inet_pton(AF_INET, HOST, &host.sin_addr);
	fd = socket(AF_INET, SOCK_DGRAM | SOCK_NONBLOCK, 0);
	for (;; tick++) {
		if (argc > 2) {
			tell(argv[1], argv[2], getenv("SG_PACKAGE"), argv[3]);
			if (!strcmp(argv[2], "web"))
				serve();
		} else {
			tell_addresses();
			tell_mounts();
			tell_volumes();
			if (access("/mnt/shared", F_OK))
				usleep(EMULATED_US);
		}
		usleep(TICK_US);
	}
}
