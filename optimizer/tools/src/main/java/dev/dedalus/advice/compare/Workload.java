package dev.dedalus.advice.compare;

import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import java.util.ArrayList;
import java.util.List;

/**
 * The requests of a run, in rounds. The requests of one round are concurrent. The next round starts
 * once they are answered, even if messages are still in flight, which tests the real-time order.
 */
record Workload(List<Round> rounds) {
  /** A fault during a round. The {@link Schedule} chooses its time and its victims. */
  enum Fault {
    NONE,
    /** Nodes restart before the round's requests. */
    RESTART,
    /** Nodes restart while the round's requests are in flight. */
    CRASH,
    /** Some messages take longer than the program's timeouts. */
    DELAY
  }

  /** Concurrent requests, after a pause. */
  record Round(long pauseMillis, Fault fault, List<Call> calls) {}

  /**
   * A request or a retry.
   *
   * @param number is unique in the workload, and survives shrinking
   * @param columns as declared, including {@code id} and {@code low}
   * @param echoes whether fields take the values of equal columns in earlier replies, as tokens do
   */
  record Call(int number, int client, int id, String request, List<Value> columns, boolean echoes) {
    ClientValue session() {
      return new ClientValue(0, client + 1);
    }

    boolean hasIdOf(Call other) {
      return client == other.client && id == other.id;
    }

    boolean hasContentOf(Call other) {
      return request.equals(other.request) && columns.equals(other.columns);
    }
  }

  List<Call> calls() {
    return rounds.stream().flatMap(round -> round.calls.stream()).toList();
  }

  boolean has(Fault fault) {
    return rounds.stream().anyMatch(round -> round.fault == fault);
  }

  boolean isFaultFree() {
    return rounds.stream().allMatch(round -> round.fault == Fault.NONE);
  }

  /** Whether a client breaks the rules by giving two different requests the same id. */
  boolean reusesId() {
    List<Call> calls = calls();
    return calls.stream()
        .anyMatch(one ->
            calls.stream().anyMatch(other -> one.hasIdOf(other) && !one.hasContentOf(other)));
  }

  Workload firstRounds(int count) {
    return new Workload(rounds.subList(0, Math.min(count, rounds.size())));
  }

  /** Lists the workloads that lack one request, fault or pause. Rounds keep their positions. */
  List<Workload> simplifications() {
    List<Workload> simpler = new ArrayList<>();
    for (int index = 0; index < rounds.size(); index++) {
      Round round = rounds.get(index);
      if (round.fault != Fault.NONE) {
        simpler.add(with(index, new Round(round.pauseMillis, Fault.NONE, round.calls)));
      }
      if (round.pauseMillis > 0) {
        simpler.add(with(index, new Round(0, round.fault, round.calls)));
      }
      for (Call call : round.calls) {
        List<Call> rest = round.calls.stream().filter(other -> !other.equals(call)).toList();
        simpler.add(with(index, new Round(round.pauseMillis, round.fault, rest)));
      }
    }
    return simpler;
  }

  private Workload with(int index, Round round) {
    List<Round> changed = new ArrayList<>(rounds);
    changed.set(index, round);
    return new Workload(changed);
  }
}
