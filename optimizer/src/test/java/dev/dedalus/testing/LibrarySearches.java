package dev.dedalus.testing;

import dev.dedalus.library.LibrarySources;
import dev.dedalus.library.LibraryVariant;
import dev.dedalus.library.ProgramLibrary;
import dev.dedalus.library.RaftVariant;
import dev.dedalus.placement.Placement;
import java.util.Map;

/**
 * Variants of the library's programs whose last test with generated clients is meant for a fault
 * search.
 */
final class LibrarySearches {
  /** The own tests of these services have too few writes to exceed any retention. */
  private static final Map<String, String> WRITES =
      Map.of(
          "store",
          """
          test survives {
            clients 3 send 5 of put("b", "a", _, 0), put("b", "c", _, 0), get("b", "a"), delete("b", "c"),
              add("b", "n", 1, 0);
          }
          """,
          "queue",
          """
          test survives {
            clients 3 send 5 of push("q", _, 0, 3), push("q", _, 0, 3), depth("q"), discard("q", job);
          }
          """);

  /** A gap also stops the service, but only the runs that check progress would notice that. */
  private static final String NO_GAP =
      """
      bridged(m) :- acceptor::paxos::base(_, m), replica::paxos::at(r, s), s >= m, !replica::paxos::pulling(r).
      never gap(m) :- acceptor::paxos::base(_, m), m > 1, !bridged(m).
      """;

  /** Rules that note the time of each request, and of each step in which a lease is over. */
  private static final String ASKED =
      """
      table asked(c: client, id: int, millis: int);
      asked(c, id, t) :- acquire(c, id, _, _, _), self::clock(t, _).
      fact paxos::nothing(\
      """;

  private static final String LAPSED =
      """
      table wall(millis: int) init (0) keep max(millis);
      table lapsed(token: int, millis: int) key (token) keep min(millis);
      wall(t) :- self::clock(t, _).
      lapsed(t, w) :- LEASES, t > 0, n >= e, wall(w).
      // State transfer.\
      """;

  private static final String LEASES_LAST =
      """
      test leases_last {
        timed;
        clients 3 send 5 of acquire(_, 1), acquire(_, 2), acquire(_, 3);
        since(c, id, min(t)) :- ever::proposer::asked(_, c, id, t).
        never early(t, w - a, d) :- replica::lapsed(_, t, w), acquired(c, id, t), acquire(c, id, _, _, d),
          since(c, id, a), w < a + 1000 * d.
      }
      """;

  private LibrarySearches() {}

  /** Returns a program that retains hardly any command for a replica that is behind. */
  static Placement withTinyRetention(String name) {
    String text = ProgramLibrary.text(name).orElseThrow() + WRITES.getOrDefault(name, "");
    return switch (name) {
      case "raft", "store", "queue" ->
          RaftVariant.placement(text, Map.of(), RaftVariant.SMALL_LIMITS);
      // These have no log.
      case "chain", "quorum-write" -> Placement.asWritten(Tested.program(text));
      default -> withTinyRetention(name, LibrarySources.LATEST);
    };
  }

  /** Returns a program on Paxos that can abandon a replica after one command. */
  static Placement withTinyRetention(String name, LibrarySources revision) {
    String text =
        LibraryVariant.replace(revision.text(name), Map.of("retention * 1048576", "retention"));
    return LibraryVariant.impatient(
        text.substring(0, text.lastIndexOf('}')) + NO_GAP + "}", revision);
  }

  /** Returns a lock service with the test that no lease ends early. */
  static Placement withLeaseTest(String name, LibrarySources revision) {
    String leases =
        name.equals("lock") ? "locks(_, _, t, e), time(n)" : "leases(_, _, t, e), clock((n, _))";
    Map<String, String> probes =
        Map.of(
            "fact paxos::nothing(", ASKED, "// State transfer.", LAPSED.replace("LEASES", leases));
    return LibraryVariant.impatient(
        LibraryVariant.replace(revision.text(name), probes) + LEASES_LAST, revision);
  }
}
