package dev.dedalus.analysis;

import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.stream.Stream;

/**
 * Checks that rules are monotone over persistent state: once they derive or send a fact, the fact
 * holds from then on (docs/internals/rewrites.md#monotone-decoupling).
 *
 * <ul>
 *   <li>No rule negates a changing relation, forgets rows or uses a timer.
 *   <li>Aggregates and registers only grow, and rules only compare them with {@link Thresholds}.
 *   <li>Apart from {@link GrowingRegisters}, every {@code :+} rule retains all rows of its
 *       relation.
 *   <li>A fact that holds for only one tick, such as an arrival, is only inserted into a grow-only
 *       table or register.
 * </ul>
 *
 * <p>The derived facts are then a function of the set of all facts that have arrived or been
 * forwarded, regardless of their order and grouping. A message stays derivable once it has been
 * sent, so any later copy is a repeat. Rules that read {@code new} are the exception, and {@link
 * FirstRows} has further conditions for them.
 */
public final class Monotonicity {
  private static final String MONOTONE = "monotone";
  private static final String PERSISTENCE = "persistence";

  private final Placement placement;
  private final Part part;
  private final EdbRelations edb;
  private final Set<String> forwarded;
  private final GrowingRegisters registers;
  private final Thresholds thresholds;
  private final FirstRows firstRows;

  private Monotonicity(
      Placement placement, Part part, List<CheckedRule> rules, Set<String> forwarded) {
    this.placement = placement;
    this.part = part;
    this.edb = EdbRelations.of(placement, part);
    this.forwarded = forwarded;
    this.registers = new GrowingRegisters(placement, part, rules, forwarded);
    this.thresholds = new Thresholds(rules, registers);
    this.firstRows = new FirstRows(rules, edb, this::isCarried, registers.names());
  }

  /** The result of the check. */
  public sealed interface Result {
    /**
     * The rules are monotone.
     *
     * @param thresholds the aggregate relations and registers, which rules only compare with
     *     thresholds
     * @param firstRows the generated relations that hold {@code new} rows
     * @param telling the rules that depend on new rows, each with one changing literal
     */
    record Monotone(List<String> thresholds, SortedSet<String> firstRows, List<CheckedRule> telling)
        implements Result {
      public Monotone {
        thresholds = List.copyOf(thresholds);
        firstRows = Collections.unmodifiableSortedSet(firstRows);
        telling = List.copyOf(telling);
      }
    }

    /** The rules are not monotone. */
    record Other(Violation violation) implements Result {}
  }

  /**
   * Checks one half of a part.
   *
   * @param part the whole part, whose rules determine which relations are retained
   * @param rules the rules of the half
   * @param forwarded the relations that this half reads and the other half derives
   */
  public static Result check(
      Placement placement, Part part, List<CheckedRule> rules, Set<String> forwarded) {
    Monotonicity analysis = new Monotonicity(placement, part, rules, forwarded);
    return Stream.concat(
            rules.stream().flatMap(rule -> analysis.kind(rule).stream()),
            rules.stream().flatMap(rule -> analysis.check(rule).stream()))
        .findFirst()
        .<Result>map(Result.Other::new)
        .orElseGet(() ->
            new Result.Monotone(
                analysis.thresholds.relations(),
                analysis.firstRows.found(),
                analysis.firstRows.telling()));
  }

  private Optional<Violation> check(CheckedRule rule) {
    if (registers.hold(rule)) {
      return Optional.empty();
    }
    if (firstRows.define(rule)) {
      return firstRows.check(rule);
    }
    // A relation that holds new rows may also hold forwarded rows or an aggregate.
    Optional<Violation> ofNewRows =
        firstRows.tells(rule) ? firstRows.check(rule) : Optional.empty();
    return ofNewRows
        .or(() -> Thresholds.shrinks(rule))
        .or(() ->
            edb.changing(rule).stream().flatMap(read -> check(rule, read).stream()).findFirst())
        .or(() -> thresholds.misread(rule));
  }

  private Optional<Violation> kind(CheckedRule rule) {
    String id = rule.id();
    return switch (rule.rule().kind()) {
      case NOW, SEND -> Optional.empty();
      case NEXT ->
          Persistence.carriesEachRow(rule) || registers.hold(rule) || firstRows.define(rule)
              ? Optional.empty()
              : Optional.of(fades(rule));
      case FORGET ->
          Optional.of(
              Violation.ofHead(
                  MONOTONE,
                  rule,
                  id
                      + " deletes rows, possibly before the rows that they join with arrive:"
                      + " only other decouplings can move rules that forget"));
      case AFTER ->
          Optional.of(
              Violation.ofHead("S10", rule, id + " is a timer that waits while a row is present"));
    };
  }

  private Violation fades(CheckedRule rule) {
    String relation = rule.shown().head().relation();
    if (rule.copiesItself()) {
      return Violation.ofHead(
          MONOTONE,
          rule,
          "`"
              + relation
              + "` replaces rows: a register is monotone only if it"
              + " uses `keep max` and is neither forwarded nor forgotten");
    }
    boolean guarded = rule.reads(relation);
    return guarded
        ? Violation.ofHead(
            MONOTONE,
            rule,
            rule.id()
                + " deletes rows of `"
                + relation
                + "`: to handle each row once, use a table without `until` and read it with `new`")
        : Violation.ofHead(
            PERSISTENCE, rule, rule.id() + " derives rows that last only for the next tick");
  }

  private Optional<Violation> check(CheckedRule rule, BodyItem.Literal read) {
    String id = rule.id();
    if (read.negated()) {
      return Optional.of(
          Violation.of(MONOTONE, rule, read, id + " negates a non-constant relation"));
    }
    if (edb.isUnkeyedTimer(read.relation()) || part.hasKeyedTimer(read.relation())) {
      return Optional.of(Violation.of("S10", rule, read, id + " reads a timer"));
    }
    if (edb.isArrival(read.relation()) && !isCollecting(rule)) {
      String message =
          id + " uses the arrival `" + read.relation() + "` for more than storing it in a table";
      return Optional.of(Violation.of(PERSISTENCE, rule, read, message));
    }
    if (forwarded.contains(read.relation()) && !lasts(read.relation())) {
      String message =
          id + " reads `" + GeneratedNames.shown(read.relation()) + "`, which does not persist";
      return Optional.of(Violation.of(PERSISTENCE, rule, read, message));
    }
    return Optional.empty();
  }

  /**
   * Whether both halves may retain a forwarded relation. They may if it is a grow-only table
   * already. They also may if every reader only inserts its rows into a grow-only table or
   * register, because inserting a row again changes nothing.
   */
  private boolean lasts(String relation) {
    boolean onlyCopied =
        part.rules().stream().filter(rule -> rule.reads(relation)).allMatch(this::isCollecting);
    return isCarried(relation) || (GeneratedNames.isWritten(relation) && onlyCopied);
  }

  /**
   * Whether a rule only inserts the rows of one changing literal into a grow-only table or
   * register.
   */
  private boolean isCollecting(CheckedRule rule) {
    return rule.rule().kind() == Rule.Kind.NOW
        && edb.changing(rule).size() == 1
        && rule.rule().head().arguments().stream().noneMatch(Term.Aggregate.class::isInstance)
        && (isCarried(rule.rule().head().relation())
            || registers.names().contains(rule.rule().head().relation()));
  }

  private boolean isCarried(String relation) {
    return Persistence.isCarried(placement, part, relation);
  }
}
