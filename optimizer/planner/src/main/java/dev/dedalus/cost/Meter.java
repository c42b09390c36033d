package dev.dedalus.cost;

import dev.dedalus.library.RaftSchema;
import dev.dedalus.placement.KeptRelations;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.Route;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Relation;
import dev.dedalus.simulation.Call;
import dev.dedalus.simulation.network.Cardinalities;
import dev.dedalus.simulation.network.NetworkListener;
import dev.dedalus.value.Fact;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Counts the work per request on each node of a placement. Every part runs with one partition,
 * because partitioning does not change a part's total work.
 */
public final class Meter {
  /** The number of ticks that any step may take, and that its requests share. */
  private static final int TICKS_SHARED = 5;

  private final Placement placement;
  private final Cardinalities counts;
  private final RowBytes bytes;
  private final SortedMap<String, SortedMap<String, Double>> messages = new TreeMap<>();
  private final SortedMap<String, SortedMap<String, Double>> derived = new TreeMap<>();
  private NodeWork router = NodeWork.NONE;

  private Meter(Placement placement, Traffic traffic, Cardinalities counts) {
    this.placement = placement;
    this.counts = counts;
    this.bytes = new RowBytes(traffic.meanPayloadBytes());
  }

  /**
   * Measures a placement.
   *
   * @throws dev.dedalus.evaluate.StepException if a step meets a limit
   * @throws IllegalArgumentException if the program lacks a request of the traffic
   */
  public static Measurement measure(Placement placement, Traffic traffic) {
    return measure(placement, traffic, () -> {}, NetworkListener.NONE);
  }

  /**
   * Measures a placement, and reports its progress.
   *
   * @param beforeStep runs before every step of a node, and can end the measurement with an
   *     exception
   * @param listener receives the finished steps and the lost messages
   */
  public static Measurement measure(
      Placement placement, Traffic traffic, Runnable beforeStep, NetworkListener listener) {
    Placement whole = unpartitioned(placement);
    TrafficRun.Result run = TrafficRun.count(whole, traffic, beforeStep, listener);
    List<TimerWork> timers = new ArrayList<>();
    run.counts()
        .timers()
        .forEach(
            (period, firing) -> timers.add(new Meter(whole, traffic, firing).timerWork(period)));
    return new Meter(whole, traffic, run.counts().requests()).measure(timers, run);
  }

  private static Placement unpartitioned(Placement placement) {
    List<Part> parts = new ArrayList<>();
    for (Part part : placement.parts()) {
      parts.add(new Part(part.name(), part.component(), part.rules(), 1, part.distribution()));
    }
    return placement.with(placement.generated(), parts);
  }

  private SortedMap<String, List<NodeWork>> instances() {
    SortedMap<String, List<NodeWork>> instances = new TreeMap<>();
    for (PhysicalNode node : placement.nodes()) {
      instances.computeIfAbsent(node.part(), part -> new ArrayList<>()).add(work(node));
    }
    return instances;
  }

  private TimerWork timerWork(long periodMillis) {
    return new TimerWork(periodMillis, instances(), messages, derived);
  }

  private Measurement measure(List<TimerWork> timers, TrafficRun.Result run) {
    SortedMap<String, List<NodeWork>> instances = instances();
    if (counts.requests() > 0) {
      // The client's request comes in once, and one reply goes out, however many nodes are asked.
      double answered = Math.min(1, router.received());
      router = NodeWork.of(router.received() + 1, router.sent() + answered, router.bytes());
    }
    SortedMap<String, SortedMap<String, Double>> outcomes = new TreeMap<>();
    for (Call call : run.calls()) {
      count(
          outcomes,
          call.request().relation(),
          call.reply().map(Fact::relation).orElse(Measurement.NO_REPLY),
          1);
    }
    return new Measurement(instances, messages, derived, outcomes, router, timers, run.truncated());
  }

  private NodeWork work(PhysicalNode node) {
    Cardinalities.NodeCounts nodeCounts = counts.node(node.name());
    nodeCounts
        .derived()
        .forEach((rule, facts) -> count(derived, node.part(), rule, counts.perRequest(facts)));
    double length = 0;
    double received = 0;
    double sent = 0;
    double gated = 0;
    for (Map.Entry<String, Long> arrived : nodeCounts.received().entrySet()) {
      Relation relation = relation(node, arrived.getKey());
      double perRequest = counts.perRequest(arrived.getValue());
      length += perRequest * bytes.of(relation);
      received += perRequest;
      gated += isGated(node, relation) ? perRequest : 0;
      if (relation.kind() == Relation.Kind.REQUEST) {
        count(messages, Route.CLIENT, relation.name(), perRequest);
        atRouters(0, perRequest, relation);
      }
    }
    // A delivery is one message, but its letters pass through a node, a router and a node one by
    // one.
    double letters =
        placement.part(node.part()).rules().stream()
            .filter(rule -> rule.rule().head().relation().equals(RaftSchema.ENCLOSED.qualified()))
            .mapToDouble(rule -> counts.perRequest(nodeCounts.derived(rule.id())))
            .sum();
    received += letters;
    sent += letters;
    router = NodeWork.of(router.received() + letters, router.sent() + letters, router.bytes());
    for (Map.Entry<String, Long> left : nodeCounts.sent().entrySet()) {
      Relation relation = relation(node, left.getKey());
      double perRequest = counts.perRequest(left.getValue());
      length += perRequest * bytes.of(relation);
      sent += perRequest;
      gated += isGated(node, relation) ? perRequest : 0;
      count(messages, node.part(), relation.name(), perRequest);
      if (relation.kind() == Relation.Kind.REPLY) {
        atRouters(perRequest, 0, relation);
      }
    }
    // A row of the outbox is encoded once more, and is stored until its acknowledgement.
    double outbox = counts.perRequest(outboxRows(node, nodeCounts));
    return NodeWork.of(received, sent, length)
        .gating(gated + outbox)
        .deriving(
            derived(node, nodeCounts).plus(new RowKindVector(0, 0, outbox, 0)),
            counts.perRequest(Math.max(0, nodeCounts.ticks() - TICKS_SHARED * nodeCounts.steps())),
            counts.perRequest(logged(node, nodeCounts)) + outbox);
  }

  /** The rows that a node before a logged gate writes to its WAL. */
  private long outboxRows(PhysicalNode node, Cardinalities.NodeCounts nodeCounts) {
    return placement.gateAt(node.part()).stream()
        .flatMap(gate -> gate.logged().stream().filter(gate.pushed()::contains))
        .mapToLong(channel -> nodeCounts.sent().getOrDefault(channel, 0L))
        .sum();
  }

  private boolean isGated(PhysicalNode node, Relation relation) {
    return placement.gateAt(node.part()).filter(gate -> gate.carries(relation.name())).isPresent();
  }

  /** Returns the work for rows that stay on the node, and for function calls. */
  private RowKindVector derived(PhysicalNode node, Cardinalities.NodeCounts nodeCounts) {
    Part part = placement.part(node.part());
    RuleWork work = new RuleWork(placement, part);
    RowKindVector rows = RowKindVector.NONE;
    for (CheckedRule rule : part.rules()) {
      rows = rows.plus(work.of(rule).times(counts.perRequest(nodeCounts.derived(rule.id()))));
    }
    return rows;
  }

  /** Counts the derived facts of durable relations. */
  private long logged(PhysicalNode node, Cardinalities.NodeCounts nodeCounts) {
    if (!placement.program().durable()) {
      return 0;
    }
    Part part = placement.part(node.part());
    Set<String> kept = Set.copyOf(KeptRelations.of(placement, part));
    return part.rules().stream()
        .filter(rule -> kept.contains(rule.rule().head().relation()))
        .mapToLong(rule -> nodeCounts.derived(rule.id()))
        .sum();
  }

  private static void count(
      SortedMap<String, SortedMap<String, Double>> counts, String of, String what, double number) {
    counts.computeIfAbsent(of, none -> new TreeMap<>()).merge(what, number, Double::sum);
  }

  /** Counts a message that a router receives from a client or a node, and forwards. */
  private void atRouters(double received, double sent, Relation relation) {
    router =
        NodeWork.of(
            router.received() + received,
            router.sent() + sent,
            router.bytes() + 2 * (received + sent) * bytes.of(relation));
  }

  private Relation relation(PhysicalNode node, String name) {
    return placement
        .relation(node.component(), name)
        .orElseThrow(() -> new IllegalStateException("no relation " + name));
  }
}
