package dev.dedalus.admin.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The page in a browser that enforces its policy. */
@Timeout(300)
class StatusPageIT {
  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

  @TempDir private Path temporary = Path.of("");

  @BeforeEach
  void needsABrowser() {
    assumeTrue(Browser.isThere(), "chromium is not on the PATH");
  }

  /** Each picture is two seconds later than the last. */
  private static Supplier<String> pictures(SampleProtocol protocol) {
    AtomicInteger seconds = new AtomicInteger();
    ProtocolMonitor monitor = new ProtocolMonitor("voting", () -> START.plusSeconds(seconds.get()));
    MonitorTarget target =
        protocol
            .watched("0123456789abcdef")
            .besides(Optional.of(new SampleProtocol(protocol.leader(), 1).outline("base")));
    monitor.poll(Optional.of(target), protocol.at(0));
    return () ->
        StatusSnapshotJson.of(monitor.poll(Optional.of(target), protocol.at(seconds.addAndGet(2))))
            .toString();
  }

  private Browser.Shown open(int width, Duration passing, Supplier<String> pictures)
      throws Exception {
    try (StatusPageServer server = StatusPageServer.start(0, pictures)) {
      return new Browser(temporary).open(server.url(), width, passing);
    }
  }

  @ParameterizedTest
  @CsvSource({"1600, 1", "1600, 20", "380, 4"})
  void everyProcessIsShown(int width, int leaders) throws Exception {
    Browser.Shown shown =
        open(width, Duration.ofSeconds(5), pictures(new SampleProtocol("leader", leaders)));
    assertEquals("", String.join("\n", shown.messages()));
    assertContains("all " + (leaders + 4) + " processes ready", shown);
    for (int i = 0; i < leaders; i++) {
      assertContains("<td>leader-0-" + i + "</td>", shown);
    }
    assertContains("<dd>100<small> /s</small></dd>", shown);
    assertContains("<dd>750 µs<small></small></dd>", shown);
    assertContains("<dt>Errors</dt><dd>12<small> /s</small></dd>", shown);
    assertContains("command 100", shown);
    assertFalse(shown.document().contains(">reject +"), shown.document());
    assertContains("<span>Unoptimized</span>", shown);
  }

  @Test
  void hotAndStalledShardsAreShown() throws Exception {
    SampleProtocol protocol = new SampleProtocol("leader", 3);
    ProtocolMonitor monitor = new ProtocolMonitor("voting", () -> START);
    monitor.poll(Optional.of(protocol.sharded()), protocol.shardedAt(1));
    String snapshot =
        StatusSnapshotJson.of(monitor.poll(Optional.of(protocol.sharded()), protocol.shardedAt(2)))
            .toString();
    Browser.Shown shown = open(1600, Duration.ofSeconds(5), () -> snapshot);
    assertEquals("", String.join("\n", shown.messages()));
    assertContains(">Shard 1 is hot: 600 requests/s, 600 replies/s, 10 in flight<", shown);
    assertContains(">Shard 3 is stalled: 200 requests/s, 0 replies/s, 400 in flight<", shown);
    assertContains(">Shards of each leader partition: 0–1, 2, 3<", shown);
  }

  /** A page that made markup of names would let programs run scripts in it. */
  @Test
  void namesAreText() throws Exception {
    Browser.Shown shown =
        open(1600, Duration.ofSeconds(5), pictures(new SampleProtocol("<img src=x>", 2)));
    assertEquals("", String.join("\n", shown.messages()));
    assertContains("&lt;img src=x&gt;-0-1", shown);
    assertFalse(shown.document().replace("=\"<img", "").contains("<img"), shown.document());
  }

  @Test
  void silenceIsSaid() throws Exception {
    String last = pictures(new SampleProtocol("leader", 2)).get();
    Browser.Shown fresh = open(1600, Duration.ofSeconds(5), () -> last);
    assertFalse(fresh.document().contains(">No response since "), fresh.document());
    assertContains(">committed +1 100<", fresh);
    Browser.Shown old = open(1600, Duration.ofSeconds(20), () -> last);
    assertContains(">No response since ", old);
    assertContains(">state unknown<", old);
  }

  @Test
  void theRatesOfARouterThatHasJustStartedAreUnknown() throws Exception {
    SampleProtocol protocol = new SampleProtocol("leader", 1);
    ProtocolMonitor monitor = new ProtocolMonitor("voting", () -> START);
    String first =
        StatusSnapshotJson.of(monitor.poll(Optional.of(protocol.watched("hash")), protocol.at(1)))
            .toString();
    assertContains("<dt>Replies</dt><dd>–", open(1600, Duration.ofSeconds(5), () -> first));
  }

  @Test
  void aProtocolThatStartsIsSaidToDoSo() throws Exception {
    ProtocolMonitor monitor = new ProtocolMonitor("voting", () -> START);
    String nothing =
        StatusSnapshotJson.of(monitor.poll(Optional.empty(), new TreeMap<>())).toString();
    Browser.Shown shown = open(800, Duration.ofSeconds(5), () -> nothing);
    assertContains(">voting is starting.<", shown);
    assertContains(">starting</span></header>", shown);
  }

  @Test
  void severalProtocolsAreAList() throws Exception {
    String list =
        """
        {"time": "2026-01-01T00:00:00Z", "protocols": [
          {"namespace": "payments", "protocol": "ledger", "ready": false, "reason": "Moving",
           "waitingFor": "routers start", "pods": "7/8", "repliesPerSecond": 1234.5},
          {"namespace": "shop", "protocol": "kv", "ready": true, "reason": "AllReady",
           "waitingFor": null, "pods": "8/8", "repliesPerSecond": null}]}
        """;
    Browser.Shown shown = open(800, Duration.ofSeconds(5), () -> list);
    assertEquals("", String.join("\n", shown.messages()));
    assertContains("/payments/ledger\">ledger</a>", shown);
    assertContains("<td class=\"n\">1,235</td><td class=\"names\">routers start</td>", shown);
  }

  private static void assertContains(String text, Browser.Shown shown) {
    assertTrue(shown.document().contains(text), () -> text + " is not in " + shown.document());
  }
}
