// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmservice_image.h"
#include "cmservice_chain.h"

#include <dirent.h>
#include <inttypes.h>
#include <stdio.h>

/* libvirt's limit. */
#define DEPTH_MAX	200

static void image_print(const struct chain *image)
{
	const struct timespec *written = &image->st.st_mtim;

	if (S_ISREG(image->st.st_mode) && written->tv_sec > 0)
		printf("%lld%09ld", (long long)written->tv_sec, written->tv_nsec);
	else
		printf("%d", image->error == -ENOENT ? -1 : 0);
	printf(" %s %s\n", image->format, image->path);
	fflush(stdout);
}

static int chain_print(const char *format, const char *path)
{
	struct chain *chain = chain_open(format, path, DEPTH_MAX);

	if (!chain)
		return 1;
	for (const struct chain *image = chain; image; image = image->backing)
		image_print(image);
	chain_close(chain);
	return 0;
}

static void overlay_print(const char *path, const struct stat *base)
{
	char backing[BASE_PATH_MAX];
	struct chain *image;
	struct stat st;

	if (strchr(path, '\n') || stat(path, &st) || !S_ISREG(st.st_mode) || !st.st_size ||
	    chain_is_same_file(&st, base))
		return;
	image = chain_open("qcow2", path, 1);
	if (image && !image->error && chain_backing_path(image, backing) && !stat(backing, &st) &&
	    chain_is_same_file(&st, base))
		image_print(image);
	chain_close(image);
}

static int overlays_print(const char *base, const char *name)
{
	const struct dirent *entry;
	char path[BASE_PATH_MAX];
	struct stat st;
	DIR *directory = stat(base, &st) ? NULL : opendir(name);

	if (!directory)
		return 1;
	while ((entry = readdir(directory))) {
		base_str_print(path, sizeof(path), "%s/%s", name, entry->d_name);
		overlay_print(path, &st);
	}
	closedir(directory);
	return 0;
}

static int witness_print(struct chain *active, struct chain *target)
{
	u32 size = chain_block_size(active, target), sum = 0;

	for (u64 block = (active->header.size + size - 1) / size; block--; ) {
		int match = chain_block_compare(active, target, block * size, size, &sum);

		if (match >= CHAIN_DIFFERS)
			return printf("%" PRIx64 ":%x\n", block, sum) < 0;
	}
	return 1;
}

/* Both images are equal at a pivot. So none has happened if this block is still the old one. */
static bool witness_holds(struct chain *active, struct chain *target, const char *witness)
{
	u32 size = chain_block_size(active, target), noted, sum = 0;
	u64 block;

	return sscanf(witness, "%16" SCNx64 ":%8x", &block, &noted) == 2 &&
	       chain_block_compare(active, target, block * size, size, &sum) >= CHAIN_DIFFERS &&
	       sum == noted;
}

static const char *compare(struct chain *active, struct chain *target, const char *witness)
{
	static const char *const words[] = {
		[CHAIN_SHARED] = "shared", [CHAIN_SAME] = "same", [CHAIN_DIFFERS] = "differs",
		[CHAIN_UNCOPIED] = "uncopied",
	};
	int result = CHAIN_SHARED, last = target->raw ? CHAIN_DIFFERS : CHAIN_UNCOPIED;
	u32 size = chain_block_size(active, target);

	if (active->error || target->error)
		return "unknown";
	if (witness_holds(active, target, witness))
		return words[CHAIN_UNCOPIED];
	/* A block job copies from the beginning to the end. */
	for (u64 block = (active->header.size + size - 1) / size; block-- && result < last; ) {
		int match = chain_block_compare(active, target, block * size, size, NULL);

		if (match < 0)
			return "unknown";
		result = match > result ? match : result;
	}
	return words[result];
}

static int pair_query(int count, char *const *word)
{
	struct chain *active = chain_open(word[1], word[2], DEPTH_MAX);
	struct chain *target = chain_open(word[3], word[4], DEPTH_MAX);
	int code = 1;

	if (active && target && !strcmp(word[0], "compare"))
		code = puts(compare(active, target, count > 5 ? word[5] : "")) < 0;
	else if (active && target && !active->error && !target->error)
		code = witness_print(active, target);
	chain_close(active);
	chain_close(target);
	return code;
}

int service_image_query(int count, char *const *word)
{
	if (count == 3 && !strcmp(word[0], "chain"))
		return chain_print(word[1], word[2]);
	if (count == 3 && !strcmp(word[0], "overlays"))
		return overlays_print(word[1], word[2]);
	if (count >= 5 && (!strcmp(word[0], "compare") || !strcmp(word[0], "witness")))
		return pair_query(count, word);
	fputs("usage: cmservice --image chain FORMAT PATH | overlays PATH DIRECTORY\n"
	      "       cmservice --image compare|witness FORMAT PATH FORMAT PATH [WITNESS]\n",
	      stderr);
	return 2;
}
