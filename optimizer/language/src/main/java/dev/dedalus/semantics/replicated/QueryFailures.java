package dev.dedalus.semantics.replicated;

import dev.dedalus.semantics.BodyFlow;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.StrictMatcher;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The rules that detect a failed operation in a query, as {@link FailureRules} do in a service. */
public final class QueryFailures {
  /** Has a row for each failed operation. Its only column is the cause, as a clause. */
  public static final String RELATION = FailureRules.FAILURE;

  private QueryFailures() {}

  /**
   * Returns the rules for a program with one component; empty if its operations can fail in too
   * many combinations.
   */
  public static Optional<List<Rule>> of(CheckedProgram program) {
    BodyFlow flow = BodyFlow.of(program);
    List<Rule> guarded =
        program.components().getFirst().rules().stream()
            .filter(rule -> !rule.implied())
            .map(CheckedRule::shown)
            .toList();
    List<Rule> added = new ArrayList<>();
    for (Rule rule : guarded) {
      List<FailureCases.Case> cases =
          new FailureCases(rule, flow, Set.of(), QueryFailures::cause, _ -> List.of()).cases();
      if (cases.size() > FailureCases.CASES_MAX) {
        return Optional.empty();
      }
      cases.forEach(one -> added.add(failure(rule, one.detail(), one.body())));
      for (Term column : rule.head().arguments()) {
        if (column instanceof Term.Aggregate sum && sum.kind() == Term.AggregateKind.SUM) {
          SumOverflow overflow =
              new SumOverflow(sum, rule, guarded.size() == 1, String.valueOf(added.size()));
          added.addAll(overflow.rules());
          added.add(failure(rule, cause(sum), overflow.condition()));
        }
      }
    }
    return Optional.of(added);
  }

  private static Rule failure(Rule guarded, Term cause, List<BodyItem> body) {
    return Rule.deriving(BodyItem.Literal.of(RELATION, List.of(cause), guarded.span()), body);
  }

  private static Term cause(Term operation) {
    return Trees.text(new StrictMatcher.Fault(operation).cause());
  }
}
