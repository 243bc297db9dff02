// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_advice.h"

#include <unistd.h>
#include <base/base_shell.h>

static const struct clconfd *own;

void clconfd_advice_init(const struct clconfd *daemon)
{
	own = daemon;
}

const char *clconfd_advice_copy(const char *path, char text[CLCONFD_TEXT_MAX])
{
	char word[CLCONFD_TEXT_MAX];

	if (own && !access(clconfd_etc(own, "cmclconfig"), F_OK))
		base_str_print(text, CLCONFD_TEXT_MAX, "run tocsin copy -n %s %s on a node that "
			       "has it",
			       own->options.node, base_shell_word(path, word, sizeof(word)));
	else
		base_str_print(text, CLCONFD_TEXT_MAX, "copy it to this node");
	return text;
}
