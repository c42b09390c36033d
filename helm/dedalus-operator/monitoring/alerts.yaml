# Prometheus alert rules. The chart wraps them in a PrometheusRule, and Prometheus can also load this file directly.
# They expect the target labels that the chart's PodMonitors set: see docs/operate/monitoring.md.
groups:
- name: dedalus
  rules:
  - alert: DedalusProtocolUnavailable
    expr: |
      max by (namespace, protocol) (
        (
          dedalus_operator_protocol_nodes_down > dedalus_operator_protocol_survives
          unless on (namespace, protocol) dedalus_operator_protocol_shards > 1
        )
        or dedalus_operator_protocol_condition{type="Degraded", reason=~"ShardsUnavailable|QuorumUnreachable|QuorumLost"}
        or dedalus_operator_protocol_routers_ready == 0
      )
    for: 5m
    labels: {severity: critical}
    annotations:
      summary: "{{ $labels.namespace }}/{{ $labels.protocol }} has no ready router, or more nodes down than it survives."
      runbook_url: "docs/operate/troubleshooting.md#requests-fail"

  - alert: DedalusProtocolNotReady
    # A migration and a plan that awaits approval can take long while the protocol serves requests.
    expr: |
      max by (namespace, protocol) (
        dedalus_operator_protocol_condition{type="Ready", status="False", reason!~"WaitingForApproval|Hibernated"}
      )
      unless on (namespace, protocol) dedalus_operator_protocol_migration_stage == 1
    for: 15m
    labels: {severity: warning}
    annotations:
      summary: "{{ $labels.namespace }}/{{ $labels.protocol }} is not ready."
      runbook_url: "docs/operate/troubleshooting.md#a-protocol-is-not-ready"

  - alert: DedalusRedundancyLost
    expr: |
      max by (namespace, protocol, component) (
        dedalus_operator_protocol_nodes_down >= (dedalus_operator_protocol_survives > 0)
      )
    for: 10m
    labels: {severity: warning}
    annotations:
      summary: "{{ $labels.namespace }}/{{ $labels.protocol }} may not survive another failure of {{ $labels.component }}."
      runbook_url: "docs/operate/troubleshooting.md#redundancy-is-lost"

  - alert: DedalusQuorumInOneZone
    expr: |
      max by (namespace, protocol) (
        dedalus_operator_protocol_condition{type="ZoneRedundant", reason="QuorumInOneZone"}
      )
    for: 30m
    labels: {severity: info}
    annotations:
      summary: "{{ $labels.namespace }}/{{ $labels.protocol }} would not survive the loss of a zone."
      runbook_url: "docs/operate/troubleshooting.md#one-zone-holds-a-quorum"

  - alert: DedalusDiskLost
    expr: max by (namespace, protocol, pod) (dedalus_storage_lost) == 1
    for: 1m
    labels: {severity: critical}
    annotations:
      summary: "{{ $labels.namespace }}/{{ $labels.pod }} has lost its durable state and waits for a decision."
      runbook_url: "docs/operate/troubleshooting.md#pods-are-running-but-not-ready"

  - alert: DedalusDataAtRisk
    expr: |
      max by (namespace, protocol) (
        dedalus_operator_protocol_condition{type="Degraded", reason=~"VolumeTerminating|DataLost"}
      )
    for: 2m
    labels: {severity: critical}
    annotations:
      summary: "{{ $labels.namespace }}/{{ $labels.protocol }} runs on deleted claims, or has lost data."
      runbook_url: "docs/operate/troubleshooting.md#a-protocol-is-not-ready"

  - alert: DedalusNodeStalled
    # The liveness probe restarts some stuck nodes, which resets the gauge.
    expr: max by (namespace, protocol, pod) (max_over_time(dedalus_node_stalled[2m])) == 1
    for: 3m
    labels: {severity: critical}
    annotations:
      summary: "{{ $labels.namespace }}/{{ $labels.pod }} is blocked by a log entry, or stuck in a step."
      runbook_url: "docs/operate/troubleshooting.md#a-service-is-blocked"

  - alert: DedalusQuotaNearlyExceeded
    expr: |
      max by (namespace, protocol, pod, resource) (dedalus_quota_used_bytes / (dedalus_quota_limit_bytes > 0)) > 0.8
    for: 5m
    labels: {severity: warning}
    annotations:
      summary: "{{ $labels.namespace }}/{{ $labels.pod }} uses {{ $value | humanizePercentage }} of its {{ $labels.resource }} quota."
      runbook_url: "docs/operate/troubleshooting.md#a-node-is-near-its-quota"

  - alert: DedalusQuotaExceeded
    expr: max by (namespace, protocol, pod, resource) (dedalus_quota_exceeded) == 1
    for: 1m
    labels: {severity: critical}
    annotations:
      summary: "{{ $labels.namespace }}/{{ $labels.pod }} has exceeded its {{ $labels.resource }} quota."
      runbook_url: "docs/operate/troubleshooting.md#a-node-is-near-its-quota"

  - alert: DedalusMessagesStalled
    expr: max by (namespace, protocol, channel) (dedalus_messages_stalled) == 1
    for: 1m
    labels: {severity: critical}
    annotations:
      summary: "The messages or timers of {{ $labels.channel }} in {{ $labels.namespace }}/{{ $labels.protocol }} are stalled for lack of memory."
      runbook_url: "docs/operate/troubleshooting.md#messages-or-timers-are-stuck"

  - alert: DedalusMessagesDelayed
    expr: max by (namespace, protocol) (dedalus_messages_oldest_seconds) > 60
    for: 5m
    labels: {severity: warning}
    annotations:
      summary: "Messages of {{ $labels.namespace }}/{{ $labels.protocol }} are not delivered."
      runbook_url: "docs/operate/troubleshooting.md#messages-or-timers-are-stuck"

  - alert: DedalusTimersOverdue
    expr: max by (namespace, protocol) (dedalus_timers_overdue_seconds) > 60
    for: 5m
    labels: {severity: warning}
    annotations:
      summary: "Timers of {{ $labels.namespace }}/{{ $labels.protocol }} do not fire on time."
      runbook_url: "docs/operate/troubleshooting.md#messages-or-timers-are-stuck"

  - alert: DedalusDeadLetters
    expr: max by (namespace, protocol) (dedalus_dead_letters) > 0
    for: 1m
    labels: {severity: warning}
    annotations:
      summary: "{{ $labels.namespace }}/{{ $labels.protocol }} has dead letters."
      runbook_url: "docs/operate/troubleshooting.md#messages-or-timers-are-stuck"

  - alert: DedalusSlowFsync
    expr: |
      histogram_quantile(0.99, sum by (namespace, protocol, pod, le) (rate(dedalus_wal_fsync_seconds_bucket[5m]))) > 0.25
    for: 10m
    labels: {severity: warning}
    annotations:
      summary: "The 99th percentile of the fsync latency of {{ $labels.namespace }}/{{ $labels.pod }} is {{ $value | humanizeDuration }}."
      runbook_url: "docs/operate/troubleshooting.md#fsyncs-are-slow"

  - alert: DedalusMigrationStalled
    # A migration that keeps failing does not count as blocked during each retry.
    expr: |
      max by (namespace, protocol) (max_over_time(dedalus_operator_protocol_migration_blocked[10m])) == 1
      and on (namespace, protocol) dedalus_operator_protocol_migration_stage == 1
    for: 20m
    labels: {severity: warning}
    annotations:
      summary: "The live migration of {{ $labels.namespace }}/{{ $labels.protocol }} keeps failing or waits for pods."
      runbook_url: "docs/operate/troubleshooting.md#a-migration-is-stuck"

  - alert: DedalusUpgradeNeedsAction
    expr: |
      max by (namespace, protocol, reason) (
        dedalus_operator_protocol_condition{type="UpToDate", reason=~"UpgradeHalted|UpgradeBlocked|StateInMemory|PodsTooOld"}
      )
    for: 15m
    labels: {severity: warning}
    annotations:
      summary: "{{ $labels.namespace }}/{{ $labels.protocol }} cannot follow the operator's upgrade ({{ $labels.reason }}). Its condition UpToDate names the step."
      runbook_url: "docs/operate/troubleshooting.md#an-upgrade-does-not-finish"

  - alert: DedalusBackupOld
    # The timestamp is 0 before the first backup, which is late once one has failed or the protocol is 26 hours old.
    expr: |
      max by (namespace, protocol) (
        time() - (dedalus_operator_protocol_backup_last_success_timestamp_seconds > 0) > 26 * 3600
        or dedalus_operator_protocol_backup_last_success_timestamp_seconds == 0
          and (
            dedalus_operator_protocol_backup_last_failure_timestamp_seconds > 0
            or time() - dedalus_operator_protocol_creation_timestamp_seconds > 26 * 3600
          )
      )
    for: 15m
    labels: {severity: warning}
    annotations:
      summary: "{{ $labels.namespace }}/{{ $labels.protocol }} has no backup from the last 26 hours."
      runbook_url: "docs/operate/troubleshooting.md#scheduled-backups-fail"

  - alert: DedalusCertificateExpiring
    # The pods' own metric works while the operator, which renews the certificates, is down.
    expr: |
      min by (namespace, protocol) (
        dedalus_tls_certificate_expiry_timestamp_seconds
        or dedalus_operator_protocol_certificate_expiry_timestamp_seconds
      ) - time() < 14 * 86400
    for: 15m
    labels: {severity: warning}
    annotations:
      summary: "A certificate of {{ $labels.namespace }}/{{ $labels.protocol }} expires in {{ $value | humanizeDuration }}."
      runbook_url: "docs/operate/troubleshooting.md#a-certificate-is-about-to-expire"

  - alert: DedalusTokenKeyUnknown
    # After a key rotation, rejections for up to three minutes are normal.
    expr: |
      sum by (namespace, protocol) (increase(dedalus_client_access_denied_total{cause="unknown key"}[5m])) > 0
    for: 10m
    labels: {severity: warning}
    annotations:
      summary: "{{ $labels.namespace }}/{{ $labels.protocol }} keeps rejecting tokens that are signed with an unknown key."
      runbook_url: "docs/operate/troubleshooting.md#requests-fail"

  - alert: DedalusRequestsRejected
    expr: |
      sum by (namespace, protocol) (
        rate(dedalus_router_requests_refused_total[5m])
        or rate(dedalus_router_request_errors_total{kind="quota"}[5m])
      )
      / sum by (namespace, protocol) (rate(dedalus_client_requests_total[5m])) > 0.01
    for: 10m
    labels: {severity: warning}
    annotations:
      summary: "{{ $labels.namespace }}/{{ $labels.protocol }} rejects {{ $value | humanizePercentage }} of its requests because of overload or a quota."
      runbook_url: "docs/operate/troubleshooting.md#requests-fail"

  - alert: DedalusRequestsTimingOut
    expr: |
      sum by (namespace, protocol) (rate(dedalus_router_requests_timed_out_total[5m]))
      / sum by (namespace, protocol) (rate(dedalus_client_requests_total[5m])) > 0.01
    for: 10m
    labels: {severity: warning}
    annotations:
      summary: "{{ $value | humanizePercentage }} of the requests to {{ $labels.namespace }}/{{ $labels.protocol }} time out."
      runbook_url: "docs/operate/troubleshooting.md#requests-fail"

  - alert: DedalusGoalNotMet
    expr: |
      max by (namespace, protocol) (
        dedalus_operator_protocol_condition{type="GoalMet", status="False"}
      )
    for: 15m
    labels: {severity: warning}
    annotations:
      summary: "{{ $labels.namespace }}/{{ $labels.protocol }} is saturated below its goal."
      runbook_url: "docs/operate/troubleshooting.md#a-goal-is-not-met"

  - alert: DedalusScrapeFailing
    expr: max by (namespace, protocol) (up{protocol!="", role=~"node|router"}) == 0
    for: 15m
    labels: {severity: warning}
    annotations:
      summary: "Prometheus cannot scrape any pod of {{ $labels.namespace }}/{{ $labels.protocol }}."
      runbook_url: "docs/operate/troubleshooting.md#prometheus-cannot-scrape-the-pods"

  - alert: DedalusScrapeTargetsMissing
    expr: |
      max by (namespace, protocol) (dedalus_operator_protocol_routers_ready) > 0
      unless on (namespace, protocol) up{role=~"node|router"}
    for: 15m
    labels: {severity: warning}
    annotations:
      summary: "Prometheus has no target for {{ $labels.namespace }}/{{ $labels.protocol }}, so the alerts about its pods cannot fire."
      runbook_url: "docs/operate/troubleshooting.md#prometheus-cannot-scrape-the-pods"

  - alert: DedalusReconcileFailing
    expr: |
      max by (namespace, protocol) (
        increase(dedalus_operator_protocol_reconcile_failures_total[5m]) > 0
        or dedalus_operator_protocol_reconcile_running_seconds > 60
      )
    for: 15m
    labels: {severity: warning}
    annotations:
      summary: "The operator's reconciles of {{ $labels.namespace }}/{{ $labels.protocol }} fail or hang."
      runbook_url: "docs/operate/troubleshooting.md#a-protocol-is-not-ready"

  - alert: DedalusOperatorAbsent
    expr: absent(dedalus_operator_reconcile_oldest_seconds)
    for: 10m
    labels: {severity: critical}
    annotations:
      summary: "Prometheus has no metrics of the operator, so the alerts about the status of protocols cannot fire."
      runbook_url: "docs/operate/troubleshooting.md#the-operator-does-not-start"
