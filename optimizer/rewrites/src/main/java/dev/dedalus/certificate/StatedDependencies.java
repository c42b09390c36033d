package dev.dedalus.certificate;

import dev.dedalus.placement.Computation;
import dev.dedalus.placement.ComputationText;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import dev.dedalus.value.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Verifies the functional dependencies that the evidence states
 * (docs/internals/rewrites.md#functional-dependencies). A dependency such as {@code store.bucket: h
 * = hash(k)} claims that one column is a function of other columns in every fact of a component's
 * relation, or of a channel.
 *
 * <p>Precondition: the rows of {@code init} satisfy the dependency. Every rule that derives or
 * sends the relation establishes it, assuming the stated dependencies of the rule's positive
 * literals.
 *
 * <p>Proof: by induction on the length of a derivation, every fact satisfies all stated
 * dependencies. Requests, and the relations that record which rows are no longer {@code new}, can
 * get rows without a rule. No dependency may be stated for them.
 */
final class StatedDependencies {
  private final PartView view;
  private final List<Claim> claims = new ArrayList<>();

  /** One stated dependency. The component is empty for a channel. */
  private record Claim(String component, Relation relation, int column, Computation by) {}

  private StatedDependencies(PartView view) {
    this.view = view;
  }

  /**
   * Parses and verifies dependencies.
   *
   * @throws UnprovenException for the first dependency that is malformed or cannot be proven
   */
  static StatedDependencies of(PartView view, List<String> texts) throws UnprovenException {
    StatedDependencies dependencies = new StatedDependencies(view);
    for (String text : texts) {
      Claim claim = dependencies.read(text);
      if (dependencies.claims.contains(claim)) {
        throw UnprovenException.of("evidence", "duplicate dependency: " + text);
      }
      dependencies.claims.add(claim);
    }
    for (int i = 0; i < texts.size(); i++) {
      dependencies.require(dependencies.claims.get(i), texts.get(i));
    }
    return dependencies;
  }

  private Placement placement() {
    return view.placement();
  }

  private Claim read(String text) throws UnprovenException {
    String[] claim = text.split(": ", 2);
    String[] sides = claim[claim.length - 1].split(" = ", 2);
    int dot = claim[0].indexOf('.');
    String component = dot < 0 ? "" : claim[0].substring(0, dot);
    Optional<Relation> relation = relation(component, claim[0].substring(dot + 1));
    List<String> names =
        relation.stream()
            .flatMap(known -> known.columns().stream())
            .map(Relation.Column::name)
            .toList();
    Optional<Computation> by =
        relation.flatMap(known ->
            ComputationText.parse(
                sides[sides.length - 1], known, placement().program().functions()));
    if (claim.length < 2 || sides.length < 2 || by.isEmpty() || !names.contains(sides[0])) {
      throw UnprovenException.of("evidence", "invalid dependency: " + text);
    }
    return new Claim(component, relation.orElseThrow(), names.indexOf(sides[0]), by.get());
  }

  private Optional<Relation> relation(String component, String name) {
    for (Part part : placement().parts()) {
      Optional<Relation> known = placement().relation(part.component(), name);
      if (component.isEmpty() || component.equals(part.component())) {
        known =
            known.filter(relation ->
                component.isEmpty()
                    ? relation.kind() == Relation.Kind.CHANNEL
                    : isDerived(relation));
        if (known.isPresent()) {
          return known;
        }
      }
    }
    return Optional.empty();
  }

  private static boolean isDerived(Relation relation) {
    return (relation.kind() == Relation.Kind.LOCAL || relation.kind() == Relation.Kind.TIMER)
        && !relation.name().endsWith(GeneratedNames.SEEN);
  }

  private void require(Claim claim, String text) throws UnprovenException {
    List<Row> init = claim.relation().table().map(Relation.Table::init).orElse(List.of());
    for (Row row : init) {
      if (!claim.by().value(row.values()).equals(Optional.of(row.get(claim.column())))) {
        throw UnprovenException.of(
            "dependencies", "a row of `init` violates the dependency " + text);
      }
    }
    for (Part part : placement().parts()) {
      for (CheckedRule rule : part.rules()) {
        Rule.Head head = rule.rule().head();
        if (rule.rule().kind() != Rule.Kind.FORGET
            && isAbout(claim, part.component(), head.relation())) {
          TermEquivalence values = values(part.component(), rule);
          if (!values.same(
              head.arguments().get(claim.column()), values.term(claim.by(), head.arguments()))) {
            throw UnprovenException.head(
                "dependencies", rule, rule.id() + " does not preserve the dependency " + text);
          }
        }
      }
    }
  }

  /** Whether a name in the rules of a component denotes the relation of a claim. */
  private boolean isAbout(Claim claim, String component, String name) {
    boolean same = claim.relation().name().equals(name);
    if (!same || !claim.component().isEmpty()) {
      return same && claim.component().equals(component);
    }
    return placement()
        .relation(component, name)
        .filter(known -> known.kind() == Relation.Kind.CHANNEL)
        .isPresent();
  }

  /**
   * The equalities among the terms of a rule, given these dependencies for its positive literals.
   */
  TermEquivalence values(String component, CheckedRule rule) throws UnprovenException {
    TermEquivalence values = new TermEquivalence(rule, placement().program().functions());
    for (BodyItem.Literal literal : rule.literals()) {
      for (Claim claim : claims) {
        if (!literal.negated() && isAbout(claim, component, literal.relation())) {
          values.unite(
              values.columns(literal).get(claim.column()),
              values.term(claim.by(), values.columns(literal)));
        }
      }
    }
    return values;
  }
}
