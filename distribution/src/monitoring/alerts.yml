# Alert rules for Prometheus. QuorateNodeDown assumes that the scrape job is named "quorate".
groups:
  - name: quorate
    rules:
      - alert: QuorateNodeDown
        expr: up{job="quorate"} == 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} does not respond to scrapes"
          description: "Check the machine, then run 'systemctl status quorate' on it."
      - alert: QuorateNoQuorum
        expr: quorate_quorum_quorate == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} is not quorate and refuses writes"
          description: "Run 'pvecm explain' on the node."
      - alert: QuorateNoFailureTolerated
        expr: >-
          quorate_quorum_failures_tolerated == 0
          and quorate_quorum_quorate == 1
          and ignoring (type) quorate_quorum_votes{type="expected_votes"} > 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} can lose quorum with the next failure"
          description: "Run 'pvecm explain', and restore the missing votes."
      - alert: QuorateMemberMissing
        expr: quorate_node_reachable == 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.node }} is not in the ring of {{ $labels.instance }}"
          description: "Run 'quorate timeline' to see why it left."
      - alert: QuorateMembershipFlapping
        expr: increase(quorate_membership_changes_total{cause="lost"}[30m]) > 3
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has lost members repeatedly"
          description: "Run 'pvecm netcheck', and look for process pauses."
      - alert: QuorateMembershipStuck
        expr: quorate_membership_stuck == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} cannot form a ring"
          description: "Run 'ring:matrix', and check the firewall."
      - alert: QuorateWitnessDown
        expr: quorate_witness_up == 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} cannot reach the QDevice"
          description: "Check the QNetd server and the network to it."
      - alert: QuorateLinkDown
        expr: >-
          quorate_link_up == 0
          and on (job, instance, peer) label_replace(quorate_node_reachable == 1, "peer", "$1", "node", "(.*)")
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "Link {{ $labels.link }} from {{ $labels.instance }} to {{ $labels.peer }} is down"
          description: "Run 'ring:matrix', and check the cable and the switch."
      - alert: QuorateLinkLoss
        expr: quorate_link_loss_ratio > 0.01 and quorate_link_up == 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Link {{ $labels.link }} from {{ $labels.instance }} to {{ $labels.peer }} loses more than 1% of pings"
          description: "Run 'pvecm netcheck'."
      - alert: QuorateLinkSlow
        expr: quorate_link_rtt_seconds > 0.005
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "The round trip from {{ $labels.instance }} to {{ $labels.peer }} on link {{ $labels.link }} exceeds 5 ms"
          description: "Move storage and backup traffic off this network."
      - alert: QuorateAuthenticationFailures
        expr: rate(quorate_link_auth_failures_total[5m]) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} receives packets that fail authentication"
          description: "Compare authkey on all nodes."
      - alert: QuorateStoreFailed
        expr: quorate_store_failed == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} cannot store changes"
          description: "Run 'tree:status', and check the disk."
      - alert: QuorateStoreNotSynced
        expr: quorate_store_synced == 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "The replica of {{ $labels.instance }} is not synchronized"
          description: "Run 'tree:status'."
      - alert: QuorateStoreAlmostFull
        expr: quorate_store_bytes / quorate_store_bytes_limit > 0.8 or quorate_store_inodes / quorate_store_inodes_limit > 0.8
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "The cluster file system on {{ $labels.instance }} is more than 80% full"
          description: "Delete files, or raise the limits of org.quorate.clusterfs."
      - alert: QuorateSlowDisk
        expr: histogram_quantile(0.99, rate(quorate_store_fsync_seconds_bucket[5m])) > 0.5
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Commits on {{ $labels.instance }} take more than 500 ms"
          description: "Check the disk that holds config.db."
      - alert: QuorateWritesFailing
        expr: increase(quorate_store_writes_total{result="failed"}[10m]) > 5
        labels:
          severity: warning
        annotations:
          summary: "Writes on {{ $labels.instance }} time out or fail"
          description: "Run 'quorate doctor'."
      - alert: QuorateFenceDeviceFailing
        expr: quorate_fence_test_success == 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Device {{ $labels.device }} cannot fence {{ $labels.node }}"
          description: "Run 'fence:status'."
      - alert: QuorateFencingFailed
        expr: increase(quorate_fence_requests_total{result="failed"}[15m]) > 0
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} could not fence a node"
          description: "Run 'fence:status'. Services are not recovered until the node is fenced."
      - alert: QuorateServiceFailed
        expr: quorate_ha_resources{state=~"error|fence|recovery"} > 0 and ignoring (state) quorate_ha_master == 1
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "HA services are in state {{ $labels.state }}"
          description: "Run 'ha:status'."
      - alert: QuorateStartupFencingWaits
        expr: quorate_ha_cold_start_waiting == 1
        for: 10m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} starts no service until absent nodes are fenced"
          description: "Run 'ha:status'."
      - alert: QuorateProcessPaused
        expr: >-
          increase(quorate_jvm_pause_seconds_count[15m])
          - ignoring (le) increase(quorate_jvm_pause_seconds_bucket{le="0.5"}[15m]) > 0.5
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} was paused for more than 500 ms"
          description: "Check the machine for swapping and a lack of CPU."
      - alert: QuorateHealthCheckFailing
        expr: quorate_health_check_passed == 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Check {{ $labels.check }} fails on {{ $labels.instance }}"
          description: "Run 'quorate doctor'."
      - alert: QuorateMetricsMissing
        expr: quorate_metric_source_up == 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.bundle }} on {{ $labels.instance }} reports no metrics"
          description: "Read the node's log."
