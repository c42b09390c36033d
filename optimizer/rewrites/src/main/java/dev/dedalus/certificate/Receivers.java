package dev.dedalus.certificate;

import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Printer;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * The items of a sending rule's body that select its destinations. They are the items that are
 * connected to the destination through variables other than the head's columns.
 *
 * <p>These items must read no changing relation. They may share a variable with the rest of the
 * body only if it is a column of the head, and a changing literal in the rest binds it. The
 * destinations therefore depend on the sent row alone.
 *
 * @param items for each item of the body, whether it selects destinations
 * @param described these items as text with canonical variable names: {@code #N} for column N of
 *     the head, {@code @} for the destination, and {@code vN} for the others, in order of first
 *     occurrence
 */
record Receivers(List<Boolean> items, List<String> described) {
  static Receivers of(PartView view, CheckedRule rule) throws UnprovenException {
    Rule.Head head = rule.rule().head();
    if (rule.rule().kind() != Rule.Kind.SEND
        || !rule.shown().head().rows().isEmpty()
        || !rule.shown().head().relation().equals(head.relation())
        || head.arguments().stream().anyMatch(Term.Aggregate.class::isInstance)
        || head.location().filter(Term.Variable.class::isInstance).isEmpty()) {
      throw UnprovenException.head(
          "factor", rule, rule.id() + " is not a broadcast of single rows");
    }
    Set<String> columns = new TreeSet<>();
    head.arguments().stream()
        .filter(Term.Variable.class::isInstance)
        .forEach(column -> columns.addAll(names(List.of(column))));
    List<BodyItem> body = rule.rule().body();
    Set<String> apart = new TreeSet<>(names(head.location().stream().toList()));
    int before;
    do {
      before = apart.size();
      for (BodyItem item : body) {
        Set<String> used = names(TermTree.of(item));
        if (used.stream().anyMatch(apart::contains)) {
          used.removeAll(columns);
          apart.addAll(used);
        }
      }
    } while (apart.size() > before);
    List<Boolean> belongs =
        body.stream()
            .map(item -> names(TermTree.of(item)).stream().anyMatch(apart::contains))
            .toList();
    if (names(head.arguments()).stream().anyMatch(apart::contains)) {
      throw UnprovenException.head("factor", rule, "a column depends on the receiver");
    }
    requireKnown(view, rule, belongs, columns);
    return new Receivers(belongs, described(rule.rule(), belongs));
  }

  private static Set<String> names(List<Term> terms) {
    return new TreeSet<>(TermTree.variables(terms).keySet());
  }

  private static void requireKnown(
      PartView view, CheckedRule rule, List<Boolean> belongs, Set<String> columns)
      throws UnprovenException {
    List<BodyItem> body = rule.rule().body();
    Set<String> missing = new TreeSet<>();
    for (int i = 0; i < body.size(); i++) {
      if (belongs.get(i)) {
        missing.addAll(names(TermTree.of(body.get(i))));
        if (body.get(i) instanceof BodyItem.Literal read && !view.isConstant(read.relation())) {
          throw UnprovenException.literal(
              "factor", read, rule.id() + " takes its destination from this non-constant relation");
        }
      }
    }
    missing.retainAll(columns);
    boolean changes = false;
    for (int i = 0; i < body.size(); i++) {
      if (!belongs.get(i)
          && body.get(i) instanceof BodyItem.Literal read
          && !read.negated()
          && !view.isConstant(read.relation())) {
        for (Term term : read.arguments()) {
          for (Term.Variable bound : TermTree.binds(term)) {
            changes = true;
            missing.remove(bound.name());
          }
        }
      }
    }
    if (!changes || !missing.isEmpty()) {
      throw UnprovenException.head(
          "factor",
          rule,
          rule.id() + " does not bind these variables independently of the receiver: " + missing);
    }
  }

  private static List<String> described(Rule rule, List<Boolean> belongs) {
    Map<String, String> names = new LinkedHashMap<>();
    List<Term> arguments = rule.head().arguments();
    for (int i = 0; i < arguments.size(); i++) {
      if (arguments.get(i) instanceof Term.Variable column) {
        names.putIfAbsent(column.name(), "#" + (i + 1));
      }
    }
    Term.Variable location = (Term.Variable) rule.head().location().orElseThrow();
    names.put(location.name(), "@");
    Set<String> others = new TreeSet<>();
    return IntStream.range(0, belongs.size())
        .filter(belongs::get)
        .mapToObj(i -> Printer.print(renamed(rule.body().get(i), names, others)))
        .toList();
  }

  private static BodyItem renamed(BodyItem item, Map<String, String> names, Set<String> others) {
    return TermTree.map(
        item,
        leaf -> {
          if (!(leaf instanceof Term.Variable variable)) {
            return leaf;
          }
          if (!names.containsKey(variable.name())) {
            others.add(variable.name());
            names.put(variable.name(), "v" + others.size());
          }
          return new Term.Variable(names.getOrDefault(variable.name(), ""), variable.span());
        });
  }

  /** The body items that select the destinations. */
  List<BodyItem> items(Rule rule) {
    return IntStream.range(0, items.size()).filter(items::get).mapToObj(rule.body()::get).toList();
  }

  /** The other body items. */
  List<BodyItem> others(Rule rule) {
    return IntStream.range(0, items.size())
        .filter(i -> !items.get(i))
        .mapToObj(rule.body()::get)
        .toList();
  }

  /** A distinct variable for each column of a rule's message, reusing the head's where possible. */
  List<Term> columns(PartView view, Rule rule) {
    List<Term> used = new ArrayList<>(TermTree.of(rule.head()));
    items(rule).forEach(item -> used.addAll(TermTree.of(item)));
    Set<String> taken = names(used);
    taken.addAll(Constants.of(view));
    SequencedMap<String, Term> columns = new LinkedHashMap<>();
    for (Term argument : rule.head().arguments()) {
      if (argument instanceof Term.Variable own && !columns.containsKey(own.name())) {
        columns.put(own.name(), own);
      } else {
        String wanted = "x" + (columns.size() + 1);
        String name = wanted;
        int number = 2;
        while (taken.contains(name)) {
          name = wanted + number;
          number++;
        }
        taken.add(name);
        columns.put(name, new Term.Variable(name, Span.NONE));
      }
    }
    return List.copyOf(columns.values());
  }
}
