package dev.dedalus.testing;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * The probabilities of one run. Each run enables only some kinds of faults, because a bug often
 * needs much of one kind and none of another (swarm testing; Groce et al., 2012).
 *
 * @param faults the kinds that the run injects
 * @param lossRate the share of messages that is lost, on ordinary channels
 * @param delayRate the share of messages that is delayed, on ordinary channels
 * @param badChannelRate the share of channels that lose or delay many of their messages
 * @param earlyTimerRate the probability for each event that a timer fires before its deadline
 * @param faultRate the probability of a fault after an unusual step
 * @param requestRate the probability of a request after an unusual step
 * @param briefRate the share of crashes that are followed by a restart at once
 * @param patience the number of events without a change of state after which something is provoked
 * @param dropsInFlight whether a fault also loses messages that the node has already sent
 * @param activeMax the number of crashes, pauses and partitions at once; a further one ends the
 *     oldest
 * @param faultMillis the longest usual duration of a fault
 * @param delayMillis the longest delay of a message
 * @param thinkMillis the longest pause of a client or the script
 */
record FaultMix(
    List<FaultKind> faults,
    double lossRate,
    double delayRate,
    double badChannelRate,
    double earlyTimerRate,
    double faultRate,
    double requestRate,
    double briefRate,
    int patience,
    boolean dropsInFlight,
    int activeMax,
    long faultMillis,
    long delayMillis,
    long thinkMillis) {

  /** The faults that a search may inject. */
  enum Scope {
    /** Only the order of messages varies, and in a test that is not timed, when timers fire. */
    NONE,
    STANDARD,
    WITH_LOST_DISKS
  }

  static FaultMix draw(TestSetup setup, Scope scope, SplittableRandom random) {
    boolean injects = scope != Scope.NONE;
    boolean delays = injects || !setup.isTimed();
    long scale = setup.timeScaleMillis;
    if (injects && setup.hasBudgets() && random.nextInt(6) == 0) {
      return aroundSkips(scale, random);
    }
    if (scope == Scope.WITH_LOST_DISKS && random.nextInt(4) == 0) {
      return aroundLag(scale, random);
    }
    return new FaultMix(
        injects ? kinds(setup, scope, random) : List.of(),
        injects ? oneOf(random, 0, 0, 0, 0.02, 0.1, 0.3) : 0,
        delays ? oneOf(random, 0, 0.05, 0.2, 0.5, 1) : 0,
        delays ? oneOf(random, 0, 0, 0.2, 0.4) : 0,
        setup.isTimed() ? 0 : oneOf(random, 0, 0.01, 0.03, 0.08),
        oneOf(random, 0.03, 0.1, 0.25, 0.6),
        oneOf(random, 0, 0, 0.1, 0.3, 0.7),
        oneOf(random, 0, 0.5, 1),
        (int) oneOf(random, 2, 4, 8, 16, Integer.MAX_VALUE),
        random.nextInt(3) > 0,
        (int) oneOf(random, 1, 1, 1, 2, 2, 5),
        scale * (long) oneOf(random, 1, 4, 16, 64),
        Math.max(1, (long) (scale * oneOf(random, 0.1, 0.5, 2, 8))),
        Math.max(1, (long) (scale * oneOf(random, 0.1, 1, 4, 16))));
  }

  /** Returns a mix without other faults, so that many requests reach a leader. */
  private static FaultMix aroundSkips(long scale, SplittableRandom random) {
    double delayRate = oneOf(random, 0, 0.05);
    long thinkMillis = Math.max(1, scale / 2);
    return new FaultMix(
        List.of(FaultKind.BUDGET),
        0,
        delayRate,
        0,
        0,
        0.03,
        0.1,
        0,
        Integer.MAX_VALUE,
        true,
        1,
        16 * scale,
        8 * scale,
        thinkMillis);
  }

  /** Returns a mix with long pauses and no lost messages, so that the other nodes get far ahead. */
  private static FaultMix aroundLag(long scale, SplittableRandom random) {
    return new FaultMix(
        List.of(FaultKind.PAUSE, FaultKind.PAUSE, FaultKind.PAUSE, FaultKind.LOST_DISK),
        0,
        oneOf(random, 0, 0.05),
        0,
        0,
        0.03,
        0.1,
        0,
        Integer.MAX_VALUE,
        true,
        2,
        scale * (long) oneOf(random, 8, 32),
        scale,
        scale * (long) oneOf(random, 1, 4));
  }

  private static List<FaultKind> kinds(TestSetup setup, Scope scope, SplittableRandom random) {
    List<FaultKind> kinds = new ArrayList<>();
    for (FaultKind kind :
        List.of(FaultKind.CRASH, FaultKind.ONE_WAY_PARTITION, FaultKind.TWO_WAY_PARTITION)) {
      if (random.nextBoolean()) {
        kinds.add(kind);
      }
    }
    if (random.nextInt(3) == 0) {
      kinds.add(FaultKind.PAUSE);
    }
    if (random.nextInt(8) == 0) {
      kinds.add(FaultKind.SPLIT);
    }
    if (scope == Scope.WITH_LOST_DISKS && random.nextInt(4) > 0) {
      kinds.add(FaultKind.LOST_DISK);
    }
    if (random.nextInt(3) == 0) {
      kinds.add(FaultKind.STAYED_DOWN);
    }
    if (setup.hasTimedService() && random.nextBoolean()) {
      kinds.add(FaultKind.CLOCK_JUMP);
    }
    if (setup.processes.stream().anyMatch(setup.placement::announcesStop) && random.nextBoolean()) {
      kinds.add(FaultKind.STOP);
    }
    if (setup.hasBudgets() && random.nextInt(4) == 0) {
      kinds.add(FaultKind.BUDGET);
    }
    return kinds;
  }

  private static double oneOf(SplittableRandom random, double... values) {
    return values[random.nextInt(values.length)];
  }
}
