package dev.dedalus.cli.overload;

import static dev.dedalus.cli.overload.RequestGenerator.oneOf;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * A random service whose requests and timers start messages. Each channel sends some messages on
 * one channel, which may close a loop, and its handler may fail for some keys. Every key counts
 * what it has sent and received on each channel, and the messages that were repeated or out of
 * order.
 *
 * @param bodyBytes the size of each message
 */
record RandomWorkflow(List<Channel> channels, int bodyBytes) {
  /** The keys that receive messages. Others only send, or hold data. */
  static final int KEYS = 150;

  /** Without a loop, one message of the first channel causes at most so many. */
  private static final int DESCENDANTS_MAX = 2_000;

  /**
   * The handler of a channel.
   *
   * @param next the channel on which it sends {@code width} messages
   * @param failsOneIn every so many keys reject the message; 0 for none
   */
  record Channel(int next, int width, int failsOneIn) {}

  static RandomWorkflow of(SplittableRandom random) {
    int count = random.nextInt(1, 5);
    List<Channel> channels = new ArrayList<>();
    int descendants = 1;
    for (int i = 0; i < count; i++) {
      int next = random.nextInt(3) == 0 ? random.nextInt(i + 1) : i + 1;
      int width = Math.min(oneOf(random, List.of(1, 2, 5, 20, 100)), DESCENDANTS_MAX / descendants);
      // A loop that does not multiply would neither end nor stall.
      width = next == count ? 0 : next <= i ? Math.max(2, width) : width;
      descendants *= Math.max(1, width);
      channels.add(new Channel(next % count, width, oneOf(random, List.of(0, 0, 50))));
    }
    return new RandomWorkflow(channels, oneOf(random, List.of(0, 1_000, 10_000)));
  }

  /** Returns the same service without its loops. */
  RandomWorkflow corrected() {
    List<Channel> forward = new ArrayList<>();
    for (Channel one : channels) {
      boolean closesLoop = one.next() <= forward.size();
      forward.add(closesLoop ? new Channel(one.next(), 0, one.failsOneIn()) : one);
    }
    return new RandomWorkflow(forward, bodyBytes);
  }

  Manifest manifest() {
    StringBuilder declarations = new StringBuilder();
    StringBuilder rules = new StringBuilder(sends("start{key, body}, key >= 1000000", 0, 1));
    rules.append(sends("fired alarms{key, body}", 0, 1));
    for (int i = 0; i < channels.size(); i++) {
      Channel one = channels.get(i);
      declarations.append(
          "channel c%d(key: int, from: int, at: int, i: int, body: string) sharded by key;\n"
              .formatted(i));
      rules.append("got(key, %1$d, from, (at, i)) :- c%1$d{key, from, at, i}.\n".formatted(i));
      if (one.width() > 0) {
        rules.append(sends("c%d{key, body}".formatted(i), one.next(), one.width()));
      }
      if (one.failsOneIn() > 0) {
        rules.append(
            "reject(\"invalid\", \"unwanted\") :~ c%d{key}, key %% %d == 7.\n"
                .formatted(i, one.failsOneIn()));
      }
    }
    return Manifest.inline(
        "workflow",
        """
        // allow DED-0904: rows are kept
        program workflow;
        request start(key: int, body: string) sharded by key -> done;
        request schedule(key: int, body: string) sharded by key -> done;
        request store(key: int, text: string) sharded by key -> done;
        request totals(on: int) from all shards -> counted;
        reply done();
        reply counted(sum sent: int, sum received: int, sum disordered: int, sum started: int, sum timers: int);
        %s
        service server survives 1 {
          table data(key: int, text: string) key (key) sharded by key;
          table alarms(key: int, body: string, due: int) key (key) fires at due sharded by key;
          table outgoing(key: int, on: int, n: int) key (key, on) sharded by key;
          table incoming(key: int, on: int, n: int, disordered: int) key (key, on) sharded by key;
          table latest(key: int, from: int, place: (int, int)) key (key, from) sharded by key;
          %s
          data{key, text} :+ store{key, text}.
          alarms{key, body, due: t + 500} :+ schedule{key, body}, key >= 1000000, now(t).
          outgoing{key, on, n: n + w} :+ sends(key, on, w), outgoing{key, on, n else 0}.
          disorder(key, 1) :- got(key, _, from, place), latest{key, from, place: last}, last >= place.
          latest{key, from, place} :+ got(key, _, from, place).
          incoming{key, on, n: n + 1, disordered: d + x} :+
            got(key, on, _, _), incoming{key, on, n else 0, disordered: d else 0}, disorder(key, x else 0).
          done{} :~ start{}. done{} :~ schedule{}. done{} :~ store{}.
          all_sent(on, sum(n; key)) :- outgoing{key, on, n}.
          all_received(on, sum(n; key)) :- incoming{key, on, n}.
          all_disordered(sum(d; key, on)) :- incoming{key, on, disordered: d}.
          all_started(count(key)) :- outgoing{key}, key >= 1000000.
          all_timers(count(key)) :- alarms{key}.
          counted{sent, received, disordered, started, timers} :~ totals{on},
            all_sent(on, sent else 0), all_received(on, received else 0),
            all_disordered(disordered else 0), all_started(started else 0), all_timers(timers else 0).
        }
        """
            .formatted(declarations, rules));
  }

  private static String sends(String trigger, int channel, int width) {
    return """
    c%d{key: (key * 7 + i) %% %d, from: key, at, i, body} :~ %s, i in 1..%d, revision(at).
    sends(key, %d, %d) :- %s.
    """
        .formatted(channel, KEYS, trigger, width, channel, width, trigger.replace(", body}", "}"));
  }
}
