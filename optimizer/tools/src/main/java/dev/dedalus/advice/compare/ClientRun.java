package dev.dedalus.advice.compare;

import dev.dedalus.advice.compare.Workload.Call;
import dev.dedalus.advice.compare.Workload.Fault;
import dev.dedalus.advice.compare.Workload.Round;
import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.StepException;
import dev.dedalus.function.FunctionException;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.Request;
import dev.dedalus.simulation.network.ShardedNetwork;
import dev.dedalus.simulation.network.SimulatedNetwork;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.NodeValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Sends a workload to a program, retries as a router does, and records the {@link Outcome}. */
final class ClientRun {
  static final long RETRY_MILLIS = 1_000;

  private static final int RETRIES_MAX = 3;
  private static final long START_MILLIS_MAX = 10_000;

  /** The time for work that no reply reports: at the end, and after a request without replies. */
  private static final long SETTLE_MILLIS = 60;

  private final Simulator simulator;
  private final CheckedProgram program;
  private final TimedNetwork time;
  private final Map<Integer, Fact> requests = new TreeMap<>();
  private final List<Map<Integer, Fact>> replies = new ArrayList<>();
  private final List<Call> open = new ArrayList<>();
  private final Set<Message> notifications = new LinkedHashSet<>();
  private int collected;

  private ClientRun(Simulator simulator, Schedule schedule) {
    this.simulator = simulator;
    this.program = simulator.program();
    this.time = new TimedNetwork(simulator, schedule);
  }

  static Outcome run(Simulator simulator, Workload workload, Schedule schedule) {
    ClientRun run = null;
    try {
      run = new ClientRun(simulator, schedule);
      return run.run(workload, schedule);
    } catch (StepException | FunctionException failed) {
      // Exceeding a limit can take as long as many ordinary steps.
      return new Outcome(
          run == null ? Map.of() : run.requests,
          run == null ? List.of() : run.replies,
          0,
          Set.of(),
          Set.of(),
          Optional.of(String.valueOf(failed.getMessage())),
          TimedNetwork.STEPS_MAX / 2);
    }
  }

  private Outcome run(Workload workload, Schedule schedule) {
    await(
        START_MILLIS_MAX,
        () -> time.network().networks().stream().allMatch(SimulatedNetwork::isReady));
    for (int round = 0; round < workload.rounds().size(); round++) {
      play(workload.rounds().get(round), schedule.rounds().get(round));
    }
    boolean settles = workload.isFaultFree();
    sleepUntil(time.nowMillis() + (settles ? SETTLE_MILLIS : 0));
    return new Outcome(
        requests,
        replies,
        open.size(),
        settles ? notifications : Set.of(),
        settles ? data() : Set.of(),
        Optional.empty(),
        time.steps());
  }

  private void play(Round round, Schedule.Timing timing) {
    round.calls().forEach(call -> requests.put(call.number(), filledIn(call)));
    replies.add(new TreeMap<>());
    sleepUntil(time.nowMillis() + round.pauseMillis());
    time.startRound(timing, round.fault() == Fault.DELAY);
    start(round, timing);
    BooleanSupplier answered = () -> Collections.disjoint(open, round.calls());
    for (int attempt = 1; attempt <= RETRIES_MAX; attempt++) {
      await(time.nowMillis() + RETRY_MILLIS, answered);
      for (Call call : round.calls().stream().filter(open::contains).toList()) {
        time.startRound(timing, false);
        send(call, timing, attempt);
      }
    }
    await(time.nowMillis() + 3 * simulator.periodsMillis().getLast(), answered);
    if (!round.calls().stream().allMatch(this::expectsReply)) {
      sleepUntil(time.nowMillis() + SETTLE_MILLIS);
    }
  }

  /** Sends each request of a round for the first time, and injects its crash. */
  private void start(Round round, Schedule.Timing timing) {
    record Event(long offsetMillis, Runnable action) {}
    List<Event> events = new ArrayList<>();
    if (round.fault() == Fault.RESTART || round.fault() == Fault.CRASH) {
      events.add(
          new Event(round.fault() == Fault.CRASH ? timing.crashMillis() : 0, time::restartNodes));
    }
    round
        .calls()
        .forEach(
            call -> events.add(new Event(timing.startMillis(call), () -> send(call, timing, 0))));
    events.sort(Comparator.comparingLong(Event::offsetMillis));
    long startMillis = time.nowMillis();
    for (Event event : events) {
      sleepUntil(startMillis + event.offsetMillis());
      event.action().run();
    }
  }

  private boolean expectsReply(Call call) {
    return !program.request(call.request()).replies().isEmpty();
  }

  private Fact filledIn(Call call) {
    List<Value> columns = new ArrayList<>(call.columns());
    List<Relation.Column> fields = program.global(call.request()).columns();
    for (int index = 1; call.echoes() && index < fields.size(); index++) {
      Relation.Column field = fields.get(index);
      for (Fact reply : replies.stream().flatMap(round -> round.values().stream()).toList()) {
        int column = program.global(reply.relation()).columns().indexOf(field);
        if (column >= 0 && !Request.AUTOMATIC_COLUMNS.contains(field.name())) {
          columns.set(
              index - 1,
              program.request(call.request()).fitted(field.name(), reply.row().get(column)));
        }
      }
    }
    return new Fact(call.request(), Row.of(columns));
  }

  private void send(Call call, Schedule.Timing timing, int attempt) {
    if (attempt == 0 && expectsReply(call)) {
      open.add(call);
    }
    Request request = program.request(call.request());
    List<Value> columns = Objects.requireNonNull(requests.get(call.number())).row().values();
    List<NodeValue> targets = program.component(request.component()).nodes();
    if (request.target() == Request.Target.ANY) {
      targets = List.of(targets.get(timing.instance(call, attempt, targets.size())));
    }
    targets.forEach(node -> time.network().submit(call.session(), call.request(), columns, node));
  }

  private void sleepUntil(long limitMillis) {
    await(limitMillis, () -> false);
  }

  private void await(long limitMillis, BooleanSupplier done) {
    while (time.nowMillis() < limitMillis && !done.getAsBoolean()) {
      time.advance(limitMillis);
      List<Message> all = time.network().replies();
      all.subList(collected, all.size()).forEach(this::receive);
      collected = all.size();
    }
  }

  private void receive(Message reply) {
    if (program.requests().stream().noneMatch(each -> each.replies().contains(reply.relation()))) {
      notifications.add(reply);
      return;
    }
    Value id =
        reply.row().get(ShardedNetwork.idColumn(program.global(reply.relation())).orElseThrow());
    for (Call call : List.copyOf(open)) {
      if (call.session().equals(reply.location())
          && id.equals(Value.of(call.id()))
          && program.request(call.request()).replies().contains(reply.relation())) {
        open.remove(call);
        replies.getLast().put(call.number(), new Fact(reply.relation(), reply.row()));
      }
    }
  }

  private Set<Outcome.StoredRow> data() {
    Set<Value> sent =
        requests.values().stream()
            .flatMap(each -> texts(each.row().values()))
            .collect(Collectors.toSet());
    return time.retainedRows()
        .map(fact ->
            new Outcome.StoredRow(
                fact.relation(),
                new LinkedHashSet<>(texts(fact.row().values()).filter(sent::contains).toList())))
        .filter(row -> !row.values().isEmpty())
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  /** Leaves out sets, because the members of a batch depend on timing. */
  private static Stream<Value> texts(List<Value> values) {
    return values.stream()
        .flatMap(value ->
            switch (value) {
              case Value.StringValue _, Value.BytesValue _ -> Stream.of(value);
              case Value.TupleValue tuple -> texts(tuple.elements());
              default -> Stream.empty();
            });
  }
}
