# Alert rules for Prometheus. "corosync-edit verify --format prometheus" writes the metrics. The
# guide Documentation/monitoring.md shows how node_exporter collects them.
groups:
  - name: corosync
    rules:
      - alert: CorosyncDown
        expr: corosync_up == 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "corosync is not running on {{ $labels.instance }}"
          description: "On that node run: corosync-edit doctor"

      - alert: CorosyncNotQuorate
        expr: corosync_quorate == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} is not quorate"
          description: "Its services have stopped or will stop soon. Run: corosync-edit status"

      - alert: CorosyncNodeAway
        expr: corosync_node_joined == 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.node }} is offline, as seen from {{ $labels.instance }}"
          description: "Run: corosync-edit doctor {{ $labels.node }}"

      - alert: CorosyncQuorumDeviceSilent
        expr: corosync_device_votes == 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "the quorum device is not voting for {{ $labels.instance }}"
          description: "If one more node fails, the cluster can lose quorum. Run: corosync-edit qdevice show"

      - alert: CorosyncLinkDown
        expr: corosync_link_connected == 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "link {{ $labels.link }} from {{ $labels.instance }} to {{ $labels.node }} is down"

      - alert: CorosyncLinkFlaps
        expr: increase(corosync_link_down_total[30m]) > 2
        labels: { severity: warning }
        annotations:
          summary: "link {{ $labels.link }} from {{ $labels.instance }} to {{ $labels.node }} is flapping"
          description: "Run: corosync-edit doctor --since 1h"

      # Pings also get lost while the other node is off, which other rules report.
      # The lost pings fall when a pending answer arrives, which rate() would take for a reset.
      - alert: CorosyncLinkLosesPackets
        expr: delta(corosync_link_pings_lost_total[15m]) / increase(corosync_link_pings_total[15m]) > 0.01 and corosync_link_connected == 1
        for: 20m
        labels: { severity: warning }
        annotations:
          summary: "link {{ $labels.link }} from {{ $labels.instance }} to {{ $labels.node }} has packet loss"
          description: "Run: corosync-edit doctor"

      # Proxmox VE asks for less than 5 ms. Raise the limit if your nodes are far apart on purpose.
      - alert: CorosyncLinkSlow
        expr: corosync_link_latency_seconds > 0.005
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "link {{ $labels.link }} from {{ $labels.instance }} to {{ $labels.node }} has high latency"
          description: "Run: corosync-edit doctor"

      - alert: CorosyncLinkMTUShrank
        expr: corosync_link_mtu_bytes < max_over_time(corosync_link_mtu_bytes[1d])
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "link {{ $labels.link }} from {{ $labels.instance }} to {{ $labels.node }} has a lower MTU than before"
          description: "Run: corosync-edit doctor"

      - alert: CorosyncOtherFile
        expr: corosync_node_same_file == 0 or corosync_problems > 0
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "the cluster differs from corosync.conf on {{ $labels.instance }}"
          description: "Run: corosync-edit verify"

      # If nothing writes the metrics any more, their values stay the same. So this rule checks the
      # age of the file.
      - alert: CorosyncMetricsOld
        expr: time() - node_textfile_mtime_seconds{file=~".*corosync.prom"} > 900
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} has not written its corosync metrics for 15 minutes"
