package dev.dedalus.library;

import static dev.dedalus.library.LibraryVariant.rewritten;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.placement.Placement;
import dev.dedalus.rewrite.Step;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.simulation.network.StepFunctionCache;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Three placements of a service on {@code lib/paxos}. The first is unoptimized. In the second, two
 * more nodes count the votes of each proposer. The third also splits each acceptor into one node
 * for ballots and two for slots. Its gate needs acceptors without a WAL: the size of a range in
 * their rules depends on a message (docs/internals/gates.md#batches-that-cannot-fail).
 */
final class PaxosPlacements {
  private static final Set<String> COUNTING =
      Set.of("paxos::vote", "paxos::votes", "paxos::chosen", "paxos::decided");

  /** The relations that acceptors derive by slot. All others concern ballots. */
  private static final Set<String> SLOTS =
      Set.of("paxos::accepted", "paxos::p2b", "paxos::nack", "paxos::piece");

  // Placements are immutable, so all test classes share them.
  private static final Map<String, List<Placement>> DURABLE = new ConcurrentHashMap<>();
  private static final Map<String, List<Placement>> EPHEMERAL = new ConcurrentHashMap<>();

  private PaxosPlacements() {}

  /** Returns the first two placements, with a WAL. */
  static List<Placement> durable(String library) {
    return DURABLE.computeIfAbsent(library, name -> withoutGate(LibraryVariant.asWritten(name)));
  }

  /** Returns the placements whose nodes restart empty. */
  static List<Placement> ephemeral(String library) {
    return EPHEMERAL.computeIfAbsent(
        library, name -> withGate(LibraryVariant.ephemeral(LibraryVariant.asWritten(name))));
  }

  /** Returns the three placements, each with a WAL if it can have one. */
  static List<Placement> all(String library) {
    return Stream.concat(durable(library).stream(), Stream.of(ephemeral(library).getLast()))
        .toList();
  }

  /** Returns the placements of {@link #all} for the runs of one thread. */
  static List<StepFunctionCache> compiled(String library) {
    return all(library).stream().map(StepFunctionCache::new).toList();
  }

  private static List<Placement> withoutGate(Placement written) {
    List<String> counting = rules(written, "proposer", COUNTING::contains);
    assertEquals(5, counting.size());
    Placement counted =
        rewritten(
            rewritten(
                written,
                Step.moving("mutually-independent-decoupling", "proposer", counting, "counting"),
                1),
            Step.partitioning("co-hash-partitioning", "counting", new TreeMap<>(), 2),
            1);
    return List.of(written, counted);
  }

  private static List<Placement> withGate(Placement written) {
    Placement counted = withoutGate(written).getLast();
    List<String> ballots = rules(written, "acceptor", head -> !SLOTS.contains(head));
    return List.of(
        written,
        counted,
        rewritten(
            rewritten(
                counted, Step.moving("asymmetric-decoupling", "acceptor", ballots, "ballots"), 3),
            Step.partitioning("partial-partitioning", "acceptor", new TreeMap<>(), 2),
            4));
  }

  /** Returns the rules of a component that derive or send one of these relations. */
  private static List<String> rules(Placement written, String component, Predicate<String> heads) {
    return written.program().component(component).rules().stream()
        .filter(rule -> heads.test(rule.shown().head().relation()))
        .map(CheckedRule::id)
        .filter(id -> id.startsWith("r"))
        .toList();
  }
}
