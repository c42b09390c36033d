# Unit tests of the chart's alert rules, for promtool. MonitoringIT renders the rules into rules.yaml.
# The protocol "bad" has the problem, and the others come close to it.
rule_files: [rules.yaml]
tests:
- name: nodes are down
  interval: 1m
  input_series:
  - {series: 'dedalus_operator_protocol_nodes_down{namespace="shop", protocol="bad", component="acceptor"}', values: 2+0x60}
  - {series: 'dedalus_operator_protocol_survives{namespace="shop", protocol="bad", component="acceptor"}', values: 1+0x60}
  - {series: 'dedalus_operator_protocol_shards{namespace="shop", protocol="bad"}', values: 1+0x60}
  - {series: 'dedalus_operator_protocol_nodes_down{namespace="shop", protocol="one-down", component="acceptor"}', values: 1+0x60}
  - {series: 'dedalus_operator_protocol_survives{namespace="shop", protocol="one-down", component="acceptor"}', values: 1+0x60}
  - {series: 'dedalus_operator_protocol_shards{namespace="shop", protocol="one-down"}', values: 1+0x60}
  - {series: 'dedalus_operator_protocol_nodes_down{namespace="shop", protocol="spare", component="acceptor"}', values: 1+0x60}
  - {series: 'dedalus_operator_protocol_survives{namespace="shop", protocol="spare", component="acceptor"}', values: 2+0x60}
  - {series: 'dedalus_operator_protocol_shards{namespace="shop", protocol="spare"}', values: 1+0x60}
  - {series: 'dedalus_operator_protocol_nodes_down{namespace="shop", protocol="single", component="acceptor"}', values: 0+0x60}
  - {series: 'dedalus_operator_protocol_survives{namespace="shop", protocol="single", component="acceptor"}', values: 0+0x60}
  - {series: 'dedalus_operator_protocol_shards{namespace="shop", protocol="single"}', values: 1+0x60}
  - {series: 'dedalus_operator_protocol_nodes_down{namespace="shop", protocol="sharded", component="acceptor"}', values: 2+0x60}
  - {series: 'dedalus_operator_protocol_survives{namespace="shop", protocol="sharded", component="acceptor"}', values: 1+0x60}
  - {series: 'dedalus_operator_protocol_shards{namespace="shop", protocol="sharded"}', values: 4+0x60}
  promql_expr_test:
  - eval_time: 4m
    expr: count by (protocol) (ALERTS{alertname="DedalusProtocolUnavailable", alertstate="firing"})
    exp_samples: []
  - eval_time: 6m
    expr: count by (protocol) (ALERTS{alertname="DedalusProtocolUnavailable", alertstate="firing"})
    exp_samples: [{labels: '{protocol="bad"}', value: 1}]
  - eval_time: 9m
    expr: count by (protocol) (ALERTS{alertname="DedalusRedundancyLost", alertstate="firing"})
    exp_samples: []
  - eval_time: 11m
    expr: count by (protocol) (ALERTS{alertname="DedalusRedundancyLost", alertstate="firing"})
    exp_samples: [{labels: '{protocol="bad"}', value: 1}, {labels: '{protocol="one-down"}', value: 1}, {labels: '{protocol="sharded"}', value: 1}]

- name: routers or shards are down
  interval: 1m
  input_series:
  - {series: 'dedalus_operator_protocol_routers_ready{namespace="shop", protocol="bad"}', values: 0+0x60}
  - {series: 'dedalus_operator_protocol_routers_ready{namespace="shop", protocol="good"}', values: 1+0x60}
  - {series: 'dedalus_operator_protocol_condition{namespace="shop", protocol="sharded", type="Degraded", status="True", reason="ShardsUnavailable"}', values: 1+0x60}
  promql_expr_test:
  - eval_time: 6m
    expr: count by (protocol) (ALERTS{alertname="DedalusProtocolUnavailable", alertstate="firing"})
    exp_samples: [{labels: '{protocol="bad"}', value: 1}, {labels: '{protocol="sharded"}', value: 1}]

- name: all pods are ready, but their claims are deleted or they are cut apart
  interval: 1m
  input_series:
  - {series: 'dedalus_operator_protocol_condition{namespace="shop", protocol="bad", type="Degraded", status="True", reason="VolumeTerminating"}', values: 1+0x60}
  - {series: 'dedalus_operator_protocol_condition{namespace="shop", protocol="cut", type="Degraded", status="True", reason="QuorumUnreachable"}', values: 1+0x60}
  promql_expr_test:
  - eval_time: 3m
    expr: count by (protocol) (ALERTS{alertname="DedalusDataAtRisk", alertstate="firing"})
    exp_samples: [{labels: '{protocol="bad"}', value: 1}]
  - eval_time: 6m
    expr: count by (protocol) (ALERTS{alertname="DedalusProtocolUnavailable", alertstate="firing"})
    exp_samples: [{labels: '{protocol="cut"}', value: 1}]

- name: not ready, for changing reasons
  interval: 1m
  input_series:
  - {series: 'dedalus_operator_protocol_condition{namespace="shop", protocol="bad", type="Ready", status="False", reason="Applying"}', values: 1+0x7 stale}
  - {series: 'dedalus_operator_protocol_condition{namespace="shop", protocol="bad", type="Ready", status="False", reason="PodsNotReady"}', values: _x8 1+0x20}
  - {series: 'dedalus_operator_protocol_migration_stage{namespace="shop", protocol="bad", stage="Copying"}', values: 0+0x60}
  - {series: 'dedalus_operator_protocol_condition{namespace="shop", protocol="good", type="Ready", status="True", reason="AllReady"}', values: 1+0x60}
  - {series: 'dedalus_operator_protocol_condition{namespace="shop", protocol="unapproved", type="Ready", status="False", reason="WaitingForApproval"}', values: 1+0x60}
  - {series: 'dedalus_operator_protocol_condition{namespace="shop", protocol="hibernated", type="Ready", status="False", reason="Hibernated"}', values: 1+0x60}
  - {series: 'dedalus_operator_protocol_condition{namespace="shop", protocol="migrating", type="Ready", status="False", reason="Moving"}', values: 1+0x60}
  - {series: 'dedalus_operator_protocol_migration_stage{namespace="shop", protocol="migrating", stage="Copying"}', values: 1+0x60}
  promql_expr_test:
  - eval_time: 14m
    expr: count by (protocol) (ALERTS{alertname="DedalusProtocolNotReady", alertstate="firing"})
    exp_samples: []
  - eval_time: 16m
    expr: count by (protocol) (ALERTS{alertname="DedalusProtocolNotReady", alertstate="firing"})
    exp_samples: [{labels: '{protocol="bad"}', value: 1}]

- name: zones
  interval: 1m
  input_series:
  - {series: 'dedalus_operator_protocol_condition{namespace="shop", protocol="bad", type="ZoneRedundant", status="False", reason="QuorumInOneZone"}', values: 1+0x60}
  - {series: 'dedalus_operator_protocol_condition{namespace="shop", protocol="single", type="ZoneRedundant", status="False", reason="NoRedundancy"}', values: 1+0x60}
  promql_expr_test:
  - eval_time: 31m
    expr: count by (protocol) (ALERTS{alertname="DedalusQuorumInOneZone", alertstate="firing"})
    exp_samples: [{labels: '{protocol="bad"}', value: 1}]

- name: goal
  interval: 1m
  input_series:
  - {series: 'dedalus_operator_protocol_condition{namespace="shop", protocol="bad", type="GoalMet", status="False", reason="HotKey"}', values: 1+0x60}
  - {series: 'dedalus_operator_protocol_condition{namespace="shop", protocol="idle", type="GoalMet", status="Unknown", reason="LoadTooLow"}', values: 1+0x60}
  promql_expr_test:
  - eval_time: 16m
    expr: count by (protocol) (ALERTS{alertname="DedalusGoalNotMet", alertstate="firing"})
    exp_samples: [{labels: '{protocol="bad"}', value: 1}]

- name: lost disk
  interval: 1m
  input_series:
  - {series: 'dedalus_storage_lost{namespace="shop", protocol="bad"}', values: 1+0x60}
  - {series: 'dedalus_storage_lost{namespace="shop", protocol="good"}', values: 0+0x60}
  promql_expr_test:
  - eval_time: 2m
    expr: count by (protocol) (ALERTS{alertname="DedalusDiskLost", alertstate="firing"})
    exp_samples: [{labels: '{protocol="bad"}', value: 1}]

- name: stalled
  interval: 1m
  input_series:
  - {series: 'dedalus_node_stalled{namespace="shop", protocol="bad"}', values: 1+0x60}
  - {series: 'dedalus_node_stalled{namespace="shop", protocol="good"}', values: 0 1 0+0x60}
  promql_expr_test:
  - eval_time: 4m
    expr: count by (protocol) (ALERTS{alertname="DedalusNodeStalled", alertstate="firing"})
    exp_samples: [{labels: '{protocol="bad"}', value: 1}]

- name: quota
  interval: 1m
  input_series:
  - {series: 'dedalus_quota_used_bytes{namespace="shop", protocol="bad", resource="disk"}', values: 81+0x60}
  - {series: 'dedalus_quota_limit_bytes{namespace="shop", protocol="bad", resource="disk"}', values: 100+0x60}
  - {series: 'dedalus_quota_exceeded{namespace="shop", protocol="bad", resource="disk"}', values: 0+0x60}
  - {series: 'dedalus_quota_used_bytes{namespace="shop", protocol="full", resource="memory"}', values: 100+0x60}
  - {series: 'dedalus_quota_limit_bytes{namespace="shop", protocol="full", resource="memory"}', values: 100+0x60}
  - {series: 'dedalus_quota_exceeded{namespace="shop", protocol="full", resource="memory"}', values: 1+0x60}
  - {series: 'dedalus_quota_used_bytes{namespace="shop", protocol="good", resource="disk"}', values: 79+0x60}
  - {series: 'dedalus_quota_limit_bytes{namespace="shop", protocol="good", resource="disk"}', values: 100+0x60}
  - {series: 'dedalus_quota_exceeded{namespace="shop", protocol="good", resource="disk"}', values: 0+0x60}
  - {series: 'dedalus_quota_used_bytes{namespace="shop", protocol="starting", resource="disk"}', values: 1+0x60}
  - {series: 'dedalus_quota_limit_bytes{namespace="shop", protocol="starting", resource="disk"}', values: 0+0x60}
  - {series: 'dedalus_quota_exceeded{namespace="shop", protocol="starting", resource="disk"}', values: 0+0x60}
  promql_expr_test:
  - eval_time: 6m
    expr: count by (protocol) (ALERTS{alertname="DedalusQuotaNearlyExceeded", alertstate="firing"})
    exp_samples: [{labels: '{protocol="bad"}', value: 1}, {labels: '{protocol="full"}', value: 1}]
  - eval_time: 6m
    expr: count by (protocol) (ALERTS{alertname="DedalusQuotaExceeded", alertstate="firing"})
    exp_samples: [{labels: '{protocol="full"}', value: 1}]

- name: fsync
  interval: 1m
  input_series:
  - {series: 'dedalus_wal_fsync_seconds_bucket{namespace="shop", protocol="bad", le="0.016384"}', values: 0+950x60}
  - {series: 'dedalus_wal_fsync_seconds_bucket{namespace="shop", protocol="bad", le="0.393216"}', values: 0+950x60}
  - {series: 'dedalus_wal_fsync_seconds_bucket{namespace="shop", protocol="bad", le="0.524288"}', values: 0+1000x60}
  - {series: 'dedalus_wal_fsync_seconds_bucket{namespace="shop", protocol="bad", le="+Inf"}', values: 0+1000x60}
  - {series: 'dedalus_wal_fsync_seconds_bucket{namespace="shop", protocol="good", le="0.016384"}', values: 0+995x60}
  - {series: 'dedalus_wal_fsync_seconds_bucket{namespace="shop", protocol="good", le="0.393216"}', values: 0+995x60}
  - {series: 'dedalus_wal_fsync_seconds_bucket{namespace="shop", protocol="good", le="0.524288"}', values: 0+1000x60}
  - {series: 'dedalus_wal_fsync_seconds_bucket{namespace="shop", protocol="good", le="+Inf"}', values: 0+1000x60}
  - {series: 'dedalus_wal_fsync_seconds_bucket{namespace="shop", protocol="idle", le="0.016384"}', values: 0+0x60}
  - {series: 'dedalus_wal_fsync_seconds_bucket{namespace="shop", protocol="idle", le="0.393216"}', values: 0+0x60}
  - {series: 'dedalus_wal_fsync_seconds_bucket{namespace="shop", protocol="idle", le="0.524288"}', values: 0+0x60}
  - {series: 'dedalus_wal_fsync_seconds_bucket{namespace="shop", protocol="idle", le="+Inf"}', values: 0+0x60}
  promql_expr_test:
  - eval_time: 15m
    expr: count by (protocol) (ALERTS{alertname="DedalusSlowFsync", alertstate="firing"})
    exp_samples: [{labels: '{protocol="bad"}', value: 1}]

- name: messages and timers
  interval: 1m
  input_series:
  - {series: 'dedalus_messages_oldest_seconds{namespace="shop", protocol="bad", shard="1"}', values: 61+0x20}
  - {series: 'dedalus_messages_oldest_seconds{namespace="shop", protocol="good", shard="1"}', values: 60+0x20}
  - {series: 'dedalus_timers_overdue_seconds{namespace="shop", protocol="bad", shard="1"}', values: 61+0x20}
  - {series: 'dedalus_timers_overdue_seconds{namespace="shop", protocol="good", shard="1"}', values: 60+0x20}
  - {series: 'dedalus_dead_letters{namespace="shop", protocol="bad", shard="1"}', values: 1+0x20}
  - {series: 'dedalus_dead_letters{namespace="shop", protocol="good", shard="1"}', values: 0+0x20}
  promql_expr_test:
  - eval_time: 10m
    expr: count by (protocol) (ALERTS{alertname="DedalusMessagesDelayed", alertstate="firing"})
    exp_samples: [{labels: '{protocol="bad"}', value: 1}]
  - eval_time: 10m
    expr: count by (protocol) (ALERTS{alertname="DedalusTimersOverdue", alertstate="firing"})
    exp_samples: [{labels: '{protocol="bad"}', value: 1}]
  - eval_time: 10m
    expr: count by (protocol) (ALERTS{alertname="DedalusDeadLetters", alertstate="firing"})
    exp_samples: [{labels: '{protocol="bad"}', value: 1}]

- name: stalled messages
  interval: 1m
  input_series:
  - {series: 'dedalus_messages_stalled{namespace="shop", protocol="bad", pod="bad-router-0", channel="tell"}', values: 1+0x20}
  - {series: 'dedalus_messages_stalled{namespace="shop", protocol="bad", pod="bad-router-1", channel="tell"}', values: 1+0x20}
  - {series: 'dedalus_messages_stalled{namespace="shop", protocol="bad", pod="bad-router-2", channel="tell"}', values: 0+0x20}
  - {series: 'dedalus_messages_stalled{namespace="shop", protocol="bad", pod="bad-router-0", channel="credit"}', values: 0+0x20}
  - {series: 'dedalus_messages_stalled{namespace="shop", protocol="brief", pod="brief-router-0", channel="tell"}', values: 0+0x9 1 0+0x9}
  promql_expr_test:
  - eval_time: 10m
    expr: count by (protocol, channel) (ALERTS{alertname="DedalusMessagesStalled", alertstate="firing"})
    exp_samples: [{labels: '{protocol="bad", channel="tell"}', value: 1}]

- name: migration
  interval: 1m
  input_series:
  - {series: 'dedalus_operator_protocol_migration_blocked{namespace="shop", protocol="bad"}', values: 1 0 0 0 0 0 1 0 0 0 0 0 1 0 0 0 0 0 1 0 0 0}
  - {series: 'dedalus_operator_protocol_migration_stage{namespace="shop", protocol="bad", stage="Copying"}', values: 1+0x60}
  - {series: 'dedalus_operator_protocol_migration_blocked{namespace="shop", protocol="recovered"}', values: 1 1 1 0+0x30}
  - {series: 'dedalus_operator_protocol_migration_stage{namespace="shop", protocol="recovered", stage="Copying"}', values: 1+0x60}
  - {series: 'dedalus_operator_protocol_migration_blocked{namespace="shop", protocol="finished"}', values: 1+0x18 0+0x30}
  - {series: 'dedalus_operator_protocol_migration_stage{namespace="shop", protocol="finished", stage="Copying"}', values: 1+0x18 0+0x30}
  promql_expr_test:
  - eval_time: 21m
    expr: count by (protocol) (ALERTS{alertname="DedalusMigrationStalled", alertstate="firing"})
    exp_samples: [{labels: '{protocol="bad"}', value: 1}]

- name: certificates that expire after 13 and 30 days
  interval: 1m
  input_series:
  - {series: 'dedalus_tls_certificate_expiry_timestamp_seconds{namespace="shop", protocol="bad", port="peer"}', values: 1123200+0x60}
  - {series: 'dedalus_operator_protocol_certificate_expiry_timestamp_seconds{namespace="shop", protocol="bad"}', values: 2592000+0x60}
  - {series: 'dedalus_operator_protocol_certificate_expiry_timestamp_seconds{namespace="shop", protocol="stored"}', values: 1123200+0x60}
  - {series: 'dedalus_tls_certificate_expiry_timestamp_seconds{namespace="shop", protocol="good", port="peer"}', values: 2592000+0x60}
  promql_expr_test:
  - eval_time: 16m
    expr: count by (protocol) (ALERTS{alertname="DedalusCertificateExpiring", alertstate="firing"})
    exp_samples: [{labels: '{protocol="bad"}', value: 1}, {labels: '{protocol="stored"}', value: 1}]

- name: requests
  interval: 1m
  input_series:
  - {series: 'dedalus_client_requests_total{namespace="shop", protocol="bad", kind="http"}', values: 0+1000x60}
  - {series: 'dedalus_router_requests_refused_total{namespace="shop", protocol="bad"}', values: 0+6x60}
  - {series: 'dedalus_router_request_errors_total{namespace="shop", protocol="bad", kind="quota"}', values: 0+6x60}
  - {series: 'dedalus_router_requests_timed_out_total{namespace="shop", protocol="bad"}', values: 0+0x60}
  - {series: 'dedalus_client_requests_total{namespace="shop", protocol="good", kind="http"}', values: 0+1000x60}
  - {series: 'dedalus_router_requests_refused_total{namespace="shop", protocol="good"}', values: 0+5x60}
  - {series: 'dedalus_router_request_errors_total{namespace="shop", protocol="good", kind="invalid"}', values: 0+500x60}
  - {series: 'dedalus_router_requests_timed_out_total{namespace="shop", protocol="good"}', values: 0+5x60}
  - {series: 'dedalus_client_requests_total{namespace="shop", protocol="slow", kind="http"}', values: 0+1000x60}
  - {series: 'dedalus_router_requests_refused_total{namespace="shop", protocol="slow"}', values: 0+0x60}
  - {series: 'dedalus_router_request_errors_total{namespace="shop", protocol="slow", kind="quota"}', values: 0+0x60}
  - {series: 'dedalus_router_requests_timed_out_total{namespace="shop", protocol="slow"}', values: 0+20x60}
  promql_expr_test:
  - eval_time: 15m
    expr: count by (protocol) (ALERTS{alertname="DedalusRequestsRejected", alertstate="firing"})
    exp_samples: [{labels: '{protocol="bad"}', value: 1}]
  - eval_time: 15m
    expr: count by (protocol) (ALERTS{alertname="DedalusRequestsTimingOut", alertstate="firing"})
    exp_samples: [{labels: '{protocol="slow"}', value: 1}]

- name: backups
  interval: 1m
  input_series:
  - {series: 'dedalus_operator_protocol_backup_last_success_timestamp_seconds{protocol="bad"}', values: 1+0x1700}
  - {series: 'dedalus_operator_protocol_backup_last_success_timestamp_seconds{protocol="good"}', values: 86400+0x1700}
  - {series: 'dedalus_operator_protocol_backup_last_success_timestamp_seconds{protocol="new"}', values: 0+0x1700}
  - {series: 'dedalus_operator_protocol_creation_timestamp_seconds{protocol="new"}', values: 86400+0x1700}
  - {series: 'dedalus_operator_protocol_backup_last_success_timestamp_seconds{protocol="never"}', values: 0+0x1700}
  - {series: 'dedalus_operator_protocol_creation_timestamp_seconds{protocol="never"}', values: 1+0x1700}
  - {series: 'dedalus_operator_protocol_backup_last_success_timestamp_seconds{protocol="refused"}', values: 0+0x1700}
  - {series: 'dedalus_operator_protocol_backup_last_failure_timestamp_seconds{protocol="refused"}', values: 86400+0x1700}
  - {series: 'dedalus_operator_protocol_creation_timestamp_seconds{protocol="refused"}', values: 86400+0x1700}
  - {series: 'dedalus_operator_protocol_creation_timestamp_seconds{protocol="unscheduled"}', values: 1+0x1700}
  promql_expr_test:
  - eval_time: 27h
    expr: count by (protocol) (ALERTS{alertname="DedalusBackupOld", alertstate="firing"})
    exp_samples:
    - {labels: '{protocol="bad"}', value: 1}
    - {labels: '{protocol="never"}', value: 1}
    - {labels: '{protocol="refused"}', value: 1}

- name: unknown token keys
  interval: 1m
  input_series:
  - {series: 'dedalus_client_access_denied_total{protocol="bad", cause="unknown key"}', values: 0+5x60}
  - {series: 'dedalus_client_access_denied_total{protocol="rotated", cause="unknown key"}', values: 0+5x3 15+0x56}
  - {series: 'dedalus_client_access_denied_total{protocol="strict", cause="forbidden"}', values: 0+5x60}
  promql_expr_test:
  - eval_time: 11m
    expr: count by (protocol) (ALERTS{alertname="DedalusTokenKeyUnknown", alertstate="firing"})
    exp_samples: [{labels: '{protocol="bad"}', value: 1}]

- name: scrapes
  interval: 1m
  input_series:
  - {series: 'up{namespace="shop", protocol="bad", role="node"}', values: 0+0x60}
  - {series: 'up{namespace="shop", protocol="good", role="node"}', values: 0+0x60}
  - {series: 'up{namespace="shop", protocol="good", role="router"}', values: 1+0x60}
  - {series: 'up{namespace="shop", protocol="https", job="another"}', values: 0+0x60}
  promql_expr_test:
  - eval_time: 16m
    expr: count by (protocol) (ALERTS{alertname="DedalusScrapeFailing", alertstate="firing"})
    exp_samples: [{labels: '{protocol="bad"}', value: 1}]

- name: missing targets
  interval: 1m
  input_series:
  - {series: 'dedalus_operator_protocol_routers_ready{namespace="shop", protocol="bad"}', values: 2+0x60}
  - {series: 'up{namespace="another", protocol="bad", role="node"}', values: 1+0x60}
  - {series: 'dedalus_operator_protocol_routers_ready{namespace="shop", protocol="good"}', values: 2+0x60}
  - {series: 'up{namespace="shop", protocol="good", role="node"}', values: 0+0x60}
  - {series: 'dedalus_operator_protocol_routers_ready{namespace="shop", protocol="no-pods"}', values: 0+0x60}
  promql_expr_test:
  - eval_time: 16m
    expr: count by (protocol) (ALERTS{alertname="DedalusScrapeTargetsMissing", alertstate="firing"})
    exp_samples: [{labels: '{protocol="bad"}', value: 1}]

- name: reconciles
  interval: 1m
  input_series:
  - {series: 'dedalus_operator_protocol_reconcile_failures_total{namespace="shop", protocol="bad"}', values: 0+1x60}
  - {series: 'dedalus_operator_protocol_reconcile_failures_total{namespace="shop", protocol="good"}', values: 0 1+0x60}
  - {series: 'dedalus_operator_protocol_reconcile_running_seconds{namespace="shop", protocol="hanging"}', values: 0+60x60}
  promql_expr_test:
  - eval_time: 20m
    expr: count by (protocol) (ALERTS{alertname="DedalusReconcileFailing", alertstate="firing"})
    exp_samples: [{labels: '{protocol="bad"}', value: 1}, {labels: '{protocol="hanging"}', value: 1}]

- name: the operator disappears
  interval: 1m
  input_series:
  - {series: dedalus_operator_reconcile_oldest_seconds, values: 0+0x14 stale}
  alert_rule_test:
  - {eval_time: 24m, alertname: DedalusOperatorAbsent}
  - eval_time: 26m
    alertname: DedalusOperatorAbsent
    exp_alerts:
    - exp_labels: {severity: critical}
      exp_annotations:
        summary: Prometheus has no metrics of the operator, so the alerts about the status of protocols cannot fire.
        runbook_url: docs/operate/troubleshooting.md#the-operator-does-not-start

- name: a summary names the pod and the value
  interval: 1m
  input_series:
  - {series: 'dedalus_quota_used_bytes{namespace="shop", protocol="kv", pod="kv-replica-0-0", resource="disk"}', values: 90+0x9}
  - {series: 'dedalus_quota_limit_bytes{namespace="shop", protocol="kv", pod="kv-replica-0-0", resource="disk"}', values: 100+0x9}
  alert_rule_test:
  - eval_time: 6m
    alertname: DedalusQuotaNearlyExceeded
    exp_alerts:
    - exp_labels: {severity: warning, namespace: shop, protocol: kv, pod: kv-replica-0-0, resource: disk}
      exp_annotations:
        summary: shop/kv-replica-0-0 uses 90% of its disk quota.
        runbook_url: docs/operate/troubleshooting.md#a-node-is-near-its-quota

- name: an upgrade needs a user
  interval: 1m
  input_series:
  - {series: 'dedalus_operator_protocol_condition{namespace="shop", protocol="bad", type="UpToDate", status="False", reason="StateInMemory"}', values: 1+0x60}
  - {series: 'dedalus_operator_protocol_condition{namespace="shop", protocol="queued", type="UpToDate", status="False", reason="UpgradeQueued"}', values: 1+0x60}
  promql_expr_test:
  - eval_time: 14m
    expr: count by (protocol) (ALERTS{alertname="DedalusUpgradeNeedsAction", alertstate="firing"})
    exp_samples: []
  - eval_time: 16m
    expr: count by (protocol) (ALERTS{alertname="DedalusUpgradeNeedsAction", alertstate="firing"})
    exp_samples: [{labels: '{protocol="bad"}', value: 1}]
