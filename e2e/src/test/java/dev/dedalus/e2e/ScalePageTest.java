package dev.dedalus.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.dedalus.plan.Goals;
import dev.dedalus.plan.PlanResult;
import dev.dedalus.plan.Workload;
import dev.dedalus.planner.search.Planner;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.LibraryFiles;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.Parser;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The examples of docs/write/scaling.md are spread over as many nodes as it says. */
class ScalePageTest {
  private static final Path PAGE = Path.of("docs/write/scaling.md");

  private static final int PODS = 12;

  @Test
  void examplesArePlannedAsThePageSays() {
    List<Integer> nodes =
        MarkdownPage.read(PAGE).blocks("ded").stream().map(block -> nodes(block.text())).toList();
    assertEquals(List.of(1, 10, 9, 9, 8), nodes);
  }

  private static int nodes(String text) {
    CheckedProgram program =
        Checker.check(
                Parser.parse("example", text).program().orElseThrow(), Map.of(), new LibraryFiles())
            .program()
            .orElseThrow();
    Goals goals =
        new Goals(
            OptionalDouble.empty(),
            OptionalInt.of(PODS),
            OptionalDouble.empty(),
            OptionalInt.empty(),
            Goals.Entry.ROUTERS,
            1,
            4,
            new TreeSet<>());
    PlanResult planned = Planner.plan(program, Workload.equalShares(program), goals);
    return assertInstanceOf(PlanResult.Planned.class, planned).plan().placement().nodes().size();
  }
}
