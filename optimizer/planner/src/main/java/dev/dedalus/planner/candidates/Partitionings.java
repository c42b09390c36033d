package dev.dedalus.planner.candidates;

import dev.dedalus.analysis.FunctionalDependencies;
import dev.dedalus.analysis.KeyInference;
import dev.dedalus.analysis.Watermarks;
import dev.dedalus.placement.Gate;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.rewrite.Refusal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The partitioning rewrites that the search considers for a part. */
public final class Partitionings {
  /** The rewrite that partitions by a key on which all rules agree. */
  public static final String BY_KEY = "co-hash-partitioning";

  /** The rewrite whose key may ignore the rules that only maintain a watermark. */
  public static final String WITH_WATERMARKS = "watermark-partitioning";

  /** The rewrite for a part without state, which needs no key. */
  public static final String STATELESS = "any-partitioning";

  private static final String BEHIND_GATE = "partial-partitioning";

  /** The rewrites in the order of preference. */
  public static final List<String> ALL = List.of(BY_KEY, WITH_WATERMARKS, BEHIND_GATE, STATELESS);

  private static final int OTHER_KEYS_MAX = 16;

  private Partitionings() {}

  /** Whether it is worth checking the precondition of a rewrite for a part. */
  public static boolean isCandidate(Placement placement, Part part, String rewrite) {
    Optional<Gate> keyed = placement.gateAt(part.name()).filter(Gate::isKeyed);
    if (keyed
        .filter(gate -> gate.from().equals(part.name()) || rewrite.equals(STATELESS))
        .isPresent()) {
      return false;
    }
    return placement.acknowledgedGateTo(part.name()).isPresent() == rewrite.equals(BEHIND_GATE)
        && !(rewrite.equals(WITH_WATERMARKS)
            && Watermarks.readByForget(placement, part).exclusive().isEmpty());
  }

  /** Returns the part with only those rules that must agree on the key. */
  public static Part keyedRules(Placement placement, Part part, String rewrite) {
    return rewrite.equals(WITH_WATERMARKS)
        ? Watermarks.readByForget(placement, part).eligible().remainder()
        : part;
  }

  /**
   * Returns other keys than inference prefers, each for one relation, from which the rest follows.
   */
  public static Stream<SortedMap<String, List<String>>> otherKeys(
      Placement placement, Part part, String rewrite) {
    return KeyInference.others(
            placement,
            keyedRules(placement, part, rewrite),
            () -> FunctionalDependencies.of(placement))
        .stream()
        .limit(OTHER_KEYS_MAX)
        .map(key -> new TreeMap<>(Map.of(key.getKey(), List.of(key.getValue()))));
  }

  /**
   * Whether the inferred key is longer than the group of an aggregate or, behind a joint gate, than
   * a message, so that a shorter one may do.
   */
  public static boolean isKeyTooLong(Placement placement, Refusal refusal) {
    return refusal.condition().equals("group")
        || (refusal.condition().equals("S1")
            && placement.jointGateTo(refusal.component()).isPresent());
  }
}
