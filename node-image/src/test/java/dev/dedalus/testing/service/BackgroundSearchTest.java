package dev.dedalus.testing.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.dedalus.library.ProgramLibrary;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.ProgramText;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.testing.Explorer;
import dev.dedalus.testing.TestResult;
import dev.dedalus.testing.Tested;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The search accepts messages, timers, waiters and reads from all shards, and catches their
 * mutants.
 */
class BackgroundSearchTest {
  private static final int RUNS = Integer.getInteger("services.runs", 48);
  private static final String RELAY = Services.text("relay");
  private static final String QUEUE =
      ProgramLibrary.text("queue").orElseThrow()
          + """
          test workers { clients 3 send 2 of push("a", _, 0, 9), push("a", _, 700, 9),
            take("a", 500), take("a", 900000), take("a", 900000); }
          """;

  private static final String MISSING = "a message, a timer, a wake-up or a reply is missing.*";
  private static final String WRONG =
      "a message is executed twice.*|`never raft::replicas_differ.*|" + MISSING;
  private static final String FOREIGN = "a shard executes a message or a timer of a foreign key";
  private static final String OWNS = ", w % raft::slots * k / raft::slots == g";

  /** Pairs of a piece of an expansion and its replacement, and the failure that they cause. */
  enum Mutant {
    FOREIGN_KEYS_ACT(RELAY, WRONG + "|" + FOREIGN, OWNS, ""),
    ONE_MARK_FOR_ALL_SLOTS(RELAY, WRONG, "raft::high_water(w, m)", "raft::high_water(_, m)"),
    ONE_MARK_FOR_EACH_SHARD(
        RELAY,
        WRONG,
        "raft::high_water(w, m)",
        "raft::high_water(z, m), self::shards(y), z == w % 64 * y / 64",
        "raft::high_water(w, n) :+ raft::concludes()",
        "raft::high_water(w % 64 * y / 64, n) :+ self::shards(y), raft::concludes()"),
    A_DELIVERY_SKIPS_AHEAD(
        RELAY,
        WRONG,
        "raft::next_letter(c, g, n, _, i), i < v",
        "raft::next_letter(c, g, n, _, i), i != 1, i < v"),
    A_DELIVERY_IS_APPENDED_IN_PIECES(
        RELAY,
        WRONG,
        "(nobody, n, raft::delivery_kind,",
        "(nobody, 0 - n, raft::delivery_kind,",
        "raft::current(s, k, n, tag, w, o, p) :-",
        "raft::current(s, k, max(n, 0 - n), tag, w, o, p) :-"),
    ACKNOWLEDGED_ON_RECEIPT(
        RELAY,
        WRONG,
        "raft::delivery_end(c, id, (n, w)), raft::known_letter(n, w).",
        "raft::accepts_delivery(c, id, _, _)."),
    AN_ACKNOWLEDGEMENT_NAMES_A_SHARD(RELAY, WRONG, "h in g * n / k..(g + 1) * n / k - 1", "h = g"),
    MARKS_GO_TO_ONE_CHILD(
        RELAY,
        WRONG,
        "key (source) keep max(number)",
        "key (source) keep max(number) sharded by source"),
    A_MESSAGE_OVERTAKES_A_PARKED_ONE(
        RELAY,
        WRONG,
        "raft::arriving_pair(w, r, u), raft::first_parked",
        "raft::arriving_pair(w, r, u), u == 0, raft::first_parked"),
    A_TIMER_FIRES_IN_BOTH_CHILDREN(
        RELAY,
        FOREIGN,
        "(2, 0, 0, 1) sharded by key",
        "(2, 0, 0, 1)",
        "raft::initial::reminders(x1),",
        "raft::initial::reminders(x1), x1 < 0,",
        "raft::said((raft::default_rank, raft::first_tag,",
        "raft::handles(s, t) :- raft::current(s, raft::firing_kind, _, _, _, _, _), raft::addressee(t, _).\n"
            + "raft::said((raft::default_rank, raft::first_tag,"),
    FOREIGN_ROWS_ARE_COUNTED(
        RELAY,
        "a read from all shards differs.*|`never raft::replicas_differ.*",
        "(to, at) sharded by to",
        "(to, at)"),
    A_WRITE_WAKES_NO_WAITER(QUEUE, MISSING, ":+ raft::touched(h),", ":+ raft::touched(h), h == 0,"),
    A_DELAYED_JOB_WAKES_NO_WAITER(
        QUEUE, MISSING, ":- raft::alarm_at(t)", ":- raft::alarm_at(t), t < 0"),
    A_DUPLICATE_TAKES_A_JOB_AFTER_ITS_DEADLINE(
        QUEUE,
        "a command (is executed with different stamps|has received different replies)",
        "raft::replies(k, c, id, _, h, code, value).",
        "raft::replies(k, c, id, _, h, code, value), !forgets(code).\n"
            + "forgets(a) :- raft::may_wait(_, _, _, _, t), raft::waiting_reply(t, a, _).");

    private final String service;
    private final String reason;

    @SuppressWarnings("ImmutableEnumChecker") // the list is immutable
    private final List<String> edits;

    Mutant(String service, String reason, String... edits) {
      this.service = service;
      this.reason = reason;
      this.edits = List.of(edits);
    }

    private CheckedProgram program() {
      CheckedProgram correct = Tested.program(service);
      String text = ProgramText.of(correct);
      for (int i = 0; i < edits.size(); i += 2) {
        assertTrue(text.contains(edits.get(i)), edits.get(i));
        text = text.replace(edits.get(i), edits.get(i + 1));
      }
      return Tested.program(text).expanding(correct.service().orElseThrow());
    }
  }

  private static TestResult explore(CheckedProgram program, int runs) {
    return Services.explore(program, Checker.tests(program).getLast(), 1, runs);
  }

  @Test
  @Tag("tier-2")
  void aVeryShortSearchFiresEveryRule() {
    TestResult result = explore(Tested.program(RELAY), 6);
    Tested.assertPasses(result);
    assertEquals(List.of(), result.search().orElseThrow().unfiredRules());
  }

  @Test
  @Tag("slow-explore")
  void theyPassWithFrequentSnapshots() {
    Tested.assertPasses(explore(Services.withSmallLimits(RELAY), RUNS));
    Tested.assertPasses(explore(Services.withSmallLimits(QUEUE), RUNS));
  }

  @ParameterizedTest
  @Tag("slow-explore")
  @EnumSource
  void aMutantIsCaughtAndItsScheduleRepeatsTheFailure(Mutant mutant) {
    assumeTrue(mutant.name().matches(System.getProperty("mutants", ".*")));
    CheckedProgram program = mutant.program();
    TestResult found = explore(program, 16 * RUNS);
    String reason =
        found.failure().orElseThrow(() -> new AssertionError(mutant + " survives")).reason();
    System.err.printf("%s, run %d: %s%n", mutant, found.runs(), reason);
    assertTrue(reason.matches(mutant.reason), reason);
    String word = found.search().orElseThrow().counterexample().orElseThrow().replay();
    assertEquals(
        reason,
        Explorer.replay(Placement.asWritten(program), Checker.tests(program).getLast(), word)
            .failure()
            .orElseThrow()
            .reason());
  }
}
