# SPDX-License-Identifier: GPL-2.0-or-later
# promtool test rules tools/monitoring/tocsin.rules.test.yml
# selftests/page/run verdicts tests every problem with real metrics. Here are what takes time,
# and nodes of the releases before, which have no tocsin_problem.
rule_files:
  - tocsin.rules.yml
evaluation_interval: 1m

tests:
  # A failover: the package is down for two minutes, and nobody is woken.
  - interval: 1m
    input_series:
      - series: 'tocsin_cmcld_up{job="demo", instance="n1"}'
        values: '1x20'
      - series: 'tocsin_package_status{job="demo", instance="n1", package="web", tocsin_package_status="up"}'
        values: '1 1 0 0 1x16'
      - series: 'tocsin_package_auto_run{job="demo", instance="n1", package="web"}'
        values: '1x20'
      - series: 'tocsin_node_state{job="demo", instance="n1", node="n1", tocsin_node_state="running"}'
        values: '1x20'
      - series: 'tocsin_node_state{job="demo", instance="n1", node="n2", tocsin_node_state="running"}'
        values: '1 1 0 0 1x16'
    alert_rule_test:
      - eval_time: 4m
        alertname: TocsinPackageDown
        exp_alerts: []
      - eval_time: 15m
        alertname: TocsinPackageDown
        exp_alerts: []
      - eval_time: 15m
        alertname: TocsinNoSecondNode
        exp_alerts: []

  # It stays down, and comes back: the alert fires and clears. Halted on purpose: none.
  - interval: 1m
    input_series:
      - series: 'tocsin_package_status{job="demo", instance="n1", package="web", tocsin_package_status="up"}'
        values: '0x9 1x10'
      - series: 'tocsin_package_status{job="demo", instance="n2", package="web", tocsin_package_status="up"}'
        values: '0x19'
      - series: 'tocsin_package_auto_run{job="demo", instance="n1", package="web"}'
        values: '1x19'
      - series: 'tocsin_package_status{job="demo", instance="n1", package="old", tocsin_package_status="up"}'
        values: '0x19'
      - series: 'tocsin_package_auto_run{job="demo", instance="n1", package="old"}'
        values: '0x19'
    alert_rule_test:
      - eval_time: 8m
        alertname: TocsinPackageDown
        exp_alerts:
          - exp_labels: {severity: critical, job: demo, package: web}
            exp_annotations:
              summary: "Package web should run, and does not"
              description: "cmom package web says why."
      - eval_time: 15m
        alertname: TocsinPackageDown
        exp_alerts: []

  # One node is left; the other one has failed.
  - interval: 1m
    input_series:
      - series: 'tocsin_node_state{job="demo", instance="n1", node="n1", tocsin_node_state="running"}'
        values: '1x20'
      - series: 'tocsin_node_state{job="demo", instance="n1", node="n2", tocsin_node_state="running"}'
        values: '0x20'
      - series: 'tocsin_node_state{job="demo", instance="n1", node="n2", tocsin_node_state="failed"}'
        values: '1x20'
      # Its path is down, of course.
      - series: 'tocsin_path_up{job="demo", instance="n1", peer="n2", path="0"}'
        values: '0x20'
    alert_rule_test:
      - eval_time: 15m
        alertname: TocsinNoSecondNode
        exp_alerts:
          - exp_labels: {severity: critical, job: demo}
            exp_annotations:
              summary: "One node of cluster demo is left: nothing takes over from it"
              description: "tocsin status names the others; tocsin start NODE brings one back."
      - eval_time: 15m
        alertname: TocsinNodeFailed
        exp_alerts:
          - exp_labels: {severity: warning, job: demo, node: n2}
            exp_annotations:
              summary: "Node n2 has failed, and is not back"
              description: "cmcrash says why it went down; tocsin start n2 brings it back."
      - eval_time: 15m
        alertname: TocsinPathDown
        exp_alerts: []

  # A path to a node that runs; a safety timer that is not armed; a late one.
  - interval: 1m
    input_series:
      - series: 'tocsin_node_state{job="demo", instance="n1", node="n2", tocsin_node_state="running"}'
        values: '1x20'
      - series: 'tocsin_path_up{job="demo", instance="n1", peer="n2", path="1"}'
        values: '0x20'
      - series: 'tocsin_cluster_state{job="demo", instance="n1", tocsin_cluster_state="up"}'
        values: '1x20'
      - series: 'tocsin_safety_timer_armed{job="demo", instance="n1"}'
        values: '0x20'
      - series: 'tocsin_lease_margin_seconds{job="demo", instance="n1"}'
        values: '0.04x20'
      - series: 'tocsin_toc_margin_seconds{job="demo", instance="n1"}'
        values: '0.1x20'
    alert_rule_test:
      - eval_time: 15m
        alertname: TocsinPathDown
        exp_alerts:
          - exp_labels: {severity: warning, job: demo, instance: n1, peer: n2, path: "1"}
            exp_annotations:
              summary: "n1 does not hear n2 by path 1"
              description: "Another fault may cut the node off: cmom path peer=n2."
      - eval_time: 15m
        alertname: TocsinSafetyTimerNotArmed
        exp_alerts:
          - exp_labels: {severity: critical, job: demo, instance: n1}
            exp_annotations:
              summary: "n1 is a member, and its safety timer is not armed"
              description: "It would not be reset when it is cut off: journalctl -t cmcld."
      - eval_time: 15m
        alertname: TocsinLeaseMarginUsed
        exp_alerts:
          - exp_labels: {severity: warning, job: demo, instance: n1}
            exp_annotations:
              summary: "The safety timer of n1 has run late by half of TOC_MARGIN"
              description: "Look for what keeps its CPUs, or raise TOC_MARGIN."

  # The cluster is down; then nobody answers.
  - interval: 1m
    input_series:
      - series: 'tocsin_cmcld_up{job="demo", instance="n1"}'
        values: '0x20 _x30'
    alert_rule_test:
      - eval_time: 10m
        alertname: TocsinClusterDown
        exp_alerts:
          - exp_labels: {severity: critical, job: demo}
            exp_annotations:
              summary: "No node of cluster demo is a member"
              description: "No package runs. On any node: tocsin status, then tocsin start --cluster."
      - eval_time: 45m
        alertname: TocsinNotWatched
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: "No cluster is watched: no node answers Prometheus"
              description: "On the nodes: systemctl status tocsin-cmomd-tls.socket."

  # A start that hangs is an outage; a node that is cut off does not speak for the cluster.
  - interval: 1m
    input_series:
      - series: 'tocsin_problems{job="demo", instance="n1", severity="notice"}'
        values: '1x20'
      - series: 'tocsin_problem{job="demo", instance="n1", problem="package_changing", severity="notice", package="web"}'
        values: '1x20'
      - series: 'tocsin_package_auto_run{job="demo", instance="n1", package="web"}'
        values: '1x20'
      - series: 'tocsin_cluster_state{job="demo", instance="n1", tocsin_cluster_state="up"}'
        values: '1x20'
      - series: 'tocsin_problem{job="demo", instance="n2", problem="cluster_unknown", severity="critical"}'
        values: '1x20'
      - series: 'tocsin_problem{job="demo", instance="n1", problem="interface_down", severity="warning", node="n1", part="eth0"}'
        values: '1x20'
    alert_rule_test:
      - eval_time: 4m
        alertname: TocsinPackageDown
        exp_alerts: []
      - eval_time: 6m
        alertname: TocsinPackageDown
        exp_alerts:
          - exp_labels: {severity: critical, job: demo, package: web}
            exp_annotations:
              summary: "Package web should run, and does not"
              description: "cmom package web says why."
      - eval_time: 15m
        alertname: TocsinClusterDown
        exp_alerts: []
      - eval_time: 15m
        alertname: TocsinProblem
        exp_alerts:
          - exp_labels: {severity: warning, job: demo, problem: interface_down, node: n1, part: eth0}
            exp_annotations:
              summary: "Cluster demo has problem interface_down on node n1 (eth0)"
              description: "cmom -v problem id=interface_down gives the cause and the remedy."

  # web moves to n2 when n1 dies, and db stays where it is.
  - interval: 1m
    input_series:
      - series: 'tocsin_cluster_state{job="demo", instance="n2", tocsin_cluster_state="up"}'
        values: '1x30'
      - series: 'tocsin_package_node{job="demo", instance="n1", package="web", node="n1"}'
        values: '1x4 stale'
      - series: 'tocsin_package_node{job="demo", instance="n2", package="web", node="n1"}'
        values: '1x4 stale'
      - series: 'tocsin_package_node{job="demo", instance="n2", package="web", node="n2"}'
        values: '_x5 1x25'
      - series: 'tocsin_package_node{job="demo", instance="n2", package="db", node="n2"}'
        values: '1x30'
    alert_rule_test:
      - eval_time: 3m
        alertname: TocsinPackageMoved
        exp_alerts: []
      - eval_time: 6m
        alertname: TocsinPackageMoved
        exp_alerts:
          - exp_labels: {severity: info, job: demo, package: web, node: n2}
            exp_annotations:
              summary: "Package web has moved to n2"
              description: "tocsin why web says why."
      - eval_time: 25m
        alertname: TocsinPackageMoved
        exp_alerts: []
