package dev.dedalus.convert;

import dev.dedalus.function.FunctionRegistry;
import dev.dedalus.function.GenericFunction;
import dev.dedalus.function.ProgramFunction;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Converts the Dedalus listings of research papers.
 *
 * <p>The last two columns of a changing relation are its location and time. Relations without these
 * columns are the same on every node and in every tick: addresses, functions and constants.
 *
 * <p>Relations that occur in one rule must be on one node, so the rules determine the components. A
 * component is named after the address relation to which its messages are sent.
 */
final class PaperDialect {
  private final String name;
  private final Problems problems;
  private final PaperRules reader;
  private final Map<String, String> groups = new LinkedHashMap<>();
  private final Map<String, List<Term>> columns = new LinkedHashMap<>();
  private final Set<String> derived = new HashSet<>();
  private final Map<String, Integer> constants = new LinkedHashMap<>();
  private final Set<String> addresses = new LinkedHashSet<>();
  private final Set<String> functions = new LinkedHashSet<>();

  private PaperDialect(String name, Problems problems) {
    this.name = name;
    this.problems = problems;
    this.reader = new PaperRules(problems);
  }

  /** The program as canonical text; not to be used where there are problems that are errors. */
  static String convert(String name, List<Statement> statements, Problems problems) {
    return new PaperDialect(name, problems).convert(statements);
  }

  private String convert(List<Statement> statements) {
    List<PaperRules.Timed> rules = reader.read(statements);
    rules.forEach(this::group);
    rules.forEach(this::fixed);
    Names names = new Names();
    columns.keySet().forEach(names::take);
    constants.keySet().forEach(names::take);
    addresses.forEach(names::take);
    rules.forEach(rule -> Variables.of(rule.local().rule()).forEach(names::take));
    Map<String, String> components = components(rules, names);
    ProgramBuilder draft = new ProgramBuilder(name, names, problems, functions);
    Map<String, List<LocalRule>> local = new LinkedHashMap<>();
    addresses.forEach(address -> local.put(address, new ArrayList<>()));
    for (PaperRules.Timed rule : rules) {
      String component = components.getOrDefault(root(anchor(rule)), names.free(name));
      local.computeIfAbsent(component, _ -> new ArrayList<>()).add(session(rule.local()));
    }
    Map<String, String> readers = new LinkedHashMap<>();
    columns.keySet().forEach(r -> readers.put(r, components.getOrDefault(root(r), "")));
    ProgramBuilder.split(local, names, readers)
        .forEach((component, all) -> {
          if (addresses.contains(component)) {
            draft.components(component, all);
          } else {
            draft.component(component, Optional.empty(), all);
          }
        });
    declare(draft, local);
    return draft.print();
  }

  /** Messages in the order of the text, then constants in each component that reads them. */
  private void declare(ProgramBuilder draft, Map<String, List<LocalRule>> local) {
    columns.forEach((relation, terms) -> {
      if (!derived.contains(relation)) {
        draft.request(relation, terms, Optional.empty());
      }
    });
    draft.channels();
    local.forEach((component, rules) -> {
      for (String constant : constants.keySet()) {
        boolean read =
            rules.stream()
                .flatMap(rule -> rule.literals().stream())
                .anyMatch(literal -> literal.relation().equals(constant));
        if (read) {
          List<Optional<Term>> values = new ArrayList<>();
          for (int i = 0; i < constants.getOrDefault(constant, 0); i++) {
            values.add(Optional.empty());
          }
          draft.row(component, constant, values);
        }
      }
    });
  }

  /** Adds the session as the first column of each request literal. */
  private LocalRule session(LocalRule local) {
    Rule rule = local.rule();
    List<BodyItem> body = new ArrayList<>();
    for (BodyItem item : rule.body()) {
      boolean request =
          item instanceof BodyItem.Literal literal
              && columns.containsKey(literal.relation())
              && !derived.contains(literal.relation());
      if (request) {
        BodyItem.Literal literal = (BodyItem.Literal) item;
        List<Term> all = new ArrayList<>();
        all.add(new Term.Wildcard(literal.span()));
        all.addAll(literal.arguments());
        body.add(
            new BodyItem.Literal(
                literal.negated(), false, literal.relation(), all, List.of(), literal.span()));
      } else {
        body.add(item);
      }
    }
    return new LocalRule(new Rule(rule.kind(), rule.head(), body, rule.span()), local.source());
  }

  /** Puts the relations that a rule reads or derives locally into one group. */
  private void group(PaperRules.Timed rule) {
    Rule.Head head = rule.local().rule().head();
    derived.add(head.relation());
    columns.putIfAbsent(head.relation(), head.arguments());
    for (BodyItem.Literal literal : rule.timed()) {
      columns.putIfAbsent(literal.relation(), literal.arguments());
      union(anchor(rule), literal.relation());
    }
    if (rule.local().rule().kind() != Rule.Kind.SEND) {
      union(anchor(rule), head.relation());
    }
  }

  /** A relation that is on the node where the rule runs. */
  private static String anchor(PaperRules.Timed rule) {
    return rule.timed().isEmpty()
        ? rule.local().rule().head().relation()
        : rule.timed().getFirst().relation();
  }

  private void fixed(PaperRules.Timed rule) {
    Optional<String> location =
        rule.local()
            .rule()
            .head()
            .location()
            .filter(Term.Variable.class::isInstance)
            .map(term -> ((Term.Variable) term).name());
    for (BodyItem.Literal literal : rule.untimed()) {
      boolean address =
          location.isPresent()
              && literal.arguments().size() == 1
              && literal.arguments().getFirst() instanceof Term.Variable(String variable, var span)
              && variable.equals(location.get());
      if (address) {
        addresses.add(literal.relation());
      } else if (isFunction(literal)) {
        checkFunctionArity(literal);
        functions.add(literal.relation());
      } else {
        constants.putIfAbsent(literal.relation(), literal.arguments().size());
      }
    }
    constants.keySet().removeAll(addresses);
  }

  private static boolean isFunction(BodyItem.Literal literal) {
    return FunctionRegistry.INSTALLED
        .find(literal.relation())
        .filter(function -> !(function instanceof GenericFunction))
        .isPresent();
  }

  private void checkFunctionArity(BodyItem.Literal literal) {
    ProgramFunction function = FunctionRegistry.INSTALLED.find(literal.relation()).orElseThrow();
    int columns = function.arguments().size() + function.results().size();
    if (columns != literal.arguments().size()) {
      problems.add(
          ConversionCode.UNKNOWN_FUNCTION,
          literal.span(),
          "function `"
              + literal.relation()
              + "` has "
              + columns
              + " columns, not "
              + literal.arguments().size(),
          "its arguments and results are listed in docs/write/language.md; a key is an argument");
    }
  }

  /** The component of each group, by the group's root. */
  private Map<String, String> components(List<PaperRules.Timed> rules, Names names) {
    Map<String, String> called = new LinkedHashMap<>();
    for (PaperRules.Timed rule : rules) {
      Rule.Head head = rule.local().rule().head();
      rule.untimed().stream()
          .map(BodyItem.Literal::relation)
          .filter(addresses::contains)
          .findFirst()
          .filter(address -> head.location().isPresent() && columns.containsKey(head.relation()))
          .ifPresent(address -> name(called, head, address));
    }
    for (PaperRules.Timed rule : rules) {
      String root = root(anchor(rule));
      if (!called.containsKey(root)) {
        called.put(root, names.free(name));
      }
    }
    return called;
  }

  private void name(Map<String, String> called, Rule.Head head, String address) {
    String before = called.putIfAbsent(root(head.relation()), address);
    if (before != null && !before.equals(address)) {
      problems.add(
          ConversionCode.LOCATION,
          head.span(),
          "the relations joined with `"
              + head.relation()
              + "` are sent both to `"
              + before
              + "` and to `"
              + address
              + "`",
          "only one component can read a message; use a different relation name for each receiving component");
    }
  }

  private void union(String left, String right) {
    String first = root(left);
    String second = root(right);
    if (!first.equals(second)) {
      groups.put(second, first);
    }
  }

  private String root(String relation) {
    String at = relation;
    for (String parent = groups.get(at); parent != null; parent = groups.get(at)) {
      at = parent;
    }
    return at;
  }
}
