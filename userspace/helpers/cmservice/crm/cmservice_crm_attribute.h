/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The tools for attributes.  Each reads crm_given, and returns its exit code. */
#ifndef CMSERVICE_CRM_ATTRIBUTE_H
#define CMSERVICE_CRM_ATTRIBUTE_H

int crm_attribute_run(void);
int crm_master_run(void);
int crm_updater_run(void);
int crm_cibadmin_run(void);

#endif
