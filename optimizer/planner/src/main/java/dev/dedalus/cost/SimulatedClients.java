package dev.dedalus.cost;

import dev.dedalus.plan.WorkloadData;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.simulation.Call;
import dev.dedalus.simulation.History;
import dev.dedalus.simulation.RequestGenerator;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import dev.dedalus.workload.RequestShape;
import dev.dedalus.workload.RequestSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The sessions that send the traffic of a cost simulation. Kinds of requests and instances take
 * turns, which keeps chance out of the counts.
 */
final class SimulatedClients {
  static final int SESSIONS = 8;

  /** A setup is scaled down to this many values of its key, and this many requests. */
  static final int SETUP_KEYS_MAX = 128;

  static final int SETUP_REQUESTS_MAX = 1_024;

  private static final long SEED = 20;

  private final CheckedProgram program;
  private final Traffic traffic;
  private final HealthyCluster cluster;
  private final History history;
  private final SimulationBudget budget;
  private final RequestSource source;
  private final List<Supplier<Sent>> kinds = new ArrayList<>();
  private final List<Supplier<Sent>> setup = new ArrayList<>();
  private final Map<String, Integer> sentOf = new HashMap<>();
  private final double[] behind;
  private int sent;

  /** A request with its generated fields. */
  record Sent(RequestShape shape, Row fields, Call call) {}

  SimulatedClients(
      CheckedProgram program, Traffic traffic, HealthyCluster cluster, SimulationBudget budget) {
    this.program = program;
    this.traffic = traffic;
    this.cluster = cluster;
    this.history = cluster.execution.history();
    this.budget = budget;
    this.behind = new double[traffic.kinds().size()];
    List<WorkloadData.Setup> steps = traffic.data().setup();
    List<RequestShape> listed =
        traffic.kinds().stream()
            .map(kind -> RequestShape.of(program, kind.request(), kind.payloadBytes()))
            .toList();
    List<RequestShape> preparing =
        steps.stream()
            .map(step -> RequestShape.of(program, step.request(), step.payloadBytes()))
            .toList();
    List<RequestShape> all = Stream.concat(listed.stream(), preparing.stream()).toList();
    double keys =
        preparing.stream()
            .mapToInt(shape -> RequestSource.enumerated(shape, all, traffic.data()))
            .max()
            .orElse(0);
    double requests = steps.stream().mapToLong(WorkloadData.Setup::count).sum();
    double scale =
        requests == 0
            ? 1
            : Math.min(1, Math.min(SETUP_KEYS_MAX / keys, SETUP_REQUESTS_MAX / requests));
    this.source = new RequestSource(all, traffic.data(), scale, SEED);
    listed.forEach(shape -> kinds.add(sender(shape, source.requests(shape))));
    for (int i = 0; i < steps.size(); i++) {
      int count = steps.get(i).count();
      int scaled = Math.max(Math.min(1, count), (int) Math.round(scale * count));
      setup.addAll(
          Collections.nCopies(scaled, sender(preparing.get(i), source.setup(preparing.get(i)))));
    }
  }

  /** Whether requests take fields from earlier replies. */
  boolean needsReplies() {
    return source.needsReplies();
  }

  /** Sends the next requests of the setup, which are all of one kind; none once it is complete. */
  List<Sent> sendSetup(int requests) {
    List<Supplier<Sent>> next =
        setup.stream().limit(requests).takeWhile(one -> one.equals(setup.getFirst())).toList();
    setup.subList(0, next.size()).clear();
    return next.stream().map(Supplier::get).toList();
  }

  /** Sends requests of the workload. */
  List<Sent> send(int requests) {
    return kinds.isEmpty()
        ? List.of()
        : Stream.generate(() -> kinds.get(nextKind()).get()).limit(requests).toList();
  }

  /** Sends a request to the leader or the next instance, as a router does after a timeout. */
  void repeat(Sent request) {
    String name = request.shape().name();
    int next = sentOf.merge(name, 1, Integer::sum) - 1;
    history.send(
        request.call(),
        traffic.entry().orElse(cluster.leaderOf(program.request(name).component()).orElse(next)));
  }

  /** Lets later requests take fields from the replies to these. */
  void learn(List<Sent> requests) {
    for (Sent request : requests) {
      request
          .call()
          .reply()
          .ifPresent(reply ->
              source.replied(
                  request.shape().name(),
                  request.shape().fields(),
                  request.fields(),
                  program.global(reply.relation()).columns(),
                  Row.of(History.columns(reply))));
    }
  }

  /** Returns the kind of request that is furthest behind its share. */
  private int nextKind() {
    int next = 0;
    double shares = 0;
    for (int kind = 0; kind < behind.length; kind++) {
      double share = traffic.kinds().get(kind).share();
      shares += share;
      behind[kind] += share;
      next = behind[kind] > behind[next] ? kind : next;
    }
    behind[next] -= shares;
    return next;
  }

  private Supplier<Sent> sender(RequestShape shape, Supplier<Row> generator) {
    return () -> {
      Row fields = generator.get();
      Iterator<Value> values = fields.values().iterator();
      // low stays at the first id, because any request may still be unanswered.
      List<Value> columns =
          program.global(shape.name()).columns().stream()
              .skip(1)
              .map(column ->
                  RequestGenerator.isAutomatic(column)
                      ? Value.of(column.name().equals("id") ? sent / SESSIONS : 0)
                      : values.next())
              .toList();
      budget.addMessage(columns);
      budget.check();
      ClientValue client = new ClientValue(0, 1 + sent++ % SESSIONS);
      Sent request =
          new Sent(
              shape,
              fields,
              history.call(History.withClient(shape.name(), client, columns), Optional.empty()));
      repeat(request);
      return request;
    };
  }
}
