package dev.dedalus.certificate;

import dev.dedalus.placement.Placement;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A step whose preconditions hold.
 *
 * @param placement the resulting placement
 * @param evidence the evidence that the step must state, by claim
 */
record VerifiedStep(Placement placement, SortedMap<String, List<String>> evidence) {
  VerifiedStep {
    evidence = Collections.unmodifiableSortedMap(new TreeMap<>(evidence));
  }

  /** Requires that the stated evidence is exactly the expected evidence. */
  void require(StatedStep step) throws UnprovenException {
    if (!step.evidence().keySet().equals(evidence.keySet())) {
      throw UnprovenException.of(
          "evidence",
          "the evidence is about " + step.evidence().keySet() + ", not " + evidence.keySet());
    }
    for (String claim : evidence.keySet()) {
      List<String> expected = evidence.getOrDefault(claim, List.of());
      if (!step.claimed(claim).equals(expected)) {
        throw UnprovenException.of(
            "evidence",
            "the evidence says \"" + claim + "\" of " + step.claimed(claim) + ", not " + expected);
      }
    }
  }
}
