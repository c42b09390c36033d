package dev.dedalus.semantics.notation;

import dev.dedalus.semantics.BodyFlow;
import dev.dedalus.semantics.ReplicatedService;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.DeclaredType;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The variables of a rule that some given ones determine, through equalities and the keys of its
 * literals.
 */
final class KnownVariables {
  private static final Set<String> SINGLE_ROW =
      Set.of(
          ReplicatedService.NOW,
          ReplicatedService.REVISION,
          "self",
          "incarnation",
          "shard",
          "shards");

  /** A longer body is not analyzed, which bounds the time. */
  static final int ITEMS_MAX = 64;

  final Rule rule;

  /** The items as they are if no {@code else} applies. */
  final List<BodyItem> body;

  private final Scope scope;
  private final Declaration.Form form;
  private final Map<BodyItem, DeclaredType.Kind> collections = new HashMap<>();
  private final Set<String> known = new HashSet<>();
  private final Set<BodyItem> singleRows = new HashSet<>();

  /**
   * Starts with none, given a rule also as it was before its {@link StructuredValues} were lowered.
   */
  KnownVariables(Rule rule, Rule written, Declaration.Form form, Scope scope, ValueShapes shapes) {
    this.rule = rule;
    this.scope = scope;
    this.form = form;
    this.body = Fallbacks.present(rule.body());
    Map<String, DeclaredType> variables = shapes.variables(written.body(), List.of());
    for (int i = 0; i < written.body().size(); i++) {
      if (written.body().get(i) instanceof BodyItem.Element element) {
        collections.put(body.get(i), shapes.of(element.set(), variables).kind());
      }
    }
  }

  /** Adds a variable without those that it determines, and returns whether it is new. */
  boolean assume(String name) {
    return known.add(name);
  }

  /** Adds the variables of some patterns to the known ones, with all that they determine. */
  void learn(List<? extends Term> patterns) {
    add(patterns);
    for (int before = -1; before < known.size(); ) {
      before = known.size();
      for (BodyItem item : body) {
        boolean equates =
            item instanceof BodyItem.Binding
                || (item instanceof BodyItem.Comparison test
                    && test.comparator() == BodyItem.Comparator.EQUAL);
        if (equates && TermTree.of(item).stream().anyMatch(side -> areKnown(List.of(side)))) {
          add(TermTree.of(item));
        } else if (areKnown(key(item).values())
            && scope.flow.uses(item).stream().allMatch(this::isKnown)) {
          add(scope.flow.patterns(item));
        }
      }
    }
  }

  /** Records that a literal has only one match, whatever its key is. */
  void learnRow(BodyItem.Literal literal) {
    singleRows.add(literal);
    learn(List.of());
  }

  private void add(List<? extends Term> patterns) {
    patterns.forEach(pattern -> known.addAll(BodyFlow.names(TermTree.binds(pattern))));
  }

  private boolean isKnown(String name) {
    return known.contains(name) || scope.constants.contains(name);
  }

  boolean areKnown(Collection<Term> terms) {
    return TermTree.all(terms).stream()
        .allMatch(term ->
            term instanceof Term.Variable variable
                ? isKnown(variable.name())
                : !(term instanceof Term.Wildcard));
  }

  /** Returns the terms that tell the matches of an item apart, each with a suitable name. */
  Map<String, Term> key(BodyItem item) {
    return switch (item) {
      case BodyItem.Literal literal
          when !literal.negated()
              && !singleRows.contains(item)
              && scope.flow.inputs().applyAsInt(literal.relation()) == 0 ->
          keyColumns(literal);
      case BodyItem.Range range -> Map.of("i", range.variable());
      case BodyItem.Element(var pattern, _, _) ->
          switch (collections.getOrDefault(item, DeclaredType.Kind.SET)) {
            case OPTIONAL -> Map.of();
            case LIST ->
                Map.of(
                    "i", pattern instanceof Term.Tuple pair ? pair.elements().getFirst() : pattern);
            default -> Map.of("x", pattern);
          };
      default -> Map.of();
    };
  }

  private Map<String, Term> keyColumns(BodyItem.Literal literal) {
    List<Term> terms = TermTree.of(literal);
    Optional<Scope.Declared> declared = scope.declared(literal.relation());
    List<String> names =
        declared
            .map(one -> NamedColumns.names(Statements.joined(one.columns(), one.rows())))
            .orElseGet(
                () -> IntStream.rangeClosed(1, terms.size()).mapToObj(i -> "x" + i).toList());
    List<String> key =
        switch (declared.map(Scope.Declared::source).orElse(null)) {
          case Declaration.Table table -> table.key().orElse(names);
          case Declaration.Request _ when form == Declaration.Form.SERVICE -> List.of();
          case Declaration.Request _ when names.contains("id") -> List.of("client", "id");
          case null ->
              SINGLE_ROW.contains(literal.relation()) || literal.relation().startsWith("self::")
                  ? List.of()
                  : names;
          default -> names;
        };
    Map<String, Term> columns = new LinkedHashMap<>();
    for (int i = 0; i < Math.min(names.size(), terms.size()); i++) {
      if (key.contains(names.get(i))) {
        columns.put(names.get(i), terms.get(i));
      }
    }
    return columns;
  }
}
