package dev.dedalus.equivalence.protocols;

import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The idioms of which random protocols consist. Each is a template that turns the event {@code $In}
 * into the event {@code Out}. An event has a client, an id, a key and a value.
 *
 * <ul>
 *   <li>{@code $name} is a new name in the component, and {@code &name} a new global name.
 *   <li>A capitalized name ends in the four columns of an event, in a random {@link Layout}.
 *   <li>{@code [[a || b]]} is a random choice.
 *   <li>{@code UNPACK} binds the fields that a rule needs from a tuple, and {@code SHARDED} is
 *       {@code sharded by k} or nothing.
 *   <li>A line that starts with {@code >} belongs to the component {@code PEER}, which has {@code
 *       PEERS} instances and may be the same as {@code HERE}.
 * </ul>
 */
enum Stage {
  /** Validates a request. */
  FILTER(
      2,
      """
      $Out(c, id, k, v) :- $In(c, id, k, v), [[v != 1 || k + v > 0 || v notin {1, 7} || k <= window * 500]].
      reject@c(id, "invalid", "bad value") :~ $In(c, id, _, 1).
      """),
  /** Computes the key or the value. */
  COMPUTE(
      3,
      """
      $Out(c, id, [[x, v || k, x]]) :- $In(c, id, k, v), x = \
      [[k + 1 || k / 2 || hash(k) % 64 || max(k, v) || min(v, 2) || v * window - k || k / v]].
      """),
  /** Uses strings and bytes. */
  TEXT(
      1,
      """
      $Out(c, id, k, n) :- $In(c, id, k, v), t = concat("1", to_string(v)), \
      [[n = to_int(t) || n = length(t), starts_with(t, "1") || n = length(pack(t))]].
      """),
  /** Uses records, lists and optional values. */
  COLLECTIONS(
      1,
      """
      table $order(c: client, id: int, item: {k: int, v: int}, lines: list<int>, note: int?);
      $order(c, id, {k: k, v: v}, [k, v], {v}) :- $In(c, id, k, v).
      $Out(c, id, item.k, x) :- new $order(c, id, item, lines, note), [[(1, x) in lines || x in note || x = item.v]].
      """),
  /** Reads facts and built-in relations. */
  CONSTANTS(
      2,
      """
      fact $weight(0, 5).
      fact $weight(1, 7).
      $rank(i) :- self(me), ordinal(me, i).
      $Out(c, id, k, v + w) :- $In(c, id, k, v), \
      [[$weight(k, w else 1) || $rank(w) || incarnation(w) || self::clock(w, _) || shards(w) || w in 0..1]].
      """),
  /** Passes each row on once. */
  DEDUPLICATE(
      4,
      """
      table $Seen(:);
      $Seen(c, id, k, v) :- $In(c, id, k, v).
      $Out(c, id, k, v) :- new $Seen(c, id, k, v).
      """),
  /** Waits for the next tick. */
  DELAY(
      1,
      """
      $Out(c, id, k, v) :+ $In(c, id, k, v).
      """),
  /** Numbers all requests. */
  COUNTER(
      4,
      """
      table $next(n: int) init (0) keep max(n);
      $turn(c, id, k, index()) :- $In(c, id, k, _).
      $next(n + i + 1) :+ $turn(_, _, _, i), $next(n).
      $Out(c, id, [[k, n + i || n + i, k]]) :- $turn(c, id, k, i), $next(n).
      """),
  /** Numbers the requests of each key. */
  VERSIONS(
      3,
      """
      table $next(k: int, n: int) key (k) keep max(n);
      $turn(k, c, id, index(; k)) :- $In(c, id, k, _).
      $next(k, n + i + 1) :+ $turn(k, _, _, i), $next(k, n else 0).
      $Out(c, id, k, n + i) :- $turn(k, c, id, i), $next(k, n else 0).
      """),
  /** Writes a register that another request reads. */
  STORE(
      3,
      """
      request &get(id: int, k: int) SHARDED to any HERE -> done;
      table $data(k: int, v: int) key (k) keep [[max || min]](v);
      $data{k, v} [[:- || :+]] $In(_, _, k, v).
      done@c(id, k, v) :~ &get{client: c, id, k}, $data(k, v else -1).
      $Out(c, id, k, v) :- $In(c, id, k, v).
      """),
  /** Holds a key until another request releases it. */
  LOCK(
      2,
      """
      request &release(id: int, k: int) SHARDED to [[any || all]] HERE -> done;
      table $held(k: int, id: int) until &release(_, _, k);
      $winner(k, [[choose || min]](id)) :- $In(_, id, k, _), !$held(k, _).
      $held(k, id) :+ $winner(k, id).
      done@c(id, k, h) :~ &release(c, id, k), $held(k, h else -1).
      $Out(c, id, k, w) :- $In(c, id, k, _), $winner(k, w else -1).
      """),
  /** Summarizes the rows of a key. */
  AGGREGATE(
      2,
      """
      table $Seen(:);
      $Seen(c, id, k, v) :- $In(c, id, k, v).
      $total(k, [[count(id) || count(*) || sum(v; id) || max(v) || min(v)]]) :- $Seen(_, id, k, v).
      $Out(c, id, k, n) :- $In(c, id, k, _), $total(k, n).
      """),
  /** Accepts values under a ballot that all keys share. */
  BALLOT(
      2,
      """
      request &prepare(id: int, k: int) SHARDED to all HERE -> done;
      table $ballot(b: int) init (0) keep max(b);
      table $vote(k: int, b: int, v: int) key (k) keep max(b);
      $ballot(b) :- &prepare(_, _, b), b < 10.
      done@c(id, k, b) :~ &prepare(c, id, k), $ballot(b).
      $vote(k, b, v) :- $In(_, _, k, v), $ballot(b).
      $Out(c, id, k, 10 * b + v) :- $In(c, id, k, _), $vote(k, b, v).
      """),
  /** Forgets the rows below the highest key. */
  WATERMARK(
      8,
      """
      table $page(k: int, v: int);
      table $highest(k: int) [[ || init (0)]] keep max(k);
      $page(k, v) :- $In(_, _, k, v).
      $highest([[k || k || max(k)]]) :- [[$In(_, _, k, _) || $page(k, _)]].
      forget $page(k, _) :- $highest(h), \
      [[k < h || k < h - window || k <= h - 1 || h - 1 > k || k < h - 1 || k == h - 1]].
      $values(k, collect(v)) :- $page(k, v).
      $Out(c, id, k, size(s)) :- $In(c, id, k, _), $values(k, s).
      """),
  /** Forgets the rows below a bound that a peer reports. */
  TRIM(
      2,
      """
      request &trim(id: int, k: int) SHARDED to any PEER -> done;
      channel &settled(k: int) [[may repeat || may repeat || ]];
      table $page(k: int, id: int);
      $page(k, id) :- $In(_, id, k, _).
      forget $page(k, _) :- &settled(m), k < m.
      $oldest(k, min(id)) :- $page(k, id).
      $Out(c, id, k, n) :- $In(c, id, k, _), $oldest(k, n).
      > &settled@p(k) :~ &trim(_, _, k), k < 10, HERE(p).
      > done@c(id, k, 0) :~ &trim(c, id, k).
      """),
  /** Applies a log in order. */
  PREFIX(
      1,
      """
      table $decided(k: int);
      table $applied(k: int) init (-1) keep max(k);
      $decided(k) :- $In(_, _, k, _).
      $run(s + 1) :- $applied(s), $decided(s + 1).
      $run(s + 1) :- $run(s), $decided(s + 1).
      $applied(s) :+ $run(s).
      forget $decided(s) :- $applied(m), s <= m.
      $Out(c, id, k, s) :- $In(c, id, k, _), $applied(s).
      """),
  /** Changes its rows at each start, if only some tables are durable. */
  RECOVER(
      1,
      """
      table $age(k: int, n: int) init (0, 0), (1, 0), (2, 0) key (k) keep max(n);
      table $awake(k: int);
      $awake(k) :+ $age(k, _).
      $age(k, n + 1) :+ $age(k, n), !$awake(k).
      $Out(c, id, k, n) :- $In(c, id, k, _), $age(k, n else 0).
      """),
  /** Reads a table of an earlier stage. */
  LOOKUP(
      3,
      """
      $Out(c, id, k, v) :- $In(c, id, k, v), $Earlier([[c, id, _, _ || _, _, k, _]]).
      done@c(id, k, -2) :~ $In(c, id, k, _), !$Earlier([[c, id, _, _ || _, _, k, _]]).
      """),
  /** Holds requests until a periodic timer fires. */
  BATCH(
      1,
      """
      timer $tick every [[10ms || 1s jitter 20ms]];
      table $Open(:) until $tick();
      $Open(c, id, k, v) :- $In(c, id, k, v).
      $Out(c, id, k, v) :- $tick(), $Open(c, id, k, v).
      """),
  /** Reports progress to a peer. */
  GOSSIP(
      2,
      """
      request &progress(id: int, k: int) SHARDED to any PEER -> page;
      channel &report(from: node, k: int);
      timer beat every 100ms;
      table $highest(k: int) keep max(k);
      $highest(k) :- $In(_, _, k, _).
      &report@p(me, k) :~ [[beat(), || beat(), || new || ]] $highest(k), PEER(p), self(me).
      $Out(c, id, k, v) :- $In(c, id, k, v).
      > table $reached(from: node, k: int) key (from) keep max(k);
      > $reached(p, k) :- &report(p, k).
      > page@c(id | k) :~ &progress(c, id, _), $reached(_, k).
      > page@c(id) :~ &progress(c, id, _).
      """),
  /** Resends a message until a peer acknowledges it. */
  RETRY(
      5,
      """
      channel &Ask(from: node, :);
      channel &Ack(:);
      table $Open(:) until &Ack(*);
      timer $Late(*) 500ms after $Open(*);
      $Open(c, id, k, v) :- $In(c, id, k, v).
      &Ask@p(me, c, id, k, v) :~ $In(c, id, k, v), PEER(p), self(me).
      &Ask@p(me, *) :~ $Late(*), [[$Open(*), || ]] PEER(p), self(me) [[ || , v > 0]] UNPACK.
      > &Ack@p(*) :~ &Ask(p, *).
      $Out(c, id, k, v) :- &Ack(*), $Open(*) UNPACK.
      [[ || done@c(id, 0, -5) :~ &Ack(*), $Open(*) UNPACK.]]
      [[ || done@c(id, k, -3) :~ &Ack(c, id, k, v), !$Open(c, id, k, v).]]
      """),
  /** Resends all open requests with a timer that the component's roles share. */
  RESEND(
      2,
      """
      channel &Ask(from: node, :);
      channel &Ack(:);
      table $Open(:) until &Ack(*);
      timer beat every 100ms;
      $Open(c, id, k, v) :- $In(c, id, k, v).
      &Ask@p(me, c, id, k, v) :~ $In(c, id, k, v), PEER(p), ordinal(p, 0), self(me).
      &Ask@p(me, *) :~ beat(), $Open(*), PEER(p), ordinal(p, 0), self(me).
      > &Ack@p(*) :~ &Ask(p, *).
      > $Out(c, id, k, v) :- &Ask(_, c, id, k, v).
      """),
  /** Collects the votes of all peers. */
  QUORUM(
      3,
      """
      channel &Ask(from: node, :);
      channel &Vote(from: node, :);
      table $Votes(from: node, :);
      table $Chosen(:);
      &Ask@p(me, c, id, k, v) :~ $In(c, id, k, v), PEER(p), self(me).
      > &Vote@p(me, *) :~ &Ask(p, *), self(me).
      $Votes(p, *) :- &Vote(p, *) [[ || , v != 3 || , k >= 0]] UNPACK.
      $Tally(count(p), *) :- $Votes(p, *).
      $Chosen(*) :- $Tally(n, *), n [[>= || >= || ==]] PEERS.
      $Out(c, id, k, v) :- new $Chosen(*) UNPACK.
      """),
  /** Uses a file of the library. */
  INCLUDE(
      1,
      """
      include "lib/quorum.ded" as $q;
      $q::needed(1) :- self(_).
      $q::vote(me, (c, id, k, v)) :- $In(c, id, k, v), self(me).
      $Out(c, id, k, v) :- $q::reached((c, id, k, v)).
      """),
  /** Hands the request to the next role. */
  FORWARD(
      8,
      """
      channel &Out(:);
      &Out@p(c, id, k, v) :~ $In(c, id, k, v), PEER(p) [[ || , ordinal(p, 0) || , ordinal(p, id % PEERS)]].
      """),
  /** Hands it over in two kinds of message, with a column that no rule reads. */
  TAGGED(
      2,
      """
      channel &Pass(kind: bool, from: node, :);
      table $known(k: int);
      $known(k) :+ $In(_, _, k, _).
      &Pass@p(true, me, c, id, k, v) :~ $In(c, id, k, v), $known(k), PEER(p), self(me).
      &Pass@p(false, me, c, id, k, v) :~ $In(c, id, k, v), !$known(k), PEER(p), self(me).
      > $Out(c, id, k, v) :- &Pass(false, _, c, id, k, v).
      > done@c(id, k, -4) :~ &Pass(true, _, c, id, k, _).
      """),
  /** Hands it over in a message with rows. */
  ROWS(
      2,
      """
      channel &batch(c: client, id: int, k: int | v: int);
      table $log(k: int, v: int);
      $log(k, v) :- $In(_, _, k, v).
      &batch@p(c, id, k | v) :~ $In(c, id, k, _), $log(k, v), PEER(p), ordinal(p, 0).
      > $total(c, id, k, sum(v)) :- &batch(c, id, k | v).
      > $Out(c, id, k, v) :- $total(c, id, k, v).
      """);

  private final int weight;
  private final String template;

  Stage(int weight, String template) {
    this.weight = weight;
    this.template = template;
  }

  String template() {
    return template;
  }

  /** Whether the request continues at the peer. */
  boolean handsOver() {
    return template.contains("&Out") || template.contains("> $Out");
  }

  /** Draws one of the allowed stages, by their weights. */
  static Stage any(SplittableRandom random, Predicate<Stage> allowed) {
    List<Stage> urn =
        Stream.of(values())
            .filter(allowed)
            .flatMap(stage -> Collections.nCopies(stage.weight, stage).stream())
            .toList();
    return urn.get(random.nextInt(urn.size()));
  }
}
