package dev.dedalus.operator.migrate;

import dev.dedalus.admin.cutover.Timeline;
import dev.dedalus.crds.status.MigrationStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;

/** Adds up the stages of a migration in its status, so that they survive an operator's restart. */
public final class StageTimes {
  private StageTimes() {}

  /** Returns the times of the stages once the current one has ended without a commit. */
  static Map<String, Long> after(MigrationStatus status, Instant end) {
    return plus(status, stage(status), end);
  }

  /** Returns the timeline until now, which continues on the monotonic clock. */
  public static Timeline timeline(MigrationStatus status, Instant now) {
    Map<String, Long> millis = plus(status, stage(status), now);
    Timeline timeline = new Timeline(System::nanoTime);
    for (Timeline.Stage stage : Timeline.Stage.values()) {
      Long time = millis.get(stage.name());
      if (time != null) {
        timeline.add(stage, Duration.ofMillis(time));
      }
    }
    return timeline;
  }

  private static Map<String, Long> plus(MigrationStatus status, Timeline.Stage stage, Instant end) {
    Map<String, Long> millis = new TreeMap<>(status.stageMillis());
    long lasted = Duration.between(Instant.parse(status.since()), end).toMillis();
    millis.merge(stage.name(), Math.max(0, lasted), Long::sum);
    return millis;
  }

  private static Timeline.Stage stage(MigrationStatus status) {
    return switch (status.stage()) {
      case "StartingNodes", "Copying", "StartingRouters" -> Timeline.Stage.valueOf(status.stage());
      default -> Timeline.Stage.Waiting;
    };
  }
}
