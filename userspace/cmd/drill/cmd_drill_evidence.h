/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Gathers the evidence for a failed step from the nodes. */
#ifndef TOCSIN_CMD_DRILL_EVIDENCE_H
#define TOCSIN_CMD_DRILL_EVIDENCE_H

#include "cmd_drill.h"

/* Return: new facts that can be seen only before the package is put back. */
json_t *drill_evidence_secure(struct drill *drill, const json_t *step);
/* After the package is back: compares the nodes, and gives @step its cause and remedy. */
void drill_explain(struct drill *drill, json_t *step, json_t *seen);

#endif
