package dev.dedalus.gate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.evaluate.StepBatch.Entry;
import dev.dedalus.evaluate.StepBatch.Kind;
import dev.dedalus.placement.Gate;
import dev.dedalus.placement.Placement;
import dev.dedalus.rewrite.RewriteCatalogue;
import dev.dedalus.rewrite.RewriteResult;
import dev.dedalus.rewrite.Step;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.Parser;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import dev.dedalus.value.Value.NodeValue;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Both ends of a keyed gate with one partition, connected by lists. */
class KeyedGateTest {
  private static final String PROGRAM =
      """
      program notes;
      request note(id: int, text: bytes);
      request ping(id: int);
      reply pong(n: int);
      component store {
        table counter(n: int) init (0) keep max(n);
        table notes(n: int, by: (client, node), text: bytes);
        given(n + 1, (c, me), x) :- note(c, _, x), counter(n), self(me).
        counter(n)               :+ given(n, _, _).
        pinged(c, n)             :- ping(c, _), counter(n).
        notes(n, by, x)          :- given(n, by, x).
        pong@c(n)                :~ pinged(c, n).
      }
      """;
  private static final Placement PLACEMENT = placement();
  private static final Gate GATE = PLACEMENT.gates().getFirst();
  private static final ClientValue CLIENT = new ClientValue(1, 2);
  private static final long WINDOW_BYTES = 1_000_000;

  private final Set<Fact> upstreamWal = new LinkedHashSet<>();
  private final Set<Fact> partitionWal = new LinkedHashSet<>();
  private final List<Row> stream = new ArrayList<>();
  private final List<Row> feedback = new ArrayList<>();
  private KeyedUpstream upstream = upstream();
  private KeyedDownstream<String> partition = partition();

  private static Placement placement() {
    CheckedProgram program =
        Checker.check(Parser.parse("notes.ded", PROGRAM).program().orElseThrow(), Map.of())
            .program()
            .orElseThrow();
    Step step = Step.moving("keyed-decoupling", "store", List.of("r1", "r2", "r3"), "up");
    return assertInstanceOf(
            RewriteResult.Applied.class,
            RewriteCatalogue.apply(Placement.asWritten(program), step, 1))
        .placement();
  }

  private static Journal journal(Set<Fact> wal) {
    return (fact, isInsertion) -> assertTrue(isInsertion ? wal.add(fact) : wal.remove(fact));
  }

  private KeyedUpstream upstream() {
    List<Fact> stored = List.copyOf(upstreamWal).reversed();
    return new KeyedUpstream(
        PLACEMENT,
        GATE,
        stored,
        journal(upstreamWal),
        (_, row) -> stream.add(row),
        WINDOW_BYTES,
        () -> 0);
  }

  private KeyedDownstream<String> partition() {
    return new KeyedDownstream<>(
        PLACEMENT,
        GATE,
        0,
        List.copyOf(partitionWal),
        journal(partitionWal),
        _ -> false,
        feedback::add);
  }

  /** Restarts both ends, and returns the batches that the partition replays. */
  private List<StepBatch> restart() {
    stream.clear();
    feedback.clear();
    upstream = upstream();
    partition = partition();
    upstream.resend();
    deliver();
    List<StepBatch> replayed = new ArrayList<>();
    partition
        .missing()
        .ifPresent(missing -> {
          missing.replay(replayed::add);
          assertEquals(StepBatch.EMPTY, replayed.removeFirst());
          assertEquals(replayed.size(), partition.replayed(journal(partitionWal)));
        });
    assertFalse(upstream.mayStep());
    answer();
    upstream.stepped(List.of(StepBatch.EMPTY));
    assertEquals(List.of(StepBatch.EMPTY), apply());
    return replayed;
  }

  private void deliver() {
    stream.forEach(partition::received);
    stream.clear();
  }

  private void answer() {
    partition.acknowledge();
    feedback.forEach(row -> upstream.received(0, row));
    feedback.clear();
  }

  private List<StepBatch> apply() {
    deliver();
    List<StepBatch> batches =
        Stream.generate(partition::next).takeWhile(Optional::isPresent).map(Optional::get).toList();
    answer();
    return batches;
  }

  private static Entry given(long number, int bytes) {
    Value by = new Value.TupleValue(List.of(CLIENT, new NodeValue("store", 0)));
    byte[] text = new byte[bytes];
    new SplittableRandom(number).nextBytes(text);
    return new Entry(
        0, Kind.PASSES, "up::given", Row.of(Value.of(number), by, Value.BytesValue.wrap(text)));
  }

  private static StepBatch batch(Entry... entries) {
    return new StepBatch(List.of(entries));
  }

  @Test
  void batchesOfEverySizeAroundAChunkArriveAndAreReplayedWhole() {
    var _ = restart();
    int overhead =
        (int) BatchCodec.size(new BatchCodec(PLACEMENT, GATE).encode(List.of(given(1, 0))));
    int full = BatchCodec.CHUNK_BYTES - overhead;
    for (int bytes : List.of(0, full - 1, full, full + 1, full + BatchCodec.CHUNK_BYTES, 5 << 20)) {
      StepBatch first = batch(given(1, bytes));
      StepBatch second = batch(given(2, bytes), given(3, 1));
      upstream.stepped(List.of(first));
      assertEquals(List.of(first), apply());
      upstream.stepped(List.of(second, first));
      assertEquals(List.of(second, first), restart());
    }
  }

  @Test
  void onlyTheRowsOnWhichDurableRowsDependAreLogged() {
    Entry pinged = new Entry(1, Kind.COMES, "up::pinged", Row.of(CLIENT, Value.of(1)));
    var _ = restart();
    upstream.stepped(List.of(batch(pinged)));
    assertEquals(Set.of(), upstreamWal);
    upstream.stepped(List.of(batch(given(1, 3), pinged)));
    assertEquals(List.of(batch(given(1, 3))), restart());
    assertEquals(List.of(), restart());
  }

  @Test
  void aMarkerCoversArrivalsOnlyAfterTheEarlierBatches() {
    var _ = restart();
    upstream.stepped(List.of(batch(given(1, 0))));
    partition.requestBarrier("a vote");
    assertFalse(partition.mayRequestBarrier());
    answer();
    deliver();
    assertTrue(partition.next().isPresent());
    assertEquals(Optional.empty(), partition.covered());
    assertEquals(Optional.empty(), partition.next());
    assertEquals(Optional.of("a vote"), partition.covered());
  }

  @Test
  void aFullWindowStopsStepsButNotMarkers() {
    var _ = restart();
    while (upstream.mayStep()) {
      upstream.stepped(List.of(batch(given(1, 10_000))));
    }
    assertEquals((double) WINDOW_BYTES, (double) upstream.unacknowledgedBytes(), 11_000);
    assertFalse(upstream.tryDrain());
    partition.requestBarrier("a vote");
    answer();
    assertEquals(MessageKind.MARKER, MessageKind.of(stream.getLast()));
    var _ = apply();
    assertEquals(0, partition.queuedBytes());
    assertTrue(upstream.mayStep() && upstream.tryDrain());
    assertEquals(partitionWal, upstreamWal);
  }

  @Test
  void aWalThatHasLostBatchesIsDetectedAtEitherEnd() {
    var _ = restart();
    upstream.stepped(List.of(batch(given(1, 0))));
    var _ = apply();
    assertTrue(upstream.tryDrain());
    for (Set<Fact> wal : List.of(partitionWal, upstreamWal)) {
      Set<Fact> intact = Set.copyOf(wal);
      wal.clear();
      assertThrows(OutboxMismatchException.class, this::restart);
      wal.addAll(intact);
    }
  }

  @Test
  void aMessageOutOfPlaceStopsTheNode() {
    var _ = restart();
    assertThrows(
        IllegalStateException.class,
        () -> upstream.received(0, MessageKind.TAKEN.feedback(GATE, 2)));
    partition.received(MessageKind.BATCH.signal(2));
    assertThrows(IllegalStateException.class, partition::next);
    partition.received(MessageKind.MARKER.signal(0));
    assertThrows(IllegalStateException.class, partition::next);
  }

  /** The file has the chunk of an outbox, as version 1 of its format encodes it. */
  @Test
  void anOutboxOfVersion1IsReplayed() throws IOException {
    try (InputStream file =
        Objects.requireNonNull(getClass().getResourceAsStream("outbox-1.hex"))) {
      String hex =
          new String(file.readAllBytes(), StandardCharsets.UTF_8).replaceAll("#.*|\\s", "");
      Value chunk = Value.BytesValue.wrap(HexFormat.of().parseHex(hex));
      upstreamWal.add(
          new Fact("store::'outbox", Row.of(Value.of(0), Value.of(1), Value.of(0), chunk)));
    }
    assertEquals(List.of(batch(given(7, 0))), restart());
  }
}
