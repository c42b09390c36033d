package dev.dedalus.advice.compare;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;

/**
 * The nondeterministic choices of a run. A choice is a hash of ordinals and times, never of a name,
 * a row or the number of earlier choices. Two programs therefore run in lockstep under one schedule
 * for as long as they send corresponding messages.
 *
 * @param forgets whether nodes drop the rows that they may forget
 * @param timerPercent the length of a timer's period, relative to the declared one
 */
record Schedule(List<Timing> rounds, boolean forgets, int timerPercent) {
  /**
   * The choices of one round.
   *
   * @param slowdown multiplies delays, so that the original can imitate an edit with more hops
   */
  record Timing(long clientSeed, long networkSeed, int slowdown) {
    int instance(Workload.Call call, int attempt, int instances) {
      return (draw(instances, clientSeed, 1, call.number()) + attempt) % instances;
    }

    long startMillis(Workload.Call call) {
      int spread = List.of(1, 3, 8, 24).get(draw(4, clientSeed, 2));
      return draw(spread * slowdown, clientSeed, 3, call.number());
    }

    /** Delays are all equal, fixed for each link, or different for each step's messages. */
    long delayMillis(int sender, int receiver, long sentMillis) {
      int style = draw(4, networkSeed, 1);
      int drawn = draw(8, networkSeed, 2, sender, receiver, style == 1 ? 0 : sentMillis);
      return style == 0 ? slowdown : (long) slowdown * List.of(1, 1, 1, 2, 2, 3, 5, 14).get(drawn);
    }

    /** Returns the extra delay of a message under {@link Workload.Fault#DELAY}. */
    long stallMillis(int sender, int receiver, long sentMillis, List<Long> periodsMillis) {
      boolean stalls =
          sentMillis < 20L * slowdown && draw(3, networkSeed, 3, sender, receiver, sentMillis) == 0;
      return stalls ? periodsMillis.get(draw(periodsMillis.size(), networkSeed, 4)) * 3 / 2 : 0;
    }

    long crashMillis() {
      return 1L + draw(10 * slowdown, networkSeed, 5);
    }

    /** A crash hits all nodes, every other instance of each component, or one component. */
    boolean crashes(int component, int components, int ordinal) {
      return switch (draw(4, clientSeed, 4)) {
        case 0 -> ordinal % 2 == draw(2, clientSeed, 5);
        case 1 -> component == draw(components, clientSeed, 6);
        default -> true;
      };
    }
  }

  /** Returns a schedule for an edited program. */
  static Schedule of(Workload workload, long seed) {
    SplittableRandom random = new SplittableRandom(~seed);
    return new Schedule(
        workload.rounds().stream()
            .map(_ -> new Timing(random.nextLong(), random.nextLong(), 1))
            .toList(),
        true,
        100);
  }

  /**
   * Changes the choices of one round, of an earlier one, of both, or of all rounds up to it. Rounds
   * with faults or concurrency are preferred, because their effects can stay hidden until later.
   */
  Schedule mutated(Workload workload, int round, SplittableRandom random) {
    List<Timing> changed = new ArrayList<>(rounds);
    int scope = random.nextInt(4);
    List<Integer> weighted = new ArrayList<>(List.of(round));
    for (int index = 0; index <= round; index++) {
      Workload.Round each = workload.rounds().get(index);
      int weight =
          each.calls().size() * each.calls().size()
              + (each.fault() == Workload.Fault.NONE ? 0 : 12);
      weighted.addAll(Collections.nCopies(weight, index));
    }
    int earlier = weighted.get(random.nextInt(weighted.size()));
    for (int index = 0; index <= round; index++) {
      if (scope == 0 || (scope <= 2 && index == round) || (scope >= 2 && index == earlier)) {
        Timing old = rounds.get(index);
        int kept = random.nextInt(4);
        changed.set(
            index,
            new Timing(
                kept == 0 ? old.clientSeed : random.nextLong(),
                kept == 1 ? old.networkSeed : random.nextLong(),
                Math.max(1, random.nextInt(-1, 4))));
      }
    }
    return scope == 0
        ? new Schedule(changed, random.nextBoolean(), Math.max(100, random.nextInt(200)))
        : new Schedule(changed, forgets, timerPercent);
  }

  /** Hashes some numbers to a number below a bound. */
  static int draw(int bound, long... inputs) {
    long hash = 0;
    for (long input : inputs) {
      hash = new SplittableRandom(hash + input).nextLong();
    }
    return Math.floorMod(hash, bound);
  }
}
