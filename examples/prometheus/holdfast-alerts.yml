# Alerts for Holdfast hosts. Add the file to rule_files in prometheus.yml; docs/running.md has further advice.
groups:
  - name: holdfast
    rules:
      - alert: HoldfastDown
        expr: up{job="holdfast"} == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} does not answer"

      - alert: HoldfastRefusesWrites
        expr: max(holdfast_stuck{reason="refuses_writes"}) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "A host refuses calls that write: its disk or its memory is full, an event loop is blocked, or it lacks a class. Or a partition is stopped"

      - alert: HoldfastStuck
        expr: max by (reason) (holdfast_stuck{reason!="refuses_writes"}) > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "Something is stuck ({{ $labels.reason }}): run 'holdfast top', or open the dashboard"

      - alert: HoldfastPaused
        expr: max by (job) (holdfast_pauses) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Reminders or tasks are paused: 'holdfast top' says how to resume them"

      - alert: HoldfastDiskFillsUp
        expr: predict_linear(holdfast_journal_disk_free_bytes[6h], 86400) < 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "The disk of {{ $labels.instance }} is full within a day if this goes on"

      - alert: HoldfastSlowDisk
        expr: >-
          rate(holdfast_journal_write_seconds_sum[5m]) / rate(holdfast_journal_write_seconds_count[5m]) > 0.1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} needs {{ $value | humanizeDuration }} to store an entry of its journal"

      - alert: HoldfastDamagedFile
        expr: holdfast_journal_damaged_files > 0 or increase(holdfast_journal_damage_total[1h]) > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has found a damaged file: run 'holdfast top', and check its disk"

      - alert: HoldfastSnapshotsFail
        expr: holdfast_journal_failed_snapshots > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The snapshots of {{ $labels.instance }} fail, so its log keeps growing: run 'holdfast top'"

      # The heap in use includes garbage, so it must stay high for a while.
      - alert: HoldfastHeapNearLimit
        expr: >-
          sum by (job, instance) (jvm_memory_used_bytes{area="heap"})
          / sum by (job, instance) (holdfast_heap_limit_bytes) > 0.85
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} uses {{ $value | humanizePercentage }} of the heap that objects may fill"

      - alert: HoldfastBackupLate
        # A host that was away may have an old report, so the hosts must agree. One that has none takes no part.
        expr: >-
          min by (job) (holdfast_backup_age_seconds >= 0) and on (job)
          min by (job) (holdfast_backup_late_archives and holdfast_backup_age_seconds >= 0) > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "The last good backup is {{ $value | humanizeDuration }} old: run 'holdfast top'"

      - alert: HoldfastBackupExpiry
        expr: max by (job) (holdfast_backup_expiry_problems) > 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "Old backups cannot be deleted, or will soon expire earlier: run 'holdfast top'"

      - alert: HoldfastHasNoBackup
        expr: count by (job) (holdfast_backup_late_archives) unless count by (job) (holdfast_backup_age_seconds >= 0)
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "No backup has succeeded: start 'holdfast backup run', or read its log"

      - alert: HoldfastCertificateExpires
        expr: holdfast_tls_expiry_seconds and holdfast_tls_expiring_certificates > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "A certificate of {{ $labels.instance }} has {{ $value | humanizeDuration }} left: 'holdfast top' names the file"

      - alert: HoldfastCertificateUnusable
        expr: holdfast_tls_failed_renewals > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot use its changed TLS files: 'holdfast top' says why"

      - alert: HoldfastVoterLost
        expr: max by (job) (holdfast_cluster_voters{state="missing"}) > 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "The cluster misses {{ $value }} of its voters: run 'holdfast cluster status'"

      - alert: HoldfastCopyLags
        expr: max by (job, voter) (holdfast_cluster_lag_entries) > 100
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The copy at {{ $labels.voter }} is {{ $value }} entries behind the leader"

      - alert: HoldfastCallsFail
        expr: >-
          sum by (instance, code) (rate(holdfast_failures_total{code=~"Unavailable|Unknown|Broken"}[5m])) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Calls at {{ $labels.instance }} fail with {{ $labels.code }}"

      - alert: HoldfastRefusesClients
        expr: sum by (instance, entrance) (rate(holdfast_refusals_total[5m])) > 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} refuses requests at the {{ $labels.entrance }} listener; its log names the clients"
