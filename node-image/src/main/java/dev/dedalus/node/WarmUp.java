package dev.dedalus.node;

import dev.dedalus.client.Catalogue;
import dev.dedalus.engine.PartCompiler;
import dev.dedalus.evaluate.StepLimits;
import dev.dedalus.evaluate.StepSettings;
import dev.dedalus.function.FunctionRegistry;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Routing;
import dev.dedalus.placement.Shard;
import dev.dedalus.router.request.ProgramCatalogue;
import dev.dedalus.router.request.RandomFields;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.Request;
import dev.dedalus.timer.Clock;
import dev.dedalus.transport.WireRelations;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * Runs one shard of a plan in memory, with generated requests and a simulated clock, and discards
 * the result. The target of a live migration does this before its cutover. Its clients would
 * otherwise wait while the JVM links, interprets and compiles the code of the first steps.
 *
 * <p>The warm-up has its own engines, so it reaches no WAL, socket or metric. It shares only code
 * with the real node.
 */
final class WarmUp {
  /** A plan with more nodes in one shard would take too long to compile. */
  static final int NODES_MAX = 32;

  /** Each round advances the simulated clock, sends requests, and runs all steps that follow. */
  static final int ROUNDS = 400;

  static final int REQUESTS_PER_ROUND = 2;

  /** A program whose nodes never stop sending gets this many passes in a round. */
  static final int PASSES_MAX = 16;

  static final Duration TIME_MAX = Duration.ofSeconds(10);

  private static final Duration ROUND = Duration.ofMillis(5);
  private static final int FIELD_BYTES = 16;
  private static final int INTS_BELOW = 100;

  /** The rounds after which the generated client has the answers to its requests. */
  private static final int UNANSWERED_ROUNDS = 4;

  /** A step that exceeds these limits ends the warm-up. */
  private static final StepLimits LIMITS = new StepLimits(1_000, 10_000);

  /** The rows of all nodes together may fill this part of the heap that a real node may use. */
  private static final int HEAP_DIVISOR = 8;

  private static final Value.ClientValue CLIENT = new Value.ClientValue(1, 1);

  private final Placement placement;
  private final Shard shard;
  private final Routing routing;
  private final WireRelations relations;
  private final Catalogue catalogue;
  private final Map<String, WarmUpNode> nodes = new LinkedHashMap<>();
  private final SplittableRandom random = new SplittableRandom(1);
  private long nanos;
  private long lastId;

  private WarmUp(Placement placement, Shard shard) {
    this.placement = placement;
    this.shard = shard;
    this.routing = new Routing(placement);
    this.relations = new WireRelations(placement);
    this.catalogue = ProgramCatalogue.of(placement.program());
  }

  /**
   * Runs the warm-up, unless the plan is too large or calls installed functions. Those may have
   * side effects, so they never get generated input.
   *
   * @param compiler the compiler of the real node, whose generated code is warmed up
   * @param steps the settings of the real node
   * @param wall measures {@link #TIME_MAX}
   * @return the number of replies
   * @throws RuntimeException if the rules cannot be compiled, or a step fails
   */
  static long run(NodeSettings own, PartCompiler compiler, StepSettings steps, Clock wall)
      throws IOException {
    Placement placement = own.placement();
    Shard shard = own.shards().shards().getFirst();
    List<PhysicalNode> hosts =
        placement.nodes().stream()
            .filter(node -> placement.shardsOf(node).shards().contains(shard))
            .toList();
    if (hosts.size() > NODES_MAX || callsInstalledFunctions(placement, steps.functions())) {
      return 0;
    }
    WarmUp warmUp = new WarmUp(placement, shard);
    long heapBytes = steps.limits().heapBytes() / HEAP_DIVISOR;
    StepSettings limited = steps.withShard(shard).withLimits(LIMITS.withHeapBytes(heapBytes));
    // The real node must not retain the plans and classes of other parts.
    PartCompiler temporary = new PartCompiler(placement);
    for (PhysicalNode node : hosts) {
      warmUp.add(own, node, node.part().equals(own.node().part()) ? compiler : temporary, limited);
    }
    return warmUp.runRounds(wall, heapBytes);
  }

  private static boolean callsInstalledFunctions(Placement placement, FunctionRegistry functions) {
    return placement.program().functions().keySet().stream()
        .anyMatch(name ->
            functions.isCustom(name)
                || name.startsWith(FunctionRegistry.TRY)
                || name.startsWith(FunctionRegistry.THROWS));
  }

  private void add(NodeSettings own, PhysicalNode node, PartCompiler compiler, StepSettings steps)
      throws IOException {
    NodeSettings settings =
        new NodeSettings(own.plan(), placement, own.routers(), node, own.epoch(), 0, 0);
    nodes.put(
        node.name(),
        new WarmUpNode(
            settings, shard, compiler.compile(node, steps, true), relations, nodes, () -> nanos));
  }

  private long runRounds(Clock wall, long heapBytes) throws IOException {
    long start = wall.nanos();
    for (int round = 0; round < ROUNDS && wall.nanos() - start < TIME_MAX.toNanos(); round++) {
      nanos += ROUND.toNanos();
      for (int i = 0; i < REQUESTS_PER_ROUND && !catalogue.requests().isEmpty(); i++) {
        send(random.nextInt(catalogue.requests().size()));
      }
      boolean busy = true;
      for (int pass = 0; busy && pass < PASSES_MAX; pass++) {
        busy = false;
        for (WarmUpNode node : nodes.values()) {
          busy |= node.pass();
        }
      }
      if (nodes.values().stream().mapToLong(WarmUpNode::stateBytes).sum() > heapBytes) {
        break;
      }
    }
    return nodes.values().stream().mapToLong(WarmUpNode::replies).sum();
  }

  /** Sends a request with random fields to the nodes that a router would choose. */
  private void send(int number) {
    Request request = placement.program().requests().get(number);
    Row row = row(request, number);
    List<Value.NodeValue> instances = placement.program().component(request.component()).nodes();
    if (request.target() != Request.Target.ALL) {
      instances = List.of(instances.get(random.nextInt(instances.size())));
    }
    int tag = relations.tag(relations.number(request.relation()), shard.index());
    for (Value.NodeValue instance : instances) {
      for (PhysicalNode target : routing.route(request.relation(), instance, row, shard)) {
        WarmUpNode node = nodes.get(target.name());
        if (node != null) {
          node.receive("router-0", tag, relations.rows(relations.relationOf(tag)).bytes(row));
        }
      }
    }
  }

  private Row row(Request request, int number) {
    Iterator<Value> fields =
        new RandomFields(random, FIELD_BYTES, INTS_BELOW, request.ranges())
            .of(catalogue.requests().get(number))
            .values()
            .iterator();
    long id = ++lastId;
    long low = Math.max(1, id - UNANSWERED_ROUNDS * REQUESTS_PER_ROUND);
    List<Relation.Column> columns =
        relations.relation(relations.number(request.relation())).columns();
    List<Value> values = new ArrayList<>(List.of(CLIENT));
    for (Relation.Column column : columns.subList(1, columns.size())) {
      values.add(
          ProgramCatalogue.filledByRouter(column)
              ? Value.of(column.name().equals("id") ? id : low)
              : fields.next());
    }
    return Row.wrap(values.toArray(Value[]::new));
  }
}
