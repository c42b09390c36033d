package dev.dedalus.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.library.ProgramLibrary;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What {@link EngineBenchmark} measures happens: nodes of both kinds answer. */
@Order(3)
class MemoryClientsTest {
  private static final int REQUESTS = 200;

  static List<String> programs() {
    return ProgramLibrary.names();
  }

  @Test
  void votingAnswers() throws Exception {
    assertAnswers("benchmark/voting");
  }

  @ParameterizedTest
  @MethodSource("programs")
  @Tag("slow-simulation")
  void everyProgramAnswers(String program) throws Exception {
    assertAnswers(program);
  }

  private static void assertAnswers(String program) throws Exception {
    for (boolean compiled : List.of(true, false)) {
      MemoryClients clients = EngineBenchmark.clients(program, compiled);
      clients.await(REQUESTS);
      assertEquals(0, clients.repeats(), program);
    }
  }
}
