package dev.dedalus.evaluate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.placement.Placement;
import dev.dedalus.testing.Tested;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JoinOrderTest {
  @ParameterizedTest
  @ValueSource(strings = {"n(r), self(me)", "self(me), n(r)"})
  void callsFunctionOnceForAllReceivers(String literals) {
    Placement placement =
        Tested.placement(
            """
            channel a(x: int);
            channel out(h: int);
            function hash(v: (int, node)) -> (h: int) pure;
            component n[4] { out@r(h) :~ a(x), hash((x, me), h), %s. }
            """
                .formatted(literals));
    assertEquals(List.of("self", "hash", "n"), order(placement));
  }

  @Test
  void packsOnlyTheSelectedRows() {
    Placement placement =
        Tested.placement(
            """
            channel row(key: int, value: string);
            channel chosen(key: int, rank: int);
            function pack(v: string) -> (b: bytes) pure;
            component n { packed(b) :- row(k, v), pack(v, b), chosen(k, _). }
            """);
    assertEquals(List.of("chosen", "pack"), order(placement));
  }

  private static List<String> order(Placement placement) {
    StepRules rules = StepRules.of(placement, placement.nodes().getFirst(), StepSettings.STANDARD);

    List<String> order = new ArrayList<>();
    Instruction step = rules.from(rules.rules().getFirst(), 0).rest();
    while (!(step instanceof Instruction.Emit)) {
      if (step instanceof Instruction.Lookup lookup) {
        order.add(rules.catalog().shape(lookup.store()).relation());
        step = lookup.next();
      } else {
        Instruction.Invoke call = (Instruction.Invoke) step;
        order.add(call.function().name());
        step = call.next();
      }
    }

    return order;
  }
}
