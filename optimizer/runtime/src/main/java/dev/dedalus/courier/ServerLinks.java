package dev.dedalus.courier;

import dev.dedalus.semantics.contract.RecordRows;
import dev.dedalus.semantics.contract.RouterProtocol;
import dev.dedalus.semantics.contract.ToServer;
import dev.dedalus.value.Value;
import java.util.List;

/** Sends the messages of a router to the servers of a service. They may be lost or reordered. */
@FunctionalInterface
public interface ServerLinks {
  /** Stands for all servers of a shard, of which only the leader reacts. */
  int ALL = -1;

  /**
   * Sends a row.
   *
   * @param columns without the router's session, which comes first
   */
  void send(int shard, int server, String channel, List<Value> columns);

  /** Sends a message as a row of its channel. */
  default void send(int shard, int server, ToServer message) {
    send(shard, server, RouterProtocol.name(message.getClass()), RecordRows.write(message));
  }
}
