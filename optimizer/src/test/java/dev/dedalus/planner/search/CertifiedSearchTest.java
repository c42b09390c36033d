package dev.dedalus.planner.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.certificate.Certificate;
import dev.dedalus.certificate.CertificateChecker;
import dev.dedalus.plan.Aims;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.PlanFormatException;
import dev.dedalus.plan.PlanJson;
import dev.dedalus.plan.PlanResult;
import dev.dedalus.plan.Programs;
import dev.dedalus.plan.Workload;
import dev.dedalus.rewrite.AppliedStep;
import dev.dedalus.semantics.CheckedProgram;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Injects exceptions through the cancellation token, which all stages of a search poll. */
class CertifiedSearchTest {

  private final CheckedProgram program =
      Programs.checked(
          """
          program two;
          request put(id: int) -> done;
          request ping(id: int) -> done;
          reply done(id: int);
          channel pass(c: client, id: int);
          component a { pass@d(c, id) :~ put(c, id), b(d). done@c(id) :~ ping(c, id). }
          component b { done@c(id) :~ pass(c, id). }
          """);
  private final Workload workload = Workload.equalShares(program);

  private static Certificate certify(Plan plan) {
    return CertificateChecker.check(PlanJson.write(plan));
  }

  private Plan plan(CancellationToken token, Function<Plan, Certificate> checker) {
    PlanningProblem task = new PlanningProblem(program, workload, Aims.pods(20), token);
    Plan plan =
        ((PlanResult.Planned)
                new CertifiedSearch(task.dropped(), () -> Planner.search(task), checker).run())
            .plan();
    assertEquals(new Certificate.Holds(plan.steps().size()), certify(plan));
    return plan;
  }

  private static CancellationToken throwingAt(int poll) {
    AtomicInteger polls = new AtomicInteger();
    return () -> {
      if (polls.incrementAndGet() == poll) {
        throw new IllegalStateException("injected");
      }
      return false;
    };
  }

  @Test
  void anExceptionAnywhereLeavesAPlanThatReportsIt() {
    AtomicInteger polls = new AtomicInteger();
    Plan best = plan(() -> polls.incrementAndGet() < 0, CertifiedSearchTest::certify);
    assertEquals(List.of(), best.internalErrors());
    Set<String> hashes = new HashSet<>();
    for (int poll = 1; poll <= polls.get(); poll += 3) {
      Plan plan = plan(throwingAt(poll), CertifiedSearchTest::certify);
      assertEquals(1, plan.internalErrors().size());
      assertTrue(plan.internalErrors().getFirst().contains("IllegalStateException at Certified"));
      hashes.add(plan.hash());
    }
    assertTrue(hashes.contains(best.hash()), "the search continues after a failed candidate");
  }

  @Test
  void aRejectedStepIsReplaced() throws PlanFormatException {
    List<AppliedStep> best = plan(CancellationToken.NONE, CertifiedSearchTest::certify).steps();
    Plan plan =
        plan(
            CancellationToken.NONE,
            found ->
                found.steps().getFirst().equals(best.getFirst())
                    ? new Certificate.Fails(1, "key", "", "injected")
                    : certify(found));
    assertFalse(plan.steps().contains(best.getFirst()));
    assertFalse(plan.steps().isEmpty());
    assertEquals(
        List.of(
            "the planner dropped a candidate (co-hash-partitioning of a) after an internal error:"
                + " the certificate check failed: injected. The plan is correct, but may be slower than"
                + " necessary. Please report this to the project's maintainers, with the program"),
        PlanJson.read(PlanJson.write(plan)).internalErrors());
  }

  @Test
  void theLastResortHasNoSteps() {
    AtomicInteger checks = new AtomicInteger();
    Plan plan =
        plan(
            CancellationToken.NONE,
            _ -> new Certificate.Fails(0, "outcome", "", "check " + checks.incrementAndGet()));
    assertEquals(List.of(), plan.steps());
    assertTrue(checks.get() > 1 && checks.get() <= CertifiedSearch.SEARCHES_MAX, checks::toString);
  }

  @Test
  void onlyTheFirstErrorsAreReported() {
    DroppedCandidates dropped = new DroppedCandidates();
    for (int i = 0; i < 20; i++) {
      String text = i + "x".repeat(1_000);
      assertEquals(Optional.empty(), dropped.attempt(() -> Integer.parseInt(text)));
    }
    assertEquals(DroppedCandidates.REPORTED_MAX, dropped.errors().size());
    assertTrue(dropped.errors().getFirst().message().length() < 500);
  }

  @Test
  void anInternalErrorFailsATest() {
    assertThrows(
        AssertionError.class, () -> Planner.plan(program, workload, Aims.pods(20), throwingAt(1)));
  }
}
