/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The switch that conditions.py puts around each condition.  Every file of the copy includes it. */
#ifndef NEGATE_H
#define NEGATE_H

#define NEGATE_NUMBERS	(1 << 20)

/* The number of the condition that is negated in this process; 0: none. */
extern int negate_chosen;
extern _Bool negate_reached[NEGATE_NUMBERS];

static inline __attribute__((always_inline)) _Bool negate(int number, _Bool value)
{
	negate_reached[number] = 1;
	return value != (number == negate_chosen);
}

#endif
