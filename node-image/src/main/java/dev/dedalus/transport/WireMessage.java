package dev.dedalus.transport;

import dev.dedalus.semantics.Relation;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value.ClientValue;
import java.util.Optional;

/**
 * A decoded message between processes.
 *
 * @param client the session that a reply is for; empty for other messages, which are addressed to
 *     the logical node of the receiving process
 * @param shard the shard of the sender and the receiver; 0 for a message between routers
 */
public record WireMessage(Relation relation, Optional<ClientValue> client, Row row, int shard) {
  /** Creates a request or a message of a channel, in shard 0. */
  public static WireMessage toNode(Relation relation, Row row) {
    return new WireMessage(relation, Optional.empty(), row, 0);
  }

  /** Creates a reply in shard 0. */
  public static WireMessage toClient(Relation relation, ClientValue client, Row row) {
    return new WireMessage(relation, Optional.of(client), row, 0);
  }

  /** Returns the same message in another shard. */
  public WireMessage inShard(int other) {
    return new WireMessage(relation, client, row, other);
  }
}
