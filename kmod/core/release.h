/* SPDX-License-Identifier: GPL-2.0 */
/* The version of the module, the programs, the packages and the manual. */
#ifndef TOCSIN_RELEASE_H
#define TOCSIN_RELEASE_H

#define TOCSIN_VERSION "0.7"

#endif
