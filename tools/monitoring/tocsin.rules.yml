# SPDX-License-Identifier: GPL-2.0-or-later
# Alert rules for Prometheus: monitoring.rst says how to use them.
#
# The nodes decide what is wrong and how bad it is: tocsin_problem (problems.rst). An alert takes
# its severity from there, and waits longer than a failover takes. A problem without a rule of its
# own raises TocsinProblem. "job" is one cluster; give each a scrape job of its own.
groups:
  - name: tocsin
    rules:
      # ---- what only Prometheus can see: it has the past, and all nodes' answers ----

      - alert: TocsinNotWatched
        expr: absent(tocsin_cmcld_up)
        for: 10m
        labels:
          severity: critical
        annotations:
          summary: "No cluster is watched: no node answers Prometheus"
          description: "On the nodes: systemctl status tocsin-cmomd-tls.socket."

      - record: tocsin_problem
        expr: |
          group by (job) (
            max by (job) (tocsin_configuration_generation)
            != min by (job) (tocsin_configuration_generation))
        labels: {problem: configuration_differs, severity: warning}

      - record: tocsin_problem
        expr: |
          group by (job, package, part) (label_replace(
            increase(tocsin_service_restarts_total[30m]) > 3, "part", "$1", "service", "(.*)"))
        labels: {problem: service_restarting, severity: warning}

      - record: tocsin_problem
        expr: |
          group by (job, package) (
            max by (job, package) (tocsin_package_scripts_checksum)
            != min by (job, package) (tocsin_package_scripts_checksum))
        labels: {problem: standby_differs, severity: warning}

      - record: tocsin_problem
        expr: |
          group by (job, part) (label_replace(
            max by (job, file) (tocsin_synced_checksum)
            != min by (job, file) (tocsin_synced_checksum), "part", "$1", "file", "(.*)"))
        labels: {problem: node_differs, severity: warning}

      # ---- the problems of nodes whose release does not list them yet ----

      - record: tocsin_problem
        expr: |
          group by (job) (max by (job) (tocsin_cmcld_up) == 0) unless on (job) tocsin_problems
        labels: {problem: cluster_unknown, severity: critical}

      - record: tocsin_problem
        expr: |
          group by (job, package) (
            max by (job, package) (tocsin_package_status{tocsin_package_status="up"}) == 0
            and max by (job, package) (tocsin_package_auto_run) == 1)
          unless on (job) tocsin_problems
        labels: {problem: package_down, severity: critical}

      - record: tocsin_problem
        expr: |
          group by (job, package) (tocsin_package_failed == 1) unless on (job) tocsin_problems
        labels: {problem: package_failed, severity: critical}

      - record: tocsin_problem
        expr: |
          group by (job, node) (tocsin_node_state{tocsin_node_state="failed"} == 1)
          unless on (job) tocsin_problems
        labels: {problem: node_failed, severity: warning}

      - record: tocsin_problem
        expr: |
          (sum by (job) (max by (job, node) (tocsin_node_state{tocsin_node_state="running"})) == 1)
          unless on (job) tocsin_problems
        labels: {problem: last_node, severity: critical}

      - record: tocsin_problem
        expr: |
          group by (job) (max by (job) (tocsin_quorum_server_up) == 0)
          unless on (job) tocsin_problems
        labels: {problem: quorum_server_down, severity: warning}

      - record: tocsin_problem
        expr: |
          group by (job, instance, node, part) (label_replace(label_replace(
            tocsin_path_up == 0, "node", "$1", "peer", "(.*)"), "part", "$1", "path", "(.*)"))
          and on (job, node) tocsin_node_state{tocsin_node_state="running"} == 1
          unless on (job, instance) tocsin_problems
        labels: {problem: path_down, severity: warning}

      - record: tocsin_problem
        expr: |
          group by (job, instance) (tocsin_safety_timer_armed == 0)
          and on (job, instance) tocsin_cluster_state{tocsin_cluster_state="up"} == 1
          unless on (job, instance) tocsin_problems
        labels: {problem: timer_not_armed, severity: critical}

      - record: tocsin_problem
        expr: |
          group by (job, instance) (tocsin_lease_margin_seconds < 0.5 * tocsin_toc_margin_seconds)
          unless on (job, instance) tocsin_problems
        labels: {problem: timer_late, severity: warning}

      - record: tocsin_problem
        expr: |
          group by (job, instance, part) (label_replace(
            tocsin_volume_group_reservation{tocsin_volume_group_reservation=~"lost|fault"} == 1,
            "part", "$1", "volume_group", "(.*)"))
          unless on (job, instance) tocsin_problems
        labels: {problem: reservation_lost, severity: critical}

      - record: tocsin_problem
        expr: |
          group by (job, instance, part) (label_replace(
            tocsin_volume_group_missing_disks > 0, "part", "$1", "volume_group", "(.*)"))
          unless on (job, instance) tocsin_problems
        labels: {problem: disks_missing, severity: warning}

      # ---- alerts ----

      # A node that is cut off knows of no member, though the others run.
      - alert: TocsinClusterDown
        expr: |
          max by (job, severity) (
            tocsin_problem{problem=~"cluster_halted|cluster_forming|cluster_unknown"})
          unless on (job) tocsin_cluster_state{tocsin_cluster_state="up"} == 1
        for: 5m
        annotations:
          summary: "No node of cluster {{ $labels.job }} is a member"
          description: "No package runs. On any node: tocsin status, then tocsin start --cluster."

      # A start or a move is only a notice, until it has lasted as long as this alert waits.
      - alert: TocsinPackageDown
        expr: |
          max by (job, package) (
            tocsin_problem{problem="package_down"}
            or tocsin_problem{problem="package_changing"}
               and on (job, package) tocsin_package_auto_run == 1)
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "Package {{ $labels.package }} should run, and does not"
          description: "cmom package {{ $labels.package }} says why."

      - alert: TocsinPackageFailed
        expr: |
          max by (job, package, severity) (
            tocsin_problem{problem=~"package_failed|package_halt_failed"})
        for: 5m
        annotations:
          summary: "Package {{ $labels.package }} has failed, and stays down"
          description: "The log of its scripts says why: cmom package {{ $labels.package }}."

      # Also after a planned move. It ends by itself, a quarter of an hour later.
      - alert: TocsinPackageMoved
        expr: |
          group by (job, package, node) (
            tocsin_package_node
            and on (job, instance) tocsin_cluster_state{tocsin_cluster_state="up"} == 1)
          and on (job, package) count by (job, package) (
            group by (job, package, node) (max_over_time(tocsin_package_node[15m]))) > 1
        labels:
          severity: info
        annotations:
          summary: "Package {{ $labels.package }} has moved to {{ $labels.node }}"
          description: "tocsin why {{ $labels.package }} says why."

      - alert: TocsinServiceKeepsFailing
        expr: |
          max by (job, package, service, severity) (label_replace(
            tocsin_problem{problem="service_restarting"}, "service", "$1", "part", "(.*)"))
        for: 5m
        annotations:
          summary: "Service {{ $labels.service }} of package {{ $labels.package }} keeps failing"
          description: "The package moves when its restarts are used up; see the service's log."

      - alert: TocsinNodeFailed
        expr: max by (job, node, severity) (tocsin_problem{problem="node_failed"})
        for: 10m
        annotations:
          summary: "Node {{ $labels.node }} has failed, and is not back"
          description: "cmcrash says why it went down; tocsin start {{ $labels.node }} brings it back."

      - alert: TocsinNoSecondNode
        expr: max by (job, severity) (tocsin_problem{problem=~"last_node|others_halted"})
        for: 10m
        annotations:
          summary: "One node of cluster {{ $labels.job }} is left: nothing takes over from it"
          description: "tocsin status names the others; tocsin start NODE brings one back."

      - alert: TocsinQuorumServerUnreachable
        expr: max by (job, severity) (tocsin_problem{problem="quorum_server_down"})
        for: 10m
        annotations:
          summary: "Cluster {{ $labels.job }} does not reach its quorum server"
          description: "With half of the nodes left the cluster could not go on."

      # This and the next two name the instance; one that is no member only repeats a member.
      - alert: TocsinPathDown
        expr: |
          max by (job, instance, peer, path, severity) (label_replace(label_replace(
            tocsin_problem{problem="path_down"},
            "peer", "$1", "node", "(.*)"), "path", "$1", "part", "(.*)"))
          and on (job, instance) tocsin_cluster_state{tocsin_cluster_state="up"} == 1
        for: 10m
        annotations:
          summary: "{{ $labels.instance }} does not hear {{ $labels.peer }} by path {{ $labels.path }}"
          description: "Another fault may cut the node off: cmom path peer={{ $labels.peer }}."

      - alert: TocsinSafetyTimerNotArmed
        expr: |
          max by (job, instance, severity) (tocsin_problem{problem="timer_not_armed"})
          and on (job, instance) tocsin_cluster_state{tocsin_cluster_state="up"} == 1
        for: 5m
        annotations:
          summary: "{{ $labels.instance }} is a member, and its safety timer is not armed"
          description: "It would not be reset when it is cut off: journalctl -t cmcld."

      - alert: TocsinLeaseMarginUsed
        expr: |
          max by (job, instance, severity) (tocsin_problem{problem="timer_late"})
          and on (job, instance) tocsin_cluster_state{tocsin_cluster_state="up"} == 1
        for: 5m
        annotations:
          summary: "The safety timer of {{ $labels.instance }} has run late by half of TOC_MARGIN"
          description: "Look for what keeps its CPUs, or raise TOC_MARGIN."

      - alert: TocsinReservationLost
        expr: |
          max by (job, instance, volume_group, severity) (label_replace(
            tocsin_problem{problem="reservation_lost"}, "volume_group", "$1", "part", "(.*)"))
        for: 5m
        annotations:
          summary: "{{ $labels.instance }} has lost the reservation of {{ $labels.volume_group }}"
          description: "Another host may write to it: cmom problem id=reservation_lost."

      - alert: TocsinDisksMissing
        expr: |
          max by (job, instance, volume_group, severity) (label_replace(
            tocsin_problem{problem="disks_missing"}, "volume_group", "$1", "part", "(.*)"))
        for: 10m
        annotations:
          summary: "{{ $labels.instance }} does not see all disks of {{ $labels.volume_group }}"
          description: "A package that needs them cannot start there."

      - alert: TocsinConfigurationsDiffer
        expr: max by (job, severity) (tocsin_problem{problem="configuration_differs"})
        for: 10m
        annotations:
          summary: "Nodes of cluster {{ $labels.job }} run with different configurations"
          description: "cmom configuration shows which; cmapplyconf installs one everywhere."

      - alert: TocsinProblem
        expr: |
          max by (job, problem, severity, node, package, part) (tocsin_problem{
            severity!="notice",
            problem!~"cluster_halted|cluster_forming|cluster_unknown|last_node|others_halted",
            problem!~"package_down|package_failed|package_halt_failed|service_restarting",
            problem!~"node_failed|quorum_server_down|path_down|timer_not_armed|timer_late",
            problem!~"reservation_lost|disks_missing|configuration_differs"})
        for: 5m
        annotations:
          summary: >-
            Cluster {{ $labels.job }} has problem {{ $labels.problem }}
            {{- with $labels.node }} on node {{ . }}{{ end }}
            {{- with $labels.package }} with package {{ . }}{{ end }}
            {{- with $labels.part }} ({{ . }}){{ end }}
          description: "cmom -v problem id={{ $labels.problem }} gives the cause and the remedy."
