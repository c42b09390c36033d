package dev.dedalus.cost;

import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.Rule;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The work that the rules of a part cause for each derived fact. */
public final class RuleWork {
  private static final RowKindVector STANDING = new RowKindVector(0, 1, 0, 0);
  private static final RowKindVector STORED = new RowKindVector(0, 0, 1, 0);
  private static final RowKindVector TIMED = new RowKindVector(0, 0, 0, 1);

  private final Placement placement;

  /**
   * The relations whose rows last for one tick: arrivals, new rows, and what is derived from those.
   */
  private final Set<String> passing = new HashSet<>();

  /** Classifies the relations of a part. */
  public RuleWork(Placement placement, Part part) {
    this.placement = placement;
    for (CheckedRule rule : part.rules()) {
      rule.positiveRelations().stream()
          .filter(name ->
              placement.relation(part.component(), name).filter(Relation::isArrival).isPresent())
          .forEach(passing::add);
    }
    List<CheckedRule> local = part.rules().stream().filter(RuleWork::isLocal).toList();
    local.forEach(rule -> passing.add(head(rule)));
    local.stream().filter(RuleWork::carries).forEach(rule -> passing.remove(head(rule)));
    List<CheckedRule> undecided = new ArrayList<>(local);
    undecided.removeIf(rule -> isNew(head(rule)));
    do {
      undecided.stream()
          .filter(rule -> !readsPassing(rule))
          .forEach(rule -> passing.remove(head(rule)));
    } while (undecided.removeIf(rule -> !passing.contains(head(rule))));
  }

  /** Returns the work for the row, unless it is a message, and for the rule's function calls. */
  public RowKindVector of(CheckedRule rule) {
    return row(rule).plus(RowKindVector.passing(FunctionWork.of(placement.program(), rule.rule())));
  }

  private RowKindVector row(CheckedRule rule) {
    return switch (rule.rule().kind()) {
      case SEND, FORGET -> RowKindVector.NONE;
      case AFTER -> TIMED;
      case NOW, NEXT -> {
        if (carries(rule)) {
          // Rows that a program carries by a rule of its own cost no more than their joins.
          yield rule.implied() ? STORED : RowKindVector.NONE;
        }
        if (isBookkeeping(head(rule))) {
          yield RowKindVector.NONE;
        }
        yield readsPassing(rule) ? RowKindVector.passing(1) : STANDING;
      }
    };
  }

  private boolean readsPassing(CheckedRule rule) {
    return !Collections.disjoint(passing, rule.positiveRelations());
  }

  private static boolean isLocal(CheckedRule rule) {
    return rule.rule().kind() == Rule.Kind.NOW || rule.rule().kind() == Rule.Kind.NEXT;
  }

  /**
   * Whether a rule carries a relation's rows to the next tick. It derives each row once, when that
   * is inserted.
   */
  private static boolean carries(CheckedRule rule) {
    Set<String> read = rule.positiveRelations();
    return rule.rule().kind() == Rule.Kind.NEXT
        && (read.contains(head(rule))
            || (rule.implied() && read.contains(GeneratedNames.top(head(rule)))));
  }

  /**
   * Whether a relation only defines registers or {@code new} in plain rules. Real nodes have no
   * rows of it.
   */
  private static boolean isBookkeeping(String relation) {
    String of = GeneratedNames.shown(relation);
    return isNew(relation)
        || List.of(GeneratedNames.best(of), GeneratedNames.top(of), of + GeneratedNames.SEEN)
            .contains(relation);
  }

  private static boolean isNew(String relation) {
    return relation.equals(GeneratedNames.firstRows(GeneratedNames.shown(relation)));
  }

  private static String head(CheckedRule rule) {
    return rule.rule().head().relation();
  }
}
