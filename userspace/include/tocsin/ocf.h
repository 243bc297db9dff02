/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The parameters in the meta-data of an OCF resource agent. */
#ifndef TOCSIN_OCF_H
#define TOCSIN_OCF_H

#include <stdbool.h>

struct ocf_parameter {
	char name[128];
	bool required;
	bool has_default;
};

/* Read the next <parameter> and move @xml behind it. Return: false at the end. */
bool ocf_parameter_next(const char **xml, struct ocf_parameter *parameter);

#endif
