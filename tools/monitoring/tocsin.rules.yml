# SPDX-License-Identifier: GPL-2.0-or-later
# Alert rules for Prometheus: monitoring.rst says how to use them.
#
# An alert is named after a state that needs a human, and waits longer than a failover takes.
# Every node tells of the whole cluster, as far as it knows: a maximum over them is what the
# best informed one says. "job" is one cluster; give each a scrape job of its own.
groups:
  - name: tocsin
    rules:
      - alert: TocsinClusterDown
        expr: max by (job) (tocsin_cmcld_up) == 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "No node of cluster {{ $labels.job }} runs cmcld"
          description: "No package runs. On any node: cmviewcl, then cmruncl."

      - alert: TocsinNotWatched
        expr: absent(tocsin_cmcld_up)
        for: 10m
        labels:
          severity: critical
        annotations:
          summary: "No cluster is watched: no node answers Prometheus"
          description: "On the nodes: systemctl status tocsin-cmomd-tls.socket."

      - alert: TocsinPackageDown
        expr: |
          max by (job, package) (tocsin_package_status{tocsin_package_status="up"}) == 0
          and max by (job, package) (tocsin_package_auto_run) == 1
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "Package {{ $labels.package }} should run, and does not"
          description: "cmom package {{ $labels.package }} says why."

      - alert: TocsinPackageFailed
        expr: max by (job, package) (tocsin_package_failed) == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Start or halt of package {{ $labels.package }} has failed"
          description: "The log of its scripts says why: cmom package {{ $labels.package }}."

      - alert: TocsinServiceKeepsFailing
        expr: max by (job, package, service) (increase(tocsin_service_restarts_total[30m])) > 3
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Service {{ $labels.service }} of package {{ $labels.package }} ends again and again"
          description: "The package moves when its restarts are used up; see the service's log."

      - alert: TocsinNodeFailed
        expr: max by (job, node) (tocsin_node_state{tocsin_node_state="failed"}) == 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Node {{ $labels.node }} has failed, and is not back"
          description: "cmcrash says why it went down; cmrunnode {{ $labels.node }} brings it back."

      - alert: TocsinNoSecondNode
        expr: |
          sum by (job) (max by (job, node) (tocsin_node_state{tocsin_node_state="running"})) == 1
        for: 10m
        labels:
          severity: critical
        annotations:
          summary: "One node of cluster {{ $labels.job }} is left: nothing takes over from it"
          description: "cmviewcl names the others; cmrunnode NODE brings one back."

      - alert: TocsinQuorumServerUnreachable
        expr: max by (job) (tocsin_quorum_server_up) == 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Cluster {{ $labels.job }} does not reach its quorum server"
          description: "With half of the nodes left the cluster could not go on."

      - alert: TocsinPathDown
        expr: |
          tocsin_path_up == 0
          and on (job, peer) label_replace(
            max by (job, node) (tocsin_node_state{tocsin_node_state="running"}) == 1,
            "peer", "$1", "node", "(.*)")
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} does not hear {{ $labels.peer }} by path {{ $labels.path }}"
          description: "Another fault may cut the node off: cmom path peer={{ $labels.peer }}."

      - alert: TocsinSafetyTimerNotArmed
        expr: |
          tocsin_safety_timer_armed == 0
          and on (instance, job) tocsin_cluster_state{tocsin_cluster_state="up"} == 1
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} is a member, and its safety timer is not armed"
          description: "It would not be reset when it is cut off: journalctl -t cmcld."

      - alert: TocsinLeaseMarginUsed
        expr: tocsin_lease_margin_seconds < 0.5 * tocsin_toc_margin_seconds
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The safety timer of {{ $labels.instance }} has run late by half of TOC_MARGIN"
          description: "Look for what keeps its CPUs (starvation.rst), or raise TOC_MARGIN."

      - alert: TocsinReservationLost
        expr: |
          max by (job, instance, volume_group) (
            tocsin_volume_group_reservation{tocsin_volume_group_reservation=~"lost|fault"}) == 1
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} has lost the reservation of {{ $labels.volume_group }}"
          description: "Somebody else may write to its disks: cmom volume_group name={{ $labels.volume_group }}."

      - alert: TocsinDisksMissing
        expr: tocsin_volume_group_missing_disks > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} does not see {{ $value }} disks of {{ $labels.volume_group }}"
          description: "A package that needs them cannot start there."

      - alert: TocsinConfigurationsDiffer
        expr: |
          max by (job) (tocsin_configuration_generation)
          != min by (job) (tocsin_configuration_generation)
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Nodes of cluster {{ $labels.job }} run with different configurations"
          description: "cmom configuration shows which; cmapplyconf installs one everywhere."
