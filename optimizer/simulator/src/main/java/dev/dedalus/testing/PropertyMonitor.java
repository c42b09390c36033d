package dev.dedalus.testing;

import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.NodeState;
import dev.dedalus.placement.LocalWatermarks;
import dev.dedalus.placement.Shard;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.ObservedRelations;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.ScriptedTest;
import dev.dedalus.simulation.Execution;
import dev.dedalus.simulation.Fingerprint;
import dev.dedalus.simulation.History;
import dev.dedalus.simulation.SimulatedProcess;
import dev.dedalus.syntax.TestProperties;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value.NodeValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates the {@code never} and {@code eventually} rules of a test during a run. Shards are
 * independent instances of the protocol, so each one is evaluated by itself, with the requests for
 * its keys. Rules are evaluated again only after a row that they read has changed.
 */
final class PropertyMonitor {
  private final TestSetup setup;
  private final Execution execution;
  private final StepRecorder steps;
  private final ActiveFaults faults;
  private final History history;
  private final Map<String, List<Watched>> watched = new HashMap<>();
  private final boolean readsHistory;
  private final boolean hasInvariants;
  private List<ShardView> views = new ArrayList<>();
  private int historyVersion;
  private Set<NodeValue> down = Set.of();

  /** A relation of a component, with its two names in the test. */
  private record Watched(Relation relation, String now, String ever, boolean durable) {}

  private record Source(NodeValue node, String relation) {}

  private static final class ShardView {
    private final Shard shard;
    private final Map<Source, Set<Fact>> current = new HashMap<>();
    private final Set<Fact> ever = new HashSet<>();
    private @Nullable List<Message> derived;

    private ShardView(Shard shard) {
      this.shard = shard;
    }
  }

  PropertyMonitor(TestSetup setup, Execution execution, StepRecorder steps, ActiveFaults faults) {
    this.setup = setup;
    this.execution = execution;
    this.faults = faults;
    this.steps = steps;
    this.history = execution.history();
    for (Component component : setup.program.components()) {
      List<Watched> own = new ArrayList<>();
      for (Relation relation : ObservedRelations.of(component)) {
        String now = ObservedRelations.name(component.name(), relation.name());
        String ever = ObservedRelations.ever(component.name(), relation.name());
        if (setup.readByProperties.contains(now) || setup.readByRules.contains(ever)) {
          boolean durable = relation.table().isPresent() && component.keeps(relation.name());
          own.add(new Watched(relation, now, ever, durable));
        }
      }
      watched.put(component.name(), own);
    }
    this.readsHistory =
        setup.readByProperties.contains(ObservedRelations.SENT)
            || setup.readByProperties.contains(ObservedRelations.ANSWERED)
            || setup.program.globals().values().stream()
                .filter(global -> global.kind() != Relation.Kind.COMPONENT)
                .anyMatch(global -> setup.readByProperties.contains(global.name()));
    this.hasInvariants = setup.hasInvariants();
    execution.network().shards().forEach(shard -> views.add(new ShardView(shard)));
  }

  /**
   * Reads what has changed, and checks the invariants.
   *
   * @throws Violation if an invariant has a row
   */
  void update() {
    followSplit();
    boolean othersChanged =
        (readsHistory && historyVersion != history.version()) || !down.equals(faults.down());
    if (othersChanged) {
      historyVersion = history.version();
      down = Set.copyOf(faults.down());
    }
    List<NodeValue> touched = steps.takeTouched();
    for (ShardView view : views) {
      touched.forEach(node -> read(view, node));
      view.derived = othersChanged ? null : view.derived;
      if (view.derived == null && hasInvariants) {
        checkInvariants(view);
      }
    }
  }

  private void followSplit() {
    if (views.size() * setup.processes.size() != execution.processes().size()) {
      ShardView ancestor = views.getFirst();
      views = execution.network().shards().stream().map(ShardView::new).toList();
      for (ShardView child : views) {
        ancestor.ever.stream().filter(fact -> !isForeign(child, fact)).forEach(child.ever::add);
      }
    }
  }

  private boolean isForeign(ShardView view, Fact ever) {
    String component = ((NodeValue) ever.row().get(0)).component();
    String relation = ever.relation().substring(ObservedRelations.ever(component, "").length());
    Fact own = new Fact(relation, ever.row().slice(1, ever.row().arity()));
    return view.shard.isForeign(setup.program, component, own);
  }

  private void read(ShardView view, NodeValue node) {
    for (Watched each : watched.getOrDefault(node.component(), List.of())) {
      Source source = new Source(node, each.now());
      Set<Fact> before = view.current.getOrDefault(source, Set.of());
      boolean retains = each.durable() && !faults.isBlank(node);
      Set<Fact> after = rows(view.shard, node, each).orElse(retains ? before : Set.of());
      if (!after.equals(before)) {
        view.current.put(source, after);
        boolean changed = setup.readByProperties.contains(each.now());
        if (setup.readByRules.contains(each.ever())) {
          for (Fact fact : after) {
            changed |= view.ever.add(new Fact(each.ever(), fact.row()));
          }
        }
        view.derived = changed ? null : view.derived;
      }
    }
  }

  /** Returns the rows of all parts of a node, or empty if one of them is not running. */
  private Optional<Set<Fact>> rows(Shard shard, NodeValue node, Watched each) {
    Relation relation = each.relation();
    List<Row> rows = new ArrayList<>();
    for (SimulatedProcess process : execution.processes(shard)) {
      if (process.node.equals(node)) {
        NodeState state = process.scheduling().state();
        if (!state.isStarted()) {
          return Optional.empty();
        }
        rows.addAll(
            relation.kind() == Relation.Kind.FACT
                ? setup
                    .program
                    .component(node.component())
                    .facts()
                    .getOrDefault(relation.name(), List.of())
                : state.rows(ObservedRelations.read(relation)));
      }
    }
    Set<Fact> facts = new HashSet<>();
    for (Row row : LocalWatermarks.merge(setup.placement, node.component(), relation, rows)) {
      if (shard.count() == 1
          || !shard.isForeign(setup.program, node.component(), new Fact(relation.name(), row))) {
        facts.add(History.withClient(each.now(), node, row.values()));
      }
    }
    return Optional.of(facts);
  }

  private List<Message> derived(ShardView view) {
    if (view.derived == null) {
      view.derived = setup.observer.evaluate(inputs(view));
    }
    return view.derived;
  }

  private List<Fact> inputs(ShardView view) {
    List<Fact> facts = new ArrayList<>(readsHistory ? history.facts(view.shard) : List.of());
    view.current.values().forEach(facts::addAll);
    facts.addAll(view.ever);
    faults.down().forEach(node -> facts.add(new Fact(ObservedRelations.DOWN, Row.of(node))));
    facts.removeIf(fact ->
        !setup.readByProperties.contains(fact.relation())
            || !setup.observer.isInput(fact.relation()));
    facts.addAll(setup.observer.builtIns(faults.crashed()));
    return facts;
  }

  private List<Fact> rows(ShardView view, TestProperties.Property property) {
    String channel = ScriptedTest.channel(property);
    return derived(view).stream()
        .filter(message -> message.relation().equals(channel))
        .limit(TestRunner.ROWS_MAX)
        .map(message -> new Fact(property.relation(), message.row()))
        .toList();
  }

  private void checkInvariants(ShardView view) {
    for (TestProperties.Property property : setup.test.properties().stated()) {
      if (property.kind() == TestProperties.Kind.NEVER && !rows(view, property).isEmpty()) {
        throw Violation.ofSafety(
                property.shown(), named(view, property) + " is violated", shown(view, property))
            .derivedFrom(inputs(view), rows(view, property));
      }
    }
  }

  /** Returns the failure of the first {@code eventually} property that does not hold now. */
  Optional<Violation> unmetProgress() {
    for (TestProperties.Property property : setup.test.properties().stated()) {
      for (ShardView view : views) {
        if (property.kind() != TestProperties.Kind.NEVER
            && rows(view, property).isEmpty()
                == (property.kind() == TestProperties.Kind.EVENTUALLY)) {
          String reason = named(view, property) + " does not hold after the faults have stopped";
          return Optional.of(
              Violation.afterFaults(property.shown(), reason, shown(view, property))
                  .derivedFrom(inputs(view), rows(view, property)));
        }
      }
    }
    return Optional.empty();
  }

  private List<String> shown(ShardView view, TestProperties.Property property) {
    return rows(view, property).stream()
        .map(row -> row.relation() + setup.clients.show(row.row()))
        .toList();
  }

  private static String named(ShardView view, TestProperties.Property property) {
    Shard shard = view.shard;
    return "`"
        + property.shown()
        + "`"
        + (shard.count() == 1 ? "" : " in shard " + shard.index() + " of " + shard.count());
  }

  /** Returns the {@code ever} rows of all shards. */
  private List<Fact> everRows() {
    return views.stream().flatMap(view -> view.ever.stream()).toList();
  }

  long fingerprint() {
    return everRows().stream().mapToLong(fact -> Fingerprint.of(fact.relation(), fact.row())).sum();
  }

  /** Checks the {@code pre} and {@code post} rules. */
  void checkFinalState(RunCoverage coverage) {
    List<Fact> facts = new ArrayList<>(history.requests());
    List<Fact> course = new ArrayList<>(history.moments(Shard.WHOLE));
    course.addAll(everRows());
    faults.down().forEach(node -> course.add(new Fact(ObservedRelations.DOWN, Row.of(node))));
    course.stream().filter(fact -> setup.observer.isInput(fact.relation())).forEach(facts::add);
    Observer.Observation observed =
        setup.observer.observe(execution.network(), facts, faults.crashed(), faults.down());
    coverage.preHeld = !observed.held().isEmpty();
    if (!observed.lacking().isEmpty()) {
      List<Row> rows = observed.lacking().stream().limit(TestRunner.ROWS_MAX).toList();
      throw Violation.afterFaults(
              "pre",
              TestRunner.reason(setup.test, observed.lacking().size() - rows.size()),
              rows.stream().map(this::showLacking).toList())
          .derivedFrom(observed.told(), rows.stream().map(row -> new Fact("pre", row)).toList());
    }
  }

  private String showLacking(Row row) {
    return ScriptedTest.checksOnlyReplies(setup.test.observer())
        ? ScriptedTest.unanswered(row, setup.clients::show)
        : "pre" + setup.clients.show(row);
  }
}
