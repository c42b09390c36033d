package dev.dedalus.analysis;

import dev.dedalus.placement.Gate;
import dev.dedalus.placement.KeptRelations;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Finds the rules of a part that can fire in a first step, whatever rows the durable relations
 * have. The result can only overestimate. Unlike {@link ArrivalFree}, it includes repeats, and does
 * not assume that the rows are those of a quiet node.
 */
final class FirstStepRules {
  private final Part part;

  /** The relations that can have a row in some tick of the step, and the functions. */
  private final Set<String> populated = new HashSet<>();

  private final List<CheckedRule> live;

  FirstStepRules(Placement placement, Part part, Set<String> durable) {
    this.part = part;
    populated.addAll(durable);
    populated.addAll(firstBatch(placement, part));
    populated.addAll(placement.program().functions().keySet());
    part.rules().stream()
        .flatMap(rule -> rule.literals().stream())
        .map(BodyItem.Literal::relation)
        .filter(name ->
            placement.relation(part.component(), name).filter(FirstStepRules::isGiven).isPresent())
        .forEach(populated::add);
    boolean grown = true;
    while (grown) {
      grown = false;
      for (CheckedRule rule : part.rules()) {
        if (derives(rule) && !populated.contains(head(rule)) && canFire(rule)) {
          grown |= populated.add(head(rule));
        }
      }
    }
    this.live = part.rules().stream().filter(this::canFire).toList();
  }

  /** The channels of a gate that can have rows in the first step of the downstream part. */
  static Set<String> firstBatch(Placement placement, Part part) {
    Set<String> channels = new HashSet<>();
    for (Gate gate : placement.gates()) {
      if (gate.to().equals(part.name())) {
        Part upstream = placement.part(gate.from());
        new FirstStepRules(placement, upstream, Set.copyOf(KeptRelations.of(placement, upstream)))
            .live.stream()
                .map(FirstStepRules::head)
                .filter(name -> gate.channels().contains(name))
                .forEach(channels::add);
      }
    }
    return channels;
  }

  private static boolean isGiven(Relation relation) {
    return relation.isBuiltIn()
        || relation.kind() == Relation.Kind.SIGNAL
        || relation.table().filter(table -> !table.init().isEmpty()).isPresent();
  }

  /** The rules that can fire, in the part's order. */
  List<CheckedRule> live() {
    return live;
  }

  /** The relations with rows that a rule reads in the step, directly or through other rules. */
  List<String> inputs(CheckedRule rule) {
    List<String> inputs = new ArrayList<>();
    addReads(rule, inputs);
    for (int next = 0; next < inputs.size(); next++) {
      deriving(inputs.get(next)).forEach(source -> addReads(source, inputs));
    }
    return inputs;
  }

  private void addReads(CheckedRule rule, List<String> inputs) {
    for (BodyItem.Literal literal : rule.literals()) {
      if (populated.contains(literal.relation()) && !inputs.contains(literal.relation())) {
        inputs.add(literal.relation());
      }
    }
  }

  /** Whether the step only retains the rows of a relation, so that every tick reads the same. */
  boolean preserves(String relation) {
    List<CheckedRule> rules = deriving(relation);
    return !rules.isEmpty() && rules.stream().allMatch(this::retainsAll);
  }

  private boolean retainsAll(CheckedRule rule) {
    return rule.rule().kind() == Rule.Kind.NEXT
        && scan(rule).stream()
            .anyMatch(source ->
                List.of(head(rule), GeneratedNames.top(head(rule))).contains(source.relation())
                    && source.arguments().equals(rule.rule().head().arguments()));
  }

  private List<CheckedRule> deriving(String relation) {
    return live.stream().filter(rule -> derives(rule) && head(rule).equals(relation)).toList();
  }

  private boolean canFire(CheckedRule rule) {
    return populated.containsAll(rule.positiveRelations())
        && rule.literals().stream()
            .noneMatch(literal -> literal.negated() && isContradicted(literal, rule));
  }

  /**
   * Whether a positive literal of a rule implies the row that the rule needs to be absent. While
   * {@code yes} is empty, the second of these rules cannot fire:
   *
   * <pre>
   * missing(id) :- running(id, a), !yes(id, a).
   * decided(id) :- running(id, _), !missing(id).
   * </pre>
   */
  private boolean isContradicted(BodyItem.Literal absent, CheckedRule rule) {
    return part.rules().stream()
        .filter(view -> view.rule().kind() == Rule.Kind.NOW && head(view).equals(absent.relation()))
        .anyMatch(view ->
            rule.literals().stream()
                .anyMatch(present -> !present.negated() && implies(view, present, absent)));
  }

  private boolean implies(CheckedRule view, BodyItem.Literal present, BodyItem.Literal absent) {
    List<Term> head = view.rule().head().arguments();
    return scan(view).stream()
        .filter(source -> source.relation().equals(present.relation()))
        .anyMatch(source ->
            IntStream.range(0, head.size())
                .allMatch(column -> {
                  int origin = source.arguments().indexOf(head.get(column));
                  Term wanted = absent.arguments().get(column);
                  return origin >= 0
                      && (wanted instanceof Term.Wildcard
                          || (wanted instanceof Term.Variable
                              && wanted.equals(present.arguments().get(origin))));
                }));
  }

  /** The literal for each of whose relation's rows a rule fires, if it has no other condition. */
  private Optional<BodyItem.Literal> scan(CheckedRule rule) {
    List<BodyItem> body = rule.rule().body().stream().filter(item -> !isVacuous(item)).toList();
    Set<Term> variables = new HashSet<>();
    return body.size() == 1
            && body.getFirst() instanceof BodyItem.Literal literal
            && !literal.negated()
            && literal.arguments().stream()
                .allMatch(term ->
                    term instanceof Term.Wildcard
                        || (term instanceof Term.Variable && variables.add(term)))
        ? Optional.of(literal)
        : Optional.empty();
  }

  /** Whether an item negates an empty relation. A computed argument could still fail. */
  private boolean isVacuous(BodyItem item) {
    return item instanceof BodyItem.Literal literal
        && literal.negated()
        && !populated.contains(literal.relation())
        && literal.arguments().stream()
            .allMatch(term ->
                term instanceof Term.Variable
                    || term instanceof Term.Wildcard
                    || term instanceof Term.Constant
                    || term instanceof Term.Named);
  }

  static boolean derives(CheckedRule rule) {
    return rule.rule().kind() == Rule.Kind.NOW || rule.rule().kind() == Rule.Kind.NEXT;
  }

  static String head(CheckedRule rule) {
    return rule.rule().head().relation();
  }
}
