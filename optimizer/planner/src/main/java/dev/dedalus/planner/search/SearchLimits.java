package dev.dedalus.planner.search;

/**
 * The limits of a search. They are counts, not times, so that every machine finds the same plan.
 *
 * @param tries the steps whose precondition is checked
 * @param measured the placements that are simulated, including the unoptimized program
 * @param sets the sets of rules that a family enumerates for each part
 */
record SearchLimits(int tries, int measured, int sets) {
  static final SearchLimits STANDARD = new SearchLimits(4000, 120, 150);
}
