package dev.dedalus.testing.sharding;

import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A request as one run sent it, and its first reply.
 *
 * @param event the index of the request in its scenario
 * @param columns the declared columns that were sent
 * @param literals those of them that were generated, apart from the key
 * @param reply empty if there was none by the end of the run
 */
record Exchange(
    int event,
    Scenario.Call call,
    List<Value> columns,
    List<Value> literals,
    Optional<Fact> reply) {
  /** A property of a reply in which two runs can differ. */
  sealed interface Aspect {
    /** Returns the value of this property, or empty if the exchange does not have it. */
    Optional<Value> of(Exchange exchange);
  }

  /** The relation of the reply. */
  record Kind() implements Aspect {
    @Override
    public Optional<Value> of(Exchange exchange) {
      return exchange.reply().map(reply -> Value.of(reply.relation()));
    }
  }

  /** One column of one reply relation. */
  record Column(String relation, int index) implements Aspect {
    @Override
    public Optional<Value> of(Exchange exchange) {
      return exchange
          .reply()
          .filter(reply -> reply.relation().equals(relation))
          .map(reply -> reply.row().get(index));
    }
  }

  Exchange withReply(Optional<Fact> first) {
    return new Exchange(event, call, columns, literals, first);
  }

  /** Returns the aspects in which another run's reply differs, except {@code per shard} columns. */
  List<Aspect> differences(Exchange other, CheckedProgram program) {
    if (!new Kind().of(this).equals(new Kind().of(other))) {
      return List.of(new Kind());
    }
    return reply.stream()
        .<Aspect>flatMap(own ->
            IntStream.range(0, own.row().values().size())
                .filter(i -> !program.sharding().perShardColumns(own.relation()).contains(i))
                .mapToObj(i -> new Column(own.relation(), i)))
        .filter(column -> !column.of(this).equals(column.of(other)))
        .toList();
  }
}
