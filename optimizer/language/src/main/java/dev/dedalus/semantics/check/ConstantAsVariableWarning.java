package dev.dedalus.semantics.check;

import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Warns where a rule uses the name of a parameter or constant as if it were a variable.
 *
 * <p>Such a name matches one value only, which is also how a rule selects a tag, as in {@code
 * act(s, swap, k)}. The warning therefore needs a sign that the author expected a binding:
 *
 * <ul>
 *   <li>The name is on the left of {@code =} or {@code in}.
 *   <li>The name is in a positive literal, in a column that is declared with the same name.
 *   <li>The name is in a positive literal and occurs again in the rule. A constant is exempt if its
 *       column holds tags, that is, if some rule has another constant in that column.
 * </ul>
 */
final class ConstantAsVariableWarning {
  /**
   * A name in a pattern.
   *
   * @param column the relation and the position, such as {@code act/3/0} for the first element of a
   *     tuple in the fourth column
   */
  private record Use(Term.Named name, String column) {}

  private final CheckedProgram program;
  private final DiagnosticCollector report;
  private final Map<String, Set<String>> constantsByColumn = new HashMap<>();

  private ConstantAsVariableWarning(CheckedProgram program, DiagnosticCollector report) {
    this.program = program;
    this.report = report;
  }

  /**
   * Checks the rules of a program and of its tests.
   *
   * @param observers the programs that evaluate the tests' rules
   */
  static void check(
      CheckedProgram program, List<CheckedProgram> observers, DiagnosticCollector report) {
    ConstantAsVariableWarning warning = new ConstantAsVariableWarning(program, report);
    List<Component> components = new ArrayList<>(program.components());
    observers.forEach(observer -> components.addAll(observer.components()));
    for (Component component : components) {
      component.rules().forEach(warning::collectConstants);
    }
    for (Component component : components) {
      component.rules().forEach(rule -> warning.check(component, rule.rule()));
    }
  }

  private void collectConstants(CheckedRule checked) {
    Rule.Head head = checked.rule().head();
    List<Use> uses = new ArrayList<>(uses(head.relation(), head.arguments()));
    checked.rule().body().forEach(item -> uses.addAll(matched(item)));
    for (Use use : uses) {
      if (!isParameter(use.name())) {
        constantsByColumn
            .computeIfAbsent(use.column(), column -> new HashSet<>())
            .add(use.name().name());
      }
    }
  }

  /** Reports each name once for a rule, at its first suspicious use. */
  private void check(Component component, Rule rule) {
    List<Term.Named> suspicious = new ArrayList<>();
    for (BodyItem item : rule.body()) {
      suspicious.addAll(assigned(item));
      if (item instanceof BodyItem.Literal literal && !literal.negated()) {
        suspicious.addAll(namedLikeTheirColumn(component, literal));
      }
      for (Use use : matched(item)) {
        if (!isTag(use) && occursAgain(use.name(), rule)) {
          suspicious.add(use.name());
        }
      }
    }
    Set<String> reported = new HashSet<>();
    for (Term.Named name : suspicious) {
      if (reported.add(name.name())) {
        warn(name);
      }
    }
  }

  private static List<Term.Named> assigned(BodyItem item) {
    List<Term> patterns =
        switch (item) {
          case BodyItem.Binding binding -> List.of(binding.pattern());
          case BodyItem.Range range -> List.of(range.variable());
          default -> List.of();
        };
    return uses("", patterns).stream().map(Use::name).toList();
  }

  /** The names that a positive literal, or the rows of a message, match against. */
  private static List<Use> matched(BodyItem item) {
    return switch (item) {
      case BodyItem.Literal literal when !literal.negated() ->
          uses(literal.relation(), TermTree.of(literal));
      case BodyItem.Element element -> uses("|", List.of(element.pattern()));
      default -> List.of();
    };
  }

  private static List<Use> uses(String prefix, List<Term> patterns) {
    List<Use> uses = new ArrayList<>();
    for (int i = 0; i < patterns.size(); i++) {
      if (patterns.get(i) instanceof Term.Named name) {
        uses.add(new Use(name, prefix + "/" + i));
      } else if (patterns.get(i) instanceof Term.Tuple tuple) {
        uses.addAll(uses(prefix + "/" + i, tuple.elements()));
      }
    }
    return uses;
  }

  private List<Term.Named> namedLikeTheirColumn(Component component, BodyItem.Literal literal) {
    List<Relation.Column> columns =
        program.relation(component, literal.relation()).map(Relation::columns).orElse(List.of());
    List<Term.Named> names = new ArrayList<>();
    for (int i = 0; i < Math.min(columns.size(), literal.arguments().size()); i++) {
      if (literal.arguments().get(i) instanceof Term.Named name
          && asWritten(name).equals(columns.get(i).name())) {
        names.add(name);
      }
    }
    return names;
  }

  private boolean isTag(Use use) {
    return !isParameter(use.name())
        && constantsByColumn.getOrDefault(use.column(), Set.of()).size() > 1;
  }

  /** Compares positions in the text, because the checker copies terms for {@code new} and more. */
  private static boolean occursAgain(Term.Named name, Rule rule) {
    List<Term> terms = new ArrayList<>(TermTree.of(rule.head()));
    rule.body().forEach(item -> terms.addAll(TermTree.of(item)));
    return TermTree.all(terms).stream()
        .anyMatch(term ->
            term instanceof Term.Named other
                && other.name().equals(name.name())
                && (other.span().line() != name.span().line()
                    || other.span().column() != name.span().column()));
  }

  private boolean isParameter(Term.Named name) {
    return program.parameters().containsKey(name.name());
  }

  /** The name without the prefix of its included file. */
  private static String asWritten(Term.Named name) {
    return name.name().substring(name.name().lastIndexOf(':') + 1);
  }

  private void warn(Term.Named name) {
    String written = asWritten(name);
    report.add(
        DiagnosticCode.CONSTANT_AS_VARIABLE,
        name.span(),
        "`%s` is a %s, not a variable: this rule matches only its value"
            .formatted(written, isParameter(name) ? "parameter" : "constant"),
        "give the variable another name; to match this value, use a variable `x` and add `x == %s`"
            .formatted(written));
  }
}
