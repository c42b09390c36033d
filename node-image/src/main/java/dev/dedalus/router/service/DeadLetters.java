package dev.dedalus.router.service;

import com.fasterxml.jackson.databind.JsonNode;
import dev.dedalus.client.RefusalReason;
import dev.dedalus.client.RequestException;
import dev.dedalus.courier.Courier;
import dev.dedalus.courier.Courier.RetryAllowance;
import dev.dedalus.courier.Purges;
import dev.dedalus.courier.ServerLinks;
import dev.dedalus.encoding.CanonicalValues;
import dev.dedalus.encoding.JsonValues;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Shard;
import dev.dedalus.router.request.RequestPath;
import dev.dedalus.router.request.SessionNumbers;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.DeclaredTypes;
import dev.dedalus.semantics.TableMigration;
import dev.dedalus.semantics.contract.Handler;
import dev.dedalus.semantics.contract.RouterProtocol;
import dev.dedalus.semantics.contract.ToRouter;
import dev.dedalus.semantics.contract.ToServer;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.value.DeclaredType;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Lists, retries and drops the messages and timers whose transactions have failed, and drops parked
 * messages. Used by one thread.
 */
public final class DeadLetters {
  private static final int REVIEWS_MAX = 16;
  private static final long RESEND_MILLIS = 1_000;
  private static final int ATTEMPTS_MAX = 10;
  private static final long BULK_MILLIS_MAX = 20_000;

  private final RequestPath path;
  private final SessionNumbers numbers;
  private final ServerChannels channels;
  private final Courier courier;
  private final Map<Long, Layout> layouts = new HashMap<>();
  private final Map<ClientValue, CompletableFuture<List<ToRouter.Letter>>> open = new HashMap<>();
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
   * @param key in the form of a {@link Filter}
   * @param time of its last failure, in milliseconds since 1970
   */
  public record Letter(
      Id id, boolean isTimer, String name, String key, JsonNode fields, long time, String error) {}

  /**
   * Selects letters.
   *
   * @param name that of a channel or a table of timers
   * @param key the receiver's or the row's, as in a URL: a string without quotes, or JSON
   */
  public record Filter(Optional<String> name, Optional<String> key) {
    boolean matches(Letter letter) {
      return name.orElse(letter.name()).equals(letter.name())
          && key.orElse(letter.key()).equals(letter.key());
    }
  }

  /**
   * The result of an operation on many letters.
   *
   * @param letters those that it has selected; of a listing, the first ones
   * @param last the last letter that it has examined, if it has not reached the end
   */
  public record Progress<T>(T letters, Optional<Id> last) {}

  private record Review(int shard, Action action, List<Long> numbers, RetryAllowance allowance) {
    static Review listing(int shard, long from) {
      return new Review(shard, Action.LIST, List.of(from), RetryAllowance.NONE);
    }
  }

  /** The columns of a handler's letters, and the name of the one that has its key. */
  private record Layout(DeclaredType fields, String key) {}

  DeadLetters(
      Placement placement,
      RequestPath path,
      SessionNumbers numbers,
      ServerChannels channels,
      Courier courier) {
    this.path = path;
    this.numbers = numbers;
    this.channels = channels;
    this.courier = courier;
    this.shards = placement.shards();
    handlers().forEach(one -> layouts.put(one.tag(), layout(placement.program(), one)));
  }

  private static Layout layout(CheckedProgram program, Handler handler) {
    String component = program.components().getFirst().name();
    String name = RouterProtocol.LETTERS + handler.name();
    Declaration.Table table =
        program.source().statements(component, Declaration.Table.class).stream()
            .filter(one -> one.name().equals(name))
            .findFirst()
            .orElseThrow();
    List<Declaration.Column> columns =
        table.columns().stream().filter(column -> !column.name().startsWith("raft_")).toList();
    String firstOfKey =
        TableMigration.of(
                Objects.requireNonNull(program.component(component).relations().get(name)))
            .key()
            .orElseThrow()
            .getFirst();
    return new Layout(
        DeclaredType.record(
            columns.stream().map(Declaration.Column::name).toList(),
            new DeclaredTypes(program.source().declarations()).of(columns)),
        table
            .shardedBy()
            .filter(_ -> handler.isTimer())
            .map(Declaration.ColumnName::name)
            .orElse(firstOfKey));
  }

  /** Returns the channels and the tables of timers. */
  public List<Handler> handlers() {
    return List.copyOf(courier.contract().handlers().values());
  }

  /**
   * Returns the next selected letters, all of one shard; none after the last, or at the time limit.
   * Fails with a {@link RequestException}.
   */
  public CompletableFuture<Progress<List<Letter>>> list(Filter filter, Id after) {
    return next(filter, after, path.nowMillis() + BULK_MILLIS_MAX);
  }

  private CompletableFuture<Progress<List<Letter>>> next(Filter filter, Id after, long endMillis) {
    return page(shard(after), after.number() + 1)
        .thenCompose(page -> {
          List<Letter> selected = page.stream().filter(filter::matches).toList();
          Optional<Id> last = page.stream().map(Letter::id).reduce((_, later) -> later);
          return selected.isEmpty() && last.isPresent() && path.nowMillis() < endMillis
              ? next(filter, last.get(), endMillis)
              : CompletableFuture.completedFuture(new Progress<>(selected, last));
        });
  }

  private CompletableFuture<List<Letter>> page(int shard, long from) {
    return review(Review.listing(shard, from))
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
    int shard = shard(id);
    return review(new Review(shard, action, List.of(id.number()), courier.retryAllowance(shard)))
        .thenApply(letters ->
            letters.stream().filter(one -> one.id().number() == id.number()).findFirst());
  }

  /**
   * Applies an action to the selected letters in their order, until the time limit, and counts
   * them. Fails with a {@link RequestException}.
   */
  public CompletableFuture<Progress<Long>> applyToAll(Action action, Filter filter, Id after) {
    Bulk bulk = new Bulk(action, filter, path.nowMillis() + BULK_MILLIS_MAX);
    bulk.continueAfter(after);
    return bulk.result;
  }

  /** An action on many letters, a page at a time. Flow control paces the retries that need room. */
  private final class Bulk {
    final CompletableFuture<Progress<Long>> result = new CompletableFuture<>();
    private final Action action;
    private final Filter filter;
    private final long endMillis;
    private long count;

    Bulk(Action action, Filter filter, long endMillis) {
      this.action = action;
      this.filter = filter;
      this.endMillis = endMillis;
    }

    void continueAfter(Id after) {
      var _ =
          page(shard(after), after.number() + 1)
              .thenCompose(this::change)
              .whenComplete((last, failure) -> {
                if (failure != null) {
                  result.completeExceptionally(failure);
                } else if (last.isPresent() && path.nowMillis() < endMillis) {
                  continueAfter(last.get());
                } else {
                  result.complete(new Progress<>(count, last));
                }
              });
    }

    /** Returns the last letter that it has dealt with. Revision 5 takes one letter at a time. */
    private CompletableFuture<Optional<Id>> change(List<Letter> page) {
      List<Id> selected = page.stream().filter(filter::matches).map(Letter::id).toList();
      if (selected.isEmpty()) {
        return CompletableFuture.completedFuture(
            page.stream().map(Letter::id).reduce((_, later) -> later));
      }
      List<Id> batch = courier.contract().hasFlowControl() ? selected : selected.subList(0, 1);
      List<Long> numbers = batch.stream().map(Id::number).toList();
      return review(new Review(shard(batch.getFirst()), action, numbers, RetryAllowance.NONE))
          .thenApply(_ -> {
            count += batch.size();
            return Optional.of(batch.getLast());
          });
    }
  }

  /** Drops the parked messages of a channel. Fails with a {@link RequestException}. */
  public CompletableFuture<Purges.Result> dropParked(Handler channel) {
    Optional<Purges> purges = courier.purges();
    if (purges.isEmpty()) {
      return CompletableFuture.failedFuture(
          new RequestException(
              RefusalReason.CONSTRAINT,
              "this plan has library revision 5, which parks no messages; migrate to the current revision first"));
    }
    if (purges.get().isActive() || path.isCuttingOver()) {
      return CompletableFuture.failedFuture(busy());
    }
    CompletableFuture<Purges.Result> result = new CompletableFuture<>();
    purges.get().start(channel, result::complete);
    return result;
  }

  private int shard(Id id) {
    return id.slot() * shards / Shard.COUNT_MAX;
  }

  private static RequestException busy() {
    return new RequestException(
        RefusalReason.BUSY,
        "a migration or other operations on stored messages are in progress; retry later");
  }

  private CompletableFuture<List<Letter>> review(Review review) {
    if (open.size() >= REVIEWS_MAX || path.isCuttingOver()) {
      return CompletableFuture.failedFuture(busy());
    }
    ClientValue session = numbers.draw();
    CompletableFuture<List<ToRouter.Letter>> mail = new CompletableFuture<>();
    open.put(session, mail);
    send(session, review, 0);
    return mail.thenApply(
        letters -> letters.stream().map(one -> letter(review.shard(), one)).toList());
  }

  private ToServer message(Review review) {
    int kind = review.action().kind;
    RetryAllowance allowance = review.allowance();
    return courier.contract().hasFlowControl()
        ? new ToServer.Review(kind, review.numbers(), allowance.bytes(), allowance.mayMultiply())
        : new ToServer.Revision5.Review(kind, review.numbers().getFirst());
  }

  private void send(ClientValue session, Review review, int attempt) {
    CompletableFuture<List<ToRouter.Letter>> mail = open.get(session);
    if (mail != null && attempt < ATTEMPTS_MAX) {
      channels.of(session).send(review.shard(), ServerLinks.ALL, message(review));
      path.schedule(RESEND_MILLIS, () -> send(session, review, attempt + 1));
    } else if (mail != null) {
      open.remove(session);
      mail.completeExceptionally(
          new RequestException(
              RefusalReason.TIME_OUT,
              "shard " + review.shard() + " does not answer; it is safe to repeat the operation"));
    }
  }

  void received(ClientValue session, ToRouter.Mail mail) {
    Optional.ofNullable(open.remove(session)).ifPresent(future -> future.complete(mail.letters()));
  }

  private Letter letter(int shard, ToRouter.Letter stored) {
    Handler handler = courier.contract().handler(stored.tag());
    Layout layout = Objects.requireNonNull(layouts.get(handler.tag()));
    Value values =
        CanonicalValues.decode(stored.fields().array(), layout.fields().stored(), _ -> true)
            .orElseThrow();
    JsonNode fields = JsonValues.write(values, layout.fields());
    JsonNode key = fields.path(layout.key());
    return new Letter(
        new Id(shard * Shard.COUNT_MAX / shards, stored.number()),
        handler.isTimer(),
        handler.name(),
        key.isTextual() ? key.asText() : key.toString(),
        fields,
        stored.time(),
        stored.error());
  }
}
