package dev.dedalus.admin.cutover;

import java.time.Duration;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/** The duration of each stage of a migration. Thread-safe. */
public final class Timeline {
  /** The stages in their order. Their names appear in the status, in JSON and in metrics. */
  public enum Stage {
    StartingNodes(false),
    Copying(false),
    StartingRouters(false),
    CatchingUp(false),
    /** The migration waits for old pods, or for its retry. */
    Waiting(false),
    /** The old routers wait for their requests in flight. */
    Holding(true),
    Fencing(true),
    CopyingChanges(true),
    Committing(true),
    Releasing(true),
    /** The new plan answers the requests that were held. */
    Answering(true);

    private final boolean isPause;

    Stage(boolean isPause) {
      this.isPause = isPause;
    }
  }

  private final Map<Stage, Duration> durations = new EnumMap<>(Stage.class);
  private final LongSupplier nanos;
  private long sinceNanos;

  /** Starts the first stage, on a monotonic clock. */
  public Timeline(LongSupplier nanos) {
    this.nanos = nanos;
    this.sinceNanos = nanos.getAsLong();
  }

  /** Returns a timeline of finished stages. */
  public static Timeline of(Map<Stage, Duration> stages) {
    Timeline timeline = new Timeline(() -> 0);
    stages.forEach(timeline::add);
    return timeline;
  }

  /** Adds the time since the previous call to a stage. */
  public synchronized void end(Stage stage) {
    long now = nanos.getAsLong();
    add(stage, Duration.ofNanos(now - sinceNanos));
    sinceNanos = now;
  }

  /** Adds a duration that was measured elsewhere. */
  public synchronized void add(Stage stage, Duration duration) {
    durations.merge(stage, duration, Duration::plus);
  }

  /** Returns the stages that have taken place, in order. */
  public synchronized Map<Stage, Duration> stages() {
    return Collections.unmodifiableMap(new EnumMap<>(durations));
  }

  /** Returns the total of the stages during which requests wait. */
  public Duration pause() {
    return stages().entrySet().stream()
        .filter(stage -> stage.getKey().isPause)
        .map(Map.Entry::getValue)
        .reduce(Duration.ZERO, Duration::plus);
  }

  /** Describes the stages before the pause and those of the pause in one line. */
  public String describe() {
    return "preparation: " + describe(false) + "; pause: " + describe(true);
  }

  /** Describes the stages of the pause, or those before it, as in "Copying 2.1 s". */
  public String describe(boolean pause) {
    return stages().entrySet().stream()
        .filter(stage -> stage.getKey().isPause == pause)
        .map(stage -> stage.getKey() + " " + text(stage.getValue()))
        .collect(Collectors.joining(", "));
  }

  private static String text(Duration duration) {
    long millis = duration.toMillis();
    return millis < 1_000 ? millis + " ms" : String.format(Locale.ROOT, "%.1f s", millis / 1e3);
  }
}
