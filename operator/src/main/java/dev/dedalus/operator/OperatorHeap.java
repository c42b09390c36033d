package dev.dedalus.operator;

import dev.dedalus.admin.health.HeapGrowthLimit;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;

/** Limits the garbage in the operator's heap from its start. */
@Singleton
final class OperatorHeap {
  private static final long GROWTH_BYTES_MIN = 24L << 20;

  void start(@Observes StartupEvent startup) {
    new HeapGrowthLimit(GROWTH_BYTES_MIN).enforce();
  }
}
