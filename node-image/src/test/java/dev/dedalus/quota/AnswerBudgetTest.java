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
        answers * MB, new Usage((memoryOfData + 3 * answers) * MB, 384 * MB), Optional.empty());
    return budget.share(1).bytes().stream().map(bytes -> bytes / MB).toList();
  }

  @Test
  void prioritiesRunOutOneAfterAnother() {
    assertEquals(List.of(32L, 48L, 56L, 64L), credit(0, 0));
    assertEquals(8 * MB, budget.share(4).bytes().getFirst());
    assertEquals(List.of(0L, 15L, 23L, 31L), credit(33, 0));
    assertEquals(List.of(0L, 0L, 0L, 0L), credit(65, 0));
    assertEquals(65e6, registry.get("dedalus.answers.used.bytes").gauge().value());
    assertEquals(64e6, registry.get("dedalus.answers.budget.bytes").gauge().value());
    assertEquals(1, logged.size());
  }

  @Test
  void aFullStoreHasOnlyAReserve() {
    assertEquals(List.of(4L, 6L, 7L, 8L), credit(20, 324));
    assertEquals(List.of(0L, 1L, 2L, 3L), credit(25, 324));
    assertEquals(List.of(4L, 6L, 7L, 8L), credit(0, 500));
  }

  @Test
  void aSmallDiskLowersTheBudget() {
    budget.update(5 * MB, new Usage(15 * MB, 384 * MB), Optional.of(new Usage(5 * MB, 16 * MB)));
    assertEquals(new AnswerCredit(List.of(0L, MB, 2 * MB, 3 * MB), true), budget.share(1));
  }
}
