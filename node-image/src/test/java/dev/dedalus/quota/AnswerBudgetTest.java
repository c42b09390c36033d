package dev.dedalus.quota;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.transport.AnswerCredit;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AnswerBudgetTest {
  private static final long MB = 1_000_000;

  private final List<String> logged = new ArrayList<>();
  private final MeterRegistry registry = new SimpleMeterRegistry();
  private final AnswerBudget budget = new AnswerBudget(registry, logged::add);

  /** Returns the credit under a memory quota of 384 MB. All figures are in MB. */
  private List<Long> credit(long answers, long memoryOfData) {
    budget.update(
        AnswerUsage.estimated(0, answers * MB),
        new Usage((memoryOfData + 3 * answers) * MB, 384 * MB),
        Optional.empty());
    return budget.share(1).bytes().stream().map(bytes -> bytes / MB).toList();
  }

  @Test
  void prioritiesRunOutOneAfterAnother() {
    assertEquals(List.of(40L, 60L, 70L, 80L, 134L, 136L), credit(0, 0));
    assertEquals(10 * MB, budget.share(4).bytes().getFirst());
    assertEquals(List.of(0L, 19L, 29L, 39L, 93L, 95L), credit(41, 0));
    assertEquals(List.of(0L, 0L, 0L, 0L, 53L, 55L), credit(81, 0));
    assertEquals(81e6, registry.get("dedalus.answers.used.bytes").gauge().value());
    assertEquals(80e6, registry.get("dedalus.answers.budget.bytes").gauge().value());
    assertEquals(1, logged.size());
  }

  @Test
  void aFullStoreHasOnlyAReserve() {
    assertEquals(List.of(4L, 6L, 7L, 8L, 6L, 8L), credit(20, 324));
    assertEquals(List.of(0L, 1L, 2L, 3L, 1L, 3L), credit(25, 324));
    assertEquals(List.of(4L, 6L, 7L, 8L, 6L, 8L), credit(0, 500));
  }

  @Test
  void aSmallDiskLowersTheBudget() {
    budget.update(
        AnswerUsage.estimated(0, 5 * MB),
        new Usage(15 * MB, 384 * MB),
        Optional.of(new Usage(5 * MB, 16 * MB)));
    assertEquals(
        new AnswerCredit(List.of(0L, MB, 2 * MB, 3 * MB, 11_750_000L, 12 * MB), true),
        budget.share(1));
  }

  @Test
  void denseAnswersGetTheSameShareOfTheMemory() {
    budget.update(
        new AnswerUsage(20 * MB, 30 * MB), new Usage(30 * MB, 384 * MB), Optional.empty());
    assertEquals(
        List.of(60 * MB, 100 * MB, 120 * MB, 140 * MB, 248 * MB, 252 * MB),
        budget.share(1).bytes());

    budget.update(
        new AnswerUsage(20 * MB, 30 * MB), new Usage(384 * MB, 384 * MB), Optional.empty());
    assertEquals(
        List.of(8 * MB, 12 * MB, 14 * MB, 16 * MB, 12 * MB, 16 * MB), budget.share(1).bytes());
  }

  @Test
  void consumersCanTurnAllDataOfAFullStoreIntoAnswers() {
    for (int answers = 0; answers <= 128; answers++) {
      assertEquals(List.of(6L, 8L), credit(answers, 384 - 3L * answers).subList(4, 6));
    }
    assertEquals(List.of(0L, 2L), credit(134, 0).subList(4, 6));
  }
}
