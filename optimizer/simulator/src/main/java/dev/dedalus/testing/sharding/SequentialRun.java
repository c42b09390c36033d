package dev.dedalus.testing.sharding;

import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.Request;
import dev.dedalus.simulation.Call;
import dev.dedalus.simulation.CompiledPlacement;
import dev.dedalus.simulation.Execution;
import dev.dedalus.simulation.ExecutionListener;
import dev.dedalus.simulation.History;
import dev.dedalus.simulation.ReplyValues;
import dev.dedalus.simulation.RequestGenerator;
import dev.dedalus.simulation.RoundScheduler;
import dev.dedalus.simulation.TimerPeriods;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Schedules a scenario without faults. One client sends each request when the previous one is
 * answered and the network is quiet. Time passes only in rounds, in which every timer fires once.
 */
final class SequentialRun {
  private static final ClientValue CLIENT = new ClientValue(0, 1);

  /** The rounds after a start or split; enough for an election in a program without readiness. */
  private static final int START_ROUNDS_MIN = 6;

  private static final int START_ROUNDS_MAX = 40;
  private static final int REPLY_ROUNDS_MAX = 12;

  /** The rounds after which a {@code to any} request is sent again, to the next instance. */
  private static final int RETRY_ROUNDS = 4;

  private final CheckedProgram program;
  private final Timing timing;
  private final SplittableRandom random;
  private final Execution execution;
  private final RoundScheduler rounds;
  private final List<Exchange> exchanges = new ArrayList<>();
  private final List<Call> calls = new ArrayList<>();
  private final Map<Value, ReplyValues> repliesByKey = new HashMap<>();

  /**
   * The schedule of a run.
   *
   * @param seed chooses the order of messages and the instances that get requests; 0 is a fixed
   *     schedule with few steps, in which instance 0 gets all requests
   * @param pauseRounds the additional rounds before the first event and after each event
   */
  record Timing(long seed, int pauseRounds) {
    static final Timing FIXED = new Timing(0, 0);
  }

  private SequentialRun(CompiledPlacement compiled, StepBudget budget, int count, Timing timing) {
    this.program = compiled.program();
    this.timing = timing;
    this.random = new SplittableRandom(timing.seed());
    this.execution =
        new Execution(compiled, count, 0, TimerPeriods.DECLARED, ExecutionListener.NONE);
    RoundScheduler.Order order =
        timing.seed() == 0 ? RoundScheduler.Order.IN_TURNS : RoundScheduler.Order.RANDOM;
    this.rounds = new RoundScheduler(execution, random, order, 0, budget::spend);
  }

  /**
   * Runs a scenario, and returns one exchange for each request.
   *
   * @param sharded whether to use the scenario's shards, or one shard that restarts at each split
   * @throws dev.dedalus.evaluate.StepException if a step exceeds a limit
   * @throws StepBudget.ExhaustedException if the budget is used up
   */
  static List<Exchange> run(
      CompiledPlacement compiled,
      StepBudget budget,
      Scenario scenario,
      boolean sharded,
      Timing timing) {
    SequentialRun run =
        new SequentialRun(compiled, budget, sharded ? scenario.initialCount() : 1, timing);
    run.awaitReadiness();
    run.rounds(timing.pauseRounds());
    for (int event = 0; event < scenario.events().size(); event++) {
      switch (scenario.events().get(event)) {
        case Scenario.Call call -> run.call(event, call);
        case Scenario.Split split -> {
          run.execution.split(sharded ? split.count() : 1);
          run.awaitReadiness();
        }
      }
      run.rounds(timing.pauseRounds());
    }
    return IntStream.range(0, run.calls.size())
        .mapToObj(i ->
            run.exchanges.get(i).withReply(run.calls.get(i).reply().map(History::withoutClient)))
        .toList();
  }

  private void awaitReadiness() {
    rounds.drain();
    for (int round = 0;
        round < START_ROUNDS_MIN || (round < START_ROUNDS_MAX && !execution.isReady());
        round++) {
      rounds.round();
    }
  }

  private void call(int event, Scenario.Call planned) {
    Request request = planned.request();
    ReplyValues known = repliesByKey.computeIfAbsent(planned.key(), _ -> new ReplyValues(program));
    exchanges.add(fillIn(event, planned, known));
    Call call =
        execution
            .history()
            .call(
                History.withClient(request.relation(), CLIENT, exchanges.getLast().columns()),
                Optional.empty());
    calls.add(call);
    int instance =
        timing.seed() == 0 ? 0 : random.nextInt(program.component(request.component()).instances());
    for (int round = 0; round == 0 || (round < REPLY_ROUNDS_MAX && call.isOpen()); round++) {
      if (round == 0 || (request.target() == Request.Target.ANY && round % RETRY_ROUNDS == 0)) {
        execution.history().send(call, instance++);
        rounds.drain();
      } else {
        rounds.round();
      }
    }
    call.reply().ifPresent(known::add);
  }

  private Exchange fillIn(int event, Scenario.Call call, ReplyValues known) {
    String request = call.request().relation();
    List<Relation.Column> declared = program.global(request).columns();
    int keyColumn = program.sharding().requestKey(request).orElseThrow();
    List<Value> columns = new ArrayList<>();
    List<Value> literals = new ArrayList<>();
    for (int index = 1; index < declared.size(); index++) {
      Optional<Value> echo =
          known.echo(call.request(), declared.get(index)).filter(_ -> call.echoes());
      if (index == keyColumn) {
        columns.add(call.key());
      } else if (RequestGenerator.isAutomatic(declared.get(index))) {
        columns.add(Value.of(calls.size() + 1));
      } else if (echo.isPresent()) {
        columns.add(echo.get());
      } else {
        columns.add(call.columns().get(index - 1));
        literals.add(columns.getLast());
      }
    }
    return new Exchange(event, call, columns, literals, Optional.empty());
  }

  private void rounds(int count) {
    for (int round = 0; round < count; round++) {
      rounds.round();
    }
  }
}
