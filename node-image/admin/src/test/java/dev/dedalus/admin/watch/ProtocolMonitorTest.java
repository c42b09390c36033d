package dev.dedalus.admin.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.admin.watch.StatusSnapshot.Channel;
import dev.dedalus.admin.watch.StatusSnapshot.Mark;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ProtocolMonitorTest {
  private static final String LEADER = "leader-0-1";

  private final SampleProtocol protocol = new SampleProtocol("leader", 4);
  private Instant now = Instant.parse("2026-01-01T00:00:00Z");
  private final ProtocolMonitor monitor = new ProtocolMonitor("voting", () -> now);

  private StatusSnapshot look(int seconds, SortedMap<String, HealthReading> readings) {
    return look(seconds, protocol.watched("a"), readings);
  }

  private StatusSnapshot look(
      int seconds, MonitorTarget target, SortedMap<String, HealthReading> readings) {
    now = Instant.parse("2026-01-01T00:00:00Z").plusSeconds(seconds);
    return monitor.poll(Optional.of(target), readings);
  }

  private SortedMap<String, HealthReading> with(
      int seconds, String process, HealthReading reading) {
    SortedMap<String, HealthReading> readings = protocol.at(seconds);
    readings.put(process, reading);
    return readings;
  }

  private static List<String> marks(StatusSnapshot snapshot) {
    return snapshot.marks().stream().map(mark -> mark.kind() + " " + mark.what()).toList();
  }

  @Test
  void ratesAreWhatGrowsBetweenLooks() {
    assertEquals(0, look(10, protocol.at(10)).traffic().repliesPerSecond());
    StatusSnapshot snapshot = look(12, protocol.at(12));
    assertEquals(100, snapshot.traffic().repliesPerSecond(), 1e-6);
    assertEquals(OptionalLong.of(750), snapshot.traffic().p50Micros());
    assertEquals(OptionalLong.of(995), snapshot.traffic().p99Micros());
    assertEquals(7, snapshot.traffic().unanswered());
    StatusSnapshot.Part leader = snapshot.parts().getFirst();
    assertEquals(4, leader.processes().size());
    assertEquals(0.25, leader.processes().getFirst().cores(), 1e-6);
    assertEquals(40, leader.processes().getFirst().messagesPerSecond(), 1e-6);
    assertEquals(1.6, leader.skew(), 1e-6);
    assertEquals(List.of("router-0"), names(snapshot.parts().getLast()));
    assertTrue(snapshot.isReady());
  }

  private static List<String> names(StatusSnapshot.Part part) {
    return part.processes().stream().map(StatusSnapshot.Member::name).toList();
  }

  @Test
  void channelsAreThoseOfThePlanWithWhatIsSent() {
    look(1, protocol.at(1));
    List<Channel> channels = look(2, protocol.at(2)).channels();
    assertEquals(4, channels.size());
    assertEquals("participant", channels.getFirst().to());
    assertEquals(List.of("ask"), channels.getFirst().relations());
    assertEquals(100, channels.getFirst().messagesPerSecond(), 1e-6);
    assertEquals(0, channels.get(2).messagesPerSecond());
    assertEquals("router", channels.getLast().from());
  }

  @Test
  void aMessageCountsOnceHoweverManyRoutersReportIt() {
    assertFalse(StatusSnapshotJson.of(look(1, protocol.at(1))).has("messages"));
    SortedMap<String, HealthReading> readings = with(2, "router-0", backlog(100, 7, 0));
    readings.put("router-1", backlog(90, 8, 1));
    StatusSnapshot snapshot = look(2, readings);
    assertEquals(
        "{\"pending\":108,\"parked\":{\"tell\":100},\"deadLetters\":3,\"stalled\":[\"tell\"]}",
        StatusSnapshotJson.of(snapshot).path("messages").toString());
    assertTrue(snapshot.isReady());
  }

  private static HealthReading backlog(int inShard0, int inShard1, int stalled) {
    return SampleProtocol.says(
        2,
        1_000_000,
        "dedalus_messages_pending{shard=\"0\"} " + inShard0,
        "dedalus_messages_pending{shard=\"1\"} " + inShard1,
        "dedalus_dead_letters{shard=\"0\"} 1",
        "dedalus_dead_letters{shard=\"1\"} 2",
        "dedalus_messages_parked{channel=\"credit\"} 0",
        "dedalus_messages_parked{channel=\"tell\"} " + inShard0,
        "dedalus_messages_stalled{channel=\"credit\"} 0",
        "dedalus_messages_stalled{channel=\"tell\"} " + stalled);
  }

  @Test
  void aProcessThatStartsAgainIsAMark() {
    look(1, protocol.at(1));
    StatusSnapshot silent = look(3, with(3, LEADER, SampleProtocol.silent(3)));
    assertFalse(silent.isReady());
    assertFalse(silent.parts().getFirst().processes().get(1).answers());
    assertEquals(List.of(), marks(silent));
    StatusSnapshot again = look(5, with(5, LEADER, SampleProtocol.says(1, 1_000_004)));
    assertEquals(List.of("RESTARTED " + LEADER), marks(again));
    assertEquals(0, again.parts().getFirst().processes().get(1).cores());
    assertEquals(1, marks(look(7, with(7, LEADER, SampleProtocol.says(3, 1_000_004)))).size());
  }

  @Test
  void aProcessThatStaysSilentIsAMarkOnce() {
    for (int seconds = 1; seconds < 20; seconds += 2) {
      StatusSnapshot snapshot =
          look(seconds, with(seconds, LEADER, SampleProtocol.silent(seconds)));
      assertEquals(
          seconds < 5 ? List.of() : List.of("SILENT " + LEADER), marks(snapshot), "at " + seconds);
    }
  }

  @Test
  void aMoveIsTwoMarksAndNobodyHasCrashed() {
    look(1, protocol.at(1));
    MonitorTarget moving =
        new MonitorTarget(protocol.outline("a"), new TreeMap<>(), Optional.of("requests wait"));
    SortedMap<String, HealthReading> silent = new TreeMap<>();
    protocol.at(1).keySet().forEach(name -> silent.put(name, SampleProtocol.silent(1)));
    for (int seconds = 2; seconds < 12; seconds += 2) {
      assertEquals(List.of("MOVING a"), marks(look(seconds, moving, silent)));
    }
    SortedMap<String, HealthReading> next = new TreeMap<>();
    protocol.at(1).keySet().forEach(name -> next.put(name, SampleProtocol.says(1, 1_000_010)));
    StatusSnapshot moved = look(14, protocol.watched("b"), next);
    assertEquals(List.of("MOVING a", "MOVED b"), marks(moved));
    look(16, moving, silent);
    assertEquals(Mark.Kind.STAYED, look(18, protocol.at(18)).marks().getLast().kind());
  }

  @Test
  void whereItRunsNeedNotBeKnown() {
    StatusSnapshot snapshot = monitor.poll(Optional.empty(), new TreeMap<>());
    assertEquals(List.of(), snapshot.parts());
    assertFalse(snapshot.isReady());
  }

  /** However often it is looked. */
  @Test
  void anHourIsRemembered() {
    StatusSnapshot snapshot = look(0, protocol.at(0));
    for (int seconds = 1; seconds < 5_000; seconds++) {
      SortedMap<String, HealthReading> crashing =
          with(seconds, LEADER, SampleProtocol.says(seconds, 1_000_000 + seconds));
      snapshot = look(seconds, crashing);
    }
    assertEquals(StatusHistory.MARKS_MAX, snapshot.marks().size());
    List<StatusSnapshot.Traffic> history = snapshot.history();
    assertEquals(900, history.size(), 5);
    Duration longest = Duration.between(history.getFirst().time(), history.getLast().time());
    assertTrue(longest.compareTo(StatusHistory.LENGTH) <= 0, longest.toString());
  }
}
