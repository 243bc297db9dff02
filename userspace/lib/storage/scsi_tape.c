// SPDX-License-Identifier: GPL-2.0-or-later
#include "scsi_tape.h"

#include "scsi_attribute.h"

#include <dirent.h>
#include <limits.h>
#include <stdlib.h>
#include <unistd.h>

/* ---- one SCSI device below sysfs ---- */

/* "nst0", not "nst0a": which has another density. */
static bool is_name(const char *name, const char *prefix)
{
	size_t length = strlen(prefix);

	return !strncmp(name, prefix, length) && name[length] &&
	       name[length + strspn(name + length, "0123456789")] == '\0';
}

/* Of the device files that a driver has made, in its directory. */
static void find_file(const char *device, const char *driver, const char *prefix,
		      char out[SCSI_NAME_MAX])
{
	char path[BASE_PATH_MAX];
	struct dirent *entry;
	DIR *directory;

	out[0] = '\0';
	base_str_print(path, sizeof(path), "%s/%s", device, driver);
	directory = opendir(path);
	while (directory && (entry = readdir(directory)))
		if (is_name(entry->d_name, prefix))
			base_str_print(out, SCSI_NAME_MAX, "%s", entry->d_name);
	if (directory)
		closedir(directory);
}

/* ---- all ---- */

static struct scsi_tape *add(struct scsi_tapes *tapes, enum scsi_type type, const char *serial)
{
	struct scsi_tape *tape;

	for (unsigned int i = 0; i < tapes->count; i++)
		if (tapes->tape[i].type == type && !strcmp(tapes->tape[i].serial, serial))
			return &tapes->tape[i];
	if (tapes->count == SCSI_TAPES_MAX)
		return NULL;
	tape = &tapes->tape[tapes->count++];
	*tape = (struct scsi_tape){ .type = type, .sg.scsi = true };
	base_str_print(tape->serial, sizeof(tape->serial), "%s", serial);
	return tape;
}

static void take(struct scsi_tapes *tapes, const char *device)
{
	char text[SCSI_ID_MAX], vendor[16], model[16], sg[SCSI_NAME_MAX];
	struct scsi_tape *tape;
	u64 type;

	scsi_attribute_read(device, "type", text, sizeof(text));
	if (base_str_u64(text, 0, 31, &type) ||
	    (type != SCSI_TYPE_TAPE && type != SCSI_TYPE_CHANGER))
		return;
	scsi_attribute_serial(device, text);
	tape = text[0] ? add(tapes, (enum scsi_type)type, text) : NULL;
	if (!tape)
		return;
	scsi_attribute_read(device, "vendor", vendor, sizeof(vendor));
	scsi_attribute_read(device, "model", model, sizeof(model));
	base_str_print(tape->product, sizeof(tape->product), "%s %s", vendor, model);
	find_file(device, "scsi_generic", "sg", sg);
	if (!tape->file[0] && type == SCSI_TYPE_TAPE)
		find_file(device, "scsi_tape", "nst", tape->file);
	else if (!tape->file[0])
		base_str_print(tape->file, sizeof(tape->file), "%s", sg);
	if (!tape->sg.name[0])
		base_str_print(tape->sg.name, sizeof(tape->sg.name), "%s",
			       tape->file[0] ? tape->file : sg);
	if (sg[0] && tape->sg.path_count < SCSI_PATHS_MAX)
		base_str_print(tape->sg.path[tape->sg.path_count++].name, SCSI_NAME_MAX, "%s", sg);
}

struct scsi_tapes *scsi_tapes_read(const char *sys)
{
	struct scsi_tapes *tapes = calloc(1, sizeof(*tapes));
	char path[BASE_PATH_MAX];
	struct dirent **list;
	int count;

	if (!tapes)
		return NULL;
	base_str_print(path, sizeof(path), "%s/class/scsi_device", sys);
	count = scandir(path, &list, NULL, versionsort);
	for (int i = 0; i < count; i++) {
		base_str_print(path, sizeof(path), "%s/class/scsi_device/%s/device", sys,
			       list[i]->d_name);
		if (list[i]->d_name[0] != '.')
			take(tapes, path);
		free(list[i]);
	}
	if (count >= 0)
		free(list);
	return tapes;
}

const struct scsi_tape *scsi_tapes_find(const struct scsi_tapes *tapes, const char *serial)
{
	for (unsigned int i = 0; tapes && i < tapes->count; i++)
		if (!strcmp(tapes->tape[i].serial, serial))
			return &tapes->tape[i];
	return NULL;
}

void scsi_tape_path(const struct scsi_tape *tape, const char *dev, char path[BASE_PATH_MAX])
{
	char link[BASE_PATH_MAX], target[PATH_MAX];
	struct dirent *entry;
	DIR *directory;

	base_str_print(path, BASE_PATH_MAX, "%s/%s", dev, tape->file);
	base_str_print(link, sizeof(link), "%s/tape/by-id", dev);
	directory = opendir(link);
	while (directory && (entry = readdir(directory))) {
		ssize_t length;

		base_str_print(link, sizeof(link), "%s/tape/by-id/%s", dev, entry->d_name);
		length = readlink(link, target, sizeof(target) - 1);
		target[length < 0 ? 0 : length] = '\0';
		if (strrchr(target, '/') && !strcmp(strrchr(target, '/') + 1, tape->file))
			base_str_print(path, BASE_PATH_MAX, "%s", link);
	}
	if (directory)
		closedir(directory);
}
