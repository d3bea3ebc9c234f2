# promtool test rules examples/prometheus/holdfast-alerts-test.yml
rule_files: [holdfast-alerts.yml]
evaluation_interval: 1m
tests:
  - interval: 1m
    input_series:
      - {series: 'up{job="holdfast", instance="a"}', values: '1 1 0 0 0 0'}
      - {series: 'holdfast_stuck{instance="b", reason="deadlock"}', values: '0 1 1 1 1 1'}
      - {series: 'holdfast_stuck{instance="b", reason="full"}', values: '0 0 0 0 0 0'}
      - {series: 'holdfast_stuck{instance="b", reason="refuses_writes"}', values: '0 0 1 1 1 1'}
      - {series: 'holdfast_failures_total{instance="b", code="Empty"}', values: '0+60x10'}
    alert_rule_test:
      - alertname: HoldfastDown
        eval_time: 4m
        exp_alerts:
          - exp_labels: {severity: critical, job: holdfast, instance: a}
            exp_annotations: {summary: "a does not answer"}
      - alertname: HoldfastStuck
        eval_time: 4m
        exp_alerts:
          - exp_labels: {severity: warning, reason: deadlock}
            exp_annotations: {summary: "Something is stuck (deadlock): run 'holdfast top', or open the dashboard"}
      - alertname: HoldfastRefusesWrites
        eval_time: 1m
        exp_alerts: []
      - alertname: HoldfastCallsFail
        eval_time: 10m
        exp_alerts: []
  - name: a cluster
    interval: 1m
    input_series:
      # a restart, and later a loss
      - {series: 'holdfast_cluster_voters{job="holdfast", instance="a", state="missing"}', values: '0 1 0 0 1x20'}
      - {series: 'holdfast_cluster_voters{job="holdfast", instance="a", state="present"}', values: '3 2 3 3 2x20'}
      - {series: 'holdfast_cluster_lag_entries{job="holdfast", instance="a", voter="b:7880"}', values: '0+200x20'}
      - {series: 'holdfast_cluster_lag_entries{job="holdfast", instance="a", voter="c:7880"}', values: '0 900 2x20'}
      - {series: 'holdfast_heap_limit_bytes{job="holdfast", instance="a"}', values: '1000x20'}
      - {series: 'holdfast_heap_limit_bytes{job="holdfast", instance="b"}', values: '1000x20'}
      - {series: 'jvm_memory_used_bytes{job="holdfast", instance="a", area="heap", id="old"}', values: '800x20'}
      - {series: 'jvm_memory_used_bytes{job="holdfast", instance="a", area="heap", id="eden"}', values: '100x20'}
      # garbage
      - {series: 'jvm_memory_used_bytes{job="holdfast", instance="b", area="heap", id="old"}', values: '900x5 200 900x9'}
      - {series: 'holdfast_journal_disk_free_bytes{job="holdfast", instance="a"}', values: '9000x60'}
      - {series: 'holdfast_journal_disk_free_bytes{job="holdfast", instance="b"}', values: '9000-100x60'}
      - {series: 'holdfast_journal_damage_total{job="holdfast", instance="a"}', values: '0x5 1x20'}
      - {series: 'holdfast_journal_failed_snapshots{job="holdfast", instance="a"}', values: '1x3 0x20'}
      - {series: 'holdfast_journal_failed_snapshots{job="holdfast", instance="b"}', values: '1+1x20'}
    alert_rule_test:
      - alertname: HoldfastDamagedFile
        eval_time: 12m
        exp_alerts:
          - exp_labels: {severity: critical, job: holdfast, instance: a}
            exp_annotations: {summary: "a has found a damaged file: run 'holdfast top', and check its disk"}
      - alertname: HoldfastSnapshotsFail
        eval_time: 12m
        exp_alerts:
          - exp_labels: {severity: warning, job: holdfast, instance: b}
            exp_annotations: {summary: "The snapshots of b fail, so its log keeps growing: run 'holdfast top'"}
      - alertname: HoldfastVoterLost
        eval_time: 3m
        exp_alerts: []
      - alertname: HoldfastVoterLost
        eval_time: 7m
        exp_alerts:
          - exp_labels: {severity: critical, job: holdfast}
            exp_annotations: {summary: "The cluster misses 1 of its voters: run 'holdfast cluster status'"}
      - alertname: HoldfastCopyLags
        eval_time: 7m
        exp_alerts:
          - exp_labels: {severity: warning, job: holdfast, voter: "b:7880"}
            exp_annotations: {summary: "The copy at b:7880 is 1400 entries behind the leader"}
      - alertname: HoldfastHeapNearLimit
        eval_time: 12m
        exp_alerts:
          - exp_labels: {severity: warning, job: holdfast, instance: a}
            exp_annotations: {summary: "a uses 90% of the heap that objects may fill"}
      - alertname: HoldfastDiskFillsUp
        eval_time: 40m
        exp_alerts:
          - exp_labels: {severity: warning, job: holdfast, instance: b}
            exp_annotations: {summary: "The disk of b is full within a day if this goes on"}
  - interval: 1m
    input_series:
      - {series: 'holdfast_backup_age_seconds{job="stalled", instance="a"}', values: '0+60x70'}
      - {series: 'holdfast_backup_late_archives{job="stalled", instance="a"}', values: '0x3 1x70'}
      - {series: 'holdfast_backup_age_seconds{job="stalled", instance="new"}', values: 'NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN'}
      - {series: 'holdfast_backup_late_archives{job="stalled", instance="new"}', values: '0x70'}
      - {series: 'holdfast_backup_age_seconds{job="fine", instance="b"}', values: '30x70'}
      - {series: 'holdfast_backup_late_archives{job="fine", instance="b"}', values: '0x70'}
      - {series: 'holdfast_backup_age_seconds{job="fine", instance="was-away"}', values: '9000+60x70'}
      - {series: 'holdfast_backup_late_archives{job="fine", instance="was-away"}', values: '1x70'}
      - {series: 'holdfast_backup_late_archives{job="never", instance="c"}', values: '0x70'}
      - {series: 'holdfast_backup_expiry_problems{job="fine", instance="b"}', values: '0 1x10 0x60'}
      - {series: 'holdfast_backup_expiry_problems{job="locked", instance="d"}', values: '1x70'}
    alert_rule_test:
      - alertname: HoldfastBackupExpiry
        eval_time: 35m
        exp_alerts:
          - exp_labels: {severity: warning, job: locked}
            exp_annotations: {summary: "Old backups cannot be deleted, or will soon expire earlier: run 'holdfast top'"}
      - alertname: HoldfastBackupLate
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: critical, job: stalled}
            exp_annotations: {summary: "The last good backup is 10m 0s old: run 'holdfast top'"}
      - alertname: HoldfastHasNoBackup
        eval_time: 65m
        exp_alerts:
          - exp_labels: {severity: warning, job: never}
            exp_annotations: {summary: "No backup has succeeded: start 'holdfast backup run', or read its log"}

  - interval: 1m
    input_series:
      - {series: 'holdfast_tls_expiry_seconds{instance="yearly"}', values: '1728000x10'}
      - {series: 'holdfast_tls_expiring_certificates{instance="yearly"}', values: '1x10'}
      - {series: 'holdfast_tls_failed_renewals{instance="yearly"}', values: '1x10'}
      - {series: 'holdfast_tls_expiry_seconds{instance="daily"}', values: '50000x10'}
      - {series: 'holdfast_tls_expiring_certificates{instance="daily"}', values: '0x10'}
      - {series: 'holdfast_tls_failed_renewals{instance="daily"}', values: '0x9 1'}
    alert_rule_test:
      - alertname: HoldfastCertificateExpires
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: warning, instance: yearly}
            exp_annotations: {summary: "A certificate of yearly has 20d 0h 0m 0s left: 'holdfast top' names the file"}
      - alertname: HoldfastCertificateUnusable
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: warning, instance: yearly}
            exp_annotations: {summary: "yearly cannot use its changed TLS files: 'holdfast top' says why"}

  - interval: 1m
    input_series:
      - {series: 'holdfast_pauses{job="forgotten", instance="a"}', values: '1x10'}
      - {series: 'holdfast_pauses{job="brief", instance="b"}', values: '0x8 1 1'}
    alert_rule_test:
      - alertname: HoldfastPaused
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: warning, job: forgotten}
            exp_annotations: {summary: "Reminders or tasks are paused: 'holdfast top' says how to resume them"}
