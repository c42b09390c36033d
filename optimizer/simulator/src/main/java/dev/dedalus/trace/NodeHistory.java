package dev.dedalus.trace;

import dev.dedalus.evaluate.ir.Catalog.Role;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.syntax.Handling;
import dev.dedalus.syntax.Rule;
import dev.dedalus.trace.Derivation.Origin;
import dev.dedalus.trace.PartRules.Match;
import dev.dedalus.trace.TraceEvent.Change;
import dev.dedalus.trace.TraceEvent.Tick;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Follows the recorded ticks of one incarnation of a node, and explains its rows.
 *
 * <p>The evaluator has decided which rows exist in each tick. This class only searches for a rule
 * whose body holds among those rows. A retained row keeps the derivation with which it was first
 * stored. Any other row is explained again in each tick that uses it, because its reason can change
 * while it exists.
 */
final class NodeHistory {
  private final PartRules rules;
  private final DerivationList derivations;
  private final RowText text;
  private final TickRows rows = new TickRows();

  /** The rows of the current tick that come from outside: arrivals, or the rows at a start. */
  private Map<Fact, IntSupplier> inputs = Map.of();

  private final Map<Fact, Integer> gated = new HashMap<>();
  private final Map<Fact, Integer> retained = new HashMap<>();
  private final Map<Fact, Integer> sent = new HashMap<>();
  private final Map<Fact, List<Integer>> awaited = new HashMap<>();

  /** The latest derivation of each existing row, which is reused if a search finds it again. */
  private final Map<Fact, Integer> latest = new HashMap<>();

  private Map<Fact, Integer> explainedInTick = new HashMap<>();
  private int event;

  /** The derivations of the rows that a step has stored, deleted, or derived without storing. */
  record StepRows(Set<Integer> added, Set<Integer> removed, Set<Integer> derived) {
    static StepRows empty() {
      return new StepRows(new LinkedHashSet<>(), new LinkedHashSet<>(), new LinkedHashSet<>());
    }
  }

  NodeHistory(
      PartRules rules, DerivationList derivations, RowText text, Map<String, List<Row>> constants) {
    this.rules = rules;
    this.derivations = derivations;
    this.text = text;
    constants.forEach((name, all) -> all.forEach(row -> rows.add(new Fact(name, row))));
  }

  /**
   * Follows a step, and explains everything that appears in it.
   *
   * @param given the arrivals or start rows, each with the source of its derivation
   */
  StepRows step(int position, Map<Fact, IntSupplier> given, List<Tick> ticks) {
    StepRows changed = StepRows.empty();
    int firstNew = derivations.all().size();
    for (int i = 0; i < ticks.size(); i++) {
      enter(position, i == 0 ? given : Map.of(), ticks.get(i));
      explainChanges(ticks.get(i), changed);
    }
    changed
        .derived()
        .removeIf(id ->
            id < firstNew
                || changed.added().contains(id)
                || derivations.get(id).origin() != Origin.RULE);
    return changed;
  }

  /** Advances to the next tick without explaining anything. */
  void enter(int position, Map<Fact, IntSupplier> given, Tick tick) {
    event = position;
    inputs = given;
    explainedInTick = new HashMap<>();
    for (Change change : tick.changes()) {
      if (change.role() == Role.RELATION && change.appears()) {
        rows.add(change.fact());
      } else if (change.role() == Role.RELATION) {
        rows.remove(change.fact());
        latest.remove(change.fact());
      }
    }
  }

  private void explainChanges(Tick tick, StepRows changed) {
    Map<Fact, Integer> stored = new HashMap<>();
    List<Change> nextTick = new ArrayList<>();
    for (Change change : tick.changes()) {
      Fact fact = change.fact();
      // A generated relation is explained only when a rule reads it.
      if (change.role() == Role.RELATION
          ? Desugared.isGenerated(fact.relation()) || Desugared.combinesUpdates(fact.relation())
          : fact.relation().endsWith(GeneratedNames.SEEN)) {
        continue;
      }
      if (change.role() == Role.SEND && fact.relation().startsWith(Handling.SENT)) {
        // On one node, a service sends a message by writing it.
        Row fields = fact.row().slice(1, fact.row().arity());
        sent.put(
            new Fact(Handling.shown(fact.relation()), fact.row()),
            derive(Rule.Kind.NEXT, new Fact(fact.relation(), fields)));
        continue;
      }
      if (change.role() == Role.NEXT) {
        nextTick.add(change);
      }
      if (change.appears()) {
        switch (change.role()) {
          case RELATION -> changed.derived().add(explain(fact));
          case NEXT -> stored.put(fact, derive(Rule.Kind.NEXT, fact));
          case SEND -> sent.put(fact, derive(Rule.Kind.SEND, fact));
          default -> await(fact);
        }
      }
    }
    // Only now, because the rows of the next tick are no reason for the rows of this tick.
    for (Change change : nextTick) {
      if (change.appears()) {
        Integer id = Objects.requireNonNull(stored.get(change.fact()));
        retained.put(change.fact(), id);
        toggle(id, changed.added(), changed.removed());
      } else {
        toggle(
            Objects.requireNonNull(retained.remove(change.fact())),
            changed.removed(),
            changed.added());
      }
    }
  }

  private static void toggle(Integer id, Set<Integer> target, Set<Integer> opposite) {
    if (!opposite.remove(id)) {
      target.add(id);
    }
  }

  /** Remembers the row for which a keyed timer starts to wait. */
  private void await(Fact standing) {
    for (Match match : search(Rule.Kind.AFTER, standing)) {
      int keySize = match.rule().rule().head().arguments().size();
      Fact timer = new Fact(standing.relation(), standing.row().slice(0, keySize));
      awaited.put(timer, match.facts().stream().map(this::explain).toList());
    }
  }

  /** Returns the derivation of a row that exists in the current tick. */
  int explain(Fact fact) {
    Integer known = known(fact);
    if (known != null) {
      return known;
    }
    Set<String> recursion = rules.recursiveWith(fact.relation());
    if (!recursion.isEmpty()) {
      return explainRecursive(fact, recursion);
    }
    return remember(
        fact,
        rules.derives(fact.relation())
            ? derive(Rule.Kind.NOW, fact)
            : latest.computeIfAbsent(fact, none -> leaf(Rule.Kind.NOW, fact, Origin.CONSTANT)));
  }

  private @Nullable Integer known(Fact fact) {
    IntSupplier input = inputs.get(fact);
    if (input != null && !explainedInTick.containsKey(fact)) {
      explainedInTick.put(fact, input.getAsInt());
    }
    for (Map<Fact, Integer> source : List.of(explainedInTick, retained, gated)) {
      Integer id = source.get(fact);
      if (id != null) {
        return id;
      }
    }
    return null;
  }

  private int remember(Fact fact, int id) {
    explainedInTick.put(fact, id);
    latest.put(fact, id);
    return id;
  }

  private int explainRecursive(Fact goal, Set<String> recursion) {
    Runnable visit = derivations.newSearch();
    Function<Fact, List<Match>> allMatches =
        fact -> {
          List<Match> matches = new ArrayList<>();
          rules.search(Rule.Kind.NOW, fact, rows, visit, match -> !matches.add(match));
          return matches;
        };
    try {
      RecursiveProof.find(
          goal,
          fact -> recursion.contains(fact.relation()) && known(fact) == null,
          allMatches,
          (fact, match) -> remember(fact, conclude(fact, match)));
    } catch (DerivationList.SearchLimitException exceeded) {
      return remember(goal, leaf(Rule.Kind.NOW, goal, Origin.UNKNOWN));
    }
    Integer found = known(goal);
    return found != null ? found : remember(goal, leaf(Rule.Kind.NOW, goal, Origin.UNKNOWN));
  }

  private int derive(Rule.Kind kind, Fact fact) {
    List<Match> found = search(kind, fact);
    return found.isEmpty() ? leaf(kind, fact, Origin.UNKNOWN) : conclude(fact, found.getFirst());
  }

  /** Returns the first match, or none if the search reaches its limit. */
  private List<Match> search(Rule.Kind kind, Fact fact) {
    List<Match> found = new ArrayList<>();
    try {
      rules.search(kind, fact, rows, derivations.newSearch(), found::add);
      return Collections.unmodifiableList(found);
    } catch (DerivationList.SearchLimitException exceeded) {
      return List.of();
    }
  }

  private int leaf(Rule.Kind kind, Fact fact, Origin origin) {
    return derivations.add(Desugared.head(kind, fact, text), event, origin, List.of());
  }

  private int conclude(Fact fact, Match match) {
    Rule rule = match.rule().rule();
    List<Fact> facts = match.facts();
    if (rule.kind() == Rule.Kind.NOW && Desugared.isView(fact.relation())) {
      return explain(facts.getFirst());
    }
    for (Fact premise : rule.kind() == Rule.Kind.NEXT ? facts : List.<Fact>of()) {
      if (premise.row().equals(fact.row())
          && Desugared.written(premise.relation()).equals(Desugared.written(fact.relation()))) {
        return explain(premise);
      }
    }
    Derivation derivation = describe(fact, match);
    Integer earlier = rule.kind() == Rule.Kind.NOW ? latest.get(fact) : null;
    return earlier != null && isSameReason(derivations.get(earlier), derivation)
        ? earlier
        : derivations.add(derivation);
  }

  private Derivation describe(Fact fact, Match match) {
    CheckedRule rule = match.rule();
    List<Fact> facts = match.facts().stream().flatMap(this::withoutCombining).distinct().toList();
    int listed = Math.min(facts.size(), derivations.premisesMax());
    List<Integer> premises = facts.stream().limit(listed).map(this::explain).distinct().toList();
    int omitted = facts.size() - listed;
    String head = derivations.cut(Desugared.head(rule.rule().kind(), fact, text));
    String source = facts.isEmpty() ? "" : facts.getFirst().relation();
    if (source.endsWith(GeneratedNames.HEAD)) {
      Derivation empty = derivations.get(premises.getFirst());
      return new Derivation(
          head,
          event,
          empty.origin(),
          empty.rule(),
          empty.premises(),
          empty.conditions(),
          empty.omittedPremises());
    }
    if (source.endsWith(GeneratedNames.ROW)) {
      return new Derivation(
          head, event, Origin.ROWS, Optional.empty(), premises, List.of(), omitted);
    }
    if (match.facts().stream().map(Fact::relation).anyMatch(Desugared::combinesUpdates)) {
      return new Derivation(
          head, event, Origin.UPDATES, Optional.empty(), premises, List.of(), omitted);
    }
    List<String> conditions =
        match.solutions().stream()
            .limit(derivations.premisesMax())
            .flatMap(one -> Desugared.conditions(rule.rule().body(), one.bindings(), text).stream())
            .distinct()
            .map(derivations::cut)
            .toList();
    return new Derivation(
        head, event, Origin.RULE, Optional.of(rules.source(rule)), premises, conditions, omitted);
  }

  private Stream<Fact> withoutCombining(Fact fact) {
    return Desugared.combinesUpdates(fact.relation())
        ? search(Rule.Kind.NOW, fact).stream()
            .flatMap(match -> match.facts().stream())
            .flatMap(this::withoutCombining)
        : Stream.of(fact);
  }

  /**
   * Explains why a row is absent from the current tick, if a negation is the reason.
   *
   * @param demand the derivation of the row that calls for the absent one
   */
  Optional<Integer> explainAbsence(Fact absent, int demand) {
    try {
      return rules
          .blocked(absent, rows, derivations.newSearch())
          .map(blocked ->
              new Derivation(
                  derivations.cut("no " + text.of(absent)),
                  event,
                  Origin.RULE,
                  Optional.of(rules.source(blocked.rule())),
                  List.of(explain(blocked.row()), demand),
                  List.of(),
                  0))
          .map(derivations::add);
    } catch (DerivationList.SearchLimitException _) {
      return Optional.empty();
    }
  }

  private static boolean isSameReason(Derivation one, Derivation other) {
    return one.rule().equals(other.rule())
        && one.premises().equals(other.premises())
        && one.conditions().equals(other.conditions())
        && one.omittedPremises() == other.omittedPremises();
  }

  /** Records the derivation of a row that another part hands over through a gate. */
  void receive(Fact fact, int id) {
    gated.put(fact, id);
  }

  /** Whether a row exists in the current tick. */
  boolean has(Fact fact) {
    return rows.contains(fact);
  }

  /** Returns the derivation of a row that the node retains after the current tick. */
  Optional<Integer> retained(Fact fact) {
    return Optional.ofNullable(retained.get(fact));
  }

  /** Returns the latest derivation of a message, whose row has the location first. */
  Optional<Integer> sent(Fact located) {
    return Optional.ofNullable(sent.get(located));
  }

  /** Returns the derivation of the row for which a timer has waited; none without a key. */
  List<Integer> awaitedBy(Fact timer) {
    return awaited.getOrDefault(timer, List.of());
  }
}
