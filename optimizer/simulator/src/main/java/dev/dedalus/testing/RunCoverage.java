package dev.dedalus.testing;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What one run has covered. */
final class RunCoverage {
  final Map<FaultKind, Long> faults = new EnumMap<>(FaultKind.class);
  final Set<String> firedRules = new HashSet<>();

  /**
   * The request types with a reply that the model was not asked about, because it is a rejection.
   */
  final Set<String> skippedRequests = new HashSet<>();

  /** The request types with any other reply. */
  final Set<String> acceptedRequests = new HashSet<>();

  final List<Long> states = new ArrayList<>();

  /** The features that steer the search, each with the number of actions that first led to it. */
  final Map<Long, Integer> features = new LinkedHashMap<>();

  /** The same for combinations of features. There are so many that they would hide the others. */
  final Map<Long, Integer> combinedFeatures = new LinkedHashMap<>();

  long steps;
  long answeredRequests;
  boolean preHeld;
  boolean historyUndecided;
  boolean sharded;

  void count(FaultKind kind) {
    faults.merge(kind, 1L, Long::sum);
  }
}
