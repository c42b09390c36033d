package dev.dedalus.testing;

import java.util.List;

/** The threads and the time that a search may use. This module has neither threads nor a clock. */
public interface Workers {
  /** Runs everything in the calling thread, without a time limit. */
  Workers SEQUENTIAL =
      new Workers() {
        @Override
        public int count() {
          return 1;
        }

        @Override
        public void runAll(List<Runnable> jobs) {
          jobs.forEach(Runnable::run);
        }

        @Override
        public boolean hasTime() {
          return true;
        }
      };

  /** Returns the number of jobs that can run at once. */
  int count();

  /** Runs {@link #count} jobs in parallel, and returns when all have ended. */
  void runAll(List<Runnable> jobs);

  /** Whether the search may start another run. Any thread may call this. */
  boolean hasTime();

  /** Receives the number of runs so far, now and then. */
  default void progress(long runs) {}

  /** Signals that a run has failed. Shrinking it follows, which does not count as search time. */
  default void found() {}
}
