package dev.dedalus.testing.service;

import dev.dedalus.semantics.ReplicatedService;
import dev.dedalus.semantics.ReplicatedService.ServiceRequest;
import dev.dedalus.semantics.ReplicatedService.ServiceRule;
import dev.dedalus.semantics.StrictMatcher;
import dev.dedalus.semantics.StrictMatcher.Candidate;
import dev.dedalus.semantics.StrictMatcher.Fault;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.Value;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Decides whether an operation fails a request of a {@code service}. It matches the rules again on
 * the rows of the request's tick, with exact arithmetic, and shares nothing with the rules that the
 * compiler generates for this.
 */
final class FailedOperations {
  private final StrictMatcher matcher;
  private final Map<String, List<Candidate>> rows = new HashMap<>();
  private final Set<String> failedViews = new HashSet<>();
  private final IdentityHashMap<Fault, Rule> origins = new IdentityHashMap<>();

  /** An operation that has failed, and its rule, which can be that of a view. */
  record Failure(String cause, Rule rule) {}

  private FailedOperations(StrictMatcher matcher, ServiceRules.Tick tick) {
    this.matcher = matcher;
    tick.rows().forEach(fact -> rows(fact.relation()).add(Candidate.of(fact.row().values())));
    tick.constants()
        .forEach((name, all) -> all.forEach(row -> rows(name).add(Candidate.of(row.values()))));
  }

  static Optional<Failure> find(
      ReplicatedService service, ServiceRequest request, ServiceRules.Tick tick) {
    FailedOperations search = new FailedOperations(new StrictMatcher(service.typed()), tick);
    Set<List<Object>> known = new HashSet<>();
    for (int before = -1; before < known.size(); ) {
      before = known.size();
      for (ServiceRule view : service.views()) {
        for (Candidate failed : search.failedRows(view.rule())) {
          if (known.add(List.of(view.head(), failed.columns()))) {
            search.rows(view.head()).add(failed);
            search.failedViews.add(view.head());
          }
        }
      }
    }
    return request.caused().stream()
        .flatMap(rule -> search.failedRows(rule.rule()).stream())
        .findFirst()
        .flatMap(Candidate::fault)
        .map(
            fault -> new Failure(fault.cause(), Objects.requireNonNull(search.origins.get(fault))));
  }

  private List<Candidate> rows(String relation) {
    return rows.computeIfAbsent(relation, _ -> new ArrayList<>());
  }

  private static boolean isSum(Term term) {
    return term instanceof Term.Aggregate one && one.kind() == Term.AggregateKind.SUM;
  }

  /** One sum in one group, with the known columns of the group's row. */
  private record Sum(Term aggregate, List<Value> group, List<Optional<Value>> columns) {}

  private List<Candidate> failedRows(Rule rule) {
    if (TermTree.all(TermTree.of(rule)).stream()
            .noneMatch(term -> TermTree.isComputed(term) || isSum(term))
        && rule.literals().stream().noneMatch(read -> failedViews.contains(read.relation()))) {
      return List.of();
    }
    List<Term> head = TermTree.of(rule.head());
    List<Term> group = head.stream().filter(term -> !(term instanceof Term.Aggregate)).toList();
    List<Candidate> failed = new ArrayList<>();
    Map<Sum, Set<Value>> sums = new LinkedHashMap<>();
    matcher.match(
        rule.body(),
        this::rows,
        match -> {
          if (match.values(head).isEmpty() || match.fault().isPresent()) {
            failed.add(new Candidate(known(head, match), match.fault()));
            return;
          }
          head.stream()
              .filter(FailedOperations::isSum)
              .forEach(sum ->
                  sums.computeIfAbsent(
                          new Sum(sum, match.values(group).orElseThrow(), known(head, match)),
                          _ -> new HashSet<>())
                      .add(match.value(sum).orElseThrow()));
        });
    sums.forEach((sum, operands) -> {
      if (total(operands).bitLength() >= Long.SIZE) {
        failed.add(new Candidate(sum.columns(), Optional.of(new Fault(sum.aggregate()))));
      }
    });
    failed.forEach(row -> origins.putIfAbsent(row.fault().orElseThrow(), rule));
    return Collections.unmodifiableList(failed);
  }

  private static BigInteger total(Set<Value> operands) {
    return operands.stream()
        .map(tuple -> (Value.IntValue) ((Value.TupleValue) tuple).elements().getFirst())
        .map(number -> BigInteger.valueOf(number.value()))
        .reduce(BigInteger.ZERO, BigInteger::add);
  }

  /**
   * Only a column that copies a value is known. With {@code index}, it must also be among the keys
   * of that.
   */
  private static List<Optional<Value>> known(List<Term> head, StrictMatcher.Match match) {
    List<Term> copied = new ArrayList<>(head);
    for (Term column : head) {
      if (TermTree.all(List.of(column)).stream()
          .anyMatch(term ->
              TermTree.isComputed(term)
                  || term instanceof Term.Aggregate
                  || term instanceof Term.Constant(Value.SetValue _, _)
                  || term instanceof Term.Named(_, Value.SetValue _, _))) {
        copied.remove(column);
      }
      if (column instanceof Term.Aggregate index && index.kind() == Term.AggregateKind.INDEX) {
        copied.retainAll(index.keys());
      }
    }
    return head.stream()
        .map(column -> copied.contains(column) ? match.value(column) : Optional.<Value>empty())
        .toList();
  }
}
