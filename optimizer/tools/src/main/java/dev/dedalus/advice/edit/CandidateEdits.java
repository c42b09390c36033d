package dev.dedalus.advice.edit;

import dev.dedalus.placement.Placement;
import dev.dedalus.rewrite.RewriteCatalogue;
import dev.dedalus.rewrite.RewriteResult;
import dev.dedalus.rewrite.Step;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.contract.ServiceContract;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Enumerates the edits that may relieve a component. It neither plans nor tests them. */
public final class CandidateEdits {
  /** The rules of a larger program are not edited, since some analyses take quadratic time. */
  static final int RULES_MAX = 500;

  private CandidateEdits() {}

  /** Lists the continuations of a sequence of edits. */
  public static List<CandidateEdit> of(CandidateEdit start, String component) {
    List<CandidateEdit> found = new ArrayList<>(ofRules(start, component));
    if (start.changes().isEmpty()) {
      found.addAll(ShardKeys.candidates(start));
    }
    if (!ServiceContract.isService(start.program())) {
      found.addAll(MoreInstances.of(start, component));
    }
    return found;
  }

  /** Names the components that a single edit makes partitionable. */
  public static List<String> improvable(CandidateEdit start) {
    CheckedProgram program = start.program();
    return program.components().stream()
        .filter(component -> !component.rules().isEmpty())
        .map(Component::name)
        .filter(component ->
            program.service().isPresent()
                ? !ShardKeys.candidates(start).isEmpty()
                : !isPartitionable(start, component)
                    && ofRules(start, component).stream()
                        .anyMatch(edit -> isPartitionable(edit, component)))
        .toList();
  }

  /**
   * Describes changes of requests that could help. No edit makes them, because they would break
   * clients.
   */
  public static List<String> ideas(CandidateEdit start) {
    return ShardKeys.missingFields(start);
  }

  private static List<CandidateEdit> ofRules(CandidateEdit start, String component) {
    if (start.program().components().stream().mapToInt(one -> one.rules().size()).sum()
        > RULES_MAX) {
      return List.of();
    }
    // Only shards can divide generated rules, or a node that reports its readiness.
    if (ServiceContract.isService(start.program())
        || start.program().component(component).ready().isPresent()) {
      return List.of();
    }
    List<CandidateEdit> found = new ArrayList<>();
    if (!isPartitionable(start, component)) {
      found.addAll(keyed(start, component));
      KeyedTimers.of(start, component)
          .ifPresent(timed ->
              found.addAll(
                  isPartitionable(timed, component) ? List.of(timed) : keyed(timed, component)));
      found.addAll(SeparateCounter.of(start, component));
      found.addAll(StripedWatermark.of(start, component));
      SplitChannels.of(start, component).ifPresent(found::add);
      Stream.concat(
              found.isEmpty() ? RestoredKey.of(start, component).stream() : Stream.empty(),
              ReliableHops.of(start, component).stream())
          .filter(edit -> isPartitionable(edit, component))
          .forEach(found::add);
    }
    CountsAtLeast.of(start, component).ifPresent(found::add);
    return Collections.unmodifiableList(found);
  }

  /** Lists the edits that make one value the key of the whole component. */
  private static List<CandidateEdit> keyed(CandidateEdit start, String component) {
    List<CandidateEdit> found = new ArrayList<>();
    for (KeyCandidate key : KeyCandidate.of(start.flow())) {
      CarriedColumn.of(start, component, key).ifPresent(found::add);
      KeyedMessages.of(start, component, key)
          .ifPresent(split ->
              found.addAll(
                  isPartitionable(split, component) ? List.of(split) : keyed(split, component)));
    }
    return found.stream()
        .filter(edit ->
            isPartitionable(edit, component) || allows("watermark-partitioning", edit, component))
        .toList();
  }

  /** Whether all rules of a component agree on a key. */
  public static boolean isPartitionable(CandidateEdit edit, String component) {
    return allows("co-hash-partitioning", edit, component);
  }

  private static boolean allows(String rewrite, CandidateEdit edit, String component) {
    Step step = Step.partitioning(rewrite, component, new TreeMap<>(), 2);
    return RewriteCatalogue.apply(Placement.asWritten(edit.program()), step, 1)
        instanceof RewriteResult.Applied;
  }
}
