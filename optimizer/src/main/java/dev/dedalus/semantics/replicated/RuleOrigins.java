package dev.dedalus.semantics.replicated;

import dev.dedalus.semantics.ReplicatedService.Effect;
import dev.dedalus.semantics.ReplicatedService.ServiceRule;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Rule;
import dev.dedalus.value.Value;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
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
        int[] places =
            IntStream.range(0, written.size()).filter(i -> causes(written.get(i), rule)).toArray();
        if (places.length > 0) {
          out.fact(origin("r" + number, position(service, places)));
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

  private static String position(LoweredService service, int[] places) {
    List<ServiceRule> written = service.written().rules();
    ServiceRule first = written.get(places[0]);
    // The further rules of a reply with rows share the position of its first rule.
    String numbers =
        Arrays.stream(places)
            .limit(first.effect() == Effect.WRITE ? places.length : 1)
            .mapToObj(place -> String.valueOf(place + 1))
            .collect(Collectors.joining(" or "));
    return " in rule %s of `%s` (for `%s`)"
        .formatted(numbers, service.component().name(), CollectedReplies.writtenName(first.head()));
  }

  private static BodyItem.Literal origin(String rule, String position) {
    return Trees.raft("origin", Trees.constant(Value.of(rule)), Trees.constant(Value.of(position)));
  }
}
