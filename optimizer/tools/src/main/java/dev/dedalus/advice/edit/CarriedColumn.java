package dev.dedalus.advice.edit;

import dev.dedalus.advice.source.StatementRules;
import dev.dedalus.advice.source.TableCopy;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Makes all rules of a component agree on a key. Relations and messages that lack it get a column,
 * rules that ignore it compare it, and a counter becomes one counter for each key.
 */
final class CarriedColumn {
  private final KeyPropagation propagation;
  private final KeyCandidate key;
  private boolean possible = true;

  private CarriedColumn(KeyPropagation propagation) {
    this.propagation = propagation;
    this.key = propagation.key();
  }

  /** Returns empty if the rules do not allow this key. */
  static Optional<CandidateEdit> of(CandidateEdit edit, String component, KeyCandidate key) {
    return KeyPropagation.of(edit, component, key)
        .flatMap(found -> new CarriedColumn(found).apply(edit, component));
  }

  private Optional<CandidateEdit> apply(CandidateEdit edit, String component) {
    List<Declaration> changed =
        edit.source().declarations().stream().map(this::declaration).toList();
    if (!possible || changed.equals(edit.source().declarations())) {
      return Optional.empty();
    }
    Change change = change(component);
    Optional<CandidateEdit> carrying = edit.with(changed, change);
    return key.domain().is(Domain.Mark.REQUEST_ID)
        ? carrying.map(byId -> withClient(byId, component, change))
        : carrying;
  }

  /** The id alone is a poor key, because all requests with an idempotency key have the same one. */
  private static CandidateEdit withClient(CandidateEdit byId, String component, Change change) {
    Change both =
        new Change(
            change.subject(),
            change.summary() + ", together with the client",
            change.differences(),
            change.notes());
    return of(byId, component, KeyCandidate.client(byId.flow()))
        .map(next -> byId.then(next.editable(), both))
        .orElse(byId);
  }

  private Declaration declaration(Declaration declaration) {
    return switch (declaration) {
      case Declaration.Channel channel when propagation.widened().containsKey(channel.name()) ->
          channel.with(
              channel.name(), Names.appended(channel.columns(), key.column()), channel.rows());
      case Declaration.Component component -> component(component);
      case Declaration.Test test ->
          AdaptedTests.withNewColumn(test, propagation.widened().keySet());
      default -> declaration;
    };
  }

  private Declaration component(Declaration.Component component) {
    String name = component.name();
    List<Declaration> carrying =
        component.body().stream()
            .map(one ->
                StatementRules.map(
                    one, rule -> required(new CarryingRule(propagation, name).apply(rule), rule)))
            .toList();
    List<Declaration> body = new ArrayList<>();
    for (Declaration statement : carrying) {
      if (statement instanceof Declaration.Table table
          && propagation.isWidened(name, table.name())) {
        Declaration.Table wider = new TableCopy(table).addKeyColumn(key.column()).build();
        body.addAll(
            table.init().isEmpty()
                ? List.of(wider)
                : required(
                    InitialRowsPerKey.of(
                        wider, carrying, key.name(), read -> keyOfArrival(name, read)),
                    List.of()));
      } else {
        body.add(statement);
      }
    }
    return component.withBody(body);
  }

  private <T> T required(Optional<T> result, T otherwise) {
    possible &= result.isPresent();
    return result.orElse(otherwise);
  }

  /**
   * The position of the key in an edited literal of a request or channel; empty for other literals.
   */
  private Optional<Integer> keyOfArrival(String component, BodyItem.Literal literal) {
    if (!key.flow().program().globals().containsKey(literal.relation())) {
      return Optional.empty();
    }
    return propagation.isWidened(component, literal.relation())
        ? Optional.of(literal.arguments().size() - 1)
        : propagation.position(component, literal);
  }

  private Change change(String component) {
    Map<String, Domain> registers = propagation.dividedRegisters();
    List<String> carrying =
        propagation.widened().values().stream()
            .filter(name -> !registers.containsKey(name))
            .distinct()
            .toList();
    List<String> clauses = new ArrayList<>();
    List<String> differences = new ArrayList<>();
    List<String> notes = new ArrayList<>();
    if (!registers.isEmpty()) {
      String names = Names.listed(registers.keySet());
      clauses.add("keep %s for each `%s`".formatted(names, key.name()));
      if (registers.size() == 1 && registers.values().stream().allMatch(this::isInternalNumber)) {
        notes.add(
            "The numbers of %s are unique only within one `%s`, but no reply contains them."
                .formatted(names, key.name()));
      } else {
        differences.add(
            "Each `%s` has its own %s, so the values are ordered and unique only within one `%1$s`."
                .formatted(key.name(), names));
      }
      notes.add("Every `%s` keeps a row of %s forever.".formatted(key.name(), names));
    }
    if (!carrying.isEmpty()) {
      clauses.add("carry `%s` in %s".formatted(key.name(), Names.listed(carrying)));
    }
    if (key.isField() && key.flow().rules().stream().anyMatch(this::joinsById)) {
      differences.add(
          "If a client uses one id for two values of `%s`, the requests count as unrelated."
              .formatted(key.name()));
    }
    return new Change(
        clauses.isEmpty()
            ? "compare `%s` in all rules of `%s`".formatted(key.name(), component)
            : String.join(", and ", clauses),
        differences,
        notes);
  }

  private boolean isInternalNumber(Domain values) {
    return values.is(Domain.Mark.COUNTER)
        && !values.is(Domain.Mark.FIELD)
        && !values.is(Domain.Mark.BOUNDED)
        && !key.flow().reachesClients(values);
  }

  private boolean joinsById(ValueFlow.FlowRule rule) {
    return propagation.isKeyed(rule.component())
        && StatementRules.joined(rule.rule()).stream()
                .filter(literal ->
                    !rule.variables(TermTree.of(literal), one -> one.is(Domain.Mark.REQUEST_ID))
                        .isEmpty())
                .count()
            > 1;
  }
}
