package dev.dedalus.evaluate;

import dev.dedalus.library.RaftSchema;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.contract.RouterProtocol;
import dev.dedalus.semantics.contract.ServiceContract;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Handling;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.Type;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The relations of a part that an engine may abandon in a tick, because they are empty once {@code
 * self::abandoned} has a row.
 *
 * <pre>
 * self::budget(100, false) :- ask(_, _, _), !self::abandoned(_, _, _).
 * pair(a, b) :- self::budget(_, _), item(a), item(b).      contained
 * pairs(count(*)) :- pair(a, b).                           contained
 * total@c(id, n) :~ ask(c, id, _), pairs(n).               runs afterwards
 * </pre>
 *
 * A relation is contained if it retains no rows, and each of its rules needs a row of a contained
 * relation. It must also not depend on a relation that runs afterwards.
 *
 * @param relations the contained relations, including {@code self::budget}; empty if there are none
 * @param requests the name of a request, by the relation through which it reaches the contained
 *     rules
 * @param readsFull whether the rules read {@code self::full}
 * @param sends the contained relations with the messages of a service's transaction
 * @param guardsSends whether deliveries and firings need a {@link SendGuard}. From library revision
 *     6 on, the rules limit their messages instead.
 */
public record Containment(
    Set<String> relations,
    NavigableMap<String, String> requests,
    boolean readsFull,
    List<String> sends,
    boolean guardsSends) {

  /** For rules that get no signals from the engine. */
  static final Containment NONE =
      new Containment(Set.of(), Collections.emptyNavigableMap(), false, List.of(), false);

  static Containment of(Placement placement, Part part) {
    Set<String> relations = hasBudget(placement, part) ? contained(part.rules()) : Set.of();
    NavigableMap<String, String> requests = new TreeMap<>();
    for (CheckedRule rule : part.rules()) {
      if (rule.reads(Relation.BUDGET) && relations.contains(head(rule))) {
        rule.literals().stream()
            .map(BodyItem.Literal::relation)
            .filter(read -> read.startsWith(RouterProtocol.TRIGGER))
            .forEach(read ->
                requests.put(
                    head(rule), Handling.shown(read.substring(RouterProtocol.TRIGGER.length()))));
        placement.program().requests().stream()
            .map(request -> request.relation())
            .filter(name -> head(rule).endsWith("::" + name) || rule.reads(name))
            .forEach(name -> requests.put(rule.reads(name) ? name : head(rule), name));
      }
    }
    List<String> sends = sends(part, relations);
    ServiceContract contract = ServiceContract.of(placement.program());
    return new Containment(
        relations,
        requests,
        placement.readsSignal(part, Relation.FULL),
        sends,
        contract.needsCourier() && !contract.hasFlowControl() && !sends.isEmpty());
  }

  private static List<String> sends(Part part, Set<String> contained) {
    return part.rules().stream()
        .filter(rule -> head(rule).equals(RaftSchema.POSTS.qualified()))
        .flatMap(rule -> reads(rule, contained).stream())
        .map(BodyItem.Literal::relation)
        .distinct()
        .toList();
  }

  /** Names the requests of a tick, in which the given relations have rows. */
  public String requestsOf(Predicate<String> hasRows) {
    return String.join(
        ", ", requests.keySet().stream().filter(hasRows).map(requests::get).distinct().toList());
  }

  private static boolean hasBudget(Placement placement, Part part) {
    return placement.readsSignal(part, Relation.ABANDONED)
        && placement
            .relation(part.component(), Relation.BUDGET)
            .map(budget -> budget.columns().stream().map(Relation.Column::type).toList())
            .equals(Optional.of(List.<Type>of(Type.Basic.INT, Type.Basic.BOOL)));
  }

  private static Set<String> contained(List<CheckedRule> rules) {
    Set<String> dependent = dependents(rules);
    Set<String> contained = new HashSet<>(dependent);
    contained.remove(Relation.ABANDONED);
    for (int size = -1; size != contained.size(); ) {
      size = contained.size();
      for (CheckedRule rule : rules) {
        if (contained.contains(head(rule)) && !qualifies(rule, contained, dependent)) {
          contained.remove(head(rule));
        }
      }
    }
    return contained.contains(Relation.BUDGET) ? Set.copyOf(contained) : Set.of();
  }

  /** Returns the relations that depend on {@code self::abandoned} within a tick. */
  private static Set<String> dependents(List<CheckedRule> rules) {
    Set<String> found = new HashSet<>(Set.of(Relation.ABANDONED));
    for (int size = -1; size != found.size(); ) {
      size = found.size();
      for (CheckedRule rule : rules) {
        if (rule.rule().kind() == Rule.Kind.NOW && !reads(rule, found).isEmpty()) {
          found.add(head(rule));
        }
      }
    }
    return found;
  }

  private static boolean qualifies(CheckedRule rule, Set<String> contained, Set<String> dependent) {
    if (rule.rule().kind() != Rule.Kind.NOW || rule.implied()) {
      return false;
    }
    List<BodyItem.Literal> reads = reads(rule, dependent);
    return head(rule).equals(Relation.BUDGET)
        ? reads.size() == 1 && isGuard(reads.getFirst())
        : reads.stream().allMatch(read -> contained.contains(read.relation()))
            && reads.stream().anyMatch(read -> !read.negated());
  }

  private static boolean isGuard(BodyItem.Literal literal) {
    return literal.negated()
        && literal.relation().equals(Relation.ABANDONED)
        && literal.arguments().stream().allMatch(Term.Wildcard.class::isInstance);
  }

  private static List<BodyItem.Literal> reads(CheckedRule rule, Set<String> relations) {
    return rule.literals().stream().filter(read -> relations.contains(read.relation())).toList();
  }

  private static String head(CheckedRule rule) {
    return rule.rule().head().relation();
  }
}
