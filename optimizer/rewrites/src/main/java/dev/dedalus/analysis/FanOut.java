package dev.dedalus.analysis;

import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Printer;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Divides the body of a sending rule into two halves for {@code sharing}
 * (docs/internals/rewrites.md#sharing).
 *
 * <p>The sending half selects the destinations. It consists of the items that are connected to the
 * destination through variables other than the head's columns. The local half is the rest of the
 * body, and selects the row to send. The two halves share only variables that are columns of the
 * head, and the sending half reads no changing relation. The destinations therefore depend on the
 * row alone.
 *
 * @param local the positions of the local half's items in the body
 * @param sending the positions of the sending half's items in the body
 * @param shape the sending half as text with canonical variable names: {@code @} for the
 *     destination, {@code #N} for column N of the head, and {@code vN} for the others. Two rules
 *     with the same shape send a given row to the same nodes.
 */
public record FanOut(List<Integer> local, List<Integer> sending, List<String> shape) {
  private static final String CONDITION = "factor";

  public FanOut {
    local = List.copyOf(local);
    sending = List.copyOf(sending);
    shape = List.copyOf(shape);
  }

  /** Divides a rule of a part, or says why its broadcast cannot be shared. */
  public static AnalysisResult<FanOut> of(Placement placement, Part part, CheckedRule rule) {
    Rule.Head head = rule.shown().head();
    boolean whole = head.rows().isEmpty() && rule.rule().head().relation().equals(head.relation());
    if (rule.rule().kind() != Rule.Kind.SEND
        || !whole
        || head.arguments().stream().anyMatch(Term.Aggregate.class::isInstance)) {
      return none(rule, rule.id() + " is not a send rule without aggregates");
    }
    if (!(rule.rule().head().location().orElseThrow() instanceof Term.Variable location)) {
      return none(rule, rule.id() + " sends to a single destination, so it is not a broadcast");
    }
    return halves(EdbRelations.of(placement, part), rule, location.name());
  }

  private static AnalysisResult<FanOut> none(CheckedRule rule, String message) {
    return new AnalysisResult.None<>(Violation.ofHead(CONDITION, rule, message));
  }

  private static AnalysisResult<FanOut> halves(
      EdbRelations edb, CheckedRule rule, String location) {
    List<BodyItem> body = rule.rule().body();
    Map<String, Integer> columns = columns(rule);
    Set<String> needed = new HashSet<>(Set.of(location));
    List<Integer> sending = new ArrayList<>();
    boolean grown = true;
    while (grown) {
      grown = false;
      for (int i = 0; i < body.size(); i++) {
        Set<String> names = TermTree.variables(TermTree.of(body.get(i))).keySet();
        if (!sending.contains(i) && names.stream().anyMatch(needed::contains)) {
          sending.add(i);
          names.stream().filter(name -> !columns.containsKey(name)).forEach(needed::add);
          grown = true;
        }
      }
    }
    for (int place : sending) {
      if (body.get(place) instanceof BodyItem.Literal literal
          && !edb.isConstant(literal.relation())) {
        String message = rule.id() + " takes its destination from a non-constant relation";
        return new AnalysisResult.None<>(Violation.of(CONDITION, rule, literal, message));
      }
    }
    sending.sort(null);
    return found(edb, rule, needed, sending, columns);
  }

  private static AnalysisResult<FanOut> found(
      EdbRelations edb,
      CheckedRule rule,
      Set<String> needed,
      List<Integer> sending,
      Map<String, Integer> columns) {
    List<BodyItem> body = rule.rule().body();
    List<Integer> local = new ArrayList<>();
    Set<String> bound = new HashSet<>();
    for (int i = 0; i < body.size(); i++) {
      if (!sending.contains(i)) {
        local.add(i);
        if (body.get(i) instanceof BodyItem.Literal literal
            && !literal.negated()
            && !edb.isConstant(literal.relation())) {
          literal.arguments().forEach(term -> bind(term, bound));
        }
      }
    }
    if (bound.isEmpty()) {
      return none(rule, rule.id() + " sends only constant values, apart from the destination");
    }
    Set<String> told = TermTree.variables(rule.rule().head().arguments()).keySet();
    if (told.stream().anyMatch(needed::contains)) {
      return none(rule, rule.id() + " sends different values to each receiver");
    }
    for (int place : sending) {
      for (String name : TermTree.variables(TermTree.of(body.get(place))).keySet()) {
        if (columns.containsKey(name) && !bound.contains(name)) {
          return none(rule, "no non-constant literal binds `" + name + "`");
        }
      }
    }
    return new AnalysisResult.Found<>(new FanOut(local, sending, shape(rule, sending, columns)));
  }

  private static void bind(Term pattern, Set<String> bound) {
    TermTree.binds(pattern).forEach(variable -> bound.add(variable.name()));
  }

  /** Maps each variable that is a column of the head to the index of its first column. */
  private static Map<String, Integer> columns(CheckedRule rule) {
    Map<String, Integer> columns = new HashMap<>();
    List<Term> arguments = rule.rule().head().arguments();
    for (int i = 0; i < arguments.size(); i++) {
      if (arguments.get(i) instanceof Term.Variable variable) {
        columns.putIfAbsent(variable.name(), i);
      }
    }
    return columns;
  }

  private static List<String> shape(
      CheckedRule rule, List<Integer> sending, Map<String, Integer> columns) {
    Map<String, String> names = new HashMap<>();
    columns.forEach((name, column) -> names.put(name, "#" + (column + 1)));
    Term.Variable location = (Term.Variable) rule.rule().head().location().orElseThrow();
    names.put(location.name(), "@");
    int known = names.size();
    List<String> shape = new ArrayList<>();
    for (int place : sending) {
      BodyItem item =
          TermTree.map(
              rule.rule().body().get(place),
              leaf -> {
                if (leaf instanceof Term.Variable variable) {
                  names.putIfAbsent(variable.name(), "v" + (names.size() - known + 1));
                  return new Term.Variable(
                      names.getOrDefault(variable.name(), ""), variable.span());
                }
                return leaf;
              });
      shape.add(Printer.print(item));
    }
    return shape;
  }

  /** The body items of one half. */
  public static List<BodyItem> items(Rule rule, List<Integer> places) {
    return places.stream().map(rule.body()::get).toList();
  }

  /** Says why two rules cannot share a broadcast. The result is empty if they can. */
  public static Optional<Violation> difference(
      CheckedRule first, FanOut ofFirst, CheckedRule other, FanOut ofOther) {
    if (!first.rule().head().relation().equals(other.rule().head().relation())) {
      String message = other.id() + " and " + first.id() + " send different messages";
      return Optional.of(Violation.ofHead(CONDITION, other, message));
    }
    if (!ofFirst.shape().equals(ofOther.shape())) {
      String message = other.id() + " does not send to the same nodes as " + first.id();
      return Optional.of(Violation.ofHead(CONDITION, other, message));
    }
    return Optional.empty();
  }
}
