package dev.dedalus.simulation;

import dev.dedalus.evaluate.RowChange;
import dev.dedalus.evaluate.StepResult;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Shard;
import dev.dedalus.simulation.network.InFlight;
import dev.dedalus.simulation.network.ManualScheduling;
import dev.dedalus.simulation.network.SimulatedNetwork;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value.NodeValue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** One physical node of one shard in a run: its timers, and hashes of its retained rows. */
public final class SimulatedProcess {
  public final Shard shard;
  public final PhysicalNode physical;
  public final NodeValue node;
  public final NodeTimers timers;

  final long seed;
  private final Map<String, Summary> relations = new HashMap<>();

  private final List<String> periodic;
  private @Nullable ManualScheduling scheduling;
  private long rowsHash;
  private int starts;

  /** Distinguishes the rows to which crashes return after first steps that did not commit. */
  private long committedHash;

  /** The size and the hash of a retained relation, and the row that it has gained last. */
  private static final class Summary {
    private long rows;
    private long hash;
    private Row newest = Row.EMPTY;
  }

  SimulatedProcess(
      CompiledPlacement compiled,
      Shard shard,
      PhysicalNode physical,
      long seed,
      TimerPeriods periods) {
    this.shard = shard;
    this.physical = physical;
    this.node = physical.logical();
    this.seed = seed;
    this.timers =
        new NodeTimers(
            compiled.timers(physical), (timer, now) -> periods.nextMillis(this, timer, now));
    this.periodic = compiled.periodicTimers(physical);
  }

  /** Takes control of the process once its network exists, which is after its first step. */
  void attach(SimulatedNetwork network) {
    scheduling = new ManualScheduling(network, physical);
  }

  public ManualScheduling scheduling() {
    return Objects.requireNonNull(scheduling);
  }

  /** Records a step, and returns whether it has changed the retained rows. */
  boolean stepped(boolean first, StepResult result, long nowMillis) {
    long before = rowsHash;
    if (first) {
      starts++;
      forgetRows();
      periodic.forEach(timer -> timers.armPeriodic(timer, nowMillis));
    }
    result.standing().forEach(change -> timers.update(change, nowMillis));
    for (RowChange change : result.carried()) {
      long hash = change.sign() * Fingerprint.of(change.relation(), change.row());
      Summary summary = relations.computeIfAbsent(change.relation(), none -> new Summary());
      summary.rows += change.sign();
      summary.hash += hash;
      summary.newest = change.sign() > 0 ? change.row() : summary.newest;
      rowsHash += hash;
    }
    return rowsHash != before;
  }

  public void blockFirstCommit() {
    committedHash = Fingerprint.mix(committedHash + starts, rowsHash);
    scheduling().blockFirstCommit();
  }

  private void forgetRows() {
    relations.clear();
    rowsHash = 0;
  }

  /** Returns the hash of the retained rows; of a node that is down, as of its crash. */
  public long rowsHash() {
    return rowsHash;
  }

  /**
   * Summarizes a relation without its values, which grow with every term and request: its size up
   * to 2, and how many peers have the same rows, fewer rows, and a lesser newest row.
   */
  public long shape(String relation, List<SimulatedProcess> peers) {
    Summary own = relations.get(relation);
    if (own == null || own.rows == 0) {
      return 0;
    }
    long shape = Math.min(own.rows, 2);
    for (SimulatedProcess peer : peers) {
      Summary other = peer.relations.get(relation);
      if (other != null && other.hash == own.hash) {
        shape += 1L << 8;
      } else if (other != null && other.rows > 0) {
        shape += other.rows < own.rows ? 1L << 24 : 0;
        shape += other.newest.compareTo(own.newest) < 0 ? 1L << 40 : 0;
      }
    }
    return Fingerprint.mix(relation.hashCode(), shape);
  }

  public Set<String> relations() {
    return relations.keySet();
  }

  /** Returns a hash of everything that determines the future of this process. */
  public long fingerprint(boolean timed, long nowMillis) {
    long sets = 0;
    for (InFlight each : scheduling().waiting()) {
      NodeValue sender = each.sender();
      long content = Fingerprint.of(each.message().relation(), each.message().row());
      sets += Fingerprint.mix(content, sender == null ? 0 : Fingerprint.of(sender));
    }
    for (NodeTimers.Timer timer : timed ? timers.armed() : List.<NodeTimers.Timer>of()) {
      long arrival = Fingerprint.of(timer.arrival().relation(), timer.arrival().row());
      sets += Fingerprint.mix(arrival, Math.max(0, timer.dueMillis() - nowMillis));
    }
    long gate = Fingerprint.of(scheduling().gateState());
    return Fingerprint.mix(
        Fingerprint.mix(rowsHash + committedHash, sets), Fingerprint.mix(starts, gate));
  }

  /** Whether the node has not crashed in this shard, or has started again. */
  public boolean isUp() {
    return scheduling().isUp();
  }
}
