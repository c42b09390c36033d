package dev.dedalus.planner.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.placement.Placement;
import dev.dedalus.rewrite.Refusal;
import dev.dedalus.rewrite.RewriteCatalogue;
import dev.dedalus.rewrite.RewriteResult;
import dev.dedalus.rewrite.Step;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.IncludedText;
import dev.dedalus.syntax.IncludedTexts;
import dev.dedalus.syntax.Parser;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RefusalGroupTest {
  @Test
  void ranksByGainThenLoadThenKindThenBlockedRewrites() {
    List<Refusal> refusals =
        List.of(
            refusal("co-hash-partitioning", "idle", "idle part", false),
            refusal("co-hash-partitioning", "busy", "busy part", false),
            refusal("factoring", "limit", "blocks one", true),
            refusal("functional-decoupling", "limit", "blocks two", true),
            refusal("monotone-decoupling", "limit", "blocks two", true),
            refusal("co-hash-partitioning", "limit", "no key", true));

    assertEquals(
        List.of("no key", "blocks two", "blocks one", "busy part", "idle part"),
        RefusalGroup.of(refusals, Map.of("idle", 1.0, "busy", 3.0, "limit", 2.0)).stream()
            .map(RefusalGroup::reason)
            .toList());
  }

  @Test
  void printsAFewReasonsOfEachPartAndCountsTheRest() {
    List<Refusal> refusals =
        IntStream.range(0, RefusalLines.PER_PART_MAX + 2)
            .mapToObj(i -> refusal("factoring", "leader", "reason " + i, false))
            .toList();

    List<String> lines = RefusalLines.of(RefusalGroup.of(refusals, Map.of()));

    assertEquals(2 * RefusalLines.PER_PART_MAX + 1, lines.size());
    assertEquals("     .. and 2 more for leader; --output html lists all", lines.getLast());
  }

  @Test
  void namesTheFileAndLineOfAnIncludedRule() {
    IncludedText file = new IncludedText("clock.ded", "timer beat every 1s;\n\nbeats() :- beat().");
    String text =
        """
        program p;
        request ask(id: int) -> told;
        reply told(id: int);
        component a { include "clock.ded" as k; told@c(id) :~ ask(c, id), !k::beats(). }
        """;
    CheckedProgram program =
        Checker.check(
                Parser.parse("p", text).program().orElseThrow(),
                Map.of(),
                (_, _) -> new IncludedTexts.Present(file))
            .program()
            .orElseThrow();
    Step step = Step.partitioning("co-hash-partitioning", "a", new TreeMap<>(), 2);

    Refusal refusal =
        assertInstanceOf(
                RewriteResult.Refused.class,
                RewriteCatalogue.apply(Placement.asWritten(program), step, 1))
            .refusal();

    String reason = RefusalGroup.of(List.of(refusal), Map.of()).getFirst().reason();
    assertTrue(reason.endsWith(" (clock.ded:3)"), reason);
    assertEquals(
        "k::beats() :- k::beat() // clock.ded:3",
        ExplainedStep.text(program.component("a").rules().getFirst()));
  }

  private static Refusal refusal(String rewrite, String part, String message, boolean wouldHelp) {
    return new Refusal(rewrite, part, List.of(), "key", "", 0, message, wouldHelp);
  }
}
