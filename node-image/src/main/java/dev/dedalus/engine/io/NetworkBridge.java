package dev.dedalus.engine.io;

import dev.dedalus.engine.operators.HeadSink;
import dev.dedalus.engine.operators.NodeStores;
import dev.dedalus.engine.storage.LeafCodec;
import dev.dedalus.engine.storage.RowLayout;
import dev.dedalus.engine.storage.Table;
import dev.dedalus.evaluate.ir.Catalog;
import dev.dedalus.evaluate.ir.Catalog.Role;
import dev.dedalus.placement.Gate;
import dev.dedalus.placement.Routing;
import dev.dedalus.semantics.Relation;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Connects the stores of a node to the network: incoming messages become rows, and derived rows
 * become outgoing messages.
 */
public final class NetworkBridge {
  private final Inbox inbox;
  private final @Nullable RelationSender[] senders;
  private final long[] taken;
  private final NodeStores stores;
  private final Optional<GateOutbox> unsent;
  private final boolean[] sealed;
  private long unread;

  public NetworkBridge(NetworkContext wire, NodeStores stores, Catalog catalog, LeafCodec codec) {
    int count = wire.relations().size();
    WireRowCodec[] columns = new WireRowCodec[count];
    @Nullable HeadSink[] heads = new HeadSink[count];
    for (int number = 0; number < count; number++) {
      Relation relation = wire.relations().relation(number);
      columns[number] = new WireRowCodec(relation, codec);
      heads[number] = stores.arrivals(relation.name());
    }
    this.taken = new long[count];
    this.inbox = new Inbox(columns, heads, codec);
    this.stores = stores;
    codec.blobs().pins().reportTo(wire.network()::retained);
    Optional<Gate> gate = wire.placement().gateAt(wire.self().part());
    this.unsent =
        gate.filter(one -> one.delivery() != Gate.Delivery.KEYED)
            .map(one -> new GateOutbox(stores, codec.blobs()));
    Set<String> united =
        gate.filter(one -> one.to().equals(wire.self().part()))
            .<Set<String>>map(Gate::sealed)
            .orElse(Set.of());
    this.sealed = new boolean[catalog.size()];
    this.senders = new RelationSender[catalog.size()];
    Routing routing = new Routing(wire.placement());
    for (int store = 0; store < senders.length; store++) {
      Catalog.Shape shape = catalog.shape(store);
      if (shape.role() == Role.SEND) {
        sealed[store] = united.contains(shape.relation());
        int number = wire.relations().number(shape.relation());
        RowLayout row =
            RowLayout.of(
                wire.relations().relation(number).columns().stream()
                    .map(Relation.Column::type)
                    .toList());
        Destinations destinations = new Destinations(wire, routing, shape.relation(), row, codec);
        senders[store] =
            new RelationSender(
                number,
                wire.relations().tag(number, wire.shard().index()),
                stores.isToClients(store),
                columns[number],
                destinations,
                wire.network(),
                inbox,
                codec.blobs().pins());
      }
    }
  }

  public Inbox inbox() {
    return inbox;
  }

  /** Whether a store's messages are combined with those of other nodes before they are sent. */
  public boolean isSealed(int store) {
    return sealed[store];
  }

  /** Sends a range of rows of a store. At a gate they are queued until {@link #send(int)}. */
  public void send(int store, int first, int end) {
    Table table = stores.table(store);
    for (int row = first; row < end; row++) {
      if (unsent.isPresent()) {
        unsent.get().add(store, row);
      } else {
        // The row before the first of a page is in other cells.
        send(store, table.page(row), table.offset(row), row > first && table.offset(row) > 0);
      }
    }
    RelationSender sender = senders[store];
    if (sender != null) {
      sender.endRows();
    }
  }

  private void send(int store, long[] cells, int from, boolean follows) {
    RelationSender to = senders[store];
    if (to == null || !to.send(cells, from, follows)) {
      unread++;
    }
  }

  /** Sends the oldest messages that are queued at a gate. */
  public void send(int most) {
    unsent.ifPresent(waiting -> waiting.send(most, this::send));
  }

  /** Returns the number of messages that are queued at a gate. */
  public int unsent() {
    return unsent.isPresent() ? unsent.get().size() : 0;
  }

  /** Returns the size of the messages that are queued at a gate. */
  public long unsentBytes() {
    return unsent.isPresent() ? unsent.get().bytes() : 0;
  }

  /** Feeds the oldest incoming messages to the next tick. */
  public void take(int most) {
    inbox.take(most, taken);
  }

  /** Returns the number of consumed messages, by relation number. */
  public long[] taken() {
    return taken;
  }

  /** Returns the number of sent messages that had no recipient. */
  public long unread() {
    return unread;
  }
}
