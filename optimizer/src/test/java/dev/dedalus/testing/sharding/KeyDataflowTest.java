package dev.dedalus.testing.sharding;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.testing.Tested;
import org.junit.jupiter.api.Test;

class KeyDataflowTest {
  private static final String COMMANDS =
      """
      program commands;
      request put(id: int, key: string, value: string) sharded by key -> done;
      request get(id: int, key: string) sharded by key -> done;
      reply done(id: int);
      component store {
        table data(key: string);
        command(1, k) :- put(_, _, k, _).
        command(2, v) :- put(_, _, _, v).
        data(k)       :- command(1, k).
        done@c(id)    :~ get(c, id, k), data(k).
      }
      """;

  private static boolean isReported(String text) {
    return new KeyDataflow(Tested.program(text)).crossedKey().isPresent();
  }

  @Test
  void aConstantMaySelectTheRowsWithTheKey() {
    assertFalse(isReported(COMMANDS));
    assertTrue(isReported(COMMANDS.replace("command(1, k).", "command(_, k).")));
  }

  @Test
  void ignoresARuleThatARangeExcludes() {
    String text =
        COMMANDS
            .replace("command(1, k).", "put(_, _, k, _).")
            .replace("get(id: int,", "get(id: int, other: string, n: int in 5..9,")
            .replace("get(c, id, k)", "get(c, id, k, n, _), n < 5");
    assertFalse(isReported(text));
    assertTrue(isReported(text.replace("n < 5", "n < 6")));
  }

  @Test
  void followsSetsAndEqualities() {
    assertTrue(isReported(COMMANDS.replace("command(1, k).", "put(_, _, a, b), k in {a, b}.")));
    assertFalse(isReported(COMMANDS.replace("command(1, k).", "put(_, _, a, k), k == a.")));
  }
}
