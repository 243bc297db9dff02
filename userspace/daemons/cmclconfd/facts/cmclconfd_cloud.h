/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The cloud in which this machine runs. @root: "", or the directory of a test. */
#ifndef CMCLCONFD_CLOUD_H
#define CMCLCONFD_CLOUD_H

#include <base/jsontext.h>

/* Return: "azure", "google", "aws" or "", by the firmware's tables. It sends nothing. */
const char *clconfd_cloud(const char *root);

/* The settings that the cluster guide of @cloud is about; from jobs only. */
json_t *clconfd_cloud_settings(const char *root, const char *cloud);

#endif
