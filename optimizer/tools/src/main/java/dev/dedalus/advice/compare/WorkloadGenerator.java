package dev.dedalus.advice.compare;

import dev.dedalus.advice.compare.Workload.Call;
import dev.dedalus.advice.compare.Workload.Fault;
import dev.dedalus.advice.compare.Workload.Round;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Request;
import dev.dedalus.simulation.RequestGenerator;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Generates one workload. All clients use the same ids, so that unrelated requests collide. */
final class WorkloadGenerator {
  private static final int CLIENTS = 3;

  /** Lets the messages of earlier requests arrive. */
  private static final long QUIET_MILLIS = 150;

  private static final List<Integer> RARE_INTS = List.of(0, 0, 10, 100, 1_000);

  private final Simulator original;
  private final CheckedProgram program;
  private final SplittableRandom random;
  private final RequestGenerator requests;
  private final int[] lastIds = new int[CLIENTS];
  private final List<Round> rounds = new ArrayList<>();
  private final List<Request> unused = new ArrayList<>();
  private int calls;

  /** The kinds of workload, which take turns. */
  enum Theme {
    SEQUENTIAL,
    CONCURRENT,
    RETRY,
    RESTART,
    CONTENDED,
    CRASH,
    PAUSE,
    DELAY,
    REUSED_ID
  }

  private WorkloadGenerator(Simulator original, int number) {
    this.original = original;
    this.program = original.program();
    this.random = new SplittableRandom(number);
    this.requests =
        new RequestGenerator(
            program, random, new RequestGenerator.Pools(List.of(), RARE_INTS, 1, original.words()));
  }

  /** Returns the workload with this number. Later ones are longer. */
  static Workload generate(Simulator original, int number) {
    Theme[] themes = Theme.values();
    return new WorkloadGenerator(original, number)
        .generate(themes[number % themes.length], number / themes.length);
  }

  private Workload generate(Theme theme, int cycle) {
    int length = Math.min(program.requests().size() + cycle / 3, 6);
    sequential(random.nextInt(length + 1));
    switch (theme) {
      case SEQUENTIAL -> sequential(Math.min(3 + cycle, 10));
      case CONCURRENT -> round(0, Fault.NONE, 2);
      case CONTENDED -> round(0, Fault.NONE, 3);
      case CRASH -> round(0, Fault.CRASH, 2);
      case DELAY -> round(0, Fault.DELAY, 2);
      case RETRY -> sameId(false);
      case REUSED_ID -> sameId(true);
      case RESTART -> {
        sequential(2);
        round(QUIET_MILLIS, Fault.RESTART, 1);
      }
      case PAUSE -> {
        sequential(2);
        round(
            requests.any(original.periodsMillis()) * requests.any(List.of(6, 12, 30, 30)) / 10,
            Fault.NONE,
            1);
      }
    }
    sequential(length);
    return new Workload(rounds);
  }

  private void sequential(int count) {
    for (int round = 0; round < count; round++) {
      round(0, Fault.NONE, 1);
    }
  }

  private void round(long pauseMillis, Fault fault, int width) {
    int[] answered = lastIds.clone();
    List<Call> concurrent = new ArrayList<>();
    while (concurrent.size() < width) {
      int client = random.nextInt(CLIENTS);
      concurrent.add(
          call(
              nextRequest(),
              client,
              ++lastIds[client],
              answered[client] + 1,
              random.nextBoolean()));
    }
    rounds.add(new Round(pauseMillis, fault, concurrent));
  }

  /** Adds a request, one of another client, and a request with the first one's id. */
  private void sameId(boolean withOtherFields) {
    Request request = nextRequest();
    int id = ++lastIds[0];
    Call first = call(request, 0, id, id, false);
    int otherId = ++lastIds[1];
    Call between = call(nextRequest(), 1, otherId, otherId, false);
    if (withOtherFields) {
      requests.widen();
    }
    Call second =
        withOtherFields
            ? call(request, 0, id, id, false)
            : new Call(calls++, 0, id, first.request(), first.columns(), false);
    rounds.add(new Round(0, Fault.NONE, List.of(first)));
    rounds.add(new Round(0, Fault.NONE, List.of(between)));
    rounds.add(new Round(withOtherFields ? QUIET_MILLIS : 0, Fault.NONE, List.of(second)));
  }

  /** Prefers the declared order, in which a request tends to need the effect of earlier ones. */
  private Request nextRequest() {
    if (unused.isEmpty()) {
      unused.addAll(program.requests());
    }
    return random.nextBoolean() ? unused.removeFirst() : requests.any(program.requests());
  }

  private Call call(Request request, int client, int id, int low, boolean echoes) {
    return new Call(
        calls++, client, id, request.relation(), requests.columns(request, id, low), echoes);
  }
}
