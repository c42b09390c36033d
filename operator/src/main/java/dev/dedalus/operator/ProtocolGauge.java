package dev.dedalus.operator;

import dev.dedalus.admin.cutover.Timeline;
import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.crds.status.BackupStatus;
import dev.dedalus.crds.status.Condition;
import dev.dedalus.crds.status.CutoverStatus;
import dev.dedalus.crds.status.JobFailure;
import dev.dedalus.crds.status.MigrationStatus;
import dev.dedalus.crds.status.ProtocolStatus;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.crds.status.TlsSummary;
import dev.dedalus.operator.fetch.PlanSets;
import dev.dedalus.operator.fetch.StatefulSetState;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.micrometer.core.instrument.Tags;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;

/** The gauges that describe the state of one protocol; docs/reference/metrics.md lists them. */
enum ProtocolGauge {
  CONDITION(
      "condition",
      "1 for the current status and reason of each condition",
      "type",
      "status",
      "reason"),
  CREATION("creation.timestamp.seconds", "When the protocol was created, in Unix time"),
  NODES("nodes", "Logical nodes of a component in the active plan", "component"),
  NODES_DOWN(
      "nodes.down", "Logical nodes of a component that have a missing or unready pod", "component"),
  SURVIVES(
      "survives", "Logical nodes of a component that may be down at the same time", "component"),
  ROUTERS_READY("routers.ready", "Ready routers of the active plan"),
  SHARDS("shards", "Shards of the active plan"),
  PREDICTED_THROUGHPUT("predicted.throughput", "Predicted requests per second of the active plan"),
  MIGRATION_STAGE(
      "migration.stage", "1 while a live migration is in a stage, and otherwise 0", "stage"),
  MIGRATION_BLOCKED(
      "migration.blocked",
      "1 while a live migration has failed or has waited for pods for more than a minute"),
  MIGRATION_PAUSE(
      "migration.last.pause.seconds", "How long the latest live migration paused requests, or 0"),
  MIGRATION_DURATION(
      "migration.last.stage.seconds",
      "The duration of each stage of the latest live migration, or 0",
      "stage"),
  MIGRATION_RELAYED(
      "migration.last.relayed.bytes",
      "The durable state that passed through the operator in the latest live migration, or 0"),
  BACKUP_SUCCESS(
      "backup.last.success.timestamp.seconds",
      "When the last backup was stored, in Unix time, or 0"),
  BACKUP_BYTES("backup.last.success.bytes", "The size of the last stored backup"),
  BACKUP_OMITTED(
      "backup.last.success.omitted.nodes",
      "Logical nodes that the last stored backup omits, up to 20"),
  BACKUP_FAILURE(
      "backup.last.failure.timestamp.seconds", "When the last backup failed, in Unix time, or 0"),
  CERTIFICATE_EXPIRY(
      "certificate.expiry.timestamp.seconds",
      "The earliest expiry of a certificate, in Unix time. Absent without certificates");

  private final String suffix;
  private final String description;

  @SuppressWarnings("ImmutableEnumChecker") // List.of returns an immutable list.
  private final List<String> labels;

  ProtocolGauge(String suffix, String description, String... labels) {
    this.suffix = suffix;
    this.description = description;
    this.labels = List.of(labels);
  }

  String id() {
    return ProtocolMetrics.PREFIX + suffix;
  }

  String description() {
    return description;
  }

  List<String> labels() {
    return labels;
  }

  private boolean needsPods() {
    return switch (this) {
      case NODES_DOWN, ROUTERS_READY, BACKUP_SUCCESS, BACKUP_FAILURE -> true;
      default -> false;
    };
  }

  /** A gauge with the labels that it has in addition to those of its protocol. */
  record Series(ProtocolGauge gauge, Tags tags) {}

  /** Returns the series that has these values for the gauge's labels, in their order. */
  private Series series(String... values) {
    Tags tags = Tags.empty();
    for (int i = 0; i < labels.size(); i++) {
      tags = tags.and(labels.get(i), values[i]);
    }
    return new Series(this, tags);
  }

  /** Computes the current value of every series. */
  static Map<Series, Number> values(
      ProtocolResource protocol,
      ProtocolStatus status,
      Optional<PlanResource> active,
      List<StatefulSet> sets) {
    Map<Series, Number> values = new LinkedHashMap<>();
    values.put(
        CREATION.series(),
        unixTime(Optional.ofNullable(protocol.getMetadata().getCreationTimestamp())));
    for (Condition one : status.conditions()) {
      values.put(CONDITION.series(one.type(), one.status(), one.reason()), 1);
    }
    status
        .readiness()
        .ifPresent(one -> values.put(CONDITION.series(one.type(), one.status(), one.reason()), 1));
    active.ifPresent(plan -> addPods(new PlanSets(plan, sets), values));
    if (status.shards() != null) {
      values.put(SHARDS.series(), status.shards());
    }
    if (status.predictedThroughput() != null) {
      values.put(PREDICTED_THROUGHPUT.series(), status.predictedThroughput());
    }
    MigrationStatus migration = status.migration();
    for (MigrationStatus.Stage stage : MigrationStatus.Stage.values()) {
      boolean isCurrent = migration != null && migration.hasStage(stage);
      values.put(MIGRATION_STAGE.series(stage.name()), isCurrent ? 1 : 0);
    }
    values.put(MIGRATION_BLOCKED.series(), migration != null && migration.blocked() ? 1 : 0);
    addCutover(Optional.ofNullable(status.cutover()), values);
    Optional.ofNullable(status.tls())
        .map(TlsSummary::certificateExpiry)
        .map(Instant::parse)
        .ifPresent(expiry -> values.put(CERTIFICATE_EXPIRY.series(), expiry.getEpochSecond()));
    // The alert needs these series even if the spec is invalid, or no Job has ever run.
    if (protocol.getSpec().has("backup")) {
      addBackups(Objects.requireNonNullElse(status.backup(), BackupStatus.NONE), values);
    }
    // Alerts on missing pods and old backups must not fire for a protocol that a user has stopped.
    if (status
        .hibernation()
        .filter(one -> !one.reason().equals(Reason.Waking.name()))
        .isPresent()) {
      values.keySet().removeIf(series -> series.gauge().needsPods());
    }
    return values;
  }

  private static void addCutover(Optional<CutoverStatus> cutover, Map<Series, Number> values) {
    values.put(MIGRATION_PAUSE.series(), cutover.map(CutoverStatus::pauseMillis).orElse(0L) / 1e3);
    values.put(MIGRATION_RELAYED.series(), cutover.map(CutoverStatus::relayedBytes).orElse(0L));
    Map<String, Long> millis = cutover.map(CutoverStatus::stageMillis).orElse(Map.of());
    for (Timeline.Stage stage : Timeline.Stage.values()) {
      values.put(
          MIGRATION_DURATION.series(stage.name()), millis.getOrDefault(stage.name(), 0L) / 1e3);
    }
  }

  private static void addBackups(BackupStatus backup, Map<Series, Number> values) {
    Optional<BackupStatus.Success> success = Optional.ofNullable(backup.lastSuccess());
    Optional<JobFailure> failure = Optional.ofNullable(backup.lastFailure());
    values.put(BACKUP_SUCCESS.series(), unixTime(success.map(BackupStatus.Success::time)));
    values.put(BACKUP_BYTES.series(), success.map(BackupStatus.Success::bytes).orElse(0L));
    values.put(BACKUP_OMITTED.series(), success.map(last -> last.omittedNodes().size()).orElse(0));
    values.put(BACKUP_FAILURE.series(), unixTime(failure.map(JobFailure::time)));
  }

  private static long unixTime(Optional<String> time) {
    return time.map(Instant::parse).map(Instant::getEpochSecond).orElse(0L);
  }

  private static void addPods(PlanSets sets, Map<Series, Number> values) {
    for (PlanSets.Component component : sets.components()) {
      long down =
          IntStream.range(0, component.instances())
              .filter(instance ->
                  component.parts().stream()
                      .anyMatch(part -> ready(sets.of(part, instance)) < part.partitions()))
              .count();
      values.put(NODES.series(component.name()), component.instances());
      values.put(NODES_DOWN.series(component.name()), down);
      values.put(SURVIVES.series(component.name()), component.survives());
    }
    values.put(ROUTERS_READY.series(), ready(sets.routers()));
  }

  private static int ready(Optional<StatefulSet> set) {
    return set.map(found -> StatefulSetState.of(found).ready()).orElse(0);
  }
}
