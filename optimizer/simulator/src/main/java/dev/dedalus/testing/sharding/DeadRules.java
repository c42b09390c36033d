package dev.dedalus.testing.sharding;

import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.IntRange;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.Request;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.Value;
import java.util.List;
import java.util.Optional;

/** Recognizes rules that need a request's field to be outside its range, which routers prevent. */
final class DeadRules {
  private DeadRules() {}

  static boolean isDead(CheckedProgram program, Rule rule) {
    for (Request request : program.requests()) {
      List<Relation.Column> fields = program.global(request.relation()).columns();
      for (BodyItem.Literal literal : rule.literals()) {
        boolean reads = !literal.negated() && literal.relation().equals(request.relation());
        for (int index = 0; reads && index < fields.size(); index++) {
          Optional<IntRange> range = request.range(fields.get(index).name());
          if (range.isPresent()
              && literal.arguments().get(index) instanceof Term.Variable(String name, _)
              && rule.body().stream().anyMatch(item -> excludes(item, name, range.get()))) {
            return true;
          }
        }
      }
    }
    return false;
  }

  private static boolean excludes(BodyItem item, String variable, IntRange range) {
    if (!(item instanceof BodyItem.Comparison test
        && test.left() instanceof Term.Variable(String name, _)
        && name.equals(variable)
        && test.right() instanceof Term.Constant(Value.IntValue(long bound), _))) {
      return false;
    }
    return switch (test.comparator()) {
      case LESS -> range.low() >= bound;
      case LESS_OR_EQUAL -> range.low() > bound;
      case GREATER -> range.high() <= bound;
      case GREATER_OR_EQUAL -> range.high() < bound;
      case EQUAL -> !range.contains(bound);
      case NOT_EQUAL -> range.low() == bound && range.high() == bound;
    };
  }
}
