// SPDX-License-Identifier: GPL-2.0-or-later
#include "base_label.h"
#include "base_shell.h"

#include <sys/xattr.h>
#include <unistd.h>

#define ATTRIBUTE	"security.selinux"
/* The type that the kernel reports for a file without a label. */
#define UNLABELED	":unlabeled_t:"
#define MODE_FILE	"/sys/fs/selinux/enforce"

static void attribute_read(const char *path, char label[BASE_LABEL_MAX])
{
	ssize_t length = lgetxattr(path, ATTRIBUTE, label, BASE_LABEL_MAX - 1);

	label[length > 0 ? length : 0] = '\0';
}

bool base_label_read(const char *path, char label[BASE_LABEL_MAX])
{
	attribute_read(path, label);
	if (strstr(label, UNLABELED))
		*label = '\0';
	return *label;
}

/* libselinux stores the terminating zero, too. */
int base_label_write(const char *path, const char *label)
{
	char present[BASE_LABEL_MAX];

	attribute_read(path, present);
	if (!strcmp(present, label) || !lsetxattr(path, ATTRIBUTE, label, strlen(label) + 1, 0))
		return 0;
	return errno == EOPNOTSUPP ? 0 : -errno;
}

bool base_label_is_missing(const char *directory, char advice[BASE_LABEL_ADVICE_MAX])
{
	char label[BASE_LABEL_MAX], word[BASE_LABEL_ADVICE_MAX / 2];

	if (access(MODE_FILE, F_OK))
		return false;
	attribute_read(directory, label);
	if (!strstr(label, UNLABELED))
		return false;
	base_str_print(advice, BASE_LABEL_ADVICE_MAX, "it has no SELinux labels, which confined "
		       "servers need; while it is mounted, run restorecon -R %s (an unusual "
		       "directory first needs a type from semanage fcontext, on all nodes)",
		       base_shell_word(directory, word, sizeof(word)));
	return true;
}
