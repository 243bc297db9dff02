/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The parameters and actions in the meta-data of an OCF resource agent. */
#ifndef TOCSIN_OCF_H
#define TOCSIN_OCF_H

#define OCF_ROOT	"/usr/lib/ocf"
#define RESKEY	"OCF_RESKEY_"

/* Longer advice is cut to this. */
#define OCF_TIMEOUT_MAX_MS	86400000U

struct ocf_parameter {
	char name[128];
	bool required;
	bool unique;
	bool grouped;		/* in a unique-group of OCF 1.1 */
	bool has_default;
};

/* Read the next <parameter> and move @xml behind it. Return: false at the end. */
bool ocf_parameter_next(const char **xml, struct ocf_parameter *parameter);

/* Texts for people: each is one line without control characters, and is cut to fit. */
struct ocf_description {
	char summary[256];
	char text[4096];
	char type[32];
	char preset[512];
};

/* Describes the parameter at which ocf_parameter_next() has left @xml; at the start, the agent. */
void ocf_description_read(const char *xml, struct ocf_description *description);

/* The longest timeout that is advised for @action at check level @depth, in ms; 0: none. */
unsigned int ocf_action_timeout_ms(const char *xml, const char *action, unsigned int depth);

#endif
