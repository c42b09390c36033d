package dev.dedalus.analysis;

import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks condition S1 for functional rules that move
 * (docs/internals/rewrites.md#s1-duplicate-messages).
 *
 * <p>A step sends equal messages only once. Two facts that met in one step can reach the new part
 * in different steps, so one message can become two. For each message that a moved rule derives
 * from a forwarded relation, one of two cases must therefore hold:
 *
 * <ul>
 *   <li>(i) The message has one origin, so it cannot be duplicated. No other rule of the logical
 *       node can derive the same head fact: there is no other rule for the relation, or constants
 *       distinguish the heads. In addition, the head determines the whole fact that the rule reads
 *       ({@link Determination}). Both conditions must hold for every moved rule between the
 *       forwarded relation and the message.
 *   <li>(ii) A duplicate has no effect, because every receiver only copies the message into a
 *       relation that never loses a row, even in a crash ({@link Persistence#persists}).
 * </ul>
 *
 * <p>Conversely, equal facts from two steps can arrive in one step, so two messages can become one.
 * A node could have received the two messages in one step anyway, and only the first reply to a
 * request counts. A client can count all other replies, so moved rules must not derive them from
 * forwarded relations.
 *
 * <p>The caller must have checked that each rule reads exactly one changing literal.
 */
public final class DuplicateTolerance {
  private final Placement placement;
  private final String component;
  private final EdbRelations edb;
  private final List<CheckedRule> moved;
  private final Set<String> forwarded;
  private final boolean recurring;
  private final Set<String> dependent;
  private final Set<String> oneOrigin = new TreeSet<>();
  private final Set<String> onlyCopied = new TreeSet<>();

  private DuplicateTolerance(
      Placement placement,
      Part part,
      List<CheckedRule> moved,
      Set<String> forwarded,
      boolean recurring) {
    this.placement = placement;
    this.component = part.component();
    this.edb = EdbRelations.of(placement, part);
    this.moved = moved;
    this.forwarded = forwarded;
    this.recurring = recurring;
    this.dependent = dependent();
  }

  /** The result of the check. */
  public sealed interface Result {
    /**
     * S1 holds for every message.
     *
     * @param oneOrigin the ids of the moved rules for which case (i) holds
     * @param onlyCopied the channels for which case (ii) holds
     */
    record Tolerated(List<String> oneOrigin, List<String> onlyCopied) implements Result {
      public Tolerated {
        oneOrigin = List.copyOf(oneOrigin);
        onlyCopied = List.copyOf(onlyCopied);
      }
    }

    /** A message may be duplicated, or two messages may be merged. */
    record Duplicated(Violation violation) implements Result {}
  }

  /**
   * Checks every message that moved rules derive from forwarded relations.
   *
   * @param part the part that the rules leave
   * @param moved the rules that move, which must be functional
   * @param forwarded the relations that the moved rules read and the remaining rules derive
   */
  public static Result check(
      Placement placement, Part part, List<CheckedRule> moved, Set<String> forwarded) {
    return new DuplicateTolerance(placement, part, moved, forwarded, true).check();
  }

  /**
   * Checks every message that is sent when a row is {@code new}. A row is new only once in an
   * incarnation of its node, so equal facts from two steps cannot be merged.
   *
   * @param telling the rules that depend on new rows, each with one changing literal
   * @param firstRows the generated relations that hold the new rows
   */
  public static Result checkFirstRows(
      Placement placement, Part part, List<CheckedRule> telling, Set<String> firstRows) {
    return new DuplicateTolerance(placement, part, telling, firstRows, false).check();
  }

  private Result check() {
    for (CheckedRule rule : moved) {
      if (rule.rule().kind() == Rule.Kind.SEND && isDependent(rule)) {
        Optional<Violation> violation = check(rule);
        if (violation.isPresent()) {
          return new Result.Duplicated(violation.get());
        }
      }
    }
    return new Result.Tolerated(
        moved.stream().map(CheckedRule::id).filter(oneOrigin::contains).toList(),
        List.copyOf(onlyCopied));
  }

  /** The forwarded relations, and all relations that moved rules derive from them. */
  private Set<String> dependent() {
    Set<String> found = new TreeSet<>(forwarded);
    boolean grown = true;
    while (grown) {
      grown = false;
      for (CheckedRule rule : moved) {
        if (edb.changing(rule).stream().anyMatch(read -> found.contains(read.relation()))) {
          grown |= found.add(rule.rule().head().relation());
        }
      }
    }
    return found;
  }

  private boolean isDependent(CheckedRule rule) {
    return edb.changing(rule).stream().anyMatch(read -> dependent.contains(read.relation()));
  }

  private Optional<Violation> check(CheckedRule rule) {
    if (recurring && isCounted(rule.rule().head().relation())) {
      String message =
          "equal facts from two steps may arrive in the same step, so clients would see one `"
              + rule.rule().head().relation()
              + "` instead of two";
      return Optional.of(Violation.ofHead("S1", rule, message));
    }
    if (isOnlyCopied(rule.rule().head().relation())) {
      onlyCopied.add(rule.rule().head().relation());
      return Optional.empty();
    }
    return oneOrigin(rule);
  }

  /** Whether clients can count the copies of a message: it is a reply that answers no request. */
  private boolean isCounted(String message) {
    return placement
            .relation(component, message)
            .filter(known -> known.kind() == Relation.Kind.REPLY)
            .isPresent()
        && placement.program().requests().stream()
            .noneMatch(request -> request.replies().contains(message));
  }

  /** Checks case (i) for a rule, and for the moved rules that derive its input. */
  private Optional<Violation> oneOrigin(CheckedRule rule) {
    String head = rule.rule().head().relation();
    if (!oneOrigin.add(rule.id())) {
      return Optional.empty();
    }
    for (CheckedRule other : rulesFor(head)) {
      if (!other.id().equals(rule.id()) && !areApart(rule.rule().head(), other.rule().head())) {
        String message =
            rule.id() + " and " + other.id() + " may derive the same `" + head + "` in one step";
        return Optional.of(Violation.ofHead("S1", rule, message));
      }
    }
    BodyItem.Literal read = edb.changing(rule).getFirst();
    if (dependent.contains(read.relation())
        && !Determination.ofHead(rule, placement.program().functions()).determines(read)) {
      String message =
          "several facts of `"
              + read.relation()
              + "` may derive the same `"
              + head
              + "`: the head does not determine every value that "
              + rule.id()
              + " reads";
      return Optional.of(Violation.of("S1", rule, read, message));
    }
    return moved.stream()
        .filter(origin -> origin.rule().head().relation().equals(read.relation()))
        .filter(this::isDependent)
        .map(this::oneOrigin)
        .flatMap(Optional::stream)
        .findFirst();
  }

  /** The rules with the given head in all parts of the logical node. */
  private List<CheckedRule> rulesFor(String head) {
    return placement.partsOf(component).stream()
        .flatMap(part -> part.rules().stream())
        .filter(rule -> rule.rule().head().relation().equals(head))
        .toList();
  }

  private static boolean areApart(Rule.Head one, Rule.Head other) {
    List<Term> left = TermTree.of(one);
    List<Term> right = TermTree.of(other);
    for (int i = 0; i < Math.min(left.size(), right.size()); i++) {
      if (left.get(i) instanceof Term.Constant a
          && right.get(i) instanceof Term.Constant b
          && !a.value().equals(b.value())) {
        return true;
      }
    }
    return false;
  }

  private boolean isOnlyCopied(String message) {
    if (placement
        .relation(component, message)
        .filter(known -> known.kind() == Relation.Kind.CHANNEL)
        .isEmpty()) {
      return false;
    }
    List<Part> readers = placement.parts().stream().filter(part -> part.reads(message)).toList();
    // A duplicate causes a step, which a rule that reads the clock can notice.
    return !readers.isEmpty()
        && readers.stream().noneMatch(placement::observesSteps)
        && readers.stream()
            .allMatch(part ->
                part.rules().stream()
                    .filter(rule -> rule.reads(message))
                    .allMatch(rule -> isCopy(part, rule)));
  }

  private boolean isCopy(Part part, CheckedRule rule) {
    Rule.Head head = rule.rule().head();
    return rule.rule().kind() == Rule.Kind.NOW
        && rule.rule().body().size() == 1
        && rule.literals().stream().noneMatch(BodyItem.Literal::negated)
        && head.arguments().stream().noneMatch(term -> term instanceof Term.Aggregate)
        && Persistence.persists(placement, part, head.relation());
  }
}
