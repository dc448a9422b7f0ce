# For 'promtool test rules'. Covers the rules that join series or compute rates; MetricsTest copies alerts.yml next to this file.
rule_files: [alerts.yml]
tests:
  - name: a lost quorum fires after a minute
    interval: 1m
    input_series:
      - {series: 'quorate_quorum_quorate{instance="a"}', values: 1 1 0x10}
    alert_rule_test:
      - {eval_time: 2m, alertname: QuorateNoQuorum}
      - eval_time: 3m
        alertname: QuorateNoQuorum
        exp_alerts:
          - exp_labels: {instance: a, severity: critical}
            exp_annotations: {summary: a is not quorate and refuses writes, description: "Run 'pvecm explain' on the node."}

  - name: only a quorate node of a cluster is warned that it tolerates no failure
    interval: 1m
    input_series:
      - {series: 'quorate_quorum_failures_tolerated{instance="degraded"}', values: 0x20}
      - {series: 'quorate_quorum_quorate{instance="degraded"}', values: 1x20}
      - {series: 'quorate_quorum_votes{instance="degraded",type="expected_votes"}', values: 3x20}
      - {series: 'quorate_quorum_failures_tolerated{instance="standalone"}', values: 0x20}
      - {series: 'quorate_quorum_quorate{instance="standalone"}', values: 1x20}
      - {series: 'quorate_quorum_votes{instance="standalone",type="expected_votes"}', values: 1x20}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="QuorateNoFailureTolerated",instance="degraded"}', value: 1}

  - name: the links to an absent node are not reported one by one
    interval: 1m
    input_series:
      - {series: 'quorate_link_up{instance="a",peer="b",link="1"}', values: 0x20}
      - {series: 'quorate_link_up{instance="a",peer="c",link="1"}', values: 0x20}
      - {series: 'quorate_link_loss_ratio{instance="a",peer="c",link="1"}', values: 1x20}
      - {series: 'quorate_node_reachable{instance="a",node="b"}', values: 1x20}
      - {series: 'quorate_node_reachable{instance="a",node="c"}', values: 0x20}
    promql_expr_test:
      - expr: count by (alertname, peer, node) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="QuorateLinkDown",peer="b"}', value: 1}
          - {labels: '{alertname="QuorateMemberMissing",node="c"}', value: 1}

  - name: only the master reports a failed service
    interval: 1m
    input_series:
      - {series: 'quorate_ha_resources{instance="a",state="error"}', values: 1x20}
      - {series: 'quorate_ha_resources{instance="a",state="started"}', values: 4x20}
      - {series: 'quorate_ha_resources{instance="b",state="error"}', values: 1x20}
      - {series: 'quorate_ha_master{instance="a"}', values: 1x20}
      - {series: 'quorate_ha_master{instance="b"}', values: 0x20}
    promql_expr_test:
      - expr: count by (alertname, instance, state) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="QuorateServiceFailed",instance="a",state="error"}', value: 1}

  - name: one long pause, one failed fencing and a slow disk fire
    interval: 1m
    input_series:
      - {series: 'quorate_jvm_pause_seconds_count{instance="a"}', values: 0+600x20}
      - {series: 'quorate_jvm_pause_seconds_bucket{instance="a",le="0.5"}', values: 0+600x9 5999+600x10}
      - {series: 'quorate_jvm_pause_seconds_count{instance="b"}', values: 0+600x20}
      - {series: 'quorate_jvm_pause_seconds_bucket{instance="b",le="0.5"}', values: 0+600x20}
      - {series: 'quorate_fence_requests_total{instance="b",result="failed"}', values: 0x9 1x10}
      - {series: 'quorate_store_fsync_seconds_bucket{instance="c",le="0.5"}', values: 0+5x20}
      - {series: 'quorate_store_fsync_seconds_bucket{instance="c",le="1.0"}', values: 0+10x20}
      - {series: 'quorate_store_fsync_seconds_bucket{instance="c",le="+Inf"}', values: 0+10x20}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 18m
        exp_samples:
          - {labels: '{alertname="QuorateProcessPaused",instance="a"}', value: 1}
          - {labels: '{alertname="QuorateFencingFailed",instance="b"}', value: 1}
          - {labels: '{alertname="QuorateSlowDisk",instance="c"}', value: 1}
