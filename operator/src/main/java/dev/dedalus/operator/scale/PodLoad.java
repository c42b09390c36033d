package dev.dedalus.operator.scale;

import dev.dedalus.operator.scale.PodCounters.Counter;

/**
 * The load on one pod between two readings.
 *
 * <p>A node's CPU time is about a × steps + b × requests, and more load makes steps larger. A few
 * clients can therefore keep a node busy that could serve twenty times their requests. Only a busy
 * node with large steps is saturated. A router pays for each request, so its CPU use suffices.
 *
 * @param part the value of the pod's label; empty for a router
 * @param cores see {@link PodCounters#cores}
 * @param utilization the CPU use without JIT compilation, as a fraction of the pod's allowance
 * @param fullness the highest fraction of a storage quota in use at the later reading
 * @param servedRatio the requests that a router sent to nodes, divided by those from its clients
 */
record PodLoad(
    String name,
    String part,
    double cores,
    double utilization,
    State state,
    double fullness,
    double servedRatio) {
  /** The utilization from which a pod is busy. */
  static final double BUSY = 0.85;

  /** The fraction of its allowance that the JIT compiler of a warm process may use. */
  private static final double COMPILING = 0.1;

  /** The arrivals in a large step. Three quarters of its CPU time then depend on their number. */
  private static final double LARGE_STEP_ARRIVALS = 32;

  /** The CPU time of a large step, which may hold a single heavy request. */
  private static final double LARGE_STEP_SECONDS = 0.002;

  /** The fraction of the time that a starved node spends in steps, at least. */
  private static final double STARVED_STEP_SHARE = 0.4;

  /** The elapsed time of a starved node's steps, relative to the CPU time of its workers. */
  private static final double STARVED_SLOWDOWN = 1.5;

  /** Group commit keeps even a fast disk busy, so only a long fsync marks a slow disk. */
  private static final double SLOW_FSYNC_SECONDS = 0.02;

  /** The fraction of the time that a node waits for a slow disk, at least. */
  private static final double SLOW_DISK_SHARE = 0.5;

  /** A router forwards, or receives forwarded requests, if its served ratio is this far from 1. */
  private static final double FORWARDING = 1.25;

  enum State {
    /** The pod can take more load. */
    NORMAL,
    /** The JIT compiler is at work, so the pod will become faster. */
    COMPILING,
    /** The pod's CPU allowance limits the throughput. */
    SATURATED,
    /** The node waits for a core although it is below its allowance. */
    STARVED,
    /** The node mostly waits for its disk. */
    SLOW_DISK
  }

  static PodLoad between(String name, PodCounters from, PodCounters to) {
    double cpu = to.rate(Counter.CPU_SECONDS, from);
    double work = to.rate(Counter.WORK_SECONDS, from);
    // Compilation time is elapsed time, and keeps growing while the pod is throttled.
    double compiling = Math.max(0, Math.min(to.rate(Counter.COMPILE_SECONDS, from), cpu - work));
    double utilization = Math.clamp((cpu - compiling) / to.cores(), 0, 1);
    State state;
    if (compiling >= COMPILING * to.cores()) {
      state = State.COMPILING;
    } else if (utilization >= BUSY) {
      state = to.isRouter() || hasLargeSteps(from, to) ? State.SATURATED : State.NORMAL;
    } else if (isStarved(from, to)) {
      state = State.STARVED;
    } else {
      state = hasSlowDisk(from, to) ? State.SLOW_DISK : State.NORMAL;
    }
    double served =
        Math.max(1, to.rate(Counter.SENT, from)) / Math.max(1, to.rate(Counter.RECEIVED, from));
    return new PodLoad(name, to.part(), to.cores(), utilization, state, to.fullness(), served);
  }

  private static boolean hasLargeSteps(PodCounters from, PodCounters to) {
    double steps = to.rate(Counter.STEPS, from);
    return steps > 0
        && (to.rate(Counter.ARRIVALS, from) >= LARGE_STEP_ARRIVALS * steps
            || to.rate(Counter.WORK_SECONDS, from) >= LARGE_STEP_SECONDS * steps);
  }

  private static boolean isStarved(PodCounters from, PodCounters to) {
    double stepping = to.rate(Counter.STEP_SECONDS, from);
    return stepping >= STARVED_STEP_SHARE
        && stepping >= STARVED_SLOWDOWN * to.rate(Counter.WORK_SECONDS, from);
  }

  private static boolean hasSlowDisk(PodCounters from, PodCounters to) {
    double waiting = to.rate(Counter.WAL_SECONDS, from);
    return waiting >= SLOW_DISK_SHARE
        && waiting >= SLOW_FSYNC_SECONDS * to.rate(Counter.FSYNCS, from);
  }

  boolean isRouter() {
    return part.isEmpty();
  }

  boolean forwards() {
    return servedRatio <= 1 / FORWARDING;
  }

  boolean receivesForwarded() {
    return servedRatio >= FORWARDING;
  }

  boolean isSaturated() {
    return state == State.SATURATED;
  }
}
