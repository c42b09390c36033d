package dev.dedalus.cli.running;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.admin.cutover.Timeline;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;

/**
 * The timeline of a local protocol's latest migration.
 *
 * @param waitedMillis how long requests were paused
 * @param stages empty before the first migration
 */
public record LastMigration(long waitedMillis, Map<Timeline.Stage, Duration> stages) {
  /** The protocol has not migrated. */
  public static final LastMigration NONE = new LastMigration(0, Map.of());

  public LastMigration {
    stages = Map.copyOf(stages);
  }

  static LastMigration of(Timeline timeline) {
    return new LastMigration(timeline.pause().toMillis(), timeline.stages());
  }

  /** Reads the fields that {@link #addTo} has written. */
  static LastMigration read(JsonNode json) {
    Map<Timeline.Stage, Duration> stages = new EnumMap<>(Timeline.Stage.class);
    for (Timeline.Stage stage : Timeline.Stage.values()) {
      JsonNode millis = json.path("stageMillis").path(stage.name());
      if (millis.isIntegralNumber()) {
        stages.put(stage, Duration.ofMillis(millis.longValue()));
      }
    }
    return new LastMigration(json.path("waitedMillis").asLong(), stages);
  }

  /** Adds the fields {@code waitedMillis} and {@code stageMillis} to an object, and returns it. */
  public ObjectNode addTo(ObjectNode json) {
    ObjectNode millis = json.put("waitedMillis", waitedMillis).putObject("stageMillis");
    Timeline.of(stages)
        .stages()
        .forEach((stage, time) -> millis.put(stage.name(), time.toMillis()));
    return json;
  }

  /** Returns one line for the stages before the pause, and one for those of the pause. */
  public String text() {
    Timeline timeline = Timeline.of(stages);
    return stages.isEmpty()
        ? ""
        : "preparation: %s%npause: %s%n"
            .formatted(timeline.describe(false), timeline.describe(true));
  }
}
