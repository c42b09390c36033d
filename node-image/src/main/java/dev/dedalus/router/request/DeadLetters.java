package dev.dedalus.router.request;

import com.fasterxml.jackson.databind.JsonNode;
import dev.dedalus.client.RefusalReason;
import dev.dedalus.client.RequestException;
import dev.dedalus.courier.Columns;
import dev.dedalus.encoding.CanonicalValues;
import dev.dedalus.encoding.JsonValues;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Shard;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.DeclaredTypes;
import dev.dedalus.semantics.RouterProtocol;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.value.DeclaredType;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;

/**
 * Lists, retries and drops the messages and timers whose transactions have failed. Used by one
 * thread.
 */
public final class DeadLetters {
  private static final int REVIEWS_MAX = 16;
  private static final long RESEND_MILLIS = 1_000;
  private static final int ATTEMPTS_MAX = 10;

  private final RequestTracker tracker;
  private final SessionNumbers numbers;
  private final BiConsumer<ClientValue, Review> sender;
  private final Map<Long, Handler> handlers = new HashMap<>();
  private final Map<ClientValue, CompletableFuture<List<Columns>>> open = new HashMap<>();
  private final int shards;

  /** An operation, with its kind in {@code lib/raft/background.ded}. */
  public enum Action {
    LIST(0),
    RETRY(-5),
    DROP(-6);

    final int kind;

    Action(int kind) {
      this.kind = kind;
    }
  }

  /**
   * The first slot of a letter's shard, and its number there. After a split, it names the same
   * letter or none.
   */
  public record Id(int slot, long number) {
    /** Precedes all letters. */
    public static final Id START = new Id(0, 0);

    /** Reads the output of {@link #toString}. */
    public static Optional<Id> parse(String text) {
      return Optional.of(text)
          .filter(one -> one.matches("[0-9]{1,2}-[0-9]{1,18}"))
          .map(one -> one.split("-", 2))
          .map(parts -> new Id(Integer.parseInt(parts[0]), Long.parseLong(parts[1])))
          .filter(id -> id.slot < Shard.COUNT_MAX);
    }

    @Override
    public String toString() {
      return slot + "-" + number;
    }
  }

  /**
   * A dead letter.
   *
   * @param name that of its channel or its table
   * @param time of its last failure, in milliseconds since 1970
   */
  public record Letter(
      Id id, boolean isTimer, String name, JsonNode fields, long time, String error) {}

  record Review(int shard, Action action, long number) {}

  private record Handler(String name, boolean isTimer, DeclaredType fields) {}

  DeadLetters(
      Placement placement,
      RequestTracker tracker,
      SessionNumbers numbers,
      BiConsumer<ClientValue, Review> sender) {
    this.tracker = tracker;
    this.numbers = numbers;
    this.sender = sender;
    this.shards = placement.shards();
    CheckedProgram program = placement.program();
    DeclaredTypes types = new DeclaredTypes(program.source().declarations());
    for (Row row : RouterProtocol.facts(program, RouterProtocol.HANDLER)) {
      Columns handler = new Columns(row.values());
      List<Declaration.Column> columns =
          program
              .source()
              .statements(program.components().getFirst().name(), Declaration.Table.class)
              .stream()
              .filter(table -> table.name().equals(RouterProtocol.LETTERS + handler.text(1)))
              .flatMap(table -> table.columns().stream())
              .filter(column -> !column.name().startsWith("raft_"))
              .toList();
      handlers.put(
          handler.number(0),
          new Handler(
              handler.text(1),
              handler.flag(2),
              DeclaredType.record(
                  columns.stream().map(Declaration.Column::name).toList(), types.of(columns))));
    }
  }

  /**
   * Returns the next letters, all of one shard; none after the last. Fails with a {@link
   * RequestException}.
   */
  public CompletableFuture<List<Letter>> after(Id last) {
    return page(shard(last), last.number() + 1);
  }

  private CompletableFuture<List<Letter>> page(int shard, long from) {
    return review(new Review(shard, Action.LIST, from))
        .thenCompose(letters ->
            letters.isEmpty() && shard + 1 < shards
                ? page(shard + 1, 0)
                : CompletableFuture.completedFuture(letters));
  }

  /**
   * Applies an action, and returns the letter if it is there afterwards. Fails with a {@link
   * RequestException}.
   */
  public CompletableFuture<Optional<Letter>> apply(Action action, Id id) {
    return review(new Review(shard(id), action, id.number()))
        .thenApply(letters ->
            letters.stream().filter(one -> one.id().number() == id.number()).findFirst());
  }

  private int shard(Id id) {
    return id.slot() * shards / Shard.COUNT_MAX;
  }

  private CompletableFuture<List<Letter>> review(Review review) {
    if (open.size() >= REVIEWS_MAX || tracker.cutover().isActive()) {
      return CompletableFuture.failedFuture(
          new RequestException(
              RefusalReason.BUSY,
              "a migration or other operations on dead letters are in progress; retry later"));
    }
    ClientValue session = numbers.draw();
    CompletableFuture<List<Columns>> mail = new CompletableFuture<>();
    open.put(session, mail);
    send(session, review, 0);
    return mail.thenApply(
        letters -> letters.stream().map(one -> letter(review.shard(), one)).toList());
  }

  private void send(ClientValue session, Review review, int attempt) {
    CompletableFuture<List<Columns>> mail = open.get(session);
    if (mail != null && attempt < ATTEMPTS_MAX) {
      sender.accept(session, review);
      tracker.schedule(RESEND_MILLIS, () -> send(session, review, attempt + 1));
    } else if (mail != null) {
      open.remove(session);
      mail.completeExceptionally(
          new RequestException(
              RefusalReason.TIME_OUT,
              "shard " + review.shard() + " does not answer; it is safe to repeat the operation"));
    }
  }

  void received(ClientValue session, Row mail) {
    Optional.ofNullable(open.remove(session))
        .ifPresent(future -> future.complete(new Columns(mail.values()).tuples(1)));
  }

  private Letter letter(int shard, Columns stored) {
    Handler handler = Objects.requireNonNull(handlers.get(stored.number(2)));
    Value fields =
        CanonicalValues.decode(stored.bytes(3), handler.fields().stored(), _ -> true).orElseThrow();
    return new Letter(
        new Id(shard * Shard.COUNT_MAX / shards, stored.number(0)),
        handler.isTimer(),
        handler.name(),
        JsonValues.write(fields, handler.fields()),
        stored.number(4),
        stored.text(5));
  }
}
