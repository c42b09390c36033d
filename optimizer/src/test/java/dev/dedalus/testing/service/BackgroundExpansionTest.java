package dev.dedalus.testing.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.dedalus.certificate.sharding.KeyLocality;
import dev.dedalus.certificate.sharding.SharedStateException;
import dev.dedalus.cost.Measurement;
import dev.dedalus.cost.Meter;
import dev.dedalus.cost.Traffic;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.ProgramText;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.replicated.ExpansionProof;
import dev.dedalus.testing.Tested;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Alarms, proofs and costs in the expansion of a service that waits or sends messages. */
@Tag("tier-2")
class BackgroundExpansionTest {
  private static final CheckedProgram RELAY = Tested.program(Services.text("relay"));

  @ParameterizedTest
  @CsvSource(
      delimiterString = "=>",
      textBlock =
          """
          got{} :~ ask{}, r{x}, now(t), x <= t. => x
          got{} :~ ask{n}, r{x}, now(t), t - x > n. => n + x
          got{} :~ ask{n}, r{x}, now(t), x - t < n. => x - n
          got{} :~ ask{}, r{x}, now(t), t % 7 == x. => raft::t + 1000
          got{} :~ ask{}, now(t), !r{x: t}. => raft::t + 1000
          e(t + n) :- ask{n}, now(t). got{} :~ e(d), r{x}, x < d. => raft::t + 1000
          e(d) :- ask{n}, now(t), d = t + n. r{x} :+ e(x), !r{}. got{} :~ ask{}, !r{}. => ''
          """)
  void aWaiterPollsOnlyIfItsTestOfTheTimeHasNoSolution(String rules, String alarm) {
    String text =
        ProgramText.of(
            Tested.program(
                """
                program p;
                request ask(n: int) -> got, otherwise none waits;
                reply got(); reply none();
                service s { table r(x: int) init (1); RULES }
                """
                    .replace("RULES", rules)));
    assertEquals(
        alarm,
        Pattern.compile("alarm_at\\((?:raft::q, )?min\\((.*?)\\)\\) :-")
            .matcher(text)
            .results()
            .map(match -> match.group(1))
            .collect(Collectors.joining()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = "=>",
      textBlock =
          """
          raft::write::notes(to, at, from, n) :- => raft::write::notes(from, at, to, n) :-
          raft::send::note(3, key, 0) :- => raft::send::note(3, key, 0) :- notes(_, _, _, _, _, _),
          raft::send::note(to, 0, n) :- => raft::send::note(to, 0, n) :- senders(_, _),
          """)
  void bothProofsRefuseAHandlerThatUsesAnotherKey(String before, String after)
      throws SharedStateException {
    assertEquals(ExpansionProof.of(RELAY).events(), KeyLocality.prove(RELAY).get("eventKeys"));
    CheckedProgram edited = Tested.program(ProgramText.of(RELAY).replace(before, after));
    assertFalse(ExpansionProof.of(edited).faults().isEmpty());
    assertThrows(SharedStateException.class, () -> KeyLocality.prove(edited));
  }

  @Test
  void theCostModelCountsEachMessage() {
    Measurement measured =
        Meter.measure(
            Placement.asWritten(RELAY), new Traffic(List.of(new Traffic.Kind("pass", 1, 8))));
    // The request, its reply, two notes and an echo.
    assertEquals(5, measured.router().received(), 0.5);
  }
}
