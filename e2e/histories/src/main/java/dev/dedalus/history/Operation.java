package dev.dedalus.history;

import dev.dedalus.linearizability.LinearizationSearch;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import java.util.List;
import java.util.Optional;

/**
 * What one client asked a service, and the first answer.
 *
 * @param columns id and low, and what else is declared
 * @param start before this moment it did nothing
 * @param end when the answer was sent; never, where there is none: it may still be carried out
 */
public record Operation(
    ClientValue client,
    String request,
    List<Value> columns,
    long start,
    long end,
    Optional<Fact> reply)
    implements LinearizationSearch.Interval {
  public Operation {
    columns = List.copyOf(columns);
  }

  /** One without an answer yet. */
  static Operation asked(ClientValue client, String request, List<Value> columns, long start) {
    return new Operation(
        client, request, columns, start, LinearizationSearch.PENDING, Optional.empty());
  }

  Operation answered(Fact reply, long end) {
    return new Operation(client, request, columns, start, end, Optional.of(reply));
  }

  int id() {
    return Math.toIntExact(((Value.IntValue) columns.get(0)).value());
  }

  /** A column behind id and low, from 0. */
  Value argument(int index) {
    return columns.get(2 + index);
  }

  /** Whether the answer can be of this relation: it is, or there is none. */
  boolean mayBe(String relation) {
    return reply.isEmpty() || reply.get().relation().equals(relation);
  }

  /** Whether the answer can have this value in a column behind the id, from 0. */
  boolean mayHave(int index, Value value) {
    return reply.isEmpty() || reply.get().row().get(1 + index).equals(value);
  }

  /** A number of the answer in a column behind the id, from 0. */
  Optional<Long> number(int index) {
    return reply.map(message -> ((Value.IntValue) message.row().get(1 + index)).value());
  }

  @Override
  public String toString() {
    return "%d..%s client %d: %s%s -> %s"
        .formatted(
            start,
            reply.isEmpty() ? "" : end,
            client.low(),
            request,
            columns,
            reply.map(message -> message.relation() + message.row()).orElse("?"));
  }
}
