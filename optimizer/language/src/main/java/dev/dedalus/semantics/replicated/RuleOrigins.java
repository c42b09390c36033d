package dev.dedalus.semantics.replicated;

import dev.dedalus.semantics.ReplicatedService;
import dev.dedalus.semantics.ReplicatedService.Effect;
import dev.dedalus.semantics.ReplicatedService.ServiceRule;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Generates the facts that let an error name the author's rules behind a rule of the expansion.
 * They give their places among the component's rules. With line numbers, an edited comment would
 * change the plan.
 */
final class RuleOrigins {
  private RuleOrigins() {}

  /** Describes the rules that were generated so far, which are the first of the expansion. */
  static void generate(LoweredService service, GeneratedRules out) {
    List<ServiceRule> written = service.written().rules();
    // The library reads the relation even if the service has no rules.
    out.fact(origin("", ""));
    int number = 0;
    for (Declaration statement : List.copyOf(out.body())) {
      if (statement instanceof Declaration.RuleStatement(Rule rule)) {
        number++;
        String position =
            position(
                service.written(),
                written.stream()
                    .filter(one -> causes(one, rule))
                    .map(one -> one.rule().span())
                    .toList());
        if (!position.isEmpty()) {
          out.fact(origin("r" + number, position));
        }
      }
    }
  }

  /** Whether a rule is a copy of the author's, or processes the rows that the author's writes. */
  private static boolean causes(ServiceRule original, Rule generated) {
    return original.rule().span().hasSameStart(generated.span())
        || (original.effect() == Effect.WRITE
            && Stream.of("winner", "kept")
                .anyMatch(
                    role -> generated.head().relation().equals(Names.of(role, original.head()))));
  }

  /**
   * Returns a phrase such as {@code " in rule 3 of `db` (for `people`)"}, or nothing if the author
   * has no rule at these places.
   */
  static String position(ReplicatedService service, List<Span> rules) {
    List<ReplicatedService.Origin> origins =
        rules.stream().flatMap(rule -> service.origin(rule).stream()).distinct().toList();
    return origins.isEmpty()
        ? ""
        : " in rule %s of `%s` (for `%s`)"
            .formatted(
                origins.stream()
                    .map(one -> String.valueOf(one.number()))
                    .collect(Collectors.joining(" or ")),
                service.component().name(),
                origins.stream()
                    .map(ReplicatedService.Origin::head)
                    .distinct()
                    .collect(Collectors.joining("` or `")));
  }

  private static BodyItem.Literal origin(String rule, String position) {
    return Trees.raft("origin", Trees.text(rule), Trees.text(position));
  }
}
