package dev.dedalus.node;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.Parser;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import dev.dedalus.value.Value.NodeValue;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Steps whose messages exceed a node's buffers. */
@Timeout(120)
class LargeStepsIT {
  private static final String SHELF =
      """
      program shelf;
      request put(id: int, text: string) -> stored;
      request take(id: int, copies: int) -> found;
      reply stored(id: int);
      reply found(id: int, text: string);
      component shelf keeps item {
        table item(text: string) until take(_, _, _);
        item(t) :- put(_, _, t).
        stored@c(id) :~ put(c, id, _).
        found@c(i, t) :~ take(c, _, n), item(t), i in 1..n.
      }
      """;
  private static final NodeValue NODE = new NodeValue("shelf", 0);
  private static final ClientValue CLIENT = new ClientValue(3, 4);
  private static final Value TEXT = Value.of("x".repeat(500_000));

  private final LoopbackNodes nodes;

  LargeStepsIT(@TempDir Path data) {
    nodes = new LoopbackNodes(data);
  }

  @AfterEach
  void closeAll() throws Exception {
    nodes.close();
  }

  /** The replies exceed the limit of a channel, and their step deletes the value. */
  @Test
  void allRepliesThatShareAValueArrive() throws Exception {
    TestRouter router =
        nodes.run(
            Placement.asWritten(
                Checker.check(Parser.parse("shelf.ded", SHELF).program().orElseThrow(), Map.of())
                    .program()
                    .orElseThrow()));
    router.send("put", NODE, List.of(Row.of(CLIENT, Value.of(0), TEXT)));
    router.await(1);
    int copies = 140;
    router.send("take", NODE, List.of(Row.of(CLIENT, Value.of(1), Value.of(copies))));
    String text = TEXT.toString();
    for (int id = 1; id <= copies; id++) {
      assertTrue(
          router.await(1).contains("found@" + CLIENT + "(" + id + ", " + text + ")"),
          "reply " + id);
    }
  }
}
