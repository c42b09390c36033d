package dev.dedalus.testing;

import dev.dedalus.library.LibraryRevision;
import dev.dedalus.library.LibrarySources;
import dev.dedalus.library.LibraryVariant;
import dev.dedalus.library.ProgramLibrary;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.LibraryFiles;
import dev.dedalus.semantics.ScriptedTest;
import dev.dedalus.semantics.check.CheckResult;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.IncludedText;
import dev.dedalus.syntax.IncludedTexts;
import dev.dedalus.syntax.Parser;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * A known protocol bug, planted in a program whose last test names no fault.
 *
 * @param runsMax the number of runs within which a search must find it
 */
record PlantedBug(
    String name,
    Supplier<Placement> correct,
    Supplier<Placement> wrong,
    boolean losesDisks,
    int runsMax) {
  private static final String MACHINE = "lib/paxos/machine.ded";
  private static final String CATCHES_UP =
      """
      test catches_up {
        clients 2 send 4 of put("a", _), put("b", _);
        eventually not behind(r) :- replica(r), !node::down(r), !replica::paxos::joined(r).
      }
      """;

  static List<PlantedBug> all() {
    String raft = Tested.resource("protocols/small-raft.ded");
    return List.of(
        of(
            "Raft commits an earlier term's entry by counting replicas",
            raft,
            Map.of("leads(t), log(i, t, _).", "leads(t), log(i, _, _)."),
            20_000),
        of(
            "Raft does not persist its vote",
            raft,
            Map.of("keeps term, voted, log", "keeps term, log"),
            5_000),
        of(
            "Raft votes without comparing logs",
            raft,
            Map.of(", last(m), l >= m.", ".", "ask(s, t, l), term(t)", "ask(s, t, _), term(t)"),
            1_000),
        of(
            "ABD reads without write-back",
            Tested.resource("protocols/abd.ded"),
            Map.of(
                ":- chosen(c, id, w, _, v).", ":- chosen(c, id, w, _, v), w == true.",
                ":~ chosen(c, id, _, t, v),", ":~ chosen(c, id, true, t, v),",
                ":~ finished(c, id), storing(c, id, false, v).", ":~ chosen(c, id, false, _, v)."),
            5_000),
        of(
            "a Paxos acceptor forgets its promise",
            Tested.resource("protocols/synod.ded"),
            Map.of("keeps promised, accepted", "keeps accepted"),
            20_000),
        of(
            "2PC claims to survive its coordinator",
            Tested.resource("protocols/commit.ded"),
            Map.of("component coordinator[2] {", "component coordinator[2] survives 1 {"),
            500),
        of(
            "a deposed leader reads under its old lease",
            Tested.resource("protocols/lease.ded"),
            Map.of(
                "table granted(r: round) until lapsed(r);", "table granted(r: round);",
                ":- granted(r), !lapsed(r).", ":- granted(_)."),
            2_000),
        new PlantedBug(
            "kv of revision 1 never ends a state transfer",
            () ->
                LibraryVariant.small(
                    ProgramLibrary.text("kv").orElseThrow() + CATCHES_UP, Map.of()),
            PlantedBug::firstKv,
            true,
            500),
        new PlantedBug(
            "kv of revision 6 loses writes with one disk after a replica has lagged",
            () -> LibrarySearches.withTinyRetention("kv"),
            () -> LibrarySearches.withTinyRetention("kv", LibrarySources.REVISION_6),
            true,
            2_000),
        new PlantedBug(
            "lock of revision 6 ends a lease early",
            () -> LibrarySearches.withLeaseTest("lock", LibrarySources.LATEST),
            () -> LibrarySearches.withLeaseTest("lock", LibrarySources.REVISION_6),
            false,
            1_000));
  }

  /** Plants a bug by replacing pieces of a program's text, each of which occurs once. */
  static PlantedBug of(String name, String program, Map<String, String> changes, int runsMax) {
    return new PlantedBug(
        name,
        () -> Placement.asWritten(Tested.program(program)),
        () -> Placement.asWritten(Tested.program(LibraryVariant.replace(program, changes))),
        false,
        runsMax);
  }

  /** The released rules, with chunks of two slots. They predate {@code recovers from peers}. */
  private static Placement firstKv() {
    String machine =
        "recovers from peers;\n"
            + LibraryVariant.replace(
                ProgramLibrary.file(MACHINE, LibraryRevision.FIRST).orElseThrow(),
                Map.of(
                    "width(k, 4096)", "width(k, 2)",
                    "width(k, 256)", "width(k, 2)",
                    "width(k, 16)", "width(k, 2)"));
    IncludedTexts files =
        (from, path) ->
            path.equals(MACHINE)
                ? new IncludedTexts.Present(new IncludedText(path, machine))
                : new LibraryFiles(LibraryRevision.FIRST).find(from, path);
    String text = ProgramLibrary.text("kv", LibraryRevision.FIRST).orElseThrow() + CATCHES_UP;
    CheckResult checked =
        Checker.check(Parser.parse("kv", text).program().orElseThrow(), Map.of(), files);
    return Placement.asWritten(
        checked.program().orElseThrow(() -> new AssertionError(checked.diagnostics())));
  }

  /** Explores the last test of one of the two programs. */
  TestResult explore(Placement placement, long seed, long runs, Workers workers) {
    ScriptedTest test = Checker.tests(placement.program()).getLast();
    return Explorer.explore(placement, test, new Explorer.Options(seed, runs, losesDisks), workers);
  }

  @Override
  public String toString() {
    return name;
  }
}
