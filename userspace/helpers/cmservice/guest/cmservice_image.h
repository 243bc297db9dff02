/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef CMSERVICE_IMAGE_H
#define CMSERVICE_IMAGE_H

/**
 * service_image_query - what guest-images.sh needs to know about disk images
 * @word: one of these requests
 *
 * chain FORMAT PATH
 *	Prints "TIME FORMAT PATH" for the image and each backing file. TIME is that of the last
 *	write in nanoseconds, 0 if it is unknown, as for a block device, and -1 for a missing file.
 * overlays PATH DIRECTORY
 *	Prints the same for each qcow2 image in DIRECTORY whose backing file is PATH.
 * compare FORMAT ACTIVE FORMAT TARGET [WITNESS]
 *	Prints "shared" if ACTIVE adds no block to TARGET, "same" if a guest would read the same
 *	from both, "uncopied" if TARGET has never been a whole copy of ACTIVE, or else "differs" or
 *	"unknown".
 * witness FORMAT ACTIVE FORMAT TARGET
 *	Prints a word for the last block that a running block job has yet to copy.
 *
 * The caller sets a time limit. Return: an exit code.
 */
int service_image_query(int count, char *const *word);

#endif
