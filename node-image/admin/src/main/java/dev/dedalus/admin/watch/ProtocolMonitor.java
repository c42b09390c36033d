package dev.dedalus.admin.watch;

import dev.dedalus.admin.watch.StatusSnapshot.Mark;
import dev.dedalus.admin.watch.StatusSnapshot.Traffic;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Polls a protocol repeatedly and retains one hour of history. Rates are available from the second
 * poll. Used by one thread.
 */
public final class ProtocolMonitor {
  /** So often in a row a process does not answer before that is a mark. */
  private static final int SILENT_LOOKS = 3;

  private final String protocol;
  private final InstantSource clock;
  private final SortedMap<String, RateWindow> tracks = new TreeMap<>();
  private final StatusHistory history = new StatusHistory();
  private Optional<MonitorTarget> before = Optional.empty();

  /** A watch that has seen nothing yet. */
  public ProtocolMonitor(String protocol, InstantSource clock) {
    this.protocol = protocol;
    this.clock = clock;
  }

  /**
   * Asks all processes, for four seconds at most.
   *
   * @param now where they are; empty if the protocol does not run, or not yet
   */
  public StatusSnapshot poll(Optional<MonitorTarget> now) {
    return poll(now, HealthReading.ask(now.map(MonitorTarget::processes).orElse(new TreeMap<>())));
  }

  /** The same with what the processes have said. */
  public StatusSnapshot poll(
      Optional<MonitorTarget> now, SortedMap<String, HealthReading> readings) {
    Instant time = clock.instant().truncatedTo(ChronoUnit.MILLIS);
    now.ifPresent(target -> markMoves(time, target));
    tracks.keySet().retainAll(readings.keySet());
    boolean moving = now.flatMap(MonitorTarget::move).isPresent();
    for (Map.Entry<String, HealthReading> reading : readings.entrySet()) {
      RateWindow window = tracks.computeIfAbsent(reading.getKey(), first -> new RateWindow());
      if (window.add(reading.getValue())) {
        history.add(new Mark(time, Mark.Kind.RESTARTED, reading.getKey()));
      } else if (window.silentLooks() == SILENT_LOOKS && !moving) {
        history.add(new Mark(time, Mark.Kind.SILENT, reading.getKey()));
      }
    }
    before = now.or(() -> before);
    SnapshotAssembler assembler = new SnapshotAssembler(tracks);
    Traffic traffic = assembler.traffic(time);
    history.add(traffic);
    return new StatusSnapshot(
        protocol,
        time,
        now.map(MonitorTarget::plan),
        now.flatMap(MonitorTarget::base),
        now.flatMap(MonitorTarget::move),
        now.map(target -> assembler.parts(target.plan())).orElse(List.of()),
        now.map(target -> ChannelRates.of(target.plan(), tracks)).orElse(List.of()),
        now.map(target -> ShardLoad.of(target.plan().shards(), tracks.values())).orElse(List.of()),
        MessageBacklog.of(tracks.values()),
        traffic,
        history.traffic(),
        history.marks());
  }

  private void markMoves(Instant time, MonitorTarget now) {
    if (before.isEmpty()) {
      return;
    }
    String hash = now.plan().hash();
    boolean movedBefore = before.get().move().isPresent();
    if (!before.get().plan().hash().equals(hash)) {
      tracks.clear();
      history.add(new Mark(time, Mark.Kind.MOVED, hash));
    } else if (now.move().isEmpty() && movedBefore) {
      // All processes are new ones, and nobody has crashed.
      tracks.clear();
      history.add(new Mark(time, Mark.Kind.STAYED, hash));
    } else if (now.move().isPresent() && !movedBefore) {
      history.add(new Mark(time, Mark.Kind.MOVING, hash));
    }
  }
}
