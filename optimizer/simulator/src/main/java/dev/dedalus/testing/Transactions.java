package dev.dedalus.testing;

import dev.dedalus.encoding.CanonicalBytes;
import dev.dedalus.linearizability.LinearizationSearch;
import dev.dedalus.placement.Shard;
import dev.dedalus.semantics.RejectReply;
import dev.dedalus.syntax.Handling;
import dev.dedalus.testing.service.ServiceHistory;
import dev.dedalus.testing.service.ServiceModel;
import dev.dedalus.testing.service.ServiceState;
import dev.dedalus.testing.service.Stamp;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The transactions that the servers of a service have applied. Replayed on the one-node model, they
 * show which messages must be delivered, which timers must fire, and what a waiter or a read from
 * all shards must see.
 */
final class Transactions {
  private final ServiceHistory checker;
  private final ServiceModel model;
  private final Map<Place, Entry> entries = new LinkedHashMap<>();
  private @Nullable Replay latest;
  private int background;

  private record Place(Optional<Value> key, long index) {}

  private record Entry(Fact request, StampRecorder.Applied applied) {}

  /** A {@link #source} and a receiver, between which messages keep their order. */
  private record Route(long source, Optional<Value> target) {}

  private record Replay(
      Map<Optional<Value>, ServiceState> states,
      Map<Route, List<Fact>> sent,
      Map<Route, List<Fact>> delivered) {}

  Transactions(ServiceHistory checker) {
    this.checker = checker;
    this.model = checker.model();
  }

  /** Returns a message or a firing as text. */
  static String show(Fact trigger) {
    return Handling.shown(trigger.relation()) + trigger.row().slice(2, trigger.row().arity());
  }

  /** Records a transaction, which other servers may have applied before. */
  void add(Fact request, StampRecorder.Applied applied) {
    Optional<Value> key = model.key(request);
    if (!key.map(applied.shard()::owns).orElse(true)) {
      require(
          applied.background().isEmpty(),
          "a shard executes a message or a timer of a foreign key",
          request);
      return;
    }
    Entry known = entries.put(new Place(key, applied.index()), new Entry(request, applied));
    background += known == null && applied.background().isPresent() ? 1 : 0;
    latest = known == null || applied.isSkipped() ? null : latest;
  }

  int size() {
    return entries.size();
  }

  /** Returns the number of messages and firings. */
  int background() {
    return background;
  }

  /** Returns the messages and firings as operations of their keys, which can happen at any time. */
  List<ServiceHistory.Call> calls() {
    return entries.values().stream()
        .filter(one -> one.applied().background().isPresent())
        .map(one ->
            new ServiceHistory.Call(
                one.request(),
                0,
                LinearizationSearch.PENDING,
                Optional.of(new Fact(RejectReply.NAME, Row.EMPTY))
                    .filter(_ -> one.applied().isDeadLetter()),
                List.of(one.applied().stamp())))
        .toList();
  }

  /**
   * Checks that no message or timer was executed twice, out of order or without a cause.
   *
   * @throws Violation otherwise
   */
  void check() {
    Replay replay = latest();
    replay
        .delivered()
        .forEach((route, delivered) -> {
          List<Fact> sent = replay.sent().getOrDefault(route, List.of());
          for (int i = 0; i < delivered.size(); i++) {
            require(
                i < sent.size() && sent.get(i).equals(delivered.get(i)),
                "a message is executed twice, out of order, or without having been sent",
                delivered.get(i));
          }
        });
  }

  /**
   * Returns the messages that were not executed, and the timers that were due at a time and have
   * not fired.
   */
  List<String> outstanding(long time) {
    Replay replay = latest();
    return Stream.concat(
            replay.sent().entrySet().stream()
                .flatMap(sent ->
                    sent.getValue().stream()
                        .skip(replay.delivered().getOrDefault(sent.getKey(), List.of()).size())),
            model.timers(rows(replay, Shard.WHOLE)).headMap(time, true).values().stream()
                .flatMap(List::stream))
        .map(Transactions::show)
        .toList();
  }

  /** Whether a request would get a reply that waits. */
  boolean mustWait(Fact request, long now) {
    ServiceState state = latest().states().getOrDefault(model.key(request), model.initial());
    return model
        .request(request.relation())
        .handling()
        .waits()
        .contains(checker.execute(state, request, Stamp.NONE.next(now)).reply().relation());
  }

  /** Returns the rows of a shard after the first transactions of all shards. */
  ServiceState rows(Shard shard, int transactions) {
    return rows(replay(transactions), shard);
  }

  /** The state of each key also has the {@code init} rows of all others. */
  private ServiceState rows(Replay replay, Shard shard) {
    List<Fact> rows = new ArrayList<>(model.initial().rows());
    rows.removeIf(row -> replay.states().containsKey(keyOf(row)));
    replay
        .states()
        .forEach((key, state) ->
            state.rows().stream().filter(row -> keyOf(row).equals(key)).forEach(rows::add));
    rows.removeIf(row -> !keyOf(row).map(shard::owns).orElse(shard.index() == 0));
    return new ServiceState(
        rows,
        replay.states().values().stream()
            .flatMap(state -> state.suspended().stream())
            .collect(Collectors.toSet()));
  }

  private Optional<Value> keyOf(Fact row) {
    return model.service().table(row.relation()).orElseThrow().shardKey().stream()
        .mapToObj(row.row()::get)
        .findFirst();
  }

  private Replay latest() {
    if (latest == null) {
      latest = replay(entries.size());
    }
    return latest;
  }

  private Replay replay(int count) {
    Replay replay = new Replay(new HashMap<>(), new LinkedHashMap<>(), new LinkedHashMap<>());
    entries.values().stream()
        .limit(count)
        .sorted(Comparator.comparingLong(one -> one.applied().index()))
        .forEach(one -> replay(one, replay));
    return replay;
  }

  private void replay(Entry entry, Replay replay) {
    Fact request = entry.request();
    StampRecorder.Applied applied = entry.applied();
    Optional<Value> key = model.key(request);
    ServiceState state = replay.states().getOrDefault(key, model.initial());
    Handling.Kind kind = model.request(request.relation()).handling().kind();
    if (kind == Handling.Kind.MESSAGE) {
      replay
          .delivered()
          .computeIfAbsent(new Route(applied.sender(), key), _ -> new ArrayList<>())
          .add(request);
    } else if (kind == Handling.Kind.TIMER) {
      require(
          model.timers(state).headMap(applied.stamp().now(), true).values().stream()
              .anyMatch(due -> due.contains(request)),
          "a timer fires early, twice, or after it was cancelled",
          request);
    }
    if (applied.isSkipped()) {
      replay.states().put(key, model.afterFailure(state, request));
      return;
    }
    ServiceModel.Outcome outcome = checker.execute(state, request, applied.stamp());
    require(
        !applied.isDeadLetter() || outcome.isAborted(),
        "a transaction that succeeds on one node becomes a dead letter",
        request);
    replay.states().put(key, outcome.next());
    for (Fact message : outcome.sent()) {
      replay
          .sent()
          .computeIfAbsent(
              new Route(CanonicalBytes.hash(key.orElseThrow()), model.key(message)),
              _ -> new ArrayList<>())
          .add(message);
    }
  }

  private static void require(boolean condition, String reason, Fact trigger) {
    if (!condition) {
      throw Violation.ofSafety(reason, reason, List.of(show(trigger)));
    }
  }
}
