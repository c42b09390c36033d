package dev.dedalus.cli.running;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.cli.local.CpuQuotas;
import dev.dedalus.plan.Goals;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.Workload;
import dev.dedalus.planner.search.Planner;
import dev.dedalus.semantics.LibraryFiles;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.Parser;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CpuQuotaSetupTest {
  private static final String ECHO =
      """
      program echo();
      request say(id: int) to any echo -> said;
      reply said(id: int);
      component echo[3] {
        said@c(id) :~ say(c, id).
      }
      """;

  @Test
  void plansFitAsLongAsTheirProcessesTogetherLeaveEnough() {
    Plan plan =
        Planner.base(
            Checker.check(
                    Parser.parse("echo", ECHO).program().orElseThrow(),
                    Map.of(),
                    new LibraryFiles())
                .program()
                .orElseThrow(),
            new Workload(List.of(new Workload.RequestLoad("say", 1, 8))),
            Goals.NONE);
    assertEquals(1, plan.routers());
    double most = CpuQuotas.coresMax(8, Runtime.getRuntime().availableProcessors());
    assertTrue(CpuQuotaSetup.fit(most, List.of(plan, plan)));
    assertFalse(CpuQuotaSetup.fit(most + 0.001, List.of(plan, plan)));
    assertTrue(CpuQuotaSetup.fit(most + 0.001, List.of(plan)));
  }
}
