#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
# No service is started or stopped.
exit 0
