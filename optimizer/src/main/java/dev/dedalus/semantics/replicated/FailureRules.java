package dev.dedalus.semantics.replicated;

import dev.dedalus.semantics.BodyFlow;
import dev.dedalus.semantics.ReplicatedService;
import dev.dedalus.semantics.StrictMatcher;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Diagnostic;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.Limits;
import dev.dedalus.syntax.ParsedProgram;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.Value;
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

  private static final long HIGH_UNIT = 1L << 32;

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
        cases.add(overflow(sum, guarded, "self::sum::n" + number + "_" + out.size(), out));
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
            isCopied(columns.get(i))
                && columns.stream()
                    .allMatch(other ->
                        !(other instanceof Term.Aggregate one)
                            || one.kind() != Term.AggregateKind.INDEX
                            || one.keys().contains(columns.get(i))))
        .boxed()
        .toList();
  }

  private static boolean isCopied(Term column) {
    return !(column instanceof Term.Aggregate)
        && TermTree.computed(column).isEmpty()
        && withoutSets(column).equals(column);
  }

  /** A constant set may have no type without its column, and tells no rows of a rule apart. */
  private static Term withoutSets(Term term) {
    return switch (term) {
      case Term.Constant(Value.SetValue _, _), Term.Named(_, Value.SetValue _, _) -> Trees.tuple(0);
      case Term.Tuple tuple -> TermTree.replaceChildren(tuple, FailureRules::withoutSets);
      default -> term;
    };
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

  /**
   * A wrapped sum is exact whenever the true sum fits, in any order of the additions. The sum of
   * the upper halves cannot overflow. It is within n + 1 of the upper half of an exact sum of n
   * values, and otherwise about a multiple of 2^32 away. Values below 2^32 add nothing to it, and
   * cannot overflow by themselves.
   */
  private FailureCases.Case overflow(
      Term.Aggregate sum, ReplicatedService.ServiceRule guarded, String name, List<Rule> out) {
    Rule rule = guarded.rule();
    List<Term> group =
        TermTree.of(rule.head()).stream()
            .filter(term -> !(term instanceof Term.Aggregate))
            .toList();
    Term halves =
        new Term.Aggregate(
            sum.kind(),
            List.of(upperHalf(sum.arguments().getFirst())),
            Trees.flatten(Term.class, sum.arguments(), sum.keys()),
            sum.span());
    List<Term> keys = group.stream().map(FailureRules::withoutSets).toList();
    // Each sum has a relation of its own, because only then does the engine maintain it without a
    // scan of the group.
    out.add(
        Rule.deriving(
            BodyItem.Literal.of(
                name + "::upper", Trees.flatten(Term.class, keys, halves), rule.span()),
            Trees.flatten(
                BodyItem.class, rule.body(), isNotZero(upperHalf(sum.arguments().getFirst())))));
    List<Term> joined =
        IntStream.range(0, group.size())
            .<Term>mapToObj(
                i -> isCopied(group.get(i)) ? group.get(i) : Trees.variable("self::group" + i))
            .toList();
    Term wrapped = Trees.variable("self::wrapped");
    Term upper = Trees.variable("self::upper");
    BodyItem.Literal total = Trees.atom(name, joined, wrapped);
    if (holdsOnly(sum, guarded)) {
      total =
          Trees.atom(
              guarded.head(),
              rule.head().arguments().stream()
                  .map(term -> term.equals(sum) ? wrapped : term)
                  .toList());
    } else {
      out.add(
          Rule.deriving(
              BodyItem.Literal.of(name, Trees.flatten(Term.class, keys, sum), rule.span()),
              rule.body()));
    }
    Term distance = Trees.compute(upper, Term.Operator.SUBTRACT, upperHalf(wrapped));
    return new FailureCases.Case(
        List.of(
            Trees.atom(name + "::upper", joined, upper),
            total,
            isNotZero(Trees.compute(distance, Term.Operator.DIVIDE, Trees.tuple(HIGH_UNIT / 2)))),
        detail(sum, rule));
  }

  /** Whether the rule's own relation has exactly one row for each group, with this sum. */
  private boolean holdsOnly(Term sum, ReplicatedService.ServiceRule guarded) {
    return guarded.effect() == ReplicatedService.Effect.DERIVE
        && guarded.rule().head().arguments().stream()
            .allMatch(term -> term.equals(sum) || isCopied(term))
        && service.rules().stream().filter(other -> other.head().equals(guarded.head())).count()
            == 1;
  }

  private static BodyItem isNotZero(Term number) {
    return Trees.compare(number, BodyItem.Comparator.NOT_EQUAL, Trees.tuple(0));
  }

  private static Term upperHalf(Term number) {
    return Trees.compute(number, Term.Operator.DIVIDE, Trees.tuple(HIGH_UNIT));
  }

  private Term detail(Term operation, Rule rule) {
    return Outcomes.detail(
        new StrictMatcher.Fault(operation).cause()
            + RuleOrigins.position(service, List.of(rule.span())));
  }

  /** Whether a rule is not one of those that this class adds. */
  static boolean isWritten(ReplicatedService.ServiceRule rule) {
    return !rule.head().startsWith(FAILURE) && !rule.head().startsWith("self::sum::");
  }
}
