package dev.dedalus.advice.edit;

import dev.dedalus.advice.source.StatementRules;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.Value;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Doubles the instances of a component, if a parameter sets their number or no rule depends on it.
 */
final class MoreInstances {
  private MoreInstances() {}

  static List<CandidateEdit> of(CandidateEdit edit, String name) {
    Declaration.Component component = edit.component(name);
    if (component.instances().orElse(null) instanceof Term.Constant) {
      return areInterchangeable(edit, component)
          ? doubled(edit, component).stream().toList()
          : List.of();
    }
    // A parameter of the fault tolerance is not a matter of speed.
    Set<String> sizes = names(edit, component.instances());
    edit.source()
        .declarations(Declaration.Component.class)
        .forEach(one -> sizes.removeAll(names(edit, one.survives())));
    return edit.source().parameters().stream()
        .filter(parameter -> sizes.contains(parameter.name()))
        .flatMap(parameter -> doubled(edit, parameter).stream())
        .toList();
  }

  /** Returns the parameters and constants on which an expression depends. */
  private static Set<String> names(CandidateEdit edit, Optional<Term> expression) {
    Set<String> names = new HashSet<>(TermTree.variables(expression.stream().toList()).keySet());
    for (Declaration.Const constant :
        edit.source().declarations(Declaration.Const.class).reversed()) {
      if (names.contains(constant.name())) {
        names.addAll(TermTree.variables(List.of(constant.expression())).keySet());
      }
    }
    return names;
  }

  /**
   * Whether there are several instances already, which get their work from routers and which no
   * rule enumerates.
   */
  private static boolean areInterchangeable(CandidateEdit edit, Declaration.Component component) {
    List<Declaration.Target> targets =
        edit.source().declarations(Declaration.Request.class).stream()
            .flatMap(request -> request.target().stream())
            .filter(target -> target.component().equals(component.name()))
            .toList();
    return edit.program().component(component.name()).instances() > 1
        && !targets.isEmpty()
        && targets.stream().noneMatch(Declaration.Target::all)
        && edit.source().declarations(Declaration.Component.class).stream()
            .flatMap(one -> StatementRules.of(one.body()).stream())
            .noneMatch(rule -> mayEnumerate(edit.program(), rule, component.name()));
  }

  private static boolean mayEnumerate(CheckedProgram program, Rule rule, String component) {
    boolean isOwn =
        program.component(component).rules().stream()
            .anyMatch(own -> own.shown().span().hasSameStart(rule.span()));
    List<Term> otherNodes =
        rule.literals().stream()
            .filter(read ->
                read.relation().equals("self")
                    ? !isOwn
                    : program.components().stream()
                        .anyMatch(one -> one.name().equals(read.relation())))
            .map(read -> read.arguments().getFirst())
            .toList();
    return rule.literals().stream()
        .anyMatch(read ->
            read.relation().equals(component)
                || (read.relation().equals("ordinal")
                    && !otherNodes.contains(read.arguments().getFirst())));
  }

  private static Optional<CandidateEdit> doubled(
      CandidateEdit edit, Declaration.Component component) {
    long count = 2L * edit.program().component(component.name()).instances();
    Declaration.Component larger =
        new Declaration.Component(
            component.name(),
            Optional.of(new Term.Constant(Value.of(count), Span.NONE)),
            component.survives(),
            component.keeps(),
            component.ready(),
            component.body(),
            component.nameSpan(),
            component.span());
    return edit.with(
        edit.replaced(larger),
        new Change(
            component.name(),
            "run %d instances of `%s`".formatted(count, component.name()),
            separateState(edit, component),
            List.of()));
  }

  /**
   * Warns that durable state, such as a stock of tickets, exists once for each instance. Volatile
   * state is exempt, because a restart already resets it.
   */
  private static List<String> separateState(CandidateEdit edit, Declaration.Component component) {
    Stream<String> retained =
        Stream.concat(
            component.statements(Declaration.Table.class).stream().map(Declaration.Table::name),
            StatementRules.of(component.body()).stream()
                .filter(rule -> rule.kind() == Rule.Kind.NEXT)
                .map(rule -> rule.head().relation()));
    List<String> kept =
        retained.filter(edit.program().component(component.name())::keeps).distinct().toList();
    return kept.isEmpty()
        ? List.of()
        : List.of(
            "Each new instance has its own %s, so any stock or limit in that state doubles."
                .formatted(Names.listed(kept)));
  }

  private static Optional<CandidateEdit> doubled(
      CandidateEdit edit, Declaration.Parameter parameter) {
    if (!(edit.program().parameters().get(parameter.name()) instanceof Value.IntValue(long now))) {
      return Optional.empty();
    }
    long limit =
        parameter.bounds().map(Declaration.Bounds::high).orElse(null)
                instanceof Term.Constant(Value.IntValue(long high), _)
            ? high
            : Long.MAX_VALUE;
    long value = Math.min(2 * now, limit);
    List<String> differences =
        parameter.bounds().isPresent()
            ? List.of()
            : List.of(
                "`%s` declares no range, so the rules may rely on its value, as a fixed quorum does."
                    .formatted(parameter.name()));
    Change change =
        new Change(
            parameter.name(),
            "set `%s` to %d".formatted(parameter.name(), value),
            differences,
            List.of());
    return value <= now
        ? Optional.empty()
        : edit.editable()
            .withParameter(parameter.name(), Value.of(value))
            .map(next -> edit.then(next, change));
  }
}
