package dev.dedalus.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.courier.Courier;
import dev.dedalus.courier.LetterMemory;
import dev.dedalus.courier.NodeSpace;
import dev.dedalus.evaluate.ClockReading;
import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.evaluate.StepSettings;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.contract.RouterProtocol;
import dev.dedalus.semantics.contract.ServiceContract;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * On the compiled engine, the work for each parked message or timer does not grow with their
 * number.
 */
@Tag("slow-flow-control")
class BackgroundWorkTest {
  private static final int FEW = 1_500;
  private static final int MANY = 10 * FEW;
  private static final long AMPLE = 1L << 30;
  private static final Value ROUTER = new Value.ClientValue(-1, 1);

  private static final Placement PLACEMENT =
      TwinNode.placement(
          """
          program backlog;
          request send(key: int, count: int in 1..60000, spread: int) sharded by key -> done;
          request plan(key: int, count: int in 1..60000) sharded by key -> done;
          reply done();
          channel note(key: int, n: int) sharded by key;
          service server survives 0 {
            table rows(key: int, n: int, part: int) sharded by key;
            table alarms(key: int, n: int, due: int) key (key, n) fires at due sharded by key;
            note{key: n * spread, n} :~ send{count, spread}, n in 1..count.
            alarms{key, n, due: n} :+ plan{key, count}, n in 1..count.
            rows{key, n, part} :+ note{key, n}, part in 1..6.
            rows{key, n, part} :+ fired alarms{key, n}, part in 1..6.
            done{} :~ send{}. done{} :~ plan{}.
          }
          """);

  enum Backlog {
    MANY_PAIRS,
    ONE_PAIR,
    HELD_TIMERS,
    PURGED
  }

  /** The only server of the service, and its courier. */
  private static final class Service {
    final CompiledNode node =
        CompiledNode.of(PLACEMENT, PLACEMENT.nodes().getFirst(), StepSettings.STANDARD);
    final List<Fact> arrivals = new ArrayList<>();
    long freeBytes;
    long nowMillis = 1_000_000;
    long work;
    final Courier courier =
        new Courier(
            ServiceContract.of(PLACEMENT.program()),
            1,
            Courier.Rank.ONLY,
            (_, _, channel, columns) ->
                arrivals.add(
                    new Fact(
                        channel,
                        Row.of(Stream.concat(Stream.of(ROUTER), columns.stream()).toList()))),
            _ -> new NodeSpace.Report(0, 1, freeBytes, Long.MAX_VALUE, 0),
            () -> nowMillis);

    Service() {
      step(List.of());
      runUntil(() -> node.holds("raft::caught_up"));
    }

    void step(List<Fact> facts) {
      for (Message sent : node.step(facts, StepBatch.EMPTY).sends()) {
        if (!(sent.location() instanceof Value.ClientValue)) {
          arrivals.add(new Fact(sent.relation(), sent.row()));
        } else if (RouterProtocol.isReply(sent.relation())) {
          courier.received(0, RouterProtocol.read(courier.contract(), sent.relation(), sent.row()));
        }
      }
      work += node.budget().work.work();
    }

    void runUntil(BooleanSupplier condition) {
      for (int round = 0; !condition.getAsBoolean(); round++) {
        assertTrue(round < 1_000, "no progress");
        nowMillis += 250;
        arrivals.add(new Fact("raft::watch", Row.EMPTY));
        courier.advance();
        while (!arrivals.isEmpty()) {
          List<Fact> taken = new ClockReading(nowMillis, nowMillis).addedTo(arrivals);
          arrivals.clear();
          step(taken);
        }
      }
    }

    long settledBytes() {
      long end = nowMillis + 1_000;
      runUntil(() -> nowMillis >= end);
      node.reclaim();
      return node.peakStateBytes();
    }

    long parked() {
      return courier.contract().handlers().values().stream().mapToLong(courier::parked).sum();
    }
  }

  private static double workForEach(Backlog backlog, int count) {
    Service service = new Service();
    Fact request =
        backlog == Backlog.HELD_TIMERS
            ? TwinNode.request("plan", 1, 1, 0, count)
            : TwinNode.request("send", 1, 1, 0, count, backlog == Backlog.ONE_PAIR ? 0 : 1);
    service.courier.rest(true);
    long empty = service.settledBytes();
    service.arrivals.add(request);
    long pending = service.settledBytes() - empty;
    service.courier.rest(false);
    service.runUntil(() -> service.parked() == count);
    if (backlog != Backlog.HELD_TIMERS) {
      requireAbout(LetterMemory.PENDING_OVERHEAD, pending / count);
      requireAbout(LetterMemory.PARKED_OVERHEAD, (service.settledBytes() - empty) / count);
    }
    if (backlog == Backlog.PURGED) {
      service
          .courier
          .purges()
          .orElseThrow()
          .start(
              service.courier.contract().handlers().values().stream()
                  .filter(one -> !one.isTimer())
                  .findFirst()
                  .orElseThrow(),
              _ -> {});
    } else {
      service.freeBytes = AMPLE;
    }
    service.runUntil(() -> service.parked() == 0);
    assertEquals(
        backlog == Backlog.PURGED ? 0 : 6L * count, service.node.contents().carriedCount("rows"));
    return (double) service.work / count;
  }

  /** Flow control divides the space by these estimates. */
  private static void requireAbout(long estimate, long bytes) {
    assertTrue(
        bytes > 0.7 * estimate && bytes < 1.25 * estimate, bytes + " bytes for each message");
  }

  @ParameterizedTest
  @EnumSource
  void tenTimesTheBacklogIsAboutTenTimesTheWork(Backlog backlog) {
    double few = workForEach(backlog, FEW);
    double many = workForEach(backlog, MANY);
    assertTrue(
        many < 1.5 * few,
        () -> many + " units of work for each of many, and " + few + " for each of few");
  }
}
