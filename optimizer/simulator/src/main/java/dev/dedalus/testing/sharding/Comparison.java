package dev.dedalus.testing.sharding;

import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Value;
import java.util.List;
import java.util.Optional;

/** The exchanges of one scenario, without shards and with shards, under the same timing. */
record Comparison(
    CheckedProgram program, Scenario scenario, List<Exchange> unsharded, List<Exchange> sharded) {
  /** Returns the aspects in which the replies to a request differ. */
  List<Exchange.Aspect> differences(int request) {
    return unsharded.get(request).differences(sharded.get(request), program);
  }

  /** The same for the last request. */
  List<Exchange.Aspect> lastDifferences() {
    return differences(sharded.size() - 1);
  }

  /**
   * Whether a generated value could be mistaken for a {@code per shard} value. If a lock gets the
   * token 2 without shards and 1 with shards, a request that happens to carry 1 or 2 for that lock
   * may succeed in only one of the runs. A real client passes only the tokens that it was given.
   */
  boolean guessesPerShardValue() {
    for (int request = 0; request < sharded.size(); request++) {
      Optional<Fact> reply = sharded.get(request).reply();
      String relation = reply.map(Fact::relation).orElse("");
      for (int index : program.sharding().perShardColumns(relation)) {
        Exchange.Column column = new Exchange.Column(relation, index);
        Optional<Value> one = column.of(unsharded.get(request));
        Optional<Value> other = column.of(sharded.get(request));
        if (one.isPresent() && !one.equals(other) && hasLiteral(one.get(), other.orElseThrow())) {
          return true;
        }
      }
    }
    return false;
  }

  /** Whether some generated value is one of two values, or lies between them. */
  private boolean hasLiteral(Value one, Value other) {
    return sharded.stream()
        .flatMap(exchange -> exchange.literals().stream())
        .filter(literal -> literal.getClass() == one.getClass())
        .anyMatch(literal ->
            Integer.signum(literal.compareTo(one)) * Integer.signum(literal.compareTo(other)) <= 0);
  }
}
