// SPDX-License-Identifier: GPL-2.0-or-later
/* A note is the file addresses/<address>, with the text "<prefix length> <package>". */
#include "relocatable.h"

#include <dirent.h>
#include <stdlib.h>
#include <sys/stat.h>

#include <base/base.h>
#include <conf/conf_address.h>

#define NOTE_MAX	(CONF_NAME_MAX + 8)

/* Without @address: the directory. */
static const char *path_make(char path[BASE_PATH_MAX], const char *state_dir,
			     const struct conf_address *address)
{
	char text[CONF_ADDRESS_TEXT_MAX] = "";

	if (address)
		conf_address_print(address, text);
	base_str_print(path, BASE_PATH_MAX, "%s/addresses/%s", state_dir, text);
	return path;
}

int relocatable_note_write(const char *state_dir, const struct relocatable_note *note)
{
	char path[BASE_PATH_MAX], text[NOTE_MAX];

	if (mkdir(path_make(path, state_dir, NULL), 0700) && errno != EEXIST)
		return -errno;
	base_str_print(text, sizeof(text), "%u %s", note->address.prefix_len, note->package);
	return base_file_write(path_make(path, state_dir, &note->address), text, strlen(text),
			       0600);
}

int relocatable_note_read(const char *state_dir, const struct conf_address *address,
			  struct relocatable_note *note)
{
	char path[BASE_PATH_MAX], *text, *package;
	ssize_t length = base_file_read(path_make(path, state_dir, address), NOTE_MAX, &text);
	u64 prefix_len = 0;
	int err;

	if (length < 0)
		return (int)length;
	package = text;
	err = base_str_u64(strsep(&package, " "), 1, address->family == 4 ? 32 : 128, &prefix_len);
	if (!err)
		err = base_str_copy(note->package, sizeof(note->package), package ? package : "");
	note->address = *address;
	note->address.prefix_len = (u8)prefix_len;
	free(text);
	return err;
}

int relocatable_note_remove(const char *state_dir, const struct conf_address *address)
{
	char path[BASE_PATH_MAX];

	return unlink(path_make(path, state_dir, address)) ? -errno : 0;
}

int relocatable_notes(const char *state_dir,
		      void (*visit)(void *arg, const struct relocatable_note *note), void *arg)
{
	char path[BASE_PATH_MAX];
	DIR *directory = opendir(path_make(path, state_dir, NULL));
	struct relocatable_note note;
	struct conf_address address;
	const struct dirent *entry;

	if (!directory)
		return -errno;
	while ((entry = readdir(directory)))
		if (!conf_address_parse(entry->d_name, strlen(entry->d_name), &address) &&
		    !relocatable_note_read(state_dir, &address, &note))
			visit(arg, &note);
	closedir(directory);
	return 0;
}
