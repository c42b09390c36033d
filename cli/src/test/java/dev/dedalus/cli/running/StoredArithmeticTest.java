package dev.dedalus.cli.running;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.function.ArithmeticMode;
import dev.dedalus.inputs.Inputs;
import dev.dedalus.plan.Goals;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.Workload;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.LibraryFiles;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.Parser;
import dev.dedalus.value.Value;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Local data keeps its arithmetic until the author changes the program. */
class StoredArithmeticTest {
  private static final String TEXT =
      """
      program p(step: int = 1);
      request ask(id: int) -> answer;
      reply answer(id: int, next: int);
      component c { answer@c(id, id + step) :~ ask(c, id). }
      """;

  private static Inputs inputs(String text, long step) {
    CheckedProgram program =
        Checker.check(
                Parser.parse("p.ded", text).program().orElseThrow(),
                Map.of("step", Value.of(step)),
                new LibraryFiles())
            .program()
            .orElseThrow();
    return new Inputs("p", program, Workload.equalShares(program), Goals.NONE);
  }

  private static ArithmeticMode next(Inputs stored, Inputs read) {
    Plan plan = Plan.unestimated(stored.program(), stored.workload(), stored.goals());
    return new StoredData("data", 1, Optional.of(plan), Optional.empty())
        .adapt(read)
        .program()
        .arithmetic();
  }

  @Test
  void aDeletedRuleIsAnEditEvenIfTheLibraryHasChanged() {
    String own = "q::vote(1, 1) :- self(_). q::needed(1) :- self(_).";
    String text = TEXT + "component d { " + own + " }";
    String upgraded = TEXT + "component d { include \"lib/quorum.ded\" as q; " + own + " }";
    Inputs old =
        inputs(text.replace("ask(c, id). }", "ask(c, id). answer@c(id, 0) :~ ask(c, id). }"), 1);

    assertEquals(ArithmeticMode.WRAPPING, next(inputs(text, 1).wrapping(), inputs(upgraded, 1)));
    assertEquals(ArithmeticMode.CHECKED, next(old.wrapping(), inputs(upgraded, 1)));
  }

  @Test
  void onlyAnUnchangedProgramKeepsWrapping() {
    Inputs inputs = inputs(TEXT, 1);
    Inputs old = inputs.wrapping();

    assertEquals(ArithmeticMode.WRAPPING, next(old, inputs("// A comment.\n" + TEXT, 1)));
    assertEquals(ArithmeticMode.CHECKED, next(old, inputs(TEXT.replace("+", "*"), 1)));
    assertEquals(ArithmeticMode.CHECKED, next(old, inputs(TEXT, 2)));
    assertEquals(ArithmeticMode.CHECKED, next(inputs, inputs));
    assertEquals(ArithmeticMode.CHECKED, StoredData.NONE.adapt(inputs).program().arithmetic());
  }
}
