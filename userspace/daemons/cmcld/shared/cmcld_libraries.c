// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_libraries.h"

#include <link.h>
#include <string.h>

#include "cmcld_pages.h"

/* A call of one of these may wait for the root disk.  The play locked-memory would detect it. */
static const char *const unused[] = {
	/* GnuTLS needs them for smart cards, passwords and host names, not for pre-shared keys. */
	"/libp11-kit.so", "/libidn2.so",
	/* libsystemd needs them for journal files, not for sd_event and sd_notify. */
	"/libgcrypt.so", "/libgpg-error.so", "/liblzma.so", "/libzstd.so", "/liblz4.so",
};

static bool is_unused(const char *path)
{
	for (size_t i = 0; i < sizeof(unused) / sizeof(unused[0]); i++)
		if (strstr(path, unused[i]))
			return true;
	return false;
}

static int library_release(struct dl_phdr_info *library, size_t size, void *arg)
{
	/* cmcld calls libunistring's decoder, which needs none of its large tables. */
	bool keeps_code = strstr(library->dlpi_name, "/libunistring.so");
	unsigned int kept = PF_W | (keeps_code ? PF_X : 0);

	if (!keeps_code && !is_unused(library->dlpi_name))
		return 0;
	for (int i = 0; i < library->dlpi_phnum; i++) {
		const ElfW(Phdr) *segment = &library->dlpi_phdr[i];

		/* The first segment has the symbols, which lazy binding searches in any thread. */
		if (segment->p_type == PT_LOAD && segment->p_offset && !(segment->p_flags & kept))
			cmcld_pages_release((void *)(library->dlpi_addr + segment->p_vaddr),
					    segment->p_memsz);
	}
	return 0;
}

void cmcld_libraries_release(void)
{
	dl_iterate_phdr(library_release, NULL);
}
