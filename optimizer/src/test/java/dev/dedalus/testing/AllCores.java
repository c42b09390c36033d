package dev.dedalus.testing;

import java.time.Duration;
import java.util.List;

/** Workers on all cores, which also measure when a search finds a failure. */
public final class AllCores implements Workers {
  private final long startNanos = System.nanoTime();
  private final long budgetNanos;
  private Duration foundAfter = Duration.ZERO;

  /** Creates workers without a time limit. */
  public AllCores() {
    this(Duration.ofNanos(Long.MAX_VALUE));
  }

  AllCores(Duration budget) {
    this.budgetNanos = budget.toNanos();
  }

  @Override
  public int count() {
    return Runtime.getRuntime().availableProcessors();
  }

  @Override
  public void runAll(List<Runnable> jobs) {
    jobs.parallelStream().forEach(Runnable::run);
  }

  @Override
  public boolean hasTime() {
    return System.nanoTime() - startNanos < budgetNanos;
  }

  @Override
  public void found() {
    foundAfter = Duration.ofNanos(System.nanoTime() - startNanos);
  }

  Duration foundAfter() {
    return foundAfter;
  }
}
