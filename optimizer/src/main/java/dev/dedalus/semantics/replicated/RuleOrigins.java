package dev.dedalus.semantics.replicated;

import dev.dedalus.semantics.ReplicatedService;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import dev.dedalus.value.Value;
import java.util.List;

/**
 * Generates the facts that let an error name the author's rule behind a copy. They give its place
 * among the component's rules. With line numbers, an edited comment would change the plan.
 */
final class RuleOrigins {
  private RuleOrigins() {}

  /** Describes the copies, which must be the first rules of the expansion. */
  static void generate(LoweredService service, List<Rule> copies, GeneratedRules out) {
    List<ReplicatedService.ServiceRule> rules = service.written().rules();
    // The library reads the relation even if the service has no rules.
    out.fact(origin("", ""));
    for (int copy = 0; copy < copies.size(); copy++) {
      int place = 0;
      while (!rules.get(place).rule().span().hasSameStart(copies.get(copy).span())) {
        place++;
      }
      String head = CollectedReplies.writtenName(rules.get(place).head());
      String position =
          " in rule %d of `%s` (for `%s`)".formatted(place + 1, service.component().name(), head);
      out.fact(origin("r" + (copy + 1), position));
    }
  }

  private static BodyItem.Literal origin(String rule, String position) {
    return Trees.raft("origin", Trees.constant(Value.of(rule)), Trees.constant(Value.of(position)));
  }
}
