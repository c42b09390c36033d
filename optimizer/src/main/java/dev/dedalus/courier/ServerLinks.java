package dev.dedalus.courier;

import dev.dedalus.value.Value;
import java.util.List;

/**
 * Sends the messages of the {@link dev.dedalus.semantics.RouterProtocol}. They may be lost or
 * reordered.
 */
@FunctionalInterface
public interface ServerLinks {
  /** Stands for all servers of a shard, of which only the leader reacts. */
  int ALL = -1;

  /**
   * Sends a message.
   *
   * @param columns without the router's session, which comes first
   */
  void send(int shard, int server, String channel, List<Value> columns);
}
