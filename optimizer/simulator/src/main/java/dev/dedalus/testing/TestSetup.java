package dev.dedalus.testing;

import dev.dedalus.courier.RowRouter;
import dev.dedalus.library.RaftSchema;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Shard;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.ObservedRelations;
import dev.dedalus.semantics.RejectReply;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.ReplicatedService;
import dev.dedalus.semantics.Request;
import dev.dedalus.semantics.ScriptPhase;
import dev.dedalus.semantics.ScriptedTest;
import dev.dedalus.simulation.CompiledPlacement;
import dev.dedalus.simulation.History;
import dev.dedalus.simulation.NodeTimers;
import dev.dedalus.simulation.ReplyValues;
import dev.dedalus.simulation.network.ShardedNetwork;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Handling;
import dev.dedalus.syntax.ScriptEvent;
import dev.dedalus.syntax.TestProperties;
import dev.dedalus.testing.service.ServerTest;
import dev.dedalus.testing.service.ServiceHistory;
import dev.dedalus.testing.service.ServiceModel;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.NodeValue;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.stream.IntStream;

/** A test, compiled for a placement. Its runs share it, so it belongs to one thread. */
final class TestSetup {
  private static final long DEFAULT_TIME_SCALE_MILLIS = 100;

  /** The timer of {@code lib/raft} after ten periods of which a stored answer expires. */
  private static final String ANSWER_TIMER = RaftSchema.MINUTE.qualified();

  private static final Optional<RowRouter.Factory> ROUTERS =
      ServiceLoader.load(RowRouter.Factory.class, RowRouter.class.getClassLoader()).findFirst();

  final Placement placement;
  final CheckedProgram program;
  final ScriptedTest test;
  final CompiledPlacement compiled;
  final Observer observer;
  final ScriptClients clients;
  final Optional<ReferenceModel> model;

  /** Present if the program is the expansion of a replicated service. */
  final Optional<ServiceHistory> service;

  final List<ScriptPhase> phases;
  final List<NodeValue> nodes;
  final List<PhysicalNode> processes;
  final PartialStarts partialStarts;

  /** The relations that the properties read, directly or through other rules. */
  final Set<String> readByProperties;

  /** The relations that any rule of the test reads. */
  final Set<String> readByRules = new HashSet<>();

  /** The number of shards in sharded runs; 1 if the placement cannot be sharded. */
  final int shardsMax;

  /** The median period of the program's timers, which scales delays and the durations of faults. */
  final long timeScaleMillis;

  /** Whether the program is a service with waiters, messages, timers or reads from all shards. */
  final boolean needsRouter;

  private final boolean hasTimedService;

  TestSetup(Placement given, ScriptedTest written) {
    this.placement = simulated(given);
    this.program = placement.program();
    this.test = program.service().isPresent() ? ServerTest.of(program, written) : written;
    this.service = program.service().map(ServiceModel::new).map(ServiceHistory::new);
    this.hasTimedService = program.service().filter(ReplicatedService::isTimed).isPresent();
    this.needsRouter =
        program.service().stream()
            .flatMap(one -> one.requests().stream())
            .anyMatch(one ->
                one.handling().kind() != Handling.Kind.REQUEST
                    || !one.handling().waits().isEmpty());
    this.compiled = new CompiledPlacement(placement);
    this.observer = new Observer(placement, test);
    this.clients = new ScriptClients(test);
    this.model = test.model().map(found -> new ReferenceModel(found, test, program));
    this.phases = ScriptPhase.of(test.script());
    this.nodes = program.components().stream().flatMap(one -> one.nodes().stream()).toList();
    this.processes = placement.nodes();
    this.partialStarts = new PartialStarts(given, nodes);
    rules().forEach(rule -> rule.literals().forEach(read -> readByRules.add(read.relation())));
    this.readByProperties = readByProperties();
    this.shardsMax = ShardedNetwork.isShardable(placement) ? separatingCount() : 1;

    long[] periods =
        compiled
            .timers()
            // The keyed timers of lib/raft are long timeouts, which would outnumber its heartbeats.
            .filter(timer -> timer.after().isEmpty() || !timer.name().startsWith(RaftSchema.PREFIX))
            .mapToLong(Declaration.Timer::periodMillis)
            .sorted()
            .toArray();
    this.timeScaleMillis =
        periods.length == 0 ? DEFAULT_TIME_SCALE_MILLIS : periods[(periods.length - 1) / 2];
  }

  /** Returns the placement with write-ahead logs. Each shard of a plan runs the plain program. */
  static Placement simulated(Placement given) {
    CheckedProgram program = given.program().logged();
    return given.shards() > 1
        ? Placement.asWritten(program)
        : new Placement(
            program, given.generated(), given.parts(), given.gates(), 1, given.roleComponents());
  }

  /** Returns the factory of real routers. */
  RowRouter.Factory routers() {
    return ROUTERS.orElseThrow(() ->
        new IllegalStateException("the fault search of this service needs the module node-image"));
  }

  boolean isTimed() {
    return test.properties().timed();
  }

  boolean hasTimedService() {
    return hasTimedService;
  }

  /** Whether the program is a service whose requests can be abandoned. */
  boolean hasBudgets() {
    return service.isPresent()
        && program.components().getFirst().relations().containsKey(Relation.BUDGET);
  }

  /** Whether a timer may fire before it is due. A service's retries rely on one that may not. */
  boolean mayFireEarly(NodeTimers.Timer timer) {
    return service.isEmpty() || !timer.arrival().relation().equals(ANSWER_TIMER);
  }

  boolean comparesRejections() {
    return test.properties().model().filter(TestProperties.Model::comparesRejections).isPresent();
  }

  /** Whether the test has {@code pre} rules, written or implied. */
  boolean checksFinalState() {
    return test.observer().globals().containsKey(ScriptedTest.HELD);
  }

  /** Whether the test has a {@code never} property. */
  boolean hasInvariants() {
    return test.properties().stated().stream()
        .anyMatch(property -> property.kind() == TestProperties.Kind.NEVER);
  }

  /** Whether a run can fail before the faults have stopped. */
  boolean checksSafety() {
    return hasInvariants() || model.isPresent() || service.isPresent();
  }

  /** Whether the test depends on the order of requests and replies. */
  boolean readsOrder() {
    return model.isPresent()
        || service.isPresent()
        || readByRules.contains(ObservedRelations.SENT)
        || readByRules.contains(ObservedRelations.ANSWERED);
  }

  Request request(String name) {
    return program.request(name);
  }

  private List<CheckedRule> rules() {
    return test.observer().component(ScriptedTest.NODE).rules();
  }

  private Set<String> readByProperties() {
    Set<String> read = new HashSet<>();
    test.properties().stated().forEach(property -> read.add(property.relation()));
    for (int before = 0; before < read.size(); ) {
      before = read.size();
      for (CheckedRule rule : rules()) {
        if (read.contains(rule.rule().head().relation())) {
          rule.literals().forEach(literal -> read.add(literal.relation()));
        }
      }
    }
    return read;
  }

  /** Returns 2, or 4 if only that puts the test's keys into different shards. */
  private int separatingCount() {
    List<Value> keys = new ArrayList<>();
    for (ScriptEvent event : test.script()) {
      if (event.action() instanceof ScriptEvent.Ask ask) {
        ShardedNetwork.key(program, ask.request(), ScriptProgress.columns(ask))
            .ifPresent(keys::add);
      } else if (event.action() instanceof ScriptEvent.Clients generated) {
        for (ScriptEvent.Template template : generated.templates()) {
          GeneratedClients.columns(program, template, 0, 1, new ReplyValues(program))
              .flatMap(columns -> ShardedNetwork.key(program, template.request(), columns))
              .ifPresent(keys::add);
        }
      }
    }
    return IntStream.of(2, 4)
        .filter(count -> keys.stream().map(key -> Shard.ofKey(key, count)).distinct().count() > 1)
        .findFirst()
        .orElse(2);
  }

  /** Returns a row as text, with the names of clients. */
  String show(Fact fact) {
    Row row = fact.row();
    return RejectReply.shown(program, fact.relation()) + clients.show(row.slice(1, row.arity()));
  }

  /** Returns a request and its reply as text, with their moments. */
  String show(History.Operation operation) {
    return "%s at moment %d, %s"
        .formatted(
            showRequest(operation.request()),
            operation.start(),
            operation
                .reply()
                .map(reply -> show(reply) + " at moment " + operation.end())
                .orElse("no reply"));
  }

  /** Returns a request as a script would state it. */
  String showRequest(Fact request) {
    return clients.show(request.row().get(0)) + ": " + show(request);
  }
}
