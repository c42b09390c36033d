package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.cli.process.ClientDriver.Call;
import dev.dedalus.cli.process.ClientDriver.Outcome;
import dev.dedalus.cli.process.ClientDriver.Style;
import dev.dedalus.cli.process.FaultyRelay.Mode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Drives one client through bursts of calls, each with a fault of the relay and a disturbance by
 * the program. Every call raises a counter of its own, so each outcome can be checked afterwards.
 */
final class ClientTrial {
  private static final int TIMEOUT_SECONDS = 3;
  private static final int SLOW_MILLIS = 6_000;

  private enum Disturbance {
    CANCEL,
    CLOSE,
    CUT,
    SLOW_CALLBACKS,
    SLOW_TOKEN
  }

  private record Round(Mode mode, Disturbance disturbance, boolean heals) {}

  private record Started(Call call, String counter, int waitSeconds, Style style) {}

  private final ClientDriver client;
  private final FaultyRelay relay;
  private final CliProcess service;
  private final String name;
  private final Random random;
  private final Map<String, Outcome> additions = new TreeMap<>();
  private int counters;

  ClientTrial(ClientDriver client, FaultyRelay relay, CliProcess service, String name, long seed) {
    this.client = client;
    this.relay = relay;
    this.service = service;
    this.name = name + " with seed " + seed;
    this.random = new Random(seed);
  }

  /** Runs each disturbance with each mode, in a random order. */
  void run() {
    List<Round> rounds = new ArrayList<>();
    for (Mode mode : Mode.values()) {
      for (Disturbance disturbance : Disturbance.values()) {
        rounds.add(new Round(mode, disturbance, random.nextBoolean()));
      }
    }
    Collections.shuffle(rounds, random);
    rounds.forEach(this::run);
    client.reopen(120, 0);
    requireTrueOutcomes();
    requireExactCounter();
  }

  private void run(Round round) {
    client.reopen(TIMEOUT_SECONDS, round.disturbance() == Disturbance.SLOW_TOKEN ? SLOW_MILLIS : 0);
    // A client without a session sends no call into the fault.
    finish(burst(round, 40), round);
    relay.set(round.mode());
    long before = relay.received.get();
    List<Started> calls = burst(round, 1 + random.nextInt(1 << random.nextInt(4, 11)));
    service.await(
        () -> relay.received.get() > before || calls.getFirst().call().outcome().isDone(), name);
    switch (round.disturbance()) {
      case CANCEL ->
          calls.stream()
              .filter(one -> random.nextBoolean() && one.style() instanceof Style.Future)
              .forEach(one -> client.cancel(one.call()));
      case CLOSE -> client.reopen(TIMEOUT_SECONDS, 0);
      case CUT -> relay.cut();
      case SLOW_CALLBACKS, SLOW_TOKEN -> {}
    }
    if (round.heals()) {
      relay.set(Mode.HEALTHY);
    }
    finish(calls, round);
    relay.set(Mode.HEALTHY);
  }

  private List<Started> burst(Round round, int count) {
    List<Started> calls = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      String counter = name + " " + counters++;
      boolean isSlow = round.disturbance() == Disturbance.SLOW_CALLBACKS && i < 40;
      Style style =
          random.nextInt(16) == 0
              ? new Style.Blocking()
              : new Style.Future(isSlow ? SLOW_MILLIS : 0);
      int waitSeconds = random.nextInt(64) == 0 ? 1 : 0;
      String request = waitSeconds > 0 ? "read" : "add";
      Call call = client.start(request, Map.of("name", counter), waitSeconds, style);
      calls.add(new Started(call, counter, waitSeconds, style));
    }
    return calls;
  }

  private void finish(List<Started> calls, Round round) {
    for (Started one : calls) {
      Outcome outcome = one.call().await();
      assertTrue(
          outcome.millis() < (one.waitSeconds() + TIMEOUT_SECONDS + 1) * 1000L,
          () -> one.counter() + " has outlived its deadline in " + round + ": " + outcome);
      if (one.waitSeconds() == 0) {
        additions.put(one.counter(), outcome);
      }
    }
  }

  private void requireTrueOutcomes() {
    Map<String, Call> reads = new TreeMap<>();
    for (String counter : additions.keySet()) {
      reads.put(counter, client.start("read", Map.of("name", counter), 0, new Style.Future(0)));
    }
    Map<String, Integer> kinds = new TreeMap<>();
    additions.forEach((counter, outcome) -> {
      String claimed = outcome.summary();
      Set<String> possible =
          switch (claimed) {
            case "total 1" -> Set.of("total 1");
            case "not sent", "busy" -> Set.of("missing 0");
            case "unknown", "cancelled" -> Set.of("total 1", "missing 0");
            default -> Set.of();
          };
      String actual = Objects.requireNonNull(reads.get(counter)).await().summary();
      assertTrue(
          possible.contains(actual), counter + " ended as " + claimed + ", but is " + actual);
      kinds.merge(claimed, 1, Integer::sum);
    });
    System.out.println(name + ": " + kinds);
    assertTrue(kinds.keySet().containsAll(List.of("total 1", "unknown")), name + kinds);
    // The Java client has no queue, so it has usually sent a whole burst before it sees a fault.
    assertTrue(kinds.containsKey("not sent") || name.startsWith("java"), name + kinds);
  }

  /** The relay loses responses, so the client must retry calls that have run. */
  private void requireExactCounter() {
    List<Call> calls = new ArrayList<>();
    for (int cut = 0; cut < 5; cut++) {
      relay.set(Mode.MUTE);
      long before = relay.received.get();
      Stream.generate(() -> client.start("add", Map.of("name", name), 0))
          .limit(100)
          .forEach(calls::add);
      service.await(() -> relay.received.get() > before, name);
      relay.cut();
      relay.set(Mode.HEALTHY);
      calls.forEach(Call::await);
    }
    assertEquals(
        IntStream.rangeClosed(1, calls.size()).mapToObj(n -> "total " + n).sorted().toList(),
        calls.stream().map(call -> call.await().summary()).sorted().toList());
  }
}
