package dev.dedalus.engine.io;

import dev.dedalus.engine.storage.LeafCodec;
import dev.dedalus.transport.RowBytes;
import dev.dedalus.transport.Transport;

/**
 * Encodes the outgoing messages of one relation and writes them to the buffers of their recipients.
 */
final class RelationSender {
  private final int relation;
  private final int tag;
  private final boolean toClients;
  private final WireRowCodec columns;
  private final Destinations destinations;
  private final Transport network;
  private final Inbox inbox;
  private final int width;
  private final RowBytes encoded = new RowBytes(LeafCodec.BUFFER_BYTES_RETAINED);

  /** The offset of the row whose encoding is in the buffer. */
  private int encodedFrom;

  RelationSender(
      int relation,
      int tag,
      boolean toClients,
      WireRowCodec columns,
      Destinations destinations,
      Transport network,
      Inbox inbox) {
    this.relation = relation;
    this.tag = tag;
    this.toClients = toClients;
    this.columns = columns;
    this.destinations = destinations;
    this.network = network;
    this.inbox = inbox;
    this.width = columns.width();
  }

  /**
   * Sends the row at an offset of the cells. Consecutive rows that differ only in their destination
   * are encoded once.
   *
   * @param follows whether the previously sent row is still in these cells
   * @return whether the message has a recipient
   */
  boolean send(long[] cells, int from, boolean follows) {
    if (toClients) {
      reply(cells, from);
      return true;
    }
    if (!follows || !isEncoded(cells, from + 1)) {
      encoded.clear();
      encodedFrom = from + 1;
      columns.write(encoded, cells, from + 1);
    }
    int[] targets = destinations.of(cells[from], cells, from + 1);
    for (int target : targets) {
      if (target == Destinations.SELF) {
        inbox.add(relation, cells, from + 1);
      } else {
        network.send(destinations.peer(target), tag, encoded);
      }
    }
    return targets.length > 0;
  }

  /** Releases the buffer if a large row has made it grow. The next row must not follow another. */
  void endRows() {
    encoded.clear();
  }

  private boolean isEncoded(long[] cells, int from) {
    long differences = 0;
    for (int i = 0; i < width; i++) {
      differences |= cells[from + i] ^ cells[encodedFrom + i];
    }
    return differences == 0;
  }

  private void reply(long[] cells, int from) {
    encoded.clear();
    encoded.writeLong(cells[from]);
    encoded.writeLong(cells[from + 1]);
    columns.write(encoded, cells, from + 2);
    network.send(destinations.router(cells[from], cells[from + 1]), tag, encoded);
  }
}
