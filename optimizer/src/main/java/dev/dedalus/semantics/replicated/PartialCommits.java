package dev.dedalus.semantics.replicated;

import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.ReplicatedService;
import dev.dedalus.semantics.ReplicatedService.ServiceRequest;
import dev.dedalus.semantics.ReplicatedService.ServiceRule;
import dev.dedalus.semantics.StrictMatcher;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.Diagnostic;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Suggests the form {@code service} for a {@code replicated} component in which a command can
 * commit a wrong result.
 */
public final class PartialCommits {
  private PartialCommits() {}

  /**
   * Returns a warning at the first such place. A sum or difference counts only if a client can
   * choose an operand freely.
   */
  public static List<Diagnostic> warnings(ReplicatedService service) {
    return service.requests().stream()
        .filter(request -> !service.isStrict() && !request.isRead())
        .flatMap(
            request -> Stream.concat(conflicts(service, request), operations(service, request)))
        .limit(1)
        .toList();
  }

  private static Stream<Diagnostic> operations(ReplicatedService service, ServiceRequest request) {
    return request.caused().stream()
        .flatMap(rule ->
            Operations.fallible(TermTree.of(rule.rule())).stream()
                .filter(operation ->
                    operation instanceof Term.Arithmetic arithmetic
                        && isRisky(
                            arithmetic,
                            fields(service, request, rule, true),
                            fields(service, request, rule, false))))
        .map(operation ->
            warning(
                operation.span(),
                "`%s` commits even if %s"
                    .formatted(request.name(), new StrictMatcher.Fault(operation).cause())));
  }

  private static boolean isRisky(Term.Arithmetic arithmetic, List<Term> ranged, List<Term> free) {
    return switch (arithmetic.operator()) {
      case DIVIDE, REMAINDER -> true;
      case MULTIPLY -> !ranged.containsAll(TermTree.variables(List.of(arithmetic)).values());
      case ADD, SUBTRACT -> free.contains(arithmetic.left()) || free.contains(arithmetic.right());
    };
  }

  /**
   * Returns the variables that a rule binds to the request's fields with a range, or to those
   * without one.
   */
  private static List<Term> fields(
      ReplicatedService service, ServiceRequest request, ServiceRule rule, boolean ranged) {
    List<Relation.Column> columns = service.typed().global(request.name()).columns();
    return rule.literals().stream()
        .filter(read -> read.relation().equals(request.name()))
        .flatMap(read ->
            IntStream.range(0, columns.size())
                .filter(i ->
                    service.typed().request(request.name()).range(columns.get(i).name()).isPresent()
                        == ranged)
                .mapToObj(read.arguments()::get))
        .filter(Term.Variable.class::isInstance)
        .toList();
  }

  /**
   * Rules that write the same key usually exclude each other. Keys that are meant to differ can
   * turn out equal.
   */
  private static Stream<Diagnostic> conflicts(ReplicatedService service, ServiceRequest request) {
    Map<String, List<Term>> keys = new HashMap<>();
    for (ServiceRule rule : request.caused()) {
      Optional<ReplicatedService.Table> table =
          service.table(rule.head()).filter(ReplicatedService.Table::canConflict);
      if (rule.effect() == ReplicatedService.Effect.WRITE && table.isPresent()) {
        List<Term> key =
            table.get().key().stream().map(rule.rule().head().arguments()::get).toList();
        if (!keys.computeIfAbsent(rule.head(), _ -> key).equals(key)) {
          return Stream.of(
              warning(
                  rule.rule().head().span(),
                  "if `%s` writes two rows of `%s` with the same key, it commits only one"
                      .formatted(request.name(), rule.head())));
        }
      }
    }
    return Stream.empty();
  }

  private static Diagnostic warning(Span span, String message) {
    return new Diagnostic(
        DiagnosticCode.PARTIAL_COMMIT,
        span,
        message,
        "replace `component NAME replicated` by `service NAME`, in which such a request fails without effect");
  }
}
