package dev.dedalus.analysis;

import dev.dedalus.placement.Gate;
import dev.dedalus.placement.Key;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Printer;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Checks that all rules of a part agree on its partition keys, so that the facts that meet in a
 * rule are always in the same partition (docs/internals/rewrites.md#co-hash-partitioning). Two keys
 * agree if {@link RuleValues} proves them equal.
 *
 * <ul>
 *   <li>Each rule has a positive changing literal, whose key selects the partition that evaluates
 *       the rule. Without one, every partition would fire the rule.
 *   <li>All other changing literals have the same key, so the partition has every fact that can
 *       match them. This includes negated literals. A column that is {@code _} or unbound in a
 *       negated literal cannot be part of the key, because the negation would have to search every
 *       partition (S4).
 *   <li>The head has the same key, so a derived fact is already in its partition. Messages are
 *       exempt, because they are routed to their receivers. So are {@link KeylessEvents}.
 *   <li>The group of each aggregate determines the key, so one partition has the whole group.
 *   <li>A message that can be derived without an arrival ({@link ArrivalFree}) contains the key, in
 *       the same columns in all rules that can send it in this way. Equal messages then come from
 *       one partition. Otherwise, two partitions could each send a message that the unoptimized
 *       node sends once (S1).
 * </ul>
 */
public final class KeyAgreement {
  /** The head of a rule of which only the body must agree. */
  static final Rule.Head NO_HEAD =
      Rule.Head.of(BodyItem.Literal.of(GeneratedNames.MARK, List.of(), Span.NONE));

  private final Placement placement;
  private final Part part;
  private final FunctionalDependencies dependencies;
  private final EdbRelations edb;
  private final ArrivalFree arrivalFree;
  private final Map<String, Key> keys;
  private final Set<String> broadcast;
  private final Set<String> keyless;

  private KeyAgreement(
      Placement placement, Part part, Map<String, Key> keys, FunctionalDependencies dependencies) {
    this.placement = placement;
    this.part = part;
    this.dependencies = dependencies;
    this.edb = EdbRelations.ofPartitions(placement, part);
    this.arrivalFree = ArrivalFree.of(placement, part);
    this.keys = keys;
    this.broadcast = ForgetBounds.of(placement, part, keys.keySet());
    Key none = new Key(List.of());
    this.keyless =
        keys.containsValue(none)
            ? KeylessEvents.of(placement, part, edb, name -> none.equals(keys.get(name)))
            : Set.of();
  }

  /**
   * Returns the first literal or head of a part that violates these conditions.
   *
   * @param keys the key of every changing relation that the part reads or derives locally. {@link
   *     ForgetBounds} may lack a key, and then go to every partition.
   * @param dependencies the functional dependencies that may be assumed
   */
  public static Optional<Violation> check(
      Placement placement, Part part, Map<String, Key> keys, FunctionalDependencies dependencies) {
    KeyAgreement agreement = new KeyAgreement(placement, part, keys, dependencies);
    return agreement.edb.idbRules().stream()
        .filter(rule -> !agreement.isToldEveryPartition(rule))
        .map(agreement::check)
        .flatMap(Optional::stream)
        .findFirst()
        .or(() -> agreement.sentTwice());
  }

  /** Whether a rule's result must belong to the partition that evaluates the rule. */
  static boolean hasKeyedHead(CheckedRule rule) {
    return rule.rule().kind() != Rule.Kind.SEND && !rule.rule().head().equals(NO_HEAD);
  }

  private boolean isToldEveryPartition(CheckedRule rule) {
    return rule.literals().stream().anyMatch(read -> broadcast.contains(read.relation()));
  }

  /** The index of the first positive literal, or the size of the list if there is none. */
  private static int anchor(List<BodyItem.Literal> literals) {
    int anchor = 0;
    while (anchor < literals.size() && literals.get(anchor).negated()) {
      anchor++;
    }
    return anchor;
  }

  private Optional<Violation> check(CheckedRule rule) {
    RuleValues values = values(rule);
    List<BodyItem.Literal> literals = edb.changing(rule);
    int anchor = anchor(literals);
    if (anchor == literals.size()) {
      return Optional.of(
          Violation.ofHead(
              "key",
              rule,
              "no positive literal of "
                  + rule.id()
                  + " determines the partition that evaluates the rule"));
    }
    BodyItem.Literal fixing = literals.get(anchor);
    List<Integer> key = key(values, fixing);
    for (int i = 0; i < literals.size(); i++) {
      if (i != anchor && !values.areEqual(key, key(values, literals.get(i)))) {
        return Optional.of(disagreement(rule, fixing, literals.get(i)));
      }
    }
    return keyless.contains(rule.rule().head().relation())
        ? Optional.empty()
        : head(values, fixing, key);
  }

  private Optional<Violation> head(RuleValues values, BodyItem.Literal anchor, List<Integer> key) {
    CheckedRule rule = values.rule();
    Rule.Head head = rule.rule().head();
    if (hasKeyedHead(rule) && !values.areEqual(key, key(values, head.relation(), values.head()))) {
      String message =
          "the head of " + rule.id() + " has a different key than `" + anchor.relation() + "`";
      return Optional.of(Violation.ofHead("key", rule, message));
    }
    if (!groups(rule.rule()).stream().allMatch(group -> follows(values, key, group))) {
      String message =
          "the group of " + rule.id() + " does not contain the key of `" + anchor.relation() + "`";
      return Optional.of(Violation.ofHead("group", rule, message));
    }
    if (mustContainKey(rule) && !areAmong(values, key, values.values(TermTree.of(head)))) {
      String message =
          rule.id() + " can send without an arrival, so two partitions may send the same message";
      return Optional.of(Violation.ofHead("S1", rule, message));
    }
    return Optional.empty();
  }

  /**
   * Only the first reply to a request counts, but only keyed gates rely on that. A link up unites
   * equal rows. With such links, one partition can take its arrivals while the others get batches.
   */
  private boolean mustContainKey(CheckedRule rule) {
    String message = rule.rule().head().relation();
    Optional<Gate> gate = placement.keyedGateTo(part.name());
    Stream<CheckedRule> senders =
        gate.filter(Gate::hasLinksUp).isPresent()
            ? part.rules().stream().filter(other -> other.rule().head().relation().equals(message))
            : Stream.of(rule);
    return rule.rule().kind() == Rule.Kind.SEND
        && senders.anyMatch(arrivalFree::isDerivable)
        && (gate.isEmpty()
            || (!gate.get().carries(message)
                && placement.program().requests().stream()
                    .noneMatch(request -> request.replies().contains(message))));
  }

  /**
   * Finds two rules that may send the same message from different partitions without an arrival.
   */
  private Optional<Violation> sentTwice() {
    List<CheckedRule> starting = edb.idbRules().stream().filter(this::mustContainKey).toList();
    for (int i = 0; i < starting.size(); i++) {
      CheckedRule one = starting.get(i);
      for (CheckedRule other : starting.subList(0, i)) {
        if (one.rule().head().relation().equals(other.rule().head().relation())
            && !keepSameColumns(one, other)) {
          String message =
              one.id()
                  + " and "
                  + other.id()
                  + " can send the same message from two partitions without an arrival";
          return Optional.of(Violation.ofHead("S1", one, message));
        }
      }
    }
    return Optional.empty();
  }

  /** Whether each term of the key is in a column that is the same in the heads of both rules. */
  private boolean keepSameColumns(CheckedRule one, CheckedRule other) {
    List<Set<Integer>> left = keptColumns(one);
    List<Set<Integer>> right = keptColumns(other);
    if (left.size() != right.size()) {
      return false;
    }
    for (int i = 0; i < left.size(); i++) {
      if (Collections.disjoint(left.get(i), right.get(i))) {
        return false;
      }
    }
    return true;
  }

  /** For each term of a rule's key, the head columns that equal it. The destination is column 0. */
  private List<Set<Integer>> keptColumns(CheckedRule rule) {
    RuleValues values = values(rule);
    List<BodyItem.Literal> literals = edb.changing(rule);
    BodyItem.Literal fixing = literals.get(anchor(literals));
    List<Integer> columns = values.values(TermTree.of(rule.rule().head()));
    List<Set<Integer>> kept = new ArrayList<>();
    for (int term : key(values, fixing)) {
      Set<Integer> places = new TreeSet<>();
      for (int i = 0; i < columns.size(); i++) {
        if (values.areEqual(term, columns.get(i))) {
          places.add(i);
        }
      }
      kept.add(places);
    }
    return kept;
  }

  /**
   * The group of each aggregate in a head: the destination and the columns without aggregates or,
   * for {@code index(; g)}, the terms {@code g}.
   */
  static List<List<Term>> groups(Rule rule) {
    List<Term> others = new ArrayList<>(rule.head().location().stream().toList());
    List<Term.Aggregate> aggregates = new ArrayList<>();
    for (Term column : rule.head().arguments()) {
      if (column instanceof Term.Aggregate aggregate) {
        aggregates.add(aggregate);
      } else {
        others.add(column);
      }
    }
    return aggregates.stream()
        .map(aggregate -> aggregate.kind() == Term.AggregateKind.INDEX ? aggregate.keys() : others)
        .toList();
  }

  private RuleValues values(CheckedRule rule) {
    return dependencies.values(placement, part.component(), rule);
  }

  /** Whether each term of a key is the value of some column. */
  private static boolean areAmong(RuleValues values, List<Integer> key, List<Integer> columns) {
    return key.stream()
        .allMatch(term -> columns.stream().anyMatch(column -> values.areEqual(term, column)));
  }

  /** Whether each term of a key can be computed from the columns of a group. */
  private static boolean follows(RuleValues values, List<Integer> key, List<Term> group) {
    List<Integer> columns = values.values(group);
    return key.stream().allMatch(term -> values.express(term, columns).isPresent());
  }

  private List<Integer> key(RuleValues values, BodyItem.Literal literal) {
    return key(values, literal.relation(), values.columns(literal));
  }

  private List<Integer> key(RuleValues values, String relation, List<Integer> columns) {
    Key key = Objects.requireNonNull(keys.get(relation), () -> "no key for relation " + relation);
    return key.terms().stream().map(term -> values.value(term, columns)).toList();
  }

  private static Violation disagreement(
      CheckedRule rule, BodyItem.Literal anchor, BodyItem.Literal literal) {
    String message =
        rule.id()
            + " joins "
            + Printer.print(anchor)
            + " with "
            + Printer.print(literal)
            + ", whose key differs";
    return Violation.of(literal.negated() ? "S4" : "key", rule, literal, message);
  }
}
