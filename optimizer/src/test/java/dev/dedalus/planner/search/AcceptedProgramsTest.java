package dev.dedalus.planner.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.certificate.Certificate;
import dev.dedalus.certificate.CertificateChecker;
import dev.dedalus.plan.Aims;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.PlanJson;
import dev.dedalus.plan.PlanResult;
import dev.dedalus.plan.Programs;
import dev.dedalus.plan.Workload;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Component;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Programs on which the planner or the certificate checker once failed. */
class AcceptedProgramsTest {
  private static void assertAllPartitioned(String text) {
    CheckedProgram program = Programs.checked(text);
    Plan plan =
        ((PlanResult.Planned) Planner.plan(program, Workload.equalShares(program), Aims.pods(40)))
            .plan();
    assertEquals(List.of(), plan.internalErrors());
    assertEquals(
        new Certificate.Holds(plan.steps().size()), CertificateChecker.check(PlanJson.write(plan)));
    for (Component component : program.components()) {
      assertTrue(
          plan.placement().partsOf(component.name()).stream()
              .anyMatch(part -> part.partitions() > 1),
          plan.steps()::toString);
    }
  }

  @Test
  void twoComponentsReadNewRowsOfOneName() {
    assertAllPartitioned(
        """
        program same_name;
        request put(id: int) -> done;
        reply done(id: int);
        channel pass(c: client, id: int, n: int);
        component a {
          table seen(c: client, id: int);
          seen(c, id) :- put(c, id).
          pass@d(c, id, 1) :~ new seen(c, id), b(d).
        }
        component b {
          table seen(c: client, id: int, n: int);
          seen(c, id, n) :- pass(c, id, n).
          done@c(id) :~ new seen(c, id, _).
        }
        """);
  }

  @Test
  void twoComponentsHaveKeyedTimersOfOneName() {
    assertAllPartitioned(
        """
        program same_timer;
        request put(id: int) -> done;
        reply done(id: int);
        channel pass(c: client, id: int);
        component a {
          table open(c: client, id: int);
          timer late(c, id) 1s after open(c, id);
          open(c, id)   :- put(c, id).
          pass@d(c, id) :~ put(c, id), b(d).
          pass@d(c, id) :~ late(c, id), b(d).
        }
        component b {
          table held(name: (client, int));
          timer late(name) 1s after held(name);
          held((c, id))  :- pass(c, id).
          done@c(id)     :~ pass(c, id).
          done@c(id)     :~ late((c, id)).
        }
        """);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "(n, _, _) = s",
        "(_, c, _) = s, (n, _, id) = s",
        "worked((n, d, i)), s == (n, d, i)"
      })
  void theKeyIsInATuplePattern(String pattern) {
    assertAllPartitioned(
        """
        program named;
        request go(id: int) -> done;
        reply done(id: int);
        channel ask(c: client, id: int);
        channel stamp(c: client, id: int, n: int);
        channel work(name: (int, client, int));
        channel worked(name: (int, client, int));
        component front {
          table queued(c: client, id: int) until stamp(c, id, _);
          table open(name: (int, client, int), c: client, id: int) until worked(name);
          queued(c, id)           :- go(c, id).
          ask@b(c, id)            :~ go(c, id), back(b).
          open((n, c, id), c, id) :- stamp(c, id, n), queued(c, id).
          work@b((n, c, id))      :~ stamp(c, id, n), back(b).
          done@c(id)              :~ worked(s), %s, n > 0, open(s, c, id).
        }
        component back {
          stamp@f(c, id, 7) :~ ask(c, id), front(f).
          worked@f(s)       :~ work(s), front(f).
        }
        """
            .formatted(pattern));
  }
}
