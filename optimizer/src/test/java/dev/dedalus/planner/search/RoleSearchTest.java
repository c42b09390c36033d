package dev.dedalus.planner.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.certificate.Certificate;
import dev.dedalus.certificate.CertificateChecker;
import dev.dedalus.certificate.Certificates;
import dev.dedalus.plan.Aims;
import dev.dedalus.plan.Goals;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.PlanFormatException;
import dev.dedalus.plan.PlanJson;
import dev.dedalus.plan.PlanResult;
import dev.dedalus.plan.Programs;
import dev.dedalus.plan.Workload;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.testing.TestRunner;
import dev.dedalus.testing.Tested;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RoleSearchTest {
  private static final String COUNTER =
      """
      table nROLE(n: int) init (0) keep max(n);
      turnROLE(c, id, index()) :- IN(c, id, _).
      nROLE(n + i + 1)         :+ turnROLE(_, _, i), nROLE(n), stride(1).
      OUT@p(c, id, n + i)      :~ turnROLE(c, id, i), nROLE(n), self(p).
      told@w(ROLE, n)          :~ tick(), nROLE(n), watcher(w).
      """;

  @Test
  void twoSequentialRolesAreDecoupled() {
    String text = Tested.resource("two-roles.ded");
    assertEquals(List.of("role-decoupling"), rewrites(plan(text, Aims.pods(40))));
    assertEquals(List.of(), rewrites(plan(text, Aims.without(Aims.pods(40), "role-decoupling"))));
  }

  @Test
  void aStoredPlanKeepsItsGroup() throws PlanFormatException {
    String text = Tested.resource("two-roles-plan.json");
    assertEquals(Set.of("server"), PlanJson.read(text).placement().roleComponents());
    String smallerGroup = text.replace("role-decoupling", "mutually-independent-decoupling");
    assertEquals(
        "independence", ((Certificate.Fails) CertificateChecker.check(smallerGroup)).condition());
  }

  @Test
  void threeRolesThatShareAViewAndATimerGetAPartEach() {
    Plan plan =
        plan(
            pipeline(
                counter(1, "go", "first")
                    + counter(2, "first", "second")
                    + counter(3, "second", "third")),
            Aims.pods(40));
    assertEquals(
        3,
        plan.placement().parts().stream().filter(part -> part.reads("tick")).count(),
        rewrites(plan)::toString);
  }

  @Test
  void aRoleIsPartitionedAfterwards() {
    String store =
        """
        table page(slot: int, copy: int);
        page(s, k)         :- first(_, _, s), k in 1..8.
        pages(s, count(k)) :- page(s, k).
        second@p(c, id, n) :~ first(c, id, s), pages(s, n), self(p).
        """;
    Plan plan =
        plan(
            pipeline(counter(1, "go", "first") + store + counter(3, "second", "third")),
            Aims.pods(40));
    assertTrue(
        rewrites(plan).containsAll(List.of("role-decoupling", "co-hash-partitioning")),
        rewrites(plan)::toString);
  }

  @ParameterizedTest
  @CsvSource({"mencius, 1.5", "hotstuff, 1.15"})
  @Tag("tier-2")
  void aConsensusProtocolGainsAndPassesItsTest(String name, double gain) throws IOException {
    Plan plan = plan(Files.readString(Path.of("corpus", name + ".ded")), Aims.pods(40));
    assertTrue(rewrites(plan).contains("role-decoupling"));
    assertTrue(
        plan.predicted().throughputPerSecond()
            >= gain * Planner.base(plan).predicted().throughputPerSecond());
    Tested.assertPasses(
        TestRunner.run(plan.placement(), Checker.tests(plan.program()).getFirst(), 1, 5, _ -> {}));
  }

  private static String counter(int role, String in, String out) {
    return COUNTER.replace("ROLE", String.valueOf(role)).replace("IN", in).replace("OUT", out);
  }

  private static String pipeline(String roles) {
    return """
    program pipeline;
    request go(id: int, n: int) -> done;
    reply done(id: int);
    channel first(c: client, id: int, n: int);
    channel second(c: client, id: int, n: int);
    channel third(c: client, id: int, n: int);
    channel told(role: int, n: int);
    component watcher { table last(n: int) keep max(n); last(n) :- told(_, n). }
    component server {
      timer tick every 1s;
      stride(count(p)) :- server(p).
      done@c(id) :~ third(c, id, _).
      %s
    }
    """
        .formatted(roles);
  }

  private static Plan plan(String text, Goals goals) {
    CheckedProgram program = Programs.checked(text).logged();
    Plan plan =
        ((PlanResult.Planned) Planner.plan(program, Workload.equalShares(program), goals)).plan();
    Certificates.assertHolds(plan.steps(), plan.placement());
    return plan;
  }

  private static List<String> rewrites(Plan plan) {
    return plan.steps().stream().map(applied -> applied.step().rewrite()).toList();
  }
}
