package dev.dedalus.rewrite;

import dev.dedalus.analysis.ForgetLinks;
import dev.dedalus.analysis.GateRecovery;
import dev.dedalus.analysis.SharedInputs;
import dev.dedalus.analysis.Violation;
import dev.dedalus.placement.Gate;
import dev.dedalus.placement.KeptRelations;
import dev.dedalus.placement.LinkLevels;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.StandingRelations;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Moves the rules of rare events to a coordinator, so that the other rules can be partitioned. A
 * step that changes what those rules read is a joint step, which commits atomically.
 *
 * <pre>
 * before: leader                          after: coordinator
 *   epoch(e) :- elect(e).                   epoch(e) :- elect(e).
 *   mark(p, n) :+ match(p, e, n),           coordinator::epoch@me(x1) :~ epoch(x1), self(me).
 *                 epoch(e).
 *                                         leader, behind the gate
 *                                           epoch(x1) :- coordinator::epoch(x1).
 *                                           mark(p, n) :+ match(p, e, n), epoch(e).
 * </pre>
 *
 * Either half may read the other's rows ({@link LinksUp}), and a batch may change any durable row
 * and may fail. The remaining rules may also read the clock and {@code incarnation}. The
 * precondition and the proof are in docs/internals/joint-steps.md.
 */
final class JointDecoupling implements Rewrite.GatedDecoupling {
  static final String NAME = "joint-decoupling";

  private static final String INCARNATION = "incarnation";

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public Verdict precondition(Placement placement, Step step) {
    try {
      Split whole = Split.ofCoordinator(placement, step);
      KeyedDecoupling.require(
          step,
          blankStart(whole)
              .or(() -> failedStep(whole))
              .or(() -> SharedInputs.checkClock(whole.edb())));
      // The number only names the generated rules.
      GeneratedRules numbers = new GeneratedRules(Integer.MAX_VALUE);
      LinksUp.Result links = LinksUp.of(whole, step, numbers);
      Split split = links.split();
      if (split.stays().isEmpty()) {
        throw RefusedException.wrongStep(step, "some rules must remain for the partitions");
      }
      KeyedDecoupling.require(
          step,
          timerOfOther(split)
              .or(() -> retainedByBoth(split))
              .or(() -> crossingClockView(whole, links, step))
              .or(() -> SharedMessage.of(split)));
      KeyedDecoupling.requireBroadcasts(split, step, inputs(split, step));
      return evidence(whole, split, step, gated(links, step, numbers));
    } catch (RefusedException refused) {
      return refused.refusal();
    }
  }

  private static Verdict evidence(Split whole, Split split, Step step, Placement after)
      throws RefusedException {
    Gate gate = after.gates().getLast();
    if (LinkLevels.of(after, gate).isEmpty()) {
      throw RefusedException.of(
          step,
          new Violation(
              "links", "", "", Span.NONE, "a recursion within a tick passes through the gate"));
    }
    Optional<Violation> forgetting = ForgetLinks.check(after, gate);
    if (forgetting.isPresent()) {
      return GeneratedRuleNames.replace(
          RefusedException.of(step, forgetting.get()).refusal(), after);
    }
    SequencedMap<String, List<String>> claims =
        KeyedDecoupling.claims(whole, split, inputs(split, step), gate);
    if (!gate.links().guarded().isEmpty()) {
      claims.put("guarded", List.copyOf(gate.links().guarded()));
    }
    return new Evidence(claims);
  }

  /** A keyed timer fires where its rows are, and only one process learns of a stop. */
  private static Optional<Violation> timerOfOther(Split split) {
    return timerOfOther(split.moves(), split.stays())
        .or(() -> timerOfOther(split.stays(), split.moves()));
  }

  private static Optional<Violation> timerOfOther(List<CheckedRule> half, List<CheckedRule> other) {
    for (CheckedRule rule : half) {
      for (BodyItem.Literal literal : rule.literals()) {
        String timer = literal.relation();
        if (other.stream()
            .anyMatch(
                one -> one.arms(timer) || (timer.equals(Relation.STOPPING) && one.reads(timer)))) {
          return Optional.of(
              Violation.of(
                  "S10",
                  rule,
                  literal,
                  "`%s` belongs to the other half: divide %s".formatted(timer, rule.id())));
        }
      }
    }
    return Optional.empty();
  }

  private static Optional<Violation> retainedByBoth(Split split) {
    Set<String> retained = KeptRelations.carried(split.stays()).collect(Collectors.toSet());
    return split.moves().stream()
        .filter(rule ->
            rule.rule().kind() == Rule.Kind.NEXT
                && retained.contains(rule.rule().head().relation()))
        .findFirst()
        .map(rule ->
            Violation.ofHead(
                "links",
                rule,
                "both halves would retain `%s`: divide %s"
                    .formatted(rule.rule().head().relation(), rule.id())));
  }

  /** Such a view could change in the steps of every process. */
  private static Optional<Violation> crossingClockView(
      Split whole, LinksUp.Result links, Step step) {
    Set<String> views = SharedInputs.clockViews(whole.edb());
    Set<String> crossing = new HashSet<>(links.read());
    crossing.addAll(links.split().returned());
    return whole.part().rules().stream()
        .filter(rule -> views.contains(rule.rule().head().relation()))
        .filter(rule ->
            crossing.contains(rule.rule().head().relation())
                || step.links().divided().contains(rule.id()))
        .findFirst()
        .map(rule ->
            Violation.ofHead(
                "clock",
                rule,
                "the clock alone changes `%s`, so it cannot pass the gate"
                    .formatted(GeneratedNames.shown(rule.rule().head().relation()))));
  }

  /** Each process ends such a recovery alone, possibly in the middle of a joint step. */
  private static Optional<Violation> blankStart(Split split) {
    String component = split.part().component();
    boolean startsBlank =
        split.placement().recoversFromPeers(split.part())
            || GateRecovery.isRepaired(split.placement(), component);
    String message =
        "`recovers from peers` replaces the rows of `%s`, which joint steps do not allow"
            .formatted(component);
    return Optional.of(new Violation("keeps", "", "", Span.NONE, message)).filter(_ -> startsBlank);
  }

  /** Only the process whose step has failed would know of the failure. */
  private static Optional<Violation> failedStep(Split split) {
    return split.part().rules().stream()
        .filter(rule -> rule.reads(Relation.FAILED))
        .findFirst()
        .map(rule ->
            Violation.ofHead(
                "S7", rule, rule.id() + " reads `self::failed`, which belongs to one process"));
  }

  /** The arrivals that pass the gate, and the coordinator's incarnation if partitions read one. */
  private static Set<String> inputs(Split split, Step step) {
    Set<String> inputs = KeyedDecoupling.arrivals(split);
    step.keys().keySet().stream().filter(name -> mayRedirect(split, name)).forEach(inputs::add);
    if (split.stays().stream().anyMatch(split.edb()::readsIncarnation)) {
      inputs.add(INCARNATION);
    }
    // The clock of a joint step travels beside its batch.
    inputs.removeIf(
        name -> name.equals(Relation.CLOCK) && split.placement().readsClock(split.part()));
    return inputs;
  }

  /** Whether the remaining rules read an arrival that they neither send nor wait for. */
  private static boolean mayRedirect(Split split, String name) {
    return split.edb().isArrival(name)
        && !name.equals(Relation.STOPPING)
        && split.stays().stream().anyMatch(rule -> rule.reads(name))
        && split.stays().stream().noneMatch(rule -> rule.rule().head().relation().equals(name));
  }

  @Override
  public Placement rewrite(Placement placement, Step step, int number) {
    GeneratedRules numbers = new GeneratedRules(number);
    return Admissible.of(() ->
        gated(LinksUp.of(Split.ofCoordinator(placement, step), step, numbers), step, numbers));
  }

  private static Placement gated(LinksUp.Result links, Step step, GeneratedRules numbers)
      throws RefusedException {
    Split split = links.split();
    Placement gated =
        KeyedDecoupling.withGate(split, step, numbers, inputs(split, step), Gate.Delivery.JOINT);
    Gate plain = gated.gates().getLast();
    SortedSet<String> pushed = channels(plain, step.links().pushed());
    Gate linked = plain.with(new Gate.Links(links.channels(), pushed, new TreeSet<>()));
    Set<String> tables = StandingRelations.of(gated, linked, Set.of()).tables();
    SortedSet<String> routed = channels(plain, step.links().routed());
    if (!plain.channels().containsAll(pushed)
        || !Collections.disjoint(pushed, tables)
        || !tables.containsAll(routed)) {
      throw RefusedException.wrongStep(
          step, "\"pushed\" may only name events of the gate, and \"routed\" only its tables");
    }
    SortedSet<String> broadcast = KeyedDecoupling.broadcast(gated, linked, step);
    broadcast.removeAll(routed);
    return KeyedDecoupling.withLastGate(
        gated, GateRecovery.guarded(gated, linked.with(broadcast, new TreeSet<>())));
  }

  private static SortedSet<String> channels(Gate gate, List<String> relations) {
    return relations.stream()
        .map(name -> gate.from() + "::" + name)
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
