// SPDX-License-Identifier: GPL-2.0-or-later
#include "base_option.h"
#include "version.h"

#include <getopt.h>
#include <stdio.h>
#include <unistd.h>

#define OPTIONS_MAX	32

int base_options_read(int argc, char **argv, const struct base_option *options,
		      const char *usage)
{
	struct option longs[OPTIONS_MAX + 3] = { { "help", no_argument, NULL, 'h' } };
	unsigned int i;
	int index = 0, c;

	for (i = 0; options[i].name; i++) {
		core_assert(i < OPTIONS_MAX);
		longs[i + 1] = (struct option){
			options[i].name, options[i].text ? required_argument : no_argument, NULL, 0
		};
	}
	longs[i + 1] = (struct option){ "version", no_argument, NULL, 'V' };
	while ((c = getopt_long(argc, argv, "h", longs, &index)) == 0) {
		if (options[index - 1].text)
			*options[index - 1].text = optarg;
		else
			*options[index - 1].flag = true;
	}
	if (c == 'h')
		return fputs(usage, stdout) < 0;
	if (c == 'V')
		return puts(TOCSIN_VERSION) < 0;
	if (c == -1 && optind == argc)
		return -1;
	fputs(usage, stderr);
	return 2;
}

const char *base_host_name(void)
{
	static char name[256];

	if (gethostname(name, sizeof(name) - 1))
		name[0] = '\0';
	name[strcspn(name, ".")] = '\0';
	return name;
}
