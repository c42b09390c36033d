package dev.dedalus.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.planner.search.Planner;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.LibraryFiles;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.stored.StoredPlans;
import dev.dedalus.syntax.Parser;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Images of release 5 refuse a plan with the key {@code courier}, and can run the others. */
@Tag("tier-2")
class CourierKeyTest {
  private static final String KEY = "\n  \"courier\": 2,";
  private static final String TIMERS =
      """
      program p;
      request remind(due: int) -> done;
      reply done();
      service c survives 0 {
        table alarms(due: int) key (due) fires at due;
        alarms{due} :+ remind{due}.
        done{}      :~ remind{}.
        alarms{due: due + 1} :+ fired alarms{due}.
      }
      """;

  private static String plan(String text) {
    CheckedProgram program =
        Checker.check(
                Parser.parse("p.ded", text).program().orElseThrow(), Map.of(), new LibraryFiles())
            .program()
            .orElseThrow();
    return PlanJson.write(Planner.base(program, Workload.equalShares(program), Goals.NONE));
  }

  @Test
  void aPlanWithFlowControlHasTheKeyAndNeedsIt() throws PlanFormatException {
    String json = plan(TIMERS);
    assertTrue(json.contains(KEY));
    assertEquals(json, PlanJson.write(PlanJson.read(json)));
    assertThrows(PlanFormatException.class, () -> PlanJson.read(json.replace(KEY, "")));
  }

  @Test
  void otherPlansLackTheKey() throws PlanFormatException {
    String stored = PlanJson.write(PlanJson.read(StoredPlans.json("relay-5")));
    assertFalse(stored.contains("\"courier\":"));
    String withoutTimers = TIMERS.replace(" fires at due", "").replace("fired alarms", "remind");
    assertFalse(plan(withoutTimers).contains("\"courier\":"));
  }
}
