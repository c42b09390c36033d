package dev.dedalus.advice.compare;

import dev.dedalus.advice.compare.Workload.Fault;
import dev.dedalus.advice.compare.Workload.Round;
import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.StepException;
import dev.dedalus.function.FunctionException;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Relation;
import dev.dedalus.simulation.Call;
import dev.dedalus.simulation.Execution;
import dev.dedalus.simulation.History;
import dev.dedalus.simulation.ReplyValues;
import dev.dedalus.simulation.SimulatedCourier;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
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

/** Schedules the calls of a workload and their retries, and records the {@link Outcome}. */
final class ClientRun {
  static final long RETRY_MILLIS = 1_000;

  private static final int RETRIES_MAX = 3;
  private static final long START_MILLIS_MAX = 10_000;

  /** The time for work that no reply reports: at the end, and after a request without replies. */
  private static final long SETTLE_MILLIS = 60;

  private final Simulator simulator;
  private final CheckedProgram program;
  private final LockstepScheduler scheduler;
  private final Execution execution;
  private final Optional<SimulatedCourier> courier;
  private final Map<Integer, Fact> requests = new TreeMap<>();
  private final List<Map<Integer, Fact>> replies = new ArrayList<>();

  /** The calls whose replies are not recorded yet, by their numbers. */
  private final Map<Integer, Call> open = new HashMap<>();

  private ClientRun(Simulator simulator, Schedule schedule) {
    this.simulator = simulator;
    this.program = simulator.program();
    this.scheduler = new LockstepScheduler(simulator, schedule);
    this.execution = scheduler.execution();
    this.courier = SimulatedCourier.of(program, execution, execution::nowMillis);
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
          LockstepScheduler.STEPS_MAX / 2);
    }
  }

  private Outcome run(Workload workload, Schedule schedule) {
    await(START_MILLIS_MAX, execution::isReady);
    for (int round = 0; round < workload.rounds().size(); round++) {
      play(workload.rounds().get(round), schedule.rounds().get(round));
    }
    boolean settles = workload.isFaultFree();
    sleepUntil(execution.nowMillis() + (settles ? SETTLE_MILLIS : 0));
    return new Outcome(
        requests,
        replies,
        open.size(),
        settles ? notifications() : Set.of(),
        settles ? data() : Set.of(),
        Optional.empty(),
        (int) execution.steps());
  }

  private void play(Round round, Schedule.Timing timing) {
    round.calls().forEach(call -> requests.put(call.number(), filledIn(call)));
    replies.add(new TreeMap<>());
    sleepUntil(execution.nowMillis() + round.pauseMillis());
    scheduler.startRound(timing, round.fault() == Fault.DELAY);
    start(round, timing);
    BooleanSupplier answered = () -> round.calls().stream().noneMatch(this::isOpen);
    for (int attempt = 1; attempt <= RETRIES_MAX; attempt++) {
      await(execution.nowMillis() + RETRY_MILLIS, answered);
      for (Workload.Call call : round.calls().stream().filter(this::isOpen).toList()) {
        scheduler.startRound(timing, false);
        send(call, timing, attempt);
      }
    }
    await(execution.nowMillis() + 3 * simulator.periodsMillis().getLast(), answered);
    if (!round.calls().stream().allMatch(this::expectsReply)) {
      sleepUntil(execution.nowMillis() + SETTLE_MILLIS);
    }
  }

  /** Sends each request of a round for the first time, and injects its crash. */
  private void start(Round round, Schedule.Timing timing) {
    record Event(long offsetMillis, Runnable action) {}
    List<Event> events = new ArrayList<>();
    if (round.fault() == Fault.RESTART || round.fault() == Fault.CRASH) {
      events.add(
          new Event(
              round.fault() == Fault.CRASH ? timing.crashMillis() : 0, scheduler::restartNodes));
    }
    round
        .calls()
        .forEach(
            call -> events.add(new Event(timing.startMillis(call), () -> send(call, timing, 0))));
    events.sort(Comparator.comparingLong(Event::offsetMillis));
    long startMillis = execution.nowMillis();
    for (Event event : events) {
      sleepUntil(startMillis + event.offsetMillis());
      event.action().run();
    }
  }

  private boolean isOpen(Workload.Call call) {
    return open.containsKey(call.number());
  }

  private boolean expectsReply(Workload.Call call) {
    return !program.request(call.request()).replies().isEmpty();
  }

  private Fact filledIn(Workload.Call call) {
    ReplyValues known = new ReplyValues(program);
    replies.forEach(round ->
        round
            .values()
            .forEach(reply ->
                known.add(
                    History.withClient(reply.relation(), call.session(), reply.row().values()))));
    List<Value> columns = new ArrayList<>(call.columns());
    List<Relation.Column> fields = program.global(call.request()).columns();
    for (int index = 1; call.echoes() && index < fields.size(); index++) {
      columns.set(
          index - 1,
          known
              .echo(program.request(call.request()), fields.get(index))
              .orElse(columns.get(index - 1)));
    }
    return new Fact(call.request(), Row.of(columns));
  }

  private void send(Workload.Call planned, Schedule.Timing timing, int attempt) {
    List<Value> columns = Objects.requireNonNull(requests.get(planned.number())).row().values();
    Call call =
        open.computeIfAbsent(
            planned.number(),
            _ ->
                execution
                    .history()
                    .call(
                        History.withClient(planned.request(), planned.session(), columns),
                        Optional.empty()));
    int instances = program.component(program.request(planned.request()).component()).instances();
    execution.history().send(call, timing.instance(planned, attempt, instances));
    recordReplies();
  }

  private void sleepUntil(long limitMillis) {
    await(limitMillis, () -> false);
  }

  private void await(long limitMillis, BooleanSupplier done) {
    while (execution.nowMillis() < limitMillis && !done.getAsBoolean()) {
      scheduler.advance(limitMillis);
      courier.ifPresent(SimulatedCourier::advance);
      recordReplies();
    }
  }

  private void recordReplies() {
    open.forEach((number, call) ->
        call.reply()
            .ifPresent(reply -> replies.getLast().put(number, History.withoutClient(reply))));
    open.values().removeIf(call -> !call.isOpen());
  }

  private Set<Message> notifications() {
    return execution.network().replies().stream()
        .filter(reply ->
            program.requests().stream()
                .noneMatch(each -> each.replies().contains(reply.relation())))
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  private Set<Outcome.StoredRow> data() {
    Set<Value> sent =
        requests.values().stream()
            .flatMap(each -> texts(each.row().values()))
            .collect(Collectors.toSet());
    return execution.processes().stream()
        .flatMap(process -> process.scheduling().state().facts().stream())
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
