package dev.dedalus.rewrite;

import dev.dedalus.analysis.EdbRelations;
import dev.dedalus.analysis.ForgetBounds;
import dev.dedalus.analysis.FunctionalDependencies;
import dev.dedalus.analysis.KeyAgreement;
import dev.dedalus.analysis.KeyInference;
import dev.dedalus.analysis.Violation;
import dev.dedalus.placement.Distribution;
import dev.dedalus.placement.Key;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.syntax.BodyItem;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Infers and checks the keys of a step that partitions by key. */
final class StepKeys {
  private StepKeys() {}

  /**
   * Returns the step with a key for every relation that needs one.
   *
   * @throws RefusedException if no such keys are found
   */
  static Step complete(Placement placement, Part part, Step step) throws RefusedException {
    Partitions.requirePartitionable(placement, part, step); // Much sooner found out than keys.
    SortedMap<String, List<String>> names = new TreeMap<>();
    keys(placement, part, step, () -> FunctionalDependencies.of(placement))
        .forEach((relation, key) ->
            names.put(
                relation, key.names(placement.relation(part.component(), relation).orElseThrow())));
    return step.withKeys(names);
  }

  /**
   * Returns the evidence: the rules that agree on the step's keys, the channels that go to every
   * partition, and the functional dependencies on which the agreement rests.
   *
   * @throws RefusedException if a rule does not agree, or must run on a single node
   */
  static SequencedMap<String, List<String>> claims(Placement placement, Part part, Step step)
      throws RefusedException {
    Partitions.requirePartitionable(placement, part, step);
    SortedMap<String, Key> keys = keys(placement, part, step, () -> FunctionalDependencies.NONE);
    FunctionalDependencies dependencies = dependencies(placement, part, keys, step);
    if (keys.values().stream().allMatch(key -> key.terms().isEmpty())) {
      throw RefusedException.wrongStep(
          step, "no relation of \"" + part.name() + "\" has a column to split by");
    }
    EdbRelations edb = EdbRelations.ofPartitions(placement, part);
    SequencedMap<String, List<String>> claims = new LinkedHashMap<>();
    SortedSet<String> broadcast = ForgetBounds.of(placement, part, keys.keySet());
    requireRepeating(placement, part, step, broadcast);
    claims.put(
        "agree",
        edb.idbRules().stream()
            .filter(rule -> broadcast.stream().noneMatch(rule::reads))
            .map(CheckedRule::id)
            .toList());
    if (!broadcast.isEmpty()) {
      claims.put("broadcast", List.copyOf(broadcast));
    }
    if (!dependencies.texts().isEmpty()) {
      claims.put("dependencies", dependencies.texts());
    }
    return claims;
  }

  /** Each partition's copy of a message acts like one more delivery to the unpartitioned node. */
  private static void requireRepeating(
      Placement placement, Part part, Step step, SortedSet<String> broadcast)
      throws RefusedException {
    for (CheckedRule rule : part.rules()) {
      for (BodyItem.Literal literal : rule.literals()) {
        String channel = literal.relation();
        if (broadcast.contains(channel) && !placement.program().repeating().contains(channel)) {
          throw RefusedException.of(
              step,
              Violation.of(
                  "repeat",
                  rule,
                  literal,
                  "`"
                      + channel
                      + "` has no key, and a partition that receives it late could forget a row"
                      + " that was inserted meanwhile; declare the channel `may repeat` if that is"
                      + " harmless"));
        }
      }
    }
  }

  /** Returns the placement with the part partitioned by the step's keys. */
  static Placement spread(Placement placement, Part part, Step step) throws RefusedException {
    return Partitions.of(placement, part, step, distribution(placement, part, step));
  }

  /** Parses the keys of a completed step. */
  static Distribution.ByKey distribution(Placement placement, Part part, Step step)
      throws RefusedException {
    return new Distribution.ByKey(keys(placement, part, step, () -> FunctionalDependencies.NONE));
  }

  /** The dependencies that the rules need in order to agree on the keys, which may be none. */
  private static FunctionalDependencies dependencies(
      Placement placement, Part part, SortedMap<String, Key> keys, Step step)
      throws RefusedException {
    if (KeyAgreement.check(placement, part, keys, FunctionalDependencies.NONE).isEmpty()) {
      return FunctionalDependencies.NONE;
    }
    FunctionalDependencies all = FunctionalDependencies.of(placement);
    Optional<Violation> disagreement = KeyAgreement.check(placement, part, keys, all);
    if (disagreement.isPresent()) {
      throw RefusedException.of(step, disagreement.get());
    }
    return all.needed(some -> KeyAgreement.check(placement, part, keys, some).isEmpty());
  }

  /**
   * Parses the step's keys, and infers those that it omits.
   *
   * @param dependencies the dependencies that inference may use. Only {@link #complete} supplies
   *     any, because a completed step omits no key unless inference has failed.
   */
  private static SortedMap<String, Key> keys(
      Placement placement, Part part, Step step, Supplier<FunctionalDependencies> dependencies)
      throws RefusedException {
    try {
      return RefusedException.unlessFound(
          step, KeyInference.infer(placement, part, step.keys(), dependencies));
    } catch (IllegalArgumentException wrong) {
      throw RefusedException.wrongStep(step, String.valueOf(wrong.getMessage()));
    }
  }
}
