package dev.dedalus.semantics.replicated;

import dev.dedalus.semantics.BodyFlow;
import dev.dedalus.semantics.ReplicatedService;
import dev.dedalus.semantics.StrictMatcher;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Diagnostic;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.Limits;
import dev.dedalus.syntax.ParsedProgram;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Adds the rules that detect a failed operation to a {@code service}. They are ordinary events and
 * views, so the sharding proof and the budget cover them. The author's rules stay as they are:
 * their arithmetic wraps, but a request that has used a wrapped result never commits.
 *
 * <pre>
 * self::failure(detail)              the request fails
 * self::failure::v::c0(k, detail)    the view v has failed for the rows with k in column 0
 * </pre>
 */
public final class FailureRules {
  /** The event that fails a request. */
  static final String FAILURE = "self::failure";

  /** The limit of the sets of columns by which one view can fail. */
  private static final int PATTERNS_MAX = 32;

  private final ReplicatedService service;
  private final BodyFlow flow;

  /** The added rules, by the number of the rule that they guard. */
  private final Map<Integer, List<Rule>> added = new TreeMap<>();

  /** The views with new patterns, whose readers need further cases. */
  private final Set<String> grown = new HashSet<>();

  /** For each view, the sets of columns that are known when it fails. */
  private final Map<String, Set<List<Integer>>> patterns = new HashMap<>();

  private final List<Diagnostic> errors = new ArrayList<>();

  /** The program with the added rules, which must not be used if there are errors. */
  public record Result(ParsedProgram program, List<Diagnostic> errors) {}

  private FailureRules(ReplicatedService service) {
    this.service = service;
    this.flow = BodyFlow.of(service.typed());
  }

  /** Adds the rules to a service without errors. */
  public static Result addTo(ReplicatedService service) {
    FailureRules rules = new FailureRules(service);
    List<Integer> open = IntStream.range(0, service.rules().size()).boxed().toList();
    List<Integer> all = open;
    while (!open.isEmpty()) {
      open.stream().takeWhile(_ -> rules.errors.isEmpty()).forEach(rules::guard);
      open =
          all.stream()
              .filter(number -> rules.grown.stream().anyMatch(service.rules().get(number)::reads))
              .toList();
      rules.grown.clear();
    }
    List<Declaration> added =
        rules.added.values().stream()
            .flatMap(List::stream)
            .<Declaration>map(Declaration.RuleStatement::new)
            .toList();
    return new Result(
        service
            .source()
            .withDeclarations(
                service.source().declarations().stream()
                    .map(one ->
                        one instanceof Declaration.Component component
                            ? component.withBody(
                                Stream.concat(component.body().stream(), added.stream()).toList())
                            : one)
                    .toList()),
        rules.errors);
  }

  private void guard(int number) {
    ReplicatedService.ServiceRule guarded = service.rules().get(number);
    Rule rule = guarded.rule();
    boolean isView =
        guarded.effect() == ReplicatedService.Effect.DERIVE
            && !service.events().contains(guarded.head());
    List<Integer> columns = isView ? identifying(rule.head()) : List.of();
    Set<String> wanted =
        BodyFlow.names(columns.stream().map(rule.head().arguments()::get).toList());
    List<FailureCases.Case> cases =
        new ArrayList<>(
            new FailureCases(
                    rule, flow, wanted, operation -> detail(operation, rule), this::failuresOf)
                .cases());
    List<Rule> out = new ArrayList<>();
    for (Term column : rule.head().arguments()) {
      if (column instanceof Term.Aggregate sum && sum.kind() == Term.AggregateKind.SUM) {
        SumOverflow overflow =
            new SumOverflow(sum, rule, isOnlyRule(guarded), number + "_" + out.size());
        out.addAll(overflow.rules());
        cases.add(new FailureCases.Case(overflow.condition(), detail(sum, rule)));
      }
    }
    for (FailureCases.Case one : cases) {
      BodyItem.Literal head =
          isView ? failedRows(rule.head(), columns, flow.binds(one.body())) : Trees.atom(FAILURE);
      out.add(
          Rule.deriving(
              BodyItem.Literal.of(
                  head.relation(),
                  Trees.flatten(Term.class, head.arguments(), one.detail()),
                  rule.span()),
              one.body()));
    }
    added.put(number, out);
    if (cases.size() > FailureCases.CASES_MAX
        || patterns.getOrDefault(guarded.head(), Set.of()).size() > PATTERNS_MAX
        || added.values().stream().mapToInt(List::size).sum() > Limits.RULES) {
      errors.add(
          new Diagnostic(
              DiagnosticCode.TOO_LARGE,
              rule.span(),
              "the operations of this rule can fail in too many combinations",
              "move some of its conditions with arithmetic into a rule of their own"));
    }
  }

  /**
   * Returns the columns that can tell failed rows from others. A failed row spoils all numbers of
   * its group.
   */
  private static List<Integer> identifying(Rule.Head head) {
    List<Term> columns = head.arguments();
    return IntStream.range(0, columns.size())
        .filter(i ->
            SumOverflow.isCopied(columns.get(i))
                && columns.stream()
                    .allMatch(other ->
                        !(other instanceof Term.Aggregate one)
                            || one.kind() != Term.AggregateKind.INDEX
                            || one.keys().contains(columns.get(i))))
        .boxed()
        .toList();
  }

  private BodyItem.Literal failedRows(Rule.Head head, List<Integer> columns, Set<String> bound) {
    List<Integer> known =
        columns.stream()
            .filter(i -> bound.containsAll(BodyFlow.names(List.of(head.arguments().get(i)))))
            .toList();
    if (patterns.computeIfAbsent(head.relation(), _ -> new LinkedHashSet<>()).add(known)) {
      grown.add(head.relation());
    }
    return projected(head.literal(), known);
  }

  private List<BodyItem.Literal> failuresOf(BodyItem.Literal read) {
    return patterns.getOrDefault(read.relation(), Set.of()).stream()
        .map(known -> projected(read, known))
        .toList();
  }

  private static BodyItem.Literal projected(BodyItem.Literal row, List<Integer> columns) {
    String name =
        columns.stream()
            .map(String::valueOf)
            .collect(Collectors.joining("_", FAILURE + "::" + row.relation() + "::c", ""));
    return Trees.atom(name, columns.stream().map(row.arguments()::get).toList());
  }

  private boolean isOnlyRule(ReplicatedService.ServiceRule guarded) {
    return guarded.effect() == ReplicatedService.Effect.DERIVE
        && service.rules().stream().filter(other -> other.head().equals(guarded.head())).count()
            == 1;
  }

  private Term detail(Term operation, Rule rule) {
    return Outcomes.detail(
        new StrictMatcher.Fault(operation).cause()
            + RuleOrigins.position(service, List.of(rule.span())));
  }

  /** Whether a rule is not one of those that this class adds. */
  static boolean isWritten(ReplicatedService.ServiceRule rule) {
    return !rule.head().startsWith(FAILURE) && !rule.head().startsWith(SumOverflow.PREFIX);
  }
}
