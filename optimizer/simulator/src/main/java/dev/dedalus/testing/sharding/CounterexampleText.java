package dev.dedalus.testing.sharding;

import dev.dedalus.placement.Shard;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Span;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Collectors;

/** Words a counterexample. Requests are written as in a test's script. */
final class CounterexampleText {
  static final String REMEDY =
      "remove `sharded by`, or make each request use only the data of its own key";

  private CounterexampleText() {}

  /**
   * Describes a comparison whose last replies differ.
   *
   * @param aspect in which they differ under every timing
   */
  static IndependenceVerdict.Counterexample of(Comparison comparison, Exchange.Aspect aspect) {
    String request = comparison.sharded().getLast().call().request().relation();
    String shards = comparison.scenario().finalCount() + " shards";
    List<String> lines = events(comparison);
    lines.add("last reply without shards: " + reply(comparison.unsharded().getLast()));
    lines.add("last reply with " + shards + ": " + reply(comparison.sharded().getLast()));
    String when = comparison.scenario().hasSplit() ? "after a split into " : "with ";
    return new IndependenceVerdict.Counterexample(
        keySpan(comparison.program(), request),
        "`" + request + "` gets a different reply " + when + shards + " than without shards",
        lines,
        remedy(comparison, aspect));
  }

  private static List<String> events(Comparison comparison) {
    List<String> lines = new ArrayList<>();
    Iterator<Exchange> exchanges = comparison.sharded().iterator();
    int count = comparison.scenario().initialCount();
    for (Scenario.Event event : comparison.scenario().events()) {
      switch (event) {
        case Scenario.Split split -> {
          count = split.count();
          lines.add("// split into " + count + " shards");
        }
        case Scenario.Call call -> {
          String shard = count == 1 ? "" : "  // shard " + Shard.ofKey(call.key(), count).index();
          lines.add(literal(call.request().relation(), exchanges.next().columns()) + ";" + shard);
        }
      }
    }
    return lines;
  }

  private static String reply(Exchange exchange) {
    return exchange
        .reply()
        .map(reply -> literal(reply.relation(), reply.row().values()))
        .orElse("none");
  }

  private static String literal(String relation, List<Value> columns) {
    return columns.stream()
        .map(Value::toString)
        .collect(Collectors.joining(", ", relation + "(", ")"));
  }

  private static String remedy(Comparison comparison, Exchange.Aspect aspect) {
    if (comparison.scenario().hasSplit()) {
      return "shard each table by the column that holds the key of the requests that read it";
    }
    Value key = comparison.sharded().getLast().call().key();
    boolean namesOtherKey =
        comparison.sharded().stream()
            .anyMatch(other -> !other.call().key().equals(key) && other.literals().contains(key));
    if (namesOtherKey || !(aspect instanceof Exchange.Column(String relation, int index))) {
      return REMEDY;
    }
    String column = comparison.program().global(relation).columns().get(index).name();
    return "%s; if clients never compare `%s` across keys, declare it `per shard`"
        .formatted(REMEDY, column);
  }

  static Span keySpan(CheckedProgram program, String request) {
    for (Declaration declaration : program.source().declarations()) {
      if (declaration instanceof Declaration.Request found && found.name().equals(request)) {
        return found.shardedBy().orElseThrow().span();
      }
    }
    return Span.NONE;
  }
}
