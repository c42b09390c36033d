package dev.dedalus.testing;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * Beginnings of runs that have reached unusual states. A search continues them with other faults,
 * so a bug that needs several rare events in a row does not need them all in one random run.
 */
final class Corpus {
  /** The number of beginnings. A further one replaces one that leads to a common state. */
  static final int ENTRIES_MAX = 2048;

  /** The number of features that are counted. Further ones do not steer the search. */
  static final int FEATURES_MAX = 200_000;

  private static final int TOURNAMENT = 4;

  private final int actionsMax;
  private final Map<Long, Feature> features = new HashMap<>();
  private final List<Feature> entries = new ArrayList<>();

  private static final class Feature {
    private long uses;
    private byte @Nullable [] schedule;
    private int actions;
  }

  /** Creates an empty corpus for beginnings of up to this many actions. */
  Corpus(int actionsMax) {
    this.actionsMax = actionsMax;
  }

  boolean isEmpty() {
    return entries.isEmpty();
  }

  /**
   * Counts the features of a run, and retains the shortest way to each.
   *
   * @param inherited the number of actions that the run has repeated from an entry
   */
  void add(
      Schedule run, Map<Long, Integer> reachedFeatures, int inherited, SplittableRandom random) {
    byte[] encoded = null;
    for (Map.Entry<Long, Integer> reached : reachedFeatures.entrySet()) {
      int actions = reached.getValue();
      Feature feature = features.get(reached.getKey());
      boolean isNew = feature == null;
      if (actions <= inherited
          || actions > actionsMax
          || (isNew && features.size() >= FEATURES_MAX)) {
        continue;
      }
      if (feature == null) {
        feature = new Feature();
        features.put(reached.getKey(), feature);
        enter(feature, random);
      }
      feature.uses++;
      if (isNew || (feature.schedule != null && actions < feature.actions)) {
        encoded = encoded != null ? encoded : ScheduleCodec.encode(run);
        feature.schedule = encoded;
        feature.actions = actions;
      }
    }
  }

  private void enter(Feature feature, SplittableRandom random) {
    if (entries.size() < ENTRIES_MAX) {
      entries.add(feature);
    } else {
      entries.set(tournament(random, -1), feature).schedule = null;
    }
  }

  /** Returns the way to a feature that few runs have reached or continued. */
  Schedule choose(SplittableRandom random) {
    Feature chosen = entries.get(tournament(random, 1));
    chosen.uses++;
    return ScheduleCodec.decode(Objects.requireNonNull(chosen.schedule), chosen.actions);
  }

  /**
   * Returns the least used of some random entries, or the most used one if the sign is negative.
   */
  private int tournament(SplittableRandom random, int sign) {
    int best = random.nextInt(entries.size());
    for (int round = 1; round < TOURNAMENT; round++) {
      int other = random.nextInt(entries.size());
      best = sign * entries.get(other).uses < sign * entries.get(best).uses ? other : best;
    }
    return best;
  }
}
