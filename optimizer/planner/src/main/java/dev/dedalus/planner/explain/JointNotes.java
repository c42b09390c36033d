package dev.dedalus.planner.explain;

import dev.dedalus.analysis.EdbRelations;
import dev.dedalus.cost.JointSteps;
import dev.dedalus.gate.EscapeTest;
import dev.dedalus.placement.CarryingParts;
import dev.dedalus.placement.DeclaredTimers;
import dev.dedalus.placement.Gate;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Rule;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Says which arrivals cause joint steps, how often, and what that costs. */
final class JointNotes {
  /** A step takes longer than its pause if it visits many rows, or if a disk is slow. */
  private static final int TIMER_MARGIN = 10;

  private final Placement placement;
  private final Gate gate;
  private final Part coordinator;
  private final Part partitions;
  private final JointSteps steps;

  private JointNotes(CostedPlacement shown, Gate gate) {
    this.placement = shown.placement();
    this.gate = gate;
    this.coordinator = placement.part(gate.from());
    this.partitions = placement.part(gate.to());
    this.steps = JointSteps.of(placement, gate, shown.costs().loads());
  }

  /** Returns the paragraphs for a joint gate. */
  static List<String> of(CostedPlacement shown, Gate gate) {
    JointNotes notes = new JointNotes(shown, gate);
    List<String> paragraphs = new ArrayList<>();
    gate.channels().stream()
        .filter(channel -> gate.isJointLink(channel) && !channel.contains(GeneratedNames.KEPT))
        .flatMap(channel -> notes.cause(channel).stream())
        .distinct()
        .forEach(paragraphs::add);
    Stream.concat(gate.links().up().stream(), gate.links().guarded().stream())
        .flatMap(stop -> notes.escape(stop).stream())
        .distinct()
        .forEach(paragraphs::add);
    paragraphs.add(notes.cost());
    notes.warning().ifPresent(paragraphs::add);
    return paragraphs;
  }

  /** Empty for rows that change only when the node starts. */
  private Optional<String> cause(String channel) {
    String relation = channel.substring((gate.from() + "::").length());
    Set<String> arrivals = arrivalsOf(channel);
    Optional<CheckedRule> reader =
        partitions.rules().stream()
            .filter(rule -> rule.generatingStep() == 0 && !rule.implied())
            .filter(rule -> rule.reads(relation) || rule.reads(channel))
            .findFirst();
    String where = where(reader);
    String name = GateNotes.names(gate, List.of(channel));
    if (arrivals.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        arrivals.contains(relation)
            ? "Every arrival of %s is a joint step, because %s reads it.".formatted(name, where)
            : "An arrival of %s is a joint step if it changes %s, which %s reads."
                .formatted(GateNotes.names(gate, arrivals).replace(", ", " or "), name, where));
  }

  private String where(Optional<CheckedRule> rule) {
    return rule.map(one -> one.shown().span())
        .filter(span -> span.line() > 0)
        .map(span -> span.includedLine().orElse("line " + span.line()))
        .orElse(gate.to());
  }

  /** Empty if only the steps that are joint anyway can change a link up or a guarded relation. */
  private Optional<String> escape(String stop) {
    Set<String> sources = EscapeTest.sourcesOf(stop, placement, gate);
    Optional<CheckedRule> rule =
        Stream.concat(
                partitions.rules().stream()
                    .filter(one -> one.rule().head().relation().equals(stop)),
                coordinator.rules().stream().filter(one -> one.reads(stop)))
            .filter(one -> one.generatingStep() == 0)
            .findFirst();
    String text =
        "A row of %s causes a joint step if it could change %s, because of %s."
            .formatted(
                GateNotes.names(gate, sources).replace(", ", " or "),
                GateNotes.names(gate, List.of(stop)),
                where(rule));
    return Optional.of(text).filter(_ -> !sources.isEmpty());
  }

  private Set<String> arrivalsOf(String channel) {
    Set<String> sources = new TreeSet<>(Set.of(channel));
    int before;
    do {
      before = sources.size();
      for (CheckedRule rule : coordinator.rules()) {
        String head = rule.rule().head().relation();
        if (head.equals(channel)
            || (sources.contains(head) && rule.rule().kind() != Rule.Kind.SEND)) {
          rule.literals().forEach(literal -> sources.add(literal.relation()));
        }
      }
    } while (sources.size() > before);
    EdbRelations edb = EdbRelations.of(placement, coordinator);
    sources.removeIf(
        name -> gate.carries(name) || name.equals(Relation.CLOCK) || !edb.isArrival(name));
    return sources;
  }

  private String cost() {
    String rate =
        steps.perRequest() == 0 && steps.perSecond() == 0
            ? "The simulated workload causes no joint step after the start."
            : String.format(
                Locale.ROOT,
                "The simulated workload causes %.1f joint steps a second, and %.1f for every 1,000 requests.",
                steps.perSecond(),
                1_000 * steps.perRequest());
    PhysicalNode node = new PhysicalNode(gate.from(), coordinator.component(), 0, 0);
    return rate
        + String.format(
            Locale.ROOT,
            " A joint step pauses its partitions for at least %.1f ms. The %d pods of one %s fail together.",
            steps.pauseMicros() / 1_000,
            1 + CarryingParts.othersOf(placement, node).size(),
            coordinator.component());
  }

  private Optional<String> warning() {
    return placement.parts().stream()
        .flatMap(part -> DeclaredTimers.of(placement, part))
        .filter(timer -> 1_000.0 * timer.periodMillis() <= TIMER_MARGIN * steps.pauseMicros())
        .min(Comparator.comparingLong(Declaration.Timer::periodMillis))
        .map(timer ->
            "Warning: a joint step can outlast the timer `%s` of %d ms."
                .formatted(timer.name(), timer.periodMillis()));
  }
}
