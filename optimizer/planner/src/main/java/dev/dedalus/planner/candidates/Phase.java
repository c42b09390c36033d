package dev.dedalus.planner.candidates;

import java.util.List;

/**
 * One kind of change to a part. The search enters a phase only if the earlier ones have found no
 * improvement.
 *
 * @param families each one has its own quota of simulations, so it displaces no other's candidates
 * @param allowsSmallGains whether the search may continue from a candidate that gains too little
 */
public record Phase(List<RewriteFamily> families, boolean allowsSmallGains) {
  /** The phases in their order. */
  public static final List<Phase> ALL =
      List.of(
          new Phase(
              List.of(new BeforeGates(List.of(new Decouplings(), new Broadcasts(), new Roles()))),
              true),
          new Phase(List.of(new BeforeGates(List.of(new Normalizations()))), false),
          new Phase(List.of(new Gates(), new KeyedGates()), true),
          new Phase(List.of(new JointGates()), true));

  public Phase {
    families = List.copyOf(families);
  }
}
