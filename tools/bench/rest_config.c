// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Converts a cluster file on standard input to cmclconfig on standard output.
 * cmapplyconf on all nodes would take a large part of the benchmark's time.
 */
#include <err.h>
#include <stdio.h>

#include <conf/conf_binary.h>

void core_assert_failed(const char *file, int line, const char *condition)
{
	errx(1, "%s:%d: assertion failed: %s", file, line, condition);
}

int main(void)
{
	static const char *const names[] = { "standard input" };
	static struct conf_report report = { .file = names };
	static char text[1 << 16], binary[CONF_BINARY_MAX];
	static struct conf conf;
	size_t length = fread(text, 1, sizeof(text), stdin);
	int size;

	conf_init(&conf);
	if (!feof(stdin) || conf_parse_cluster(&conf, text, length, 0, &report) ||
	    conf_check(&conf, &report))
		errx(1, "the cluster file is too long or has errors; see cmcheckconf --files-only");
	conf.cluster.id = 1;
	conf.cluster.generation = 1;
	size = conf_encode(&conf, binary, sizeof(binary));
	return size < 0 || fwrite(binary, size, 1, stdout) != 1;
}
