package dev.dedalus.engine;

import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.Standing;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.evaluate.StepRules;
import dev.dedalus.evaluate.StepSettings;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.log.Changes;
import dev.dedalus.log.KeptSink;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.transport.RowSink;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * A physical node that runs compiled rules: what {@link dev.dedalus.evaluate.StepFunction} says,
 * message for message, but for their order, which is that of derivation. For one thread.
 */
public final class CompiledSteps {
  private final Assembly parts;
  private @Nullable Connection connection;
  private @Nullable Kept kept;
  private boolean started;

  /**
   * What a step did.
   *
   * @param sends what leaves, each message once, without repeats; of a node that is connected only
   *     what leaves as one with messages of others
   * @param unsent how many more wait here for {@link #send}, as the node is at a gate
   * @param batches what is handed over through a gate
   * @param standing how the rows that keyed timers wait for changed, in order, but for {@link
   *     #time}
   */
  public record Result(
      List<Message> sends,
      int unsent,
      List<StepBatch> batches,
      List<Standing> standing,
      long ticks,
      long rows) {}

  private CompiledSteps(Assembly parts) {
    this.parts = parts;
  }

  /**
   * A node before its first step, which keeps nothing.
   *
   * @throws NotCompiledException if its rules have something that only the reference evaluator runs
   * @throws dev.dedalus.evaluate.StepException if the relations that never change have too many
   *     rows
   */
  public static CompiledSteps of(Placement placement, PhysicalNode node, StepSettings settings) {
    return of(placement, node, settings, Bundles.ROWS_MAX);
  }

  /** The same, with bundles of at most so many rows. */
  static CompiledSteps of(
      Placement placement, PhysicalNode node, StepSettings settings, int bundleRowsMax) {
    return new CompiledSteps(
        new Assembly(
            placement,
            placement.part(node.part()),
            StepRules.of(placement, node, settings),
            settings,
            bundleRowsMax));
  }

  /** The bundles of the node's rules. */
  List<Bundles> bundles() {
    return parts.stores().bundles();
  }

  /**
   * Goes on by one step; the first one is without arrivals.
   *
   * @param batch what comes through a gate
   * @throws dev.dedalus.evaluate.StepException if a limit is met: the node has stopped
   */
  public Result step(Collection<Fact> arrivals, StepBatch batch) {
    return step(arrivals, batch, Integer.MAX_VALUE);
  }

  /**
   * The same.
   *
   * @param most arrivals; of those that wait here the others are for later steps
   */
  public Result step(Collection<Fact> arrivals, StepBatch batch, int most) {
    boolean first = !started;
    Connection connected = connection;
    if (first) {
      if (!arrivals.isEmpty()) {
        throw new IllegalArgumentException("a node's first step takes no arrivals");
      }
      started = true;
      parts.begin(kept);
    }
    arrivals.forEach(parts::arrive);
    if (connected != null && !first) {
      connected.take(most - arrivals.size());
    }
    parts.handover().clear();
    int before = unsent();
    long ticks = parts.engine().run(new GateInput(batch, parts::takeThroughGate));
    List<Message> sends = new ArrayList<>();
    List<Standing> standing = new ArrayList<>();
    parts.send(connected, sends);
    if (parts.engine().forget()) {
      ticks += parts.engine().run(GateInput.NONE);
      parts.send(connected, sends);
    }
    parts.takeStanding(standing);
    if (first) {
      parts.endStart(kept);
    }
    if (connected != null) {
      connected.inbox().hold();
    }
    parts.sweep();
    return new Result(
        sends,
        unsent() - before,
        parts.handover().batches(first),
        standing,
        ticks,
        parts.engine().takeDerived());
  }

  private int unsent() {
    return connection == null ? 0 : connection.unsent();
  }

  /** Stages the oldest messages with the network that wait here. */
  public void send(int most) {
    if (connection != null) {
      connection.send(most);
    }
  }

  /**
   * Connects the node with the network: messages that arrive as bytes wait here for a step, and
   * what a step sends is staged with the network instead of returned. At a gate it waits here until
   * {@link #send} lets it go.
   *
   * @return who takes what arrives
   */
  public RowSink connect(Wire wire) {
    Connection made = parts.connect(wire);
    connection = made;
    return made.inbox();
  }

  /** Has the node see to its keyed timers itself, from its first step on. */
  public RowTimers time() {
    return parts.time();
  }

  /**
   * Has the node write down how rows change that it is to have again after a crash.
   *
   * @param relations those of the rows
   * @param changes gets the changes of each step
   * @return takes, before the first step, the rows that the node has kept
   */
  public KeptSink keep(List<KeptRelation> relations, Changes changes) {
    Kept made = parts.keep(relations, changes);
    kept = made;
    return made;
  }

  /** Hands out the rows that the node keeps, between two steps. */
  public void handOut(KeptSink to) throws MalformedFrameException {
    if (kept != null) {
      kept.handOut(to);
    }
  }

  /** How many messages wait. */
  public int waiting() {
    return connection == null ? 0 : connection.inbox().size();
  }

  /** How many messages of a relation, given by its number, steps have taken. */
  public long taken(int relation) {
    return connection == null ? 0 : connection.taken()[relation];
  }

  /** How many messages nobody reads. */
  public long unread() {
    return connection == null ? 0 : connection.unread();
  }

  /** How many rows each relation carries. */
  public SortedMap<String, Long> carriedCounts() {
    return parts.contents().carriedCounts();
  }

  /** A relation's rows in the last tick; for tests and tools. */
  public List<Row> rows(String relation) {
    return parts.contents().rows(relation);
  }
}
