package dev.dedalus.faults;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.evaluate.Message;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import dev.dedalus.value.Value.NodeValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * An immutable client that sends a request again until it is answered, as a router does. Its
 * requests begin with the columns {@code id} and {@code low}. Replies are texts such as {@code
 * found(3, "a")}.
 *
 * @param low the column {@code low} of every request; if it is empty, the request's id
 * @param target the node that gets every request; if it is empty, the declaration decides
 * @param hasLazyTimers whether a call fires timers only before a retry, and no keyed ones, so that
 *     stored answers do not expire
 */
public record RetryingClient(
    FaultyCluster cluster,
    ClientValue address,
    OptionalLong low,
    Optional<NodeValue> target,
    boolean hasLazyTimers) {
  private static final int RETRY_ROUNDS = 10;
  private static final int LAZY_FIRINGS = 6;
  private static final int LAZY_ATTEMPTS_MAX = 5;

  RetryingClient(FaultyCluster cluster, ClientValue address) {
    this(cluster, address, OptionalLong.empty(), Optional.empty(), false);
  }

  public RetryingClient withLow(long value) {
    return new RetryingClient(cluster, address, OptionalLong.of(value), target, hasLazyTimers);
  }

  public RetryingClient via(NodeValue node) {
    return new RetryingClient(cluster, address, low, Optional.of(node), hasLazyTimers);
  }

  public RetryingClient withLazyTimers() {
    return new RetryingClient(cluster, address, low, target, true);
  }

  /** Converts numbers and strings to values. Values stay as they are. */
  public static List<Value> values(Object... columns) {
    return Stream.of(columns)
        .map(column ->
            switch (column) {
              case Value value -> value;
              case Number number -> Value.of(number.longValue());
              default -> Value.of(column.toString());
            })
        .toList();
  }

  public static String text(Message reply) {
    return reply.relation() + reply.row();
  }

  /** Sends a request once. The fields are its columns after {@code id} and {@code low}. */
  public void submit(long id, String request, Object... fields) {
    List<Value> columns = new ArrayList<>(values(id, low.orElse(id)));
    columns.addAll(values(fields));
    target.ifPresentOrElse(
        node -> cluster.submit(address, request, columns, node),
        () -> cluster.submit(address, request, columns));
  }

  /** Sends a request until it is answered, and returns the reply. All its replies must agree. */
  public String call(long id, String request, Object... fields) {
    return attempt(hasLazyTimers ? LAZY_ATTEMPTS_MAX : cluster.roundsMax(), id, request, fields)
        .orElseThrow(() -> new AssertionError("no reply to " + request + " " + id));
  }

  /** Like {@link #call}, but returns empty if there is no reply after so many rounds. */
  public Optional<String> attempt(int rounds, long id, String request, Object... fields) {
    int before = cluster.replies().size();
    List<String> replies = List.of();
    for (int round = 0; round < rounds && replies.isEmpty(); round++) {
      if (hasLazyTimers || round % RETRY_ROUNDS == 0) {
        submit(id, request, fields);
      }
      if (hasLazyTimers) {
        cluster.network().armTimers(round == 0 ? 0 : LAZY_FIRINGS);
        cluster.deliver();
      } else {
        cluster.rounds(1);
      }
      replies =
          repliesAfter(before)
              .filter(reply -> reply.row().get(0).equals(Value.of(id)))
              .map(RetryingClient::text)
              .distinct()
              .toList();
    }
    assertTrue(replies.size() <= 1, replies.toString());
    return replies.stream().findFirst();
  }

  /** Returns all replies to this client, in order. */
  public List<String> replies() {
    return repliesAfter(0).map(RetryingClient::text).toList();
  }

  private Stream<Message> repliesAfter(int count) {
    return cluster.replies().stream().skip(count).filter(reply -> reply.location().equals(address));
  }
}
