package dev.dedalus.planner.candidates;

import dev.dedalus.analysis.KeylessEvents;
import dev.dedalus.analysis.SharedInputs;
import dev.dedalus.placement.Gate;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.StandingRelations;
import dev.dedalus.rewrite.Step;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides for one key where the body and the head of each rule of a part run
 * (docs/internals/joint-steps.md#finding-the-placement).
 */
final class JointCut {
  private final Placement placement;
  private final Part part;
  private final RuleRates rates;
  private final KeyColumns keys;

  /** The relations that only the coordinator derives or receives, because a counter needs them. */
  private final Set<String> sequential = new HashSet<>();

  /** The events that only a partition's own arrivals cause, and those of them without the key. */
  private final Set<String> own = new HashSet<>();

  private final Set<String> keyless;
  private final Set<String> clockViews = new HashSet<>();

  JointCut(Placement placement, Part part, RuleRates rates, KeyColumns keys) {
    this.placement = placement;
    this.part = part;
    this.rates = rates;
    this.keys = keys;
    findOwnEvents();
    Predicate<String> isCandidate = name -> own.contains(name) && !keys.has(name);
    findSequential(KeylessEvents.of(placement, part, rates.edb(), isCandidate));
    findOwnEvents();
    this.keyless = KeylessEvents.of(placement, part, rates.edb(), isCandidate);
    findClockViews();
  }

  private static String head(CheckedRule rule) {
    return rule.rule().head().relation();
  }

  private static boolean sends(CheckedRule rule) {
    return rule.rule().kind() == Rule.Kind.SEND;
  }

  private Stream<String> inputs(CheckedRule rule) {
    return rates.edb().changing(rule).stream().map(BodyItem.Literal::relation);
  }

  private void findOwnEvents() {
    own.clear();
    Predicate<String> isOwn =
        name ->
            !sequential.contains(name)
                && (rates.edb().isArrival(name)
                    ? keys.has(name)
                    : !rates.rulesOf(name).isEmpty()
                        && rates.rulesOf(name).stream()
                            .allMatch(
                                rule -> rule.rule().kind() == Rule.Kind.NOW && hasOwnEvent(rule)));
    List<String> read = rates.rules().stream().flatMap(this::inputs).distinct().toList();
    int before;
    do {
      before = own.size();
      read.stream().filter(isOwn).forEachOrdered(own::add);
    } while (own.size() > before);
  }

  private boolean hasOwnEvent(CheckedRule rule) {
    return rule.positiveRelations().stream().anyMatch(own::contains);
  }

  /** Finds the frequent relations that no partition can derive, and all that feed them. */
  private void findSequential(Set<String> keylessEvents) {
    for (CheckedRule rule : rates.rules()) {
      boolean isCentralTable =
          rule.rule().kind() == Rule.Kind.NEXT
              && !keys.has(head(rule))
              && rates.changesOften(head(rule));
      boolean mixesKeys =
          rule.positiveRelations().stream().noneMatch(keylessEvents::contains)
              && (keys.foldsAcrossKeys(rule) || keys.conflicts(rule).findAny().isPresent());
      if (!sends(rule) && (isCentralTable || (rates.isFrequent(rule) && mixesKeys))) {
        sequential.add(head(rule));
      }
    }
    int before;
    do {
      before = sequential.size();
      sequential.addAll(
          sequential.stream()
              .flatMap(name -> rates.rulesOf(name).stream())
              .flatMap(this::inputs)
              .toList());
    } while (sequential.size() > before);
  }

  /** A view of the clock cannot pass the gate, so it runs beside its readers. */
  private void findClockViews() {
    Set<String> all = SharedInputs.clockViews(rates.edb());
    int before;
    do {
      before = clockViews.size();
      clockViews.addAll(
          rates.rules().stream()
              .filter(this::hasKeyedBody)
              .flatMap(this::inputs)
              .filter(all::contains)
              .toList());
    } while (clockViews.size() > before);
  }

  /** Whether the partitions can evaluate the body of a rule. */
  private boolean canPartition(CheckedRule rule) {
    if ((!sends(rule) && sequential.contains(head(rule)))
        || inputs(rule).anyMatch(this::isCentralTimer)) {
      return false;
    }
    return clockViews.contains(head(rule))
        || rule.positiveRelations().stream().anyMatch(keyless::contains)
        || (keys.anchor(rule).isPresent() && keys.conflicts(rule).findAny().isEmpty());
  }

  private boolean isCentralTimer(String name) {
    return part.hasKeyedTimer(name)
        && rates.rulesOf(name).stream()
            .flatMap(this::inputs)
            .anyMatch(rows -> sequential.contains(rows) || !keys.has(rows));
  }

  /** Whether they do, which is pointless if the coordinator has both the inputs and the head. */
  private boolean hasKeyedBody(CheckedRule rule) {
    boolean needsPartitions =
        clockViews.contains(head(rule))
            || keys.keepsKey(rule)
            || inputs(rule)
                .anyMatch(name ->
                    keyless.contains(name) || (keys.has(name) && !sequential.contains(name)));
    return canPartition(rule)
        && (needsPartitions || (sends(rule) && rates.isFrequent(rule) && isReply(head(rule))));
  }

  private boolean isReply(String message) {
    return placement.program().requests().stream()
        .anyMatch(request -> request.replies().contains(message));
  }

  private boolean hasKeyedHead(CheckedRule rule) {
    String head = head(rule);
    if (sends(rule)) {
      List<CheckedRule> senders =
          rates.rules().stream()
              .filter(other -> sends(other) && head(other).equals(head) && hasKeyedBody(other))
              .toList();
      return isReply(head)
          ? hasKeyedBody(rule) && isLocalMessage(rule)
          : !senders.isEmpty()
              && senders.stream().allMatch(this::isLocalMessage)
              && (hasKeyedBody(rule) || !rule.rule().head().arguments().isEmpty());
    }
    if (keyless.contains(head) || clockViews.contains(head)) {
      return true;
    }
    return keys.has(head)
        && !sequential.contains(head)
        && (!hasKeyedBody(rule) || (keys.keepsKey(rule) && !keys.foldsAcrossKeys(rule)));
  }

  /** Whether one partition derives the whole of a message, and no other could send it too. */
  private boolean isLocalMessage(CheckedRule rule) {
    return rule.positiveRelations().stream().anyMatch(keyless::contains)
        || (!keys.foldsAcrossKeys(rule)
            && (isReply(head(rule)) || keys.keepsKey(rule) || hasOwnEvent(rule)));
  }

  /** The facts per request that the partitions derive. */
  double keyedFacts() {
    return rates.rules().stream().filter(this::hasKeyedBody).mapToDouble(rates::rate).sum();
  }

  /** Returns the step, without the choices that {@link #withChannels} makes. */
  Step step() {
    List<String> moved = new ArrayList<>();
    List<String> divided = new ArrayList<>();
    for (CheckedRule rule : part.rules()) {
      if (rule.implied()
          ? head(rule).endsWith(GeneratedNames.ROWS) && !hasKeyedBody(rule)
          : rates.rules().contains(rule)) {
        boolean isKeyed = !rule.implied() && hasKeyedHead(rule);
        if (!isKeyed) {
          moved.add(rule.id());
        }
        if (isKeyed != hasKeyedBody(rule) && rule.rule().kind().isWritten()) {
          divided.add(rule.id());
        }
      }
    }
    String into = PartNames.unused(placement, part.component() + "_coordinator");
    return Step.moving(JointGates.REWRITE, part.name(), moved, into)
        .withLinks(new Step.Links(divided, List.of(), List.of()));
  }

  /**
   * Routes each channel by the key if it has one, and pushes the events that follow a counter.
   *
   * @param gated the result of the {@link #step}
   */
  Step withChannels(Step step, Placement gated) {
    Gate gate = gated.gates().getLast();
    Set<String> tables = StandingRelations.of(gated, gate, Set.of()).tables();
    SortedMap<String, List<String>> broadcast = new TreeMap<>();
    List<String> pushed = new ArrayList<>();
    List<String> routed = new ArrayList<>();
    for (String channel : gate.channels()) {
      String name = channel.substring((gate.from() + "::").length());
      // No written rule names the rows of a divided one, which belong to the key of its head.
      Optional<CheckedRule> divided =
          gated.part(gate.from()).rules().stream()
              .filter(rule ->
                  head(rule).equals(name)
                      && !placement.generated().containsKey(name)
                      && step.links().divided().contains(rule.id()))
              .findFirst();
      boolean hasKey = keys.has(name) || divided.isPresent();
      if (tables.contains(channel)) {
        routed.addAll(hasKey ? List.of(name) : List.of());
      } else if (!hasKey && !gate.broadcast().contains(channel)) {
        broadcast.put(name, List.of());
      }
      if (!tables.contains(channel)
          && (rates.changesOften(name)
              || divided.filter(rates::isFrequent).isPresent()
              || (hasKey && sequential.contains(name)))) {
        pushed.add(name);
      }
    }
    Part rest = gated.part(gate.to());
    rest.rules().stream()
        .flatMap(rule -> rule.literals().stream())
        .map(BodyItem.Literal::relation)
        .filter(name ->
            rates.edb().isArrival(name)
                && !keys.has(name)
                && !name.equals(Relation.CLOCK)
                && !rest.hasKeyedTimer(name)
                && !isOnlyForgetting(rest, name))
        .forEach(name -> broadcast.put(name, List.of()));
    return step.withKeys(broadcast)
        .withLinks(new Step.Links(step.links().divided(), pushed, routed));
  }

  /** Such messages go to every partition anyway, if they may repeat. */
  private boolean isOnlyForgetting(Part rest, String arrival) {
    return placement.program().repeating().contains(arrival)
        && rest.rules().stream()
            .filter(rule -> rule.reads(arrival))
            .allMatch(rule -> rule.rule().kind() == Rule.Kind.FORGET);
  }
}
