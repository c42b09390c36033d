package dev.dedalus.testing.sharding;

import dev.dedalus.evaluate.Message;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.Request;
import dev.dedalus.simulation.network.ShardedNetwork;
import dev.dedalus.simulation.network.SimulatedNetwork;
import dev.dedalus.simulation.network.SimulationSettings;
import dev.dedalus.simulation.network.StepFunctionCache;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import dev.dedalus.value.Value.NodeValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * One run of a scenario without faults. One client sends each request when the previous one is
 * answered and the network is quiet. Time passes only in rounds, in which every timer fires once.
 */
final class SequentialRun {
  private static final ClientValue CLIENT = new ClientValue(0, 1);

  /** The rounds after a start or split; enough for an election in a program without readiness. */
  private static final int START_ROUNDS_MIN = 6;

  private static final int START_ROUNDS_MAX = 40;
  private static final int REPLY_ROUNDS_MAX = 12;

  /** The rounds after which a {@code to any} request goes to the next instance, as in a router. */
  private static final int RETRY_ROUNDS = 4;

  private final CheckedProgram program;
  private final StepBudget budget;
  private final Timing timing;
  private final SplittableRandom random;
  private final ShardedNetwork network;
  private final List<Exchange> exchanges = new ArrayList<>();
  private final Map<KeyColumn, Value> latestReplies = new HashMap<>();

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

  private record KeyColumn(Value key, Relation.Column column) {}

  private SequentialRun(StepFunctionCache functions, StepBudget budget, int count, Timing timing) {
    this.program = functions.placement().program();
    this.budget = budget;
    this.timing = timing;
    this.random = new SplittableRandom(timing.seed());
    SimulationSettings settings = SimulationSettings.of(random.nextLong()).withManualTimers();
    this.network = new ShardedNetwork(functions, count, settings);
  }

  /**
   * Runs a scenario, and returns one exchange for each request.
   *
   * @param sharded whether to use the scenario's shards, or one shard that restarts at each split
   * @throws dev.dedalus.evaluate.StepException if a step exceeds a limit
   * @throws StepBudget.ExhaustedException if the budget is used up
   */
  static List<Exchange> run(
      StepFunctionCache functions,
      StepBudget budget,
      Scenario scenario,
      boolean sharded,
      Timing timing) {
    SequentialRun run =
        new SequentialRun(functions, budget, sharded ? scenario.initialCount() : 1, timing);
    run.awaitReadiness();
    run.rounds(timing.pauseRounds());
    for (int event = 0; event < scenario.events().size(); event++) {
      switch (scenario.events().get(event)) {
        case Scenario.Call call -> run.call(event, call);
        case Scenario.Split split -> {
          run.network.split(sharded ? split.count() : 1);
          run.awaitReadiness();
        }
      }
      run.rounds(timing.pauseRounds());
    }
    List<Exchange> result = new ArrayList<>();
    for (Exchange exchange : run.exchanges) {
      result.add(exchange.withReply(run.reply(exchange.call().request(), result.size() + 1)));
    }
    return result;
  }

  private void awaitReadiness() {
    drain();
    rounds(START_ROUNDS_MIN);
    for (int round = START_ROUNDS_MIN; round < START_ROUNDS_MAX && !isReady(); round++) {
      rounds(1);
    }
  }

  private boolean isReady() {
    return network.networks().stream().allMatch(SimulatedNetwork::isReady);
  }

  private void call(int event, Scenario.Call call) {
    Request request = call.request();
    int id = exchanges.size() + 1;
    Exchange exchange = fillIn(event, call, id);
    exchanges.add(exchange);
    List<NodeValue> instances = program.component(request.component()).nodes();
    int instance = timing.seed() == 0 ? 0 : random.nextInt(instances.size());
    for (int round = 0; round < REPLY_ROUNDS_MAX; round++) {
      if (request.target() == Request.Target.ANY && round % RETRY_ROUNDS == 0) {
        NodeValue target = instances.get(instance++ % instances.size());
        network.submit(CLIENT, request.relation(), exchange.columns(), target);
      } else if (round == 0) {
        network.submit(CLIENT, request.relation(), exchange.columns());
      } else {
        network.armAll();
      }
      drain();
      Optional<Fact> reply = reply(request, id);
      if (request.replies().isEmpty() || reply.isPresent()) {
        reply.ifPresent(first -> remember(call.key(), first));
        return;
      }
    }
  }

  private Exchange fillIn(int event, Scenario.Call call, int id) {
    String request = call.request().relation();
    List<Relation.Column> declared = program.global(request).columns();
    int keyColumn = program.sharding().requestKey(request).orElseThrow();
    List<Value> columns = new ArrayList<>();
    List<Value> literals = new ArrayList<>();
    for (int index = 1; index < declared.size(); index++) {
      Relation.Column column = declared.get(index);
      Value echo = call.echoes() ? latestReplies.get(new KeyColumn(call.key(), column)) : null;
      if (index == keyColumn) {
        columns.add(call.key());
      } else if (isAutomatic(column)) {
        columns.add(Value.of(id));
      } else if (echo != null) {
        columns.add(call.request().fitted(column.name(), echo));
      } else {
        columns.add(call.columns().get(index - 1));
        literals.add(columns.getLast());
      }
    }
    return new Exchange(event, call, columns, literals, Optional.empty());
  }

  private static boolean isAutomatic(Relation.Column column) {
    return column.type() == Type.Basic.INT
        && (column.name().equals("id") || column.name().equals("low"));
  }

  private void remember(Value key, Fact reply) {
    List<Relation.Column> declared = program.global(reply.relation()).columns();
    for (int index = 0; index < declared.size(); index++) {
      latestReplies.put(new KeyColumn(key, declared.get(index)), reply.row().get(index));
    }
  }

  private Optional<Fact> reply(Request request, int id) {
    return network.replies().stream()
        .filter(reply -> reply.location().equals(CLIENT))
        .filter(reply -> request.replies().contains(reply.relation()))
        .filter(reply -> idOf(reply).equals(Value.of(id)))
        .findFirst()
        .map(reply -> new Fact(reply.relation(), reply.row()));
  }

  private Value idOf(Message reply) {
    return reply.row().get(ShardedNetwork.idColumn(program.global(reply.relation())).orElseThrow());
  }

  private void rounds(int count) {
    for (int round = 0; round < count; round++) {
      network.armAll();
      drain();
    }
  }

  private void drain() {
    for (SimulatedNetwork shard : network.networks()) {
      var _ = timing.seed() == 0 ? shard.runInTurns(budget::spend) : shard.run(budget::spend);
    }
  }
}
