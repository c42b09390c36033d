package dev.dedalus.testing;

import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.sim.NetworkListener;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Shard;
import dev.dedalus.syntax.Printer;
import dev.dedalus.syntax.ScriptEvent;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Value;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A run as text, with one line for each event. A long run is cut to its beginning and its end.
 * Shards that own none of the script's keys are left out.
 */
final class Trace implements TestListener {
  private static final int FIRST = 40;
  private static final int LAST = 20;
  private static final int FACTS_MAX = 4;

  private final ScriptClients clients;
  private final List<Value> keys;
  private final List<String> first = new ArrayList<>();
  private final Deque<String> last = new ArrayDeque<>();
  private final List<String> splits = new ArrayList<>();
  private long between;

  Trace(ScriptClients clients, List<Value> keys) {
    this.clients = clients;
    this.keys = List.copyOf(keys);
  }

  @Override
  public void happens(ScriptEvent event, Optional<Shard> only) {
    add(only.map(Trace::prefix).orElse("") + Printer.print(event));
  }

  @Override
  public void splits(int count, List<ScriptEvent> next) {
    add("split into " + count + " shards: all nodes restart");
    String when = next.isEmpty() ? "after the script" : "before line " + line(next);
    splits.add("split into " + count + " " + when);
  }

  private static int line(List<ScriptEvent> events) {
    return events.getFirst().span().line();
  }

  @Override
  public NetworkListener inShard(Shard shard) {
    if (!keys.isEmpty() && keys.stream().noneMatch(shard::owns)) {
      return NetworkListener.NONE;
    }
    return new NetworkListener() {
      @Override
      public void stepped(PhysicalNode node, List<Fact> arrivals, List<Message> sends) {
        if (!arrivals.isEmpty() || !sends.isEmpty()) {
          add(prefix(shard) + step(node, arrivals, sends));
        }
      }

      @Override
      public void lost(Message message) {
        add(prefix(shard) + "lost: " + show(message));
      }
    };
  }

  private static String prefix(Shard shard) {
    return shard.count() == 1 ? "" : "shard " + shard.index() + " of " + shard.count() + ": ";
  }

  private String step(PhysicalNode node, List<Fact> arrivals, List<Message> sends) {
    String taken =
        arrivals.isEmpty() ? "" : " takes " + facts(arrivals.stream().map(this::show).toList());
    String sent = sends.isEmpty() ? "" : " sends " + facts(sends.stream().map(this::show).toList());
    return node.logical() + taken + (taken.isEmpty() || sent.isEmpty() ? "" : ",") + sent;
  }

  private String show(Fact fact) {
    return fact.relation() + clients.show(fact.row());
  }

  private String show(Message message) {
    return message.relation()
        + "@"
        + clients.show(message.location())
        + clients.show(message.row());
  }

  private static String facts(List<String> facts) {
    String shown = facts.stream().limit(FACTS_MAX).collect(Collectors.joining(", "));
    return facts.size() > FACTS_MAX
        ? shown + " and " + (facts.size() - FACTS_MAX) + " more"
        : shown;
  }

  private void add(String line) {
    if (first.size() < FIRST) {
      first.add(line);
      return;
    }
    last.add(line);
    if (last.size() > LAST) {
      last.remove();
      between++;
    }
  }

  /** Returns the lines, in order. */
  List<String> lines() {
    List<String> lines = new ArrayList<>(first);
    if (between > 0) {
      lines.add(".. " + between + " more ..");
    }
    lines.addAll(last);
    return lines;
  }

  /** Summarizes the shards of the run, because the lines may omit its splits. */
  String summary(ShardSchedule schedule) {
    List<String> parts = new ArrayList<>(List.of(schedule.initialCount() + " at the start"));
    parts.addAll(splits);
    if (schedule.crashes() instanceof ShardSchedule.ShardOfKey(Value key)) {
      parts.add("crashes only in the shard of key " + clients.show(key));
    }
    return String.join(", ", parts);
  }
}
