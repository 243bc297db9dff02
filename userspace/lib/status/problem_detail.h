/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The limits and the rarer remedies of problems, for tocsin help and the reference. */
#ifndef PROBLEM_DETAIL_H
#define PROBLEM_DETAIL_H

/* Return: the sentences that follow the meaning of the problem @id; "" if it has none. */
const char *problem_detail(const char *id);

#endif
