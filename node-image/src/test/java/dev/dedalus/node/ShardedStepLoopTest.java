package dev.dedalus.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.engine.io.StoredGateRows;
import dev.dedalus.engine.operators.RowTimers;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.evaluate.StepCounts;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.frame.WireInput;
import dev.dedalus.node.RuleExecutor.Stepped;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.process.MemoryBudget;
import dev.dedalus.storage.StorageRole;
import dev.dedalus.timer.KeyedTimers;
import dev.dedalus.transport.Epoch;
import dev.dedalus.transport.RowBytes;
import dev.dedalus.transport.RowSink;
import dev.dedalus.transport.WireRelations;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The scheduling of the 64 shards of one process, on a simulated clock. */
class ShardedStepLoopTest {
  private static final int SHARDS = 64;
  private static final long MILLI = TimeUnit.MILLISECONDS.toNanos(1);
  private static final Fact PING = new Fact("ping", Row.EMPTY);
  private static final Placement PLACEMENT =
      Placement.asWritten(
              LibraryPlans.program(
                  "beats.ded",
                  """
                  program beats;
                  request put(id: int, k: int) sharded by k -> done;
                  reply done(id: int);
                  channel ping();
                  component front {
                    timer beat every 100s jitter 100s;
                    ping@s() :~ beat(), store(s).
                    done@c(id) :~ put(c, id, _).
                  }
                  component store[2] keeps pinged ready pinged {
                    table pinged();
                    pinged() :- ping().
                    ping@s() :~ ping(), store(s), !self(s).
                  }
                  """))
          .withShards(SHARDS);

  private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
  private final NodeCounters counters = new NodeCounters(registry);
  private final List<Integer> stepped = new ArrayList<>();
  private final List<String> frameCalls = new ArrayList<>();
  private final int[] arrivalsTaken = new int[SHARDS];
  private final Set<Integer> ready = new HashSet<>();
  private long now;
  private long nanosPerArrival;
  private int flushes;
  private int failing = -1;
  private final StepLoop loop = started();

  private static NodeSettings settings(Placement placement, String component, int partition) {
    PhysicalNode node = new PhysicalNode(component, component, 0, partition);
    return new NodeSettings("", placement, 1, node, new Epoch(1, 1), 0, 0);
  }

  private List<RuleExecutor> executors() {
    return IntStream.range(0, SHARDS).<RuleExecutor>mapToObj(Recorder::new).toList();
  }

  private StepLoop started() {
    NodeSettings settings = settings(PLACEMENT, "front", 0);
    NetworkMessageSender sender =
        new NetworkMessageSender(
            settings, new WireRelations(PLACEMENT), new Flushes(), (_, _) -> {}, counters);
    StepLoop made =
        StepLoop.of(
            settings,
            settings.epoch(),
            executors(),
            StoredGateRows.unlogged(),
            sender,
            () -> now,
            counters,
            DurabilityBarrier.NOTHING);
    assertFalse(made.pass());
    assertTrue(made.hasStarted());
    assertEquals(SHARDS, stepped.size());
    stepped.clear();
    flushes = 0;
    return made;
  }

  private void arrive(int shard, int count) {
    Collections.nCopies(count, PING).forEach(fact -> loop.arrived(shard, fact));
  }

  @Test
  void aPassStepsOnlyTheShardsWithInputAndFlushesOnce() {
    arrive(63, 2);
    arrive(3, 1);
    assertFalse(loop.pass());
    assertEquals(List.of(3, 63), stepped);
    assertEquals(1, flushes);
  }

  @Test
  void allShardsFireTheirTimersInOnePass() {
    for (int pass = 1; pass <= 10; pass++) {
      now += loop.nanosLeft().orElseThrow();
      assertFalse(loop.pass());
      assertEquals(pass * SHARDS, stepped.size());
    }
  }

  @Test
  void aLongPassEndsAndTheNextOneContinuesWithTheWaitingShards() {
    nanosPerArrival = StepSize.NANOS / 2;
    List.of(1, 2, 3).forEach(shard -> arrive(shard, 1));
    assertTrue(loop.pass());
    assertEquals(List.of(1, 2), stepped);

    arrive(1, 1);
    var _ = loop.pass();
    assertEquals(List.of(1, 2, 3, 1), stepped);
  }

  @Test
  void busyShardsDivideTheTimeOfAPass() {
    nanosPerArrival = MILLI / 100;
    List.of(0, 1, 2, 3).forEach(shard -> arrive(shard, 2 * StepSize.MAX));
    for (int pass = 0; pass < 4; pass++) {
      assertTrue(loop.pass());
    }
    long before = now;
    stepped.clear();
    arrive(40, 1);

    assertTrue(loop.pass());

    assertEquals(List.of(0, 1, 2, 3, 40), stepped.stream().sorted().toList());
    assertEquals(StepSize.NANOS + nanosPerArrival, now - before);
  }

  @Test
  void onlyTheFailingShardBacksOff() {
    failing = 5;
    arrive(4, 1);
    arrive(5, 1);
    assertThrows(IllegalStateException.class, loop::pass);
    assertEquals(5, loop.failedShard());
    failing = -1;
    stepped.clear();
    StepLoop recovered = started();
    ShardBackoffs backoffs = new ShardBackoffs();
    backoffs.failed(5, loop, now);
    backoffs.failed(5, loop, now);
    backoffs.failed(6, recovered, now);

    List.of(4, 5, 6).forEach(shard -> recovered.arrived(shard, PING));
    assertFalse(recovered.pass());
    assertEquals(List.of(4, 6), stepped);
    assertEquals(OptionalLong.of(StepFailureBackoff.FIRST_MILLIS * MILLI), recovered.nanosLeft());

    now += StepFailureBackoff.FIRST_MILLIS * MILLI;
    assertFalse(recovered.pass());
    assertEquals(List.of(4, 6, 5), stepped);
    assertTrue(recovered.nanosLeft().orElseThrow() > 0);
  }

  @Test
  void aPauseEndsWhenTheQueueOfTheShardIsFull() {
    loop.pauseUntil(5, now + MILLI);
    arrive(5, StepSize.MAX - 1);
    assertFalse(loop.pass());
    assertEquals(0, arrivalsTaken[5]);
    arrive(5, 1);
    assertFalse(loop.pass());
    assertEquals(StepSize.MAX, arrivalsTaken[5]);
  }

  @Test
  void aFrameEndsOrIsDroppedInTheShardsThatItReached() throws MalformedFrameException {
    RowSink rows = loop.rows().orElseThrow();
    rows.begin();
    for (int shard : List.of(63, 2, 63)) {
      rows.read(shard, 0, new WireInput(), true);
    }
    rows.drop();
    rows.begin();
    rows.read(63, 0, new WireInput(), true);
    rows.end();
    assertEquals(
        "begin 63, read 63, begin 2, read 2, read 63, drop 2, drop 63, begin 63, read 63, end 63",
        String.join(", ", frameCalls));
  }

  @Test
  void memoryAndRowsAreSummedOverTheShards() {
    assertEquals(OptionalLong.of(SHARDS * 1_000), loop.peakStateBytes());
    loop.publish();
    assertEquals(SHARDS * 7, registry.get("dedalus.rows.carried").gauge().value());
  }

  @Test
  void aNodeIsReadyWhenAllItsShardsAre() {
    NodeReadiness readiness =
        new NodeReadiness(PLACEMENT, settings(PLACEMENT, "store", 0).node(), () -> now);
    readiness.reachable();
    List<RuleExecutor> shards = readiness.startLife(executors());
    IntStream.range(1, SHARDS - 1).forEach(ready::add);
    shards.subList(1, SHARDS).forEach(shard -> shard.step(List.of(), StepBatch.EMPTY, 1));
    assertEquals(Optional.of("waits for its first step"), readiness.waitsFor());

    shards.getFirst().step(List.of(), StepBatch.EMPTY, 1);
    assertEquals(Optional.of("waits for `pinged` in shards 0, 63"), readiness.waitsFor());
    assertFalse(readiness.hasHeld());

    ready.addAll(Set.of(0, 63));
    shards.forEach(shard -> shard.step(List.of(), StepBatch.EMPTY, 1));
    assertEquals(Optional.empty(), readiness.waitsFor());
    assertTrue(readiness.hasHeld());
  }

  @Test
  void queuesAndStepsAreBoundedInBytes() {
    int bytes = 100_000;
    Fact large = new Fact("ping", Row.of(Value.of("x".repeat(bytes - 24))));
    long queued = 0;
    for (; !loop.isFull(); queued++) {
      loop.arrived(3, large);
    }
    assertEquals(Math.ceilDiv(MemoryBudget.PROCESS.arrivalBytes(), bytes), queued);

    assertTrue(loop.pass());
    assertEquals(Math.ceilDiv(StepSize.BYTES, bytes), arrivalsTaken[3]);
    assertFalse(loop.isFull());
  }

  @Test
  void otherPartitionsAreNeitherSiblingsNorWitnesses() {
    Placement placement = PLACEMENT.withShardPartitions("store", 3);
    NodeSettings middle = settings(placement, "store", 1);
    assertEquals(Set.of(), middle.network().siblings());
    assertEquals(Set.of(), middle.network().group());
    assertEquals(
        new StorageRole(false, Set.of(), Set.of(), Set.of("store-1-1"), List.of()),
        StorageRole.of(placement, middle.node(), 1));
  }

  /** Records the calls to the executor of one shard. */
  private final class Recorder implements RuleExecutor, RowSink {
    private final int index;

    private Recorder(int index) {
      this.index = index;
    }

    @Override
    public Stepped step(List<Fact> arrivals, StepBatch batch, int most) {
      if (index == failing) {
        throw new IllegalStateException("the step fails");
      }
      stepped.add(index);
      arrivalsTaken[index] += arrivals.size();
      now += nanosPerArrival * arrivals.size();
      return new Stepped(List.of(), 0, List.of(), new StepCounts(1, 0, new LinkedHashMap<>()));
    }

    @Override
    public Optional<RowSink> rows() {
      return Optional.of(this);
    }

    @Override
    public RowTimers timers() {
      return new KeyedTimers(Map.of());
    }

    @Override
    public Map<String, Long> rowsCarried() {
      return Map.of("pinged", 7L);
    }

    @Override
    public OptionalLong peakStateBytes() {
      return OptionalLong.of(1_000);
    }

    @Override
    public boolean holds(String relation) {
      return ready.contains(index);
    }

    @Override
    public void begin() {
      frameCalls.add("begin " + index);
    }

    @Override
    public void read(int shard, int relation, WireInput in, boolean isNew) {
      frameCalls.add("read " + index);
    }

    @Override
    public void drop() {
      frameCalls.add("drop " + index);
    }

    @Override
    public void end() {
      frameCalls.add("end " + index);
    }
  }

  /** Counts the flushes of executors that send nothing. */
  private final class Flushes implements MemoryTransport {
    @Override
    public void send(String to, int tag, @Nullable ClientValue client, Row row) {
      throw new AssertionError(row);
    }

    @Override
    public int number(String peer) {
      throw new AssertionError(peer);
    }

    @Override
    public void send(int to, int tag, RowBytes row) {
      throw new AssertionError(tag);
    }

    @Override
    public void flush() {
      flushes++;
    }
  }
}
