package dev.dedalus.faults;

import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.NodeState;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.evaluate.TickListener;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Shard;
import dev.dedalus.simulation.network.NetworkListener;
import dev.dedalus.value.Fact;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/** Records the messages that the nodes send, by shard and channel. */
final class SentMessages {
  private final Map<Shard, Map<String, List<Message>>> byShard = new HashMap<>();
  private final List<BiConsumer<Shard, Message>> observers = new ArrayList<>();

  /** Returns the listener of a shard. The messages of a step that fails are not recorded. */
  NetworkListener of(Shard shard, StepFailures failures) {
    Map<String, List<Message>> byChannel = byShard.computeIfAbsent(shard, _ -> new HashMap<>());
    return new NetworkListener() {
      @Override
      public TickListener stepping(
          PhysicalNode node, NodeState before, List<Fact> arrivals, StepBatch batch) {
        failures.stepping(shard, node);
        return TickListener.NONE;
      }

      @Override
      public void stepped(PhysicalNode node, List<Fact> arrivals, List<Message> sends) {
        failures.failIfChosen(node, sends);
        for (Message send : sends) {
          byChannel.computeIfAbsent(send.relation(), _ -> new ArrayList<>()).add(send);
          observers.forEach(observer -> observer.accept(shard, send));
        }
      }

      @Override
      public void lost(Message message) {}
    };
  }

  List<Message> on(Shard shard, String channel) {
    return List.copyOf(byShard.getOrDefault(shard, Map.of()).getOrDefault(channel, List.of()));
  }

  void observe(BiConsumer<Shard, Message> observer) {
    observers.add(observer);
  }
}
