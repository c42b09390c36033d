package dev.dedalus.router.request;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.frame.WireInput;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.Parser;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class RangeViolationTest {
  private static final String PROGRAM =
      """
      program leases(most: int = 60);
      request take(name: string, id: int, level: int in -2..2, free: int, low: int,
                   seconds: int in 10..most) -> taken;
      reply taken(id: int);
      component office {
        taken@c(id) :~ take(c, _, id, _, _, _, _).
      }
      """;

  private final CheckedProgram program =
      Checker.check(Parser.parse("leases.ded", PROGRAM).program().orElseThrow(), Map.of())
          .program()
          .orElseThrow();
  private final RequestType take =
      RequestType.of(Placement.asWritten(program), ProgramCatalogue.of(program)).getFirst();

  private Optional<String> violation(long level, long seconds) {
    Row fields = Row.of(Value.of("a"), Value.of(level), Value.of(-77), Value.of(seconds));
    WireInput given = take.rows().fields().bytes(fields);
    Optional<RangeViolation> found = RangeViolation.find(take, given);
    assertEquals(fields, take.rows().fields().row(given));
    return found.map(violation -> violation.refusal().detail());
  }

  @Test
  void bothBoundsAreInclusive() {
    assertEquals(Optional.empty(), violation(-2, 60));
    assertEquals(Optional.empty(), violation(2, 10));
    assertEquals(Optional.of("level is -3, but must be in the range -2..2"), violation(-3, 0));
    assertEquals(Optional.of("seconds is 61, but must be in the range 10..60"), violation(0, 61));
  }

  @Test
  void generatedLoadStaysInTheRanges() {
    RandomFields load =
        new RandomFields(new SplittableRandom(1), 4, 1L << 20, take.request().ranges());
    for (int i = 0; i < 100; i++) {
      Row fields = load.of(take.form());
      assertTrue(RangeViolation.find(take, take.rows().fields().bytes(fields)).isEmpty());
    }
  }
}
