package dev.dedalus.trace;

import dev.dedalus.evaluate.ClockReading;
import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Shard;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.ObservedRelations;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.ScriptedTest;
import dev.dedalus.semantics.contract.ServiceContract;
import dev.dedalus.syntax.Handling;
import dev.dedalus.trace.Derivation.Origin;
import dev.dedalus.trace.NodeHistory.StepRows;
import dev.dedalus.trace.TraceEvent.Step;
import dev.dedalus.trace.TraceEvent.Tick;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.NodeValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntSupplier;
import java.util.stream.Stream;

/**
 * Explains the events of a run in order. A {@link NodeHistory} explains the rows inside a node.
 * This class connects the nodes: through messages, gates, restarts, splits and the test's rules.
 */
final class EventExplainer {
  private final Placement placement;
  private final CheckedProgram program;
  private final DerivationList derivations;
  private final RuleSources sources;
  private final RowText text;
  private final Set<String> routerChannels;
  private final Map<String, PartRules> rules = new HashMap<>();
  private final Map<ShardNode, NodeHistory> histories = new LinkedHashMap<>();
  private final EverHeldRows everHeld;
  private final MessagesInFlight inFlight = new MessagesInFlight();

  /** The latest sending of each request and the first of each reply, with the client first. */
  private final Map<Fact, Integer> clientMessages = new HashMap<>();

  /** The latest sending of each request to each receiver. A retry may go to another node. */
  private final Map<Sending, Integer> requests = new HashMap<>();

  private int shardCount = 1;
  private int event;

  private record Sending(Fact request, Optional<? extends Value> to) {}

  private record ShardNode(Shard shard, PhysicalNode node) {}

  EventExplainer(RecordedRun run, RuleSources sources, DerivationList derivations) {
    this.sources = sources;
    this.placement = run.placement();
    this.program = placement.program();
    this.derivations = derivations;
    this.text = run.text();
    this.routerChannels = ServiceContract.of(program).channels();
    this.everHeld = new EverHeldRows(program, run.entries());
  }

  ExplainedEvent explain(int position, RecordedRun.Entry entry) {
    event = position;
    List<Integer> takes = new ArrayList<>();
    List<Integer> sends = new ArrayList<>();
    StepRows rows = StepRows.empty();
    switch (entry.event()) {
      case TraceEvent.Request request -> {
        sends.add(leaf(text.of(request.request()), Origin.REQUEST));
        clientMessages.put(request.request(), sends.getFirst());
        requests.put(new Sending(request.request(), request.to()), sends.getFirst());
      }
      case Step step -> rows = step(step, takes, sends);
      case TraceEvent.Loss loss -> takes.add(arrival(loss.shard(), loss.message()));
      case TraceEvent.Violation violation -> takes.addAll(violation(violation));
      case TraceEvent.Note _, TraceEvent.Crash _ -> {}
    }
    return new ExplainedEvent(entry, takes, sends, rows);
  }

  private int leaf(String row, Origin origin) {
    return derivations.add(row, event, origin, List.of());
  }

  private StepRows step(Step step, List<Integer> takes, List<Integer> sends) {
    ShardNode process = new ShardNode(step.shard(), step.node());
    shardCount = Math.max(shardCount, step.shard().count());
    if (step.ticks().isEmpty()) {
      histories.clear();
    }
    Map<Fact, IntSupplier> given = new HashMap<>();
    if (step.start().isPresent() && step.ticks().isPresent()) {
      start(process, step.start().get(), given);
    }
    Optional<NodeHistory> history = Optional.ofNullable(histories.get(process));
    for (Fact fact : step.arrivals()) {
      if (ClockReading.is(fact)) {
        given.put(fact, () -> derivations.add(text.of(fact), event, Origin.CONSTANT, List.of()));
      } else {
        int id = arrival(process, fact);
        takes.add(id);
        given.putIfAbsent(fact, () -> id);
      }
    }
    for (StepBatch.Entry entry : step.batch().entries()) {
      if (entry.kind() != StepBatch.Kind.GOES) {
        int id = sent(process, new Message(entry.relation(), step.node().logical(), entry.row()));
        history.ifPresent(node -> node.receive(new Fact(entry.relation(), entry.row()), id));
        takes.add(id);
      }
    }
    StepRows rows =
        history
            .map(node -> node.step(event, given, step.ticks().orElseThrow()))
            .orElseGet(StepRows::empty);
    history.ifPresent(
        node -> everHeld.stepped(step.node().logical(), step.ticks().orElseThrow(), node));
    for (Message message : step.sends()) {
      int id =
          history.filter(node -> isBuiltIn(node, message)).isPresent()
              ? derivations.add(text.of(message), event, Origin.BUILT_IN, List.copyOf(takes))
              : sent(process, message);
      sends.add(id);
      if (message.location() instanceof NodeValue) {
        inFlight.add(step.shard(), message, id);
      } else {
        clientMessages.putIfAbsent(located(message), id);
      }
    }
    return rows;
  }

  /** On one node, no rule derives the default replies and the failures of a service. */
  private boolean isBuiltIn(NodeHistory sender, Message message) {
    return sender.sent(located(message)).isEmpty() && placement.nodes().size() == 1;
  }

  private void start(ShardNode process, TraceEvent.Start start, Map<Fact, IntSupplier> given) {
    Optional<NodeHistory> previous = previousIncarnation(process);
    String component = process.node().component();
    for (Fact fact : start.rows()) {
      Optional<Integer> stored =
          previous
              .filter(any -> program.component(component).keeps(fact.relation()))
              .flatMap(history -> history.retained(fact));
      boolean initial =
          stored.isEmpty()
              && placement
                  .relation(component, fact.relation())
                  .flatMap(Relation::table)
                  .filter(table -> table.init().contains(fact.row()))
                  .isPresent();
      Origin origin = initial ? Origin.INITIAL : Origin.RECOVERED;
      given.put(
          fact, () -> derivations.add(text.of(fact), event, origin, stored.stream().toList()));
    }
    PartRules part =
        rules.computeIfAbsent(
            process.node().part(), name -> new PartRules(program, placement.part(name), sources));
    histories.put(process, new NodeHistory(part, derivations, text, start.constants()));
  }

  /** Finds the node's last incarnation, which after a split ran in an ancestor of its shard. */
  private Optional<NodeHistory> previousIncarnation(ShardNode process) {
    Shard shard = process.shard();
    for (int factor = 1; factor <= shard.count(); factor *= 2) {
      Shard ancestor = new Shard(shard.index() / factor, shard.count() / factor);
      NodeHistory history = histories.get(new ShardNode(ancestor, process.node()));
      if (history != null) {
        return Optional.of(history);
      }
    }
    return Optional.empty();
  }

  private int arrival(ShardNode process, Fact fact) {
    if (text.isBackground(fact)) {
      Message message =
          new Message(fact.relation(), process.node().logical(), RowText.fields(fact));
      Origin origin = fact.relation().startsWith(Handling.FIRED) ? Origin.TIMER : Origin.BUILT_IN;
      int id = inFlight.take(process.shard(), message).orElseGet(() -> leaf(text.of(fact), origin));
      clientMessages.put(fact, id);
      return id;
    }
    Optional<Relation> relation = placement.relation(process.node().component(), fact.relation());
    if (relation.filter(one -> one.kind() == Relation.Kind.TIMER).isEmpty()) {
      return arrival(
          process.shard(), new Message(fact.relation(), process.node().logical(), fact.row()));
    }
    NodeHistory history = histories.get(process);
    List<Integer> awaited = history == null ? List.of() : history.awaitedBy(fact);
    return derivations.add(text.of(fact), event, Origin.TIMER, awaited);
  }

  private int arrival(Shard shard, Message message) {
    Fact fact = new Fact(message.relation(), message.row());
    Relation relation = program.globals().get(message.relation());
    if (relation != null && relation.kind() == Relation.Kind.REQUEST) {
      return Stream.of(Optional.of(message.location()), Optional.<Value>empty())
          .flatMap(to -> Stream.ofNullable(requests.get(new Sending(fact, to))))
          .max(Integer::compare)
          .orElseGet(() ->
              clientMessages.computeIfAbsent(fact, none -> leaf(text.of(fact), Origin.REQUEST)));
    }
    if (routerChannels.contains(message.relation())) {
      return leaf(text.of(message), Origin.BUILT_IN);
    }
    // A message that a gate holds back is lost in a crash before any step has sent it.
    return inFlight
        .take(shard, message)
        .or(() -> latestSending(histories.keySet().stream(), shard, message))
        .orElseGet(() -> leaf(text.of(message), Origin.UNKNOWN));
  }

  /**
   * Finds a message's derivation in one process, or else in the other parts of its logical node.
   */
  private int sent(ShardNode process, Message message) {
    Stream<ShardNode> parts =
        histories.keySet().stream()
            .filter(other -> other.node().logical().equals(process.node().logical()));
    return latestSending(Stream.of(process), process.shard(), message)
        .or(() -> latestSending(parts, process.shard(), message))
        .orElseGet(() -> leaf(text.of(message), Origin.UNKNOWN));
  }

  private Optional<Integer> latestSending(Stream<ShardNode> senders, Shard shard, Message message) {
    Fact located = located(message);
    return senders
        .filter(sender -> sender.shard().equals(shard))
        .flatMap(sender -> Stream.ofNullable(histories.get(sender)))
        .flatMap(history -> history.sent(located).stream())
        .max(Integer::compare);
  }

  private static Fact located(Message message) {
    List<Value> values = new ArrayList<>(List.of(message.location()));
    values.addAll(message.row().values());
    return new Fact(message.relation(), Row.of(values));
  }

  private List<Integer> violation(TraceEvent.Violation violation) {
    if (violation.ticks().isEmpty()) {
      return violation.rows().stream().map(row -> leaf(text.of(row), Origin.UNKNOWN)).toList();
    }
    Placement observer = violation.observer();
    PartRules assertions = new PartRules(observer.program(), observer.parts().getFirst(), sources);
    NodeHistory test =
        new NodeHistory(assertions, derivations, text, violation.start().constants());
    Map<Fact, IntSupplier> told = new HashMap<>();
    violation.told().forEach(fact -> told.put(fact, () -> observed(fact)));
    for (Tick tick : violation.ticks().get()) {
      test.enter(event, told, tick);
    }
    boolean isImplied = ScriptedTest.checksOnlyReplies(observer.program());
    return violation.rows().stream().map(row -> offence(test, row, isImplied)).toList();
  }

  /** Explains an offending row. A row of {@code pre} offends because {@code post} lacks it. */
  private int offence(NodeHistory test, Fact row, boolean isImplied) {
    int id = test.explain(row);
    if (!row.relation().equals("pre")) {
      return id;
    }
    return isImplied
        ? derivations.add(
            ScriptedTest.unanswered(row.row(), text::of),
            event,
            Origin.UNANSWERED,
            derivations.get(id).premises())
        : test.explainAbsence(new Fact("post", row.row()), id).orElse(id);
  }

  /** Returns the derivation of a request, a reply, or a node's row that the test's rules read. */
  private int observed(Fact fact) {
    return Optional.ofNullable(clientMessages.get(fact))
        .or(() -> everHeld.derivation(fact))
        .or(() -> rowOfNode(fact))
        .orElseGet(() -> leaf(text.of(fact), Origin.OBSERVED));
  }

  private Optional<Integer> rowOfNode(Fact fact) {
    Row row = fact.row();
    if (row.arity() == 0 || !(row.get(0) instanceof NodeValue node)) {
      return Optional.empty();
    }
    for (Map.Entry<ShardNode, NodeHistory> entry : histories.entrySet()) {
      ShardNode process = entry.getKey();
      if (process.shard().count() != shardCount || !process.node().logical().equals(node)) {
        continue;
      }
      for (Relation relation : ObservedRelations.of(program.component(node.component()))) {
        Fact own = new Fact(ObservedRelations.read(relation), row.slice(1, row.arity()));
        if (ObservedRelations.name(node.component(), relation.name()).equals(fact.relation())
            && entry.getValue().has(own)
            && !process.shard().isForeign(program, node.component(), own)) {
          return Optional.of(entry.getValue().explain(own));
        }
      }
    }
    return Optional.empty();
  }
}
