package dev.dedalus.engine.io;

import dev.dedalus.engine.storage.LeafCodec;
import dev.dedalus.engine.storage.PinnedBlobs;
import dev.dedalus.transport.RowBytes;
import dev.dedalus.transport.Transport;
import java.util.Arrays;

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
  private final PinnedBlobs pins;
  private final int width;

  /** The number of leaves of the address, which precede the row. */
  private final int addressWidth;

  private final RowBytes encoded = new RowBytes(LeafCodec.BUFFER_BYTES_RETAINED);

  /** The offset of the row whose encoding is in the buffer, unless that is empty. */
  private int encodedFrom;

  RelationSender(
      int relation,
      int tag,
      boolean toClients,
      WireRowCodec columns,
      Destinations destinations,
      Transport network,
      Inbox inbox,
      PinnedBlobs pins) {
    this.pins = pins;
    this.addressWidth = toClients ? 2 : 1;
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
      encoded.clear();
      sendOrDefer(destinations.router(cells[from], cells[from + 1]), cells, from);
      return true;
    }
    if (!follows || !isEncoded(cells, from + 1)) {
      encoded.clear();
      encodedFrom = from + 1;
    }
    int[] targets = destinations.of(cells[from], cells, from + 1);
    for (int target : targets) {
      if (target == Destinations.SELF) {
        inbox.add(relation, cells, from + 1);
      } else {
        sendOrDefer(destinations.peer(target), cells, from);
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

  private void sendOrDefer(int peer, long[] cells, int from) {
    if (network.mustDefer(peer, tag, columns.valueBytes(cells, from + addressWidth))) {
      network.defer(
          peer, tag, new Deferred(Arrays.copyOfRange(cells, from, from + addressWidth + width)));
      return;
    }
    if (encoded.size() == 0) {
      encode(cells, from);
    }
    network.send(peer, tag, encoded);
  }

  private void encode(long[] cells, int from) {
    if (toClients) {
      encoded.writeLong(cells[from]);
      encoded.writeLong(cells[from + 1]);
    }
    columns.write(encoded, cells, from + addressWidth);
  }

  /** An address and a row, whose blobs are pinned. */
  private final class Deferred implements Transport.DeferredMessage {
    private static final long OBJECT_BYTES = 40;
    private static final long PIN_BYTES = 80;

    private final long[] cells;

    Deferred(long[] cells) {
      this.cells = cells;
      for (int leaf : columns.handles()) {
        pins.pin((int) cells[addressWidth + leaf]);
      }
    }

    @Override
    public long heapBytes() {
      return OBJECT_BYTES + (long) Long.BYTES * cells.length + PIN_BYTES * columns.handles().length;
    }

    @Override
    public void sendTo(Transport network, int to, int tag) {
      encoded.clear();
      encode(cells, 0);
      network.send(to, tag, encoded);
      encoded.clear();
    }

    @Override
    public void release() {
      for (int leaf : columns.handles()) {
        pins.unpin((int) cells[addressWidth + leaf]);
      }
    }
  }
}
