package dev.dedalus.timer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.LibraryFiles;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.ParsedProgram;
import dev.dedalus.syntax.Parser;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TimerSpecTest {
  private static final String PROGRAM =
      """
      program ticking;
      request ask(id: int, key: int) sharded by key -> told;
      reply told(id: int);
      component clock {
        timer beat every 100ms;
        table waits(client: client, id: int) until beat();
        waits(c, id) :+ ask(c, id, _).
        told@c(id) :~ beat(), waits(c, id).
      }
      """;

  @Test
  void everyPartitionOfAShardedPartRunsTheTimers() {
    ParsedProgram parsed = Parser.parse("ticking.ded", PROGRAM).program().orElseThrow();
    Placement placement =
        Placement.asWritten(
                Checker.check(parsed, Map.of(), new LibraryFiles()).program().orElseThrow())
            .withShards(4)
            .withShardPartitions("clock", 3);
    assertEquals(3, placement.nodes().size());
    for (PhysicalNode node : placement.nodes()) {
      assertEquals(
          List.of(new TimerSpec("beat", 100, 0)), TimerSpec.of(placement, node), node.name());
    }
  }
}
