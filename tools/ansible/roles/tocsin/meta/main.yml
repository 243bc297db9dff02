# SPDX-License-Identifier: GPL-2.0-or-later
galaxy_info:
  author: Tocsin
  description: Deploys a Tocsin cluster and applies its package files
  license: GPL-2.0-or-later
  min_ansible_version: "2.14"
dependencies: []
