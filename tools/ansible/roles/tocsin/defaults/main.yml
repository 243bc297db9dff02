# SPDX-License-Identifier: GPL-2.0-or-later
# These matter only for a new cluster.  There is none for a lock LUN: deploy such a cluster
# with tocsin deploy -L before the first run.
tocsin_cluster_name: ""
tocsin_quorum_server: ""
# This node's fence agent, and a file on the first host with its parameters.  tocsin_files can
# copy that file there, with mode 0600, but --diff would show its content.
tocsin_fence_agent: ""
tocsin_fence_file: ""
# How the networks are probed: none, local or full.
tocsin_probing: local
# Who logs in instead of root.  That user's sudo must need no password.
tocsin_sudo_user: ""

# A template of the cluster file, to change a deployed cluster.  Start from what tocsin save
# writes.  Without it the cluster stays as it is.
tocsin_cluster_file: ""
# Files to copy to all nodes, each with src and dest, and optionally mode (0755), owner and
# group (root).  While --check has not copied them, errors of the nodes do not fail the run.
tocsin_files: []
# Templates of package files.  All files are applied in one change, on all nodes or on none.
tocsin_packages: []
