package dev.dedalus.library;

import static dev.dedalus.faults.RetryingClient.text;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.evaluate.Message;
import dev.dedalus.faults.FaultyCluster;
import dev.dedalus.faults.RetryingClient;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Shard;
import dev.dedalus.simulation.network.SimulationSettings;
import dev.dedalus.simulation.network.StepFunctionCache;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value.NodeValue;
import dev.dedalus.value.Value.TupleValue;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;

/** A cluster that runs a service on {@code lib/paxos}. It is created with all nodes ready. */
final class PaxosCluster extends FaultyCluster {
  private static final int ROUNDS_MAX = 150;

  /** With so many firings of each timer at the start, the proposers compete for the lead. */
  private static final int CONTESTED_FIRINGS = 6;

  PaxosCluster(Placement placement, long seed) {
    this(placement, Shard.WHOLE, seed);
  }

  /** Runs one shard, which gets all requests. */
  PaxosCluster(Placement placement, Shard shard, long seed) {
    this(placement, shard, SimulationSettings.of(seed).withTimerFirings(1));
  }

  PaxosCluster(Placement placement, Shard shard, SimulationSettings settings) {
    super(new StepFunctionCache(placement), shard.count(), settings, ROUNDS_MAX);
    focus(shard);
    awaitReady();
  }

  private PaxosCluster(StepFunctionCache functions, SimulationSettings settings) {
    super(functions, settings);
    awaitFirstStart();
  }

  /** Returns a cluster whose leader and ballot depend on the seed. */
  static PaxosCluster contested(StepFunctionCache functions, long seed) {
    SimulationSettings settings = SimulationSettings.of(seed).withTimerFirings(CONTESTED_FIRINGS);
    return new PaxosCluster(functions, settings);
  }

  static PaxosCluster contested(String library, long seed) {
    return contested(new StepFunctionCache(LibraryVariant.asWritten(library)), seed);
  }

  static NodeValue replica(int ordinal) {
    return new NodeValue("replica", ordinal);
  }

  static NodeValue proposer(int ordinal) {
    return new NodeValue("proposer", ordinal);
  }

  static NodeValue acceptor(int ordinal) {
    return new NodeValue("acceptor", ordinal);
  }

  /** Returns a client whose stored answers last: it acknowledges none, and lets no time pass. */
  RetryingClient session(int number) {
    return client(number).withLow(1).withLazyTimers();
  }

  /** Returns the reply to each request, by client and id. All replies to a request must agree. */
  Map<String, String> answers() {
    Map<String, String> answers = new TreeMap<>();
    for (Message reply : replies()) {
      String request = reply.location() + " " + reply.row().get(0);
      assertEquals(answers.computeIfAbsent(request, _ -> text(reply)), text(reply), request);
    }
    return answers;
  }

  /** Returns the highest ballot that an acceptor has promised. */
  TupleValue ballot() {
    return (TupleValue)
        nodes("acceptor").stream()
            .flatMap(acceptor -> rows(acceptor, "paxos::promised").stream())
            .max(Comparator.naturalOrder())
            .orElseThrow()
            .get(0);
  }

  /** Whether a proposer has won the highest ballot. */
  boolean leads(int proposer) {
    return rows(proposer(proposer), "paxos::won").contains(Row.of(ballot()));
  }
}
