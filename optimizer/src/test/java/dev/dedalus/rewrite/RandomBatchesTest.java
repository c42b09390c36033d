package dev.dedalus.rewrite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.certificate.CertificateChecker;
import dev.dedalus.certificate.Certificates;
import dev.dedalus.evaluate.NodeState;
import dev.dedalus.evaluate.StepException;
import dev.dedalus.evaluate.StepFunction;
import dev.dedalus.evaluate.StepLimits;
import dev.dedalus.evaluate.StepSettings;
import dev.dedalus.history.Seeds;
import dev.dedalus.history.TestSeeds;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests the proof that a batch ends, on random rules with cycles through {@code :+} and negation.
 * Once the node has started, only the steps of batches run these rules.
 */
class RandomBatchesTest {
  private static final TestSeeds SEEDS = TestSeeds.of("batches", 0, 5_000).withQuickCount(150);
  private static final Step KEYED =
      Step.moving("keyed-decoupling", "store", List.of("r1", "r2", "r3"), "front");
  private static final List<String> DERIVED = List.of("a", "b", "c");
  private static final List<String> READ = List.of("a", "b", "c", "a", "b", "c", "mark", "on");
  private static final int REQUESTS = 8;

  @Test
  @Tag("tier-2")
  void someSeeds() {
    check(SEEDS.quick());
  }

  @Test
  @Tag("slow-rewrites")
  void allSeeds() {
    SEEDS.slow().forEach(RandomBatchesTest::check);
  }

  private static void check(Seeds seeds) {
    int accepted = 0;
    int endless = 0;
    for (long seed : seeds) {
      String text = text(new SplittableRandom(seed));
      CheckedProgram program = CertificateChecker.compile(text, Map.of()).orElse(null);
      if (program != null) {
        Placement base = Placement.asWritten(program.ephemeral());
        boolean hasEndlessStep = hasEndlessStep(base, seed);
        switch (RewriteCatalogue.apply(base, KEYED, 1)) {
          case RewriteResult.Applied(Placement gated, AppliedStep step) -> {
            accepted++;
            Certificates.assertHolds(List.of(step), gated);
            assertFalse(hasEndlessStep, text);
          }
          case RewriteResult.Refused(Refusal refusal) -> {
            endless += hasEndlessStep ? 1 : 0;
            assertEquals(
                refusal.condition(), Certificates.assertRejected(List.of(), base, KEYED), text);
          }
        }
      }
    }
    String counts = "%d accepted, %d refused with an endless step".formatted(accepted, endless);
    System.err.println(counts);
    assertTrue(
        !seeds.isFixed() || (accepted > seeds.count() / 20 && endless > seeds.count() / 200),
        counts);
  }

  private static boolean hasEndlessStep(Placement placement, long seed) {
    StepFunction function =
        StepFunction.of(
            placement,
            placement.nodes().getFirst(),
            StepSettings.STANDARD.withLimits(new StepLimits(200, 4_000).asFixedBudget()));
    SplittableRandom random = new SplittableRandom(seed);
    boolean hasStarted = false;
    try {
      NodeState state = function.step(function.start(), List.of()).state();
      hasStarted = true;
      for (int i = 0; i < REQUESTS; i++) {
        Row row = Row.of(new ClientValue(0, 1), Value.of(random.nextInt(2)));
        state = function.step(state, List.of(new Fact("go", row))).state();
      }
      return false;
    } catch (StepException limit) {
      return hasStarted;
    }
  }

  private static String text(SplittableRandom random) {
    StringBuilder rules = new StringBuilder();
    for (String name : DERIVED) {
      String until = any(READ, random);
      rules.append(
          any(
                  List.of(
                      "",
                      "table %1$s(k: int);\n",
                      "table %1$s(k: int) until %2$s(k);\n",
                      "table %1$s(k: int) keep max(k);\n"),
                  random)
              .formatted(name, until));
      for (int count = random.nextInt(1, 3); count > 0; count--) {
        String head = random.nextInt(12) == 0 ? "1 - k" : "k";
        rules.append(
            "%s(%s) %s %s(k)"
                .formatted(name, head, random.nextBoolean() ? ":+" : ":-", any(READ, random)));
        for (int more = random.nextInt(3); more > 0; more--) {
          rules.append(
              any(List.of(", %s(k)", ", !%s(k)", ", !%s(k)", ", !%s(_)"), random)
                  .formatted(random.nextInt(3) == 0 ? until : any(READ, random)));
        }
        rules.append(".\n");
      }
    }
    return """
    program batches;
    request go(k: int);
    component store {
      table on(k: int) until off(k);
      mark(k) :- go(_, k).
      off(k)  :- go(_, k), on(k).
      on(k)   :+ go(_, k), !on(k).
    %s}
    """
        .formatted(rules);
  }

  private static String any(List<String> some, SplittableRandom random) {
    return some.get(random.nextInt(some.size()));
  }
}
