package dev.dedalus.cost;

import dev.dedalus.function.FunctionRegistry;
import dev.dedalus.function.ProgramFunction;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The cost of the functions that a rule calls for each derived fact, measured in facts. */
final class FunctionWork {
  private FunctionWork() {}

  /**
   * A result that does not depend on the receiver of a message is computed once for all receivers.
   */
  static double of(CheckedProgram program, Rule rule) {
    double alike = receivers(program, rule);
    Optional<String> receiver = receiver(rule);
    double work = 0;
    for (Called called : called(rule)) {
      boolean forEach =
          receiver.filter(TermTree.variables(called.arguments())::containsKey).isPresent();
      work += cost(program, called.function()) / (forEach ? 1 : alike);
    }
    return work;
  }

  private record Called(String function, List<Term> arguments) {}

  private static List<Called> called(Rule rule) {
    List<Term> terms = new ArrayList<>(TermTree.of(rule.head()));
    List<Called> called = new ArrayList<>();
    for (BodyItem item : rule.body()) {
      terms.addAll(TermTree.of(item));
      if (item instanceof BodyItem.Literal literal) {
        called.add(new Called(literal.relation(), literal.arguments()));
      }
    }
    for (Term term : TermTree.all(terms)) {
      if (term instanceof Term.Call call) {
        called.add(new Called(call.function(), call.arguments()));
      }
    }
    return called;
  }

  /** Returns the cost of a function, or 0 for a relation. */
  private static double cost(CheckedProgram program, String name) {
    return program.functions().containsKey(name)
        ? FunctionRegistry.INSTALLED.find(name).map(ProgramFunction::cost).orElse(0.0)
        : 0;
  }

  /** Returns the variable that holds the receiver of a message. */
  private static Optional<String> receiver(Rule rule) {
    return rule.head()
        .location()
        .filter(Term.Variable.class::isInstance)
        .map(location -> ((Term.Variable) location).name());
  }

  /** Returns the number of nodes that receive the same message: all of a component, or one. */
  private static int receivers(CheckedProgram program, Rule rule) {
    return receiver(rule).stream()
        .flatMap(name -> program.components().stream().filter(one -> isAnyOf(rule, one, name)))
        .mapToInt(Component::instances)
        .findFirst()
        .orElse(1);
  }

  private static boolean isAnyOf(Rule rule, Component component, String variable) {
    return rule.body().stream()
        .anyMatch(item ->
            item instanceof BodyItem.Literal literal
                && literal.relation().equals(component.name())
                && TermTree.variables(literal.arguments()).containsKey(variable));
  }
}
