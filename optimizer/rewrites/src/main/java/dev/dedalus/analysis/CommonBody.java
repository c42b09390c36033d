package dev.dedalus.analysis;

import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Printer;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.Type;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;

/**
 * The join that several rules have in common, which {@code naming} extracts
 * (docs/internals/rewrites.md#naming). It consists of positive changing literals that occur in
 * every rule, up to a one-to-one renaming of variables.
 *
 * <p>The search is greedy. It takes the literals of the first rule in order, and pairs each with
 * the first matching literal of every other rule. A literal that some rule lacks is left out.
 *
 * @param columns the variables of the join that at least one rule also uses elsewhere, with their
 *     types. They have the names and the order that they have in the first rule.
 * @param uses the occurrence of the join in each rule
 */
public record CommonBody(List<Relation.Column> columns, SequencedMap<CheckedRule, Use> uses) {
  private static final String CONDITION = "common";
  private static final int CHANGING_MIN = 2;

  public CommonBody {
    columns = List.copyOf(columns);
  }

  /**
   * The occurrence of the common join in one rule.
   *
   * @param places the positions of its literals in the rule's body, ordered as in the first rule
   * @param variables the rule's own variable for each column
   */
  public record Use(List<Integer> places, List<Term> variables) {
    public Use {
      places = List.copyOf(places);
      variables = List.copyOf(variables);
    }
  }

  /** Finds the common join of two or more rules of a part. */
  public static AnalysisResult<CommonBody> of(
      Placement placement, Part part, List<CheckedRule> rules) {
    for (CheckedRule rule : rules) {
      Rule.Head head = rule.shown().head();
      boolean single =
          head.rows().isEmpty()
              && head.relation().equals(rule.rule().head().relation())
              && rule.shown().kind().isWritten()
              && rule.shown().body().size() == rule.rule().body().size()
              && rule.generatingStep() == 0;
      boolean counts =
          TermTree.all(head.arguments()).stream().anyMatch(Term.Aggregate.class::isInstance);
      if (!single || counts) {
        return none(
            rule, rule.id() + " is not a plain rule of the program that derives one row at a time");
      }
    }
    return new Search(placement, part, rules).result();
  }

  private static AnalysisResult<CommonBody> none(CheckedRule rule, String message) {
    return new AnalysisResult.None<>(Violation.ofHead(CONDITION, rule, message));
  }

  /** Maps the first rule's literal positions and variable names to those of another rule. */
  private record Pairs(Map<Integer, Integer> places, Map<String, String> names) {}

  /** Narrows the first rule's literals down to those that every rule has. */
  private static final class Search {
    private final Placement placement;
    private final Part part;
    private final EdbRelations edb;
    private final List<CheckedRule> rules;
    private final List<Pairs> pairs = new ArrayList<>();
    private List<Integer> first = new ArrayList<>();

    Search(Placement placement, Part part, List<CheckedRule> rules) {
      this.placement = placement;
      this.part = part;
      this.edb = EdbRelations.of(placement, part);
      this.rules = rules;
    }

    AnalysisResult<CommonBody> result() {
      List<BodyItem> body = rules.getFirst().rule().body();
      for (int i = 0; i < body.size(); i++) {
        if (isOpen(body.get(i))) {
          first.add(i);
        }
      }
      for (CheckedRule rule : rules) {
        pairs.add(pairs(body, rule.rule().body()));
        first = first.stream().filter(pairs.getLast().places()::containsKey).toList();
      }
      if (first.size() < CHANGING_MIN) {
        return none(
            rules.getLast(), "the rules have fewer than two non-constant literals in common");
      }
      return found();
    }

    /** Whether an item is a positive changing literal without computed arguments. */
    private boolean isOpen(BodyItem item) {
      return item instanceof BodyItem.Literal literal
          && !literal.negated()
          && !edb.isConstant(literal.relation())
          && TermTree.all(literal.arguments()).stream().noneMatch(TermTree::isComputed);
    }

    /**
     * Pairs each remaining literal of the first rule with the first unused match in another body.
     */
    private Pairs pairs(List<BodyItem> body, List<BodyItem> other) {
      Map<Integer, Integer> found = new HashMap<>();
      Map<String, String> names = new HashMap<>();
      Set<Integer> taken = new HashSet<>();
      for (int place : first) {
        for (int i = 0; i < other.size() && !found.containsKey(place); i++) {
          if (!taken.contains(i) && isOpen(other.get(i))) {
            Map<String, String> more = new HashMap<>(names);
            if (unify(body.get(place), other.get(i), more)) {
              names = more;
              taken.add(i);
              found.put(place, i);
            }
          }
        }
      }
      return new Pairs(found, names);
    }

    /**
     * Extends {@code names}, a one-to-one renaming of variables, so that it turns one item into the
     * other. Returns false if no extension does.
     */
    private static boolean unify(BodyItem item, BodyItem other, Map<String, String> names) {
      List<Term> terms = TermTree.all(TermTree.of(item));
      List<Term> others = TermTree.all(TermTree.of(other));
      if (terms.size() != others.size()) {
        return false;
      }
      for (int i = 0; i < terms.size(); i++) {
        if (terms.get(i) instanceof Term.Variable one
            && others.get(i) instanceof Term.Variable two) {
          String known = names.putIfAbsent(one.name(), two.name());
          if (known == null ? repeats(names, two.name()) : !known.equals(two.name())) {
            return false;
          }
        }
      }
      BodyItem renamed =
          TermTree.map(
              item,
              leaf ->
                  leaf instanceof Term.Variable one
                      ? new Term.Variable(names.getOrDefault(one.name(), ""), one.span())
                      : leaf);
      return Printer.print(renamed).equals(Printer.print(other));
    }

    private static boolean repeats(Map<String, String> names, String name) {
      return names.values().stream().filter(name::equals).count() > 1;
    }

    private AnalysisResult<CommonBody> found() {
      List<Relation.Column> all = variables();
      Set<Relation.Column> needed = new HashSet<>();
      List<List<Integer>> places = new ArrayList<>();
      for (int i = 0; i < rules.size(); i++) {
        Pairs found = pairs.get(i);
        List<Integer> own =
            first.stream().map(place -> found.places().getOrDefault(place, -1)).toList();
        places.add(own);
        Set<String> used = TermTree.variables(besides(rules.get(i).rule(), own)).keySet();
        all.stream()
            .filter(column -> used.contains(found.names().get(column.name())))
            .forEach(needed::add);
      }
      List<Relation.Column> columns = all.stream().filter(needed::contains).toList();
      SequencedMap<CheckedRule, Use> uses = new LinkedHashMap<>();
      for (int i = 0; i < rules.size(); i++) {
        Map<String, String> names = pairs.get(i).names();
        List<Term> variables = new ArrayList<>();
        columns.forEach(column ->
            variables.add(
                new Term.Variable(Objects.requireNonNull(names.get(column.name())), Span.NONE)));
        uses.put(rules.get(i), new Use(places.get(i), variables));
      }
      return new AnalysisResult.Found<>(new CommonBody(columns, uses));
    }

    /** The terms of a rule's head and body, without the body items at the given positions. */
    private static List<Term> besides(Rule rule, List<Integer> places) {
      List<Term> terms = new ArrayList<>(TermTree.of(rule.head()));
      for (int i = 0; i < rule.body().size(); i++) {
        if (!places.contains(i)) {
          terms.addAll(TermTree.of(rule.body().get(i)));
        }
      }
      return terms;
    }

    /** The variables of the common join in the first rule, in order of first occurrence. */
    private List<Relation.Column> variables() {
      SequencedMap<String, Relation.Column> variables = new LinkedHashMap<>();
      for (int place : first) {
        BodyItem.Literal literal = (BodyItem.Literal) rules.getFirst().rule().body().get(place);
        List<Relation.Column> columns =
            placement.relation(part.component(), literal.relation()).orElseThrow().columns();
        for (int i = 0; i < columns.size(); i++) {
          typed(literal.arguments().get(i), columns.get(i).type(), variables);
        }
      }
      return List.copyOf(variables.values());
    }
  }

  /** Adds the variables of a pattern with their types, unless they are known. */
  public static void typed(Term term, Type type, Map<String, Relation.Column> variables) {
    if (term instanceof Term.Variable variable) {
      variables.putIfAbsent(variable.name(), new Relation.Column(variable.name(), type));
    } else if (term instanceof Term.Tuple tuple && type instanceof Type.Tuple(var elements)) {
      for (int i = 0; i < elements.size(); i++) {
        typed(tuple.elements().get(i), elements.get(i), variables);
      }
    }
  }
}
