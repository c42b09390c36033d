package dev.dedalus.courier;

import dev.dedalus.placement.Shard;
import dev.dedalus.value.Value;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Shapes of traffic for {@link FlowRun}, in a service whose handlers fan out, reply, chain and
 * loop. Each message has a number that rises for its sender, and each receiver checks and counts
 * them.
 */
enum FlowScenario {
  TWO_STAGES(burst("post", 0), 40 * 14),
  THREE_STAGES(burst("region", 12), 40 * 79),
  HALF_FULL_TABLES(burst("region", 3), 40 * 25),
  REQUEST_AND_REPLY(List.of(new Start(2, "survey", 1, 25, 0)), 25 * 33),
  REFUNDS(burst("payroll", 0), 40 * 25),
  CHAINS_THROUGH_HOT_KEYS(burst("launch", 0), 40 * 49),
  /** So many messages that none may multiply. Each sends only one. */
  CHAINS_ABOVE_THE_LIMIT(List.of(new Start(1, "hop", 1, 200, 2).old()), 200 * 3),
  PAGES(List.of(new Start(1, "page", 1, 1, 30)), 31 * 61),
  STEADY_REQUESTS(
      IntStream.range(0, 70).mapToObj(key -> new Start(key, "relay", 1, 6, 2)).toList(), 70 * 18),
  QUESTIONS_AMONG_POSTS(
      List.of(
          new Start(2, "post", 1, 30, 0).old(),
          new Start(1, "survey", 3, 1, 0).old(),
          new Start(1, "ask", 1, 12, 0).old()),
      30 * 14 + 33 + 24),
  UPGRADE(
      IntStream.range(0, 10)
          .mapToObj(
              i -> i == 0 ? new Start(2, "post", 1, 12, 0).old() : new Start(2, "leaf", 1, 1, 0))
          .toList(),
      12 * 14 + 9),
  /** The receivers have their rows from the start, because there is no room for new ones. */
  UPGRADE_ABOVE_THE_QUOTA(
      List.of(new Start(1, "leaf", 13, 500, 0).old(), new Start(6, "leaf", 78, 500, 0).old()),
      1_000),
  ORDER_FORCES_A_BACKLOG(List.of(new Start(1, "echo", 1, 25, 0)), 25 * 13, Repair.MEMORY),
  FAN_OUTS_AMONG_POSTS(
      List.of(new Start(2, "post", 1, 30, 0).old(), new Start(1, "relay", 13, 12, 3).old()),
      30 * 14 + 12 * 4,
      Repair.MEMORY),
  STAGES_ON_ONE_CHANNEL(burst("tree", 2), 40 * 49, Repair.MEMORY),
  LOOP_CORRECTED(List.of(new Start(1, "rumor", 1, 1, 0)), 0, Repair.CORRECTION),
  LOOP_PURGED(List.of(new Start(1, "rumor", 1, 1, 0)), 0, Repair.PURGE);

  /** Only a scenario with a repair may stall. */
  enum Repair {
    NONE,
    MEMORY,
    CORRECTION,
    PURGE
  }

  /**
   * A request by which a key sends equal messages to another.
   *
   * @param isOld whether revision 5 has sent them, without flow control and without their sender
   */
  record Start(int key, String channel, int to, int count, int n, boolean isOld) {
    Start(int key, String channel, int to, int count, int n) {
      this(key, channel, to, count, n, false);
    }

    Start old() {
      return new Start(key, channel, to, count, n, true);
    }
  }

  static final List<String> CHANNELS =
      List.of(
          "post", "region", "relay", "survey", "ask", "payroll", "credit", "launch", "hop", "page",
          "tree", "echo", "rumor", "leaf");

  /** The keys of the loop. */
  static final int GOSSIPS = 5;

  private static final String FAN = "i in 0..11, to = key * 13 + i";

  /** The sender, the channel, and a body that binds the receiver, a counter i, and the next n. */
  private static final List<List<String>> SENDS =
      List.of(
          List.of("post", "leaf", FAN + ", m = 0"),
          List.of("post", "leaf", "i = 12, to = key, m = 0"),
          List.of("region", "relay", "i in 0..5, to = key * 13 + i, m = n"),
          List.of("relay", "leaf", "i in 0..min(n, 99) - 1, to = key * 13 + i, m = 0"),
          List.of("survey", "ask", "i in 0..15, panel(i, to), m = 0"),
          List.of("ask", "leaf", "i = 0, to = from, m = 0"),
          List.of("payroll", "credit", FAN + ", m = 1"),
          List.of("credit", "credit", "n > 0, i = 0, to = from, m = 0"),
          List.of("launch", "hop", FAN + ", m = 3"),
          List.of("hop", "hop", "n > 0, i = 0, to = n % 2 * 7, m = n - 1"),
          List.of("page", "page", "n > 0, i = 0, to = key, m = n - 1"),
          List.of("page", "relay", "i in 0..11, to = n * 13 + i, m = 4"),
          List.of("tree", "tree", FAN + ", n == 2, m = 1"),
          List.of("tree", "tree", "n == 1, i in 0..2, to = key * 13 + i, m = 0"),
          List.of("echo", "leaf", "i in 0..11, to = key, m = 0"),
          List.of("rumor", "rumor", "!muted{key}, i in 0..4, to = i, m = 0"));

  @SuppressWarnings("ImmutableEnumChecker") // the list is immutable
  final List<Start> starts;

  /** The number of messages, or 0 for a loop. */
  final int messages;

  final Repair repair;

  FlowScenario(List<Start> starts, int messages) {
    this(starts, messages, Repair.NONE);
  }

  FlowScenario(List<Start> starts, int messages, Repair repair) {
    this.starts = starts;
    this.messages = messages;
    this.repair = repair;
  }

  private static List<Start> burst(String channel, int n) {
    return IntStream.range(0, 8)
        .mapToObj(i -> new Start(1 + i / 2, channel, 1 + i % 2 * 5, 5, n))
        .toList();
  }

  /** Returns the service. */
  static String program() {
    StringBuilder channels = new StringBuilder();
    StringBuilder rules = new StringBuilder();
    for (String channel : CHANNELS) {
      channels.append(
          "channel %s(key: int, from: int, number: int, n: int) sharded by key;\n"
              .formatted(channel));
      rules.append("got(key, from, number) :- %s{key, from, number}.\n".formatted(channel));
      rules.append(
          send(
              "start{key, kind: %d, to, count, n: m}, i in 1..count"
                  .formatted(CHANNELS.indexOf(channel)),
              channel));
    }
    SENDS.forEach(one ->
        rules.append(send("%s{key, from, n}, %s".formatted(one.get(0), one.get(2)), one.get(1))));
    return """
    // allow DED-0901, DED-0902, DED-0904, DED-0912: generated
    program flows;
    request start(key: int, kind: int, to: int, count: int in 1..999, n: int) sharded by key -> done;
    request mute(key: int) sharded by key -> done;
    reply done();
    %s
    service server survives 1 {
      table counters(key: int, received: int, disordered: int) key (key) init (13, 0, 0), (78, 0, 0) sharded by key;
      table latest(key: int, from: int, number: int) key (key, from) init (13, 1, 0), (78, 6, 0) sharded by key;
      table muted(key: int) sharded by key;
      %s
      %s
      disorder(key, 1) :- got(key, from, number), latest{key, from, number: last}, last >= number.
      latest{key, from, number} :+ got(key, from, number).
      counters{key, received: r + 1, disordered: d + x} :+
        got(key, _, _), counters{key, received: r else 0, disordered: d else 0}, disorder(key, x else 0).
      muted{key} :+ mute{key}.
      done{} :~ start{}.
      done{} :~ mute{}.
    }
    """
        .formatted(channels, panel(), rules);
  }

  /** The revision is at least the time in microseconds, so only its lower digits fit. */
  private static String send(String body, String channel) {
    return "%s{key: to, from: key, number: r %% 100000000000 * 100000 + %d + i, n: m} :~ %s, revision(r).\n"
        .formatted(channel, 1_000 * CHANNELS.indexOf(channel), body);
  }

  /** The keys that answer a survey share the slot of the key that starts it. */
  private static String panel() {
    Shard slot = Shard.ofKey(Value.of(2), Shard.COUNT_MAX);
    int[] keys =
        IntStream.iterate(1_000, key -> key + 1)
            .filter(key -> slot.owns(Value.of(key)))
            .limit(16)
            .toArray();
    return IntStream.range(0, keys.length)
        .mapToObj(i -> "fact panel(%d, %d).".formatted(i, keys[i]))
        .collect(Collectors.joining(" "));
  }
}
