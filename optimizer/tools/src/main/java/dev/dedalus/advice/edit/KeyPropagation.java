package dev.dedalus.advice.edit;

import dev.dedalus.advice.source.StatementRules;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Finds the relations that need a new column so that all rules of a component agree on a key.
 *
 * <ul>
 *   <li>Every relation of a <i>keyed</i> component gets the key.
 *   <li>A component that sends a widened channel passes the key on from the message that it
 *       answers.
 *   <li>A counter for each key repeats its numbers, so every component that reads them becomes
 *       keyed.
 * </ul>
 */
final class KeyPropagation {
  private final CandidateEdit edit;
  private final KeyCandidate key;
  private final ValueFlow flow;
  private final Set<String> keyed = new HashSet<>();

  /** The names of the widened relations, by their qualified names. */
  private final SequencedMap<String, String> widened = new LinkedHashMap<>();

  /** The values of each register that gets one row for each key. */
  private final SequencedMap<String, Domain> dividedRegisters = new LinkedHashMap<>();

  private boolean possible = true;

  private KeyPropagation(CandidateEdit edit, KeyCandidate key) {
    this.edit = edit;
    this.key = key;
    this.flow = key.flow();
  }

  /**
   * Returns empty if a request or a periodic timer would need the key, or a rule would lose
   * matches.
   */
  static Optional<KeyPropagation> of(CandidateEdit edit, String component, KeyCandidate key) {
    KeyPropagation propagation = new KeyPropagation(edit, key);
    propagation.addKeyed(component);
    return Optional.of(propagation).filter(found -> found.possible);
  }

  KeyCandidate key() {
    return key;
  }

  SequencedMap<String, String> widened() {
    return widened;
  }

  SequencedMap<String, Domain> dividedRegisters() {
    return dividedRegisters;
  }

  boolean isKeyed(String component) {
    return keyed.contains(component);
  }

  boolean isWidened(String component, String relation) {
    return widened.containsKey(flow.qualified(component, relation));
  }

  /** Returns the position of the key in a literal of the unedited program. */
  Optional<Integer> position(String component, BodyItem.Literal literal) {
    return key.positions(component, literal.relation(), literal.arguments().size()).stream()
        .findFirst();
  }

  /** Returns the literal from which a rule that only passes the key on takes it. */
  Optional<BodyItem.Literal> supplier(String component, Rule rule) {
    return rule.literals().stream()
        .filter(read -> !read.negated() && flow.register(component, read.relation()).isEmpty())
        .filter(read ->
            IntStream.range(0, read.arguments().size())
                .anyMatch(i ->
                    !(read.arguments().get(i) instanceof Term.Wildcard)
                        && flow.column(component, read.relation(), i).contains(key::determinesKey)))
        .min(
            Comparator.comparing((BodyItem.Literal read) -> position(component, read).isEmpty())
                .thenComparing(
                    read -> !flow.hasKind(component, read.relation(), Relation.Kind.CHANNEL)));
  }

  private void addKeyed(String component) {
    if (!possible || !keyed.add(component)) {
      return;
    }
    possible =
        flow.rules().stream()
            .filter(rule -> rule.component().equals(component))
            .allMatch(key::canBeAddedTo);
    for (Rule rule : StatementRules.of(edit.statements(component))) {
      (rule.kind() == Rule.Kind.SEND ? rule.literals() : StatementRules.withHead(rule))
          .forEach(literal -> require(component, literal));
    }
  }

  private void require(String component, BodyItem.Literal literal) {
    String name = literal.relation();
    if (!possible
        || !flow.changes(component, name)
        || position(component, literal).isPresent()
        || widened.put(flow.qualified(component, name), name) != null) {
      return;
    }
    possible =
        switch (flow.relation(component, name).orElseThrow().kind()) {
          case LOCAL, CHANNEL ->
              key.positions(component, name, TermTree.of(literal).size()).isEmpty();
          case TIMER -> !literal.arguments().isEmpty();
          default -> false;
        };
    flow.register(component, name).ifPresent(register -> divide(component, name, register));
    for (Declaration.Component writer : edit.source().declarations(Declaration.Component.class)) {
      for (Rule rule : StatementRules.of(writer.body())) {
        if (rule.kind() != Rule.Kind.FORGET
            && flow.qualified(writer.name(), rule.head().relation())
                .equals(flow.qualified(component, name))) {
          supply(writer.name(), rule);
        }
      }
    }
  }

  private void supply(String component, Rule rule) {
    // A new column would divide the groups of an aggregate.
    boolean groups =
        TermTree.of(rule.head()).stream()
            .anyMatch(term ->
                term instanceof Term.Aggregate aggregate
                    && aggregate.kind() != Term.AggregateKind.INDEX);
    supplier(component, rule)
        .filter(_ -> !groups)
        .ifPresentOrElse(read -> require(component, read), () -> addKeyed(component));
  }

  private void divide(String component, String name, Relation.Register register) {
    if (register.key().stream()
        .anyMatch(i -> flow.column(component, name, i).contains(key::determinesKey))) {
      return;
    }
    Domain values = flow.column(component, name, register.value());
    dividedRegisters.put(name, values);
    if (!values.is(Domain.Mark.REQUEST_ID)) {
      flow.rules().stream()
          .filter(
              rule -> rule.variables().values().stream().anyMatch(one -> one.contains(values::is)))
          .forEach(rule -> addKeyed(rule.component()));
    }
  }
}
