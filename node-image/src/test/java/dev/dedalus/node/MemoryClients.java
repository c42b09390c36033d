package dev.dedalus.node;

import dev.dedalus.client.Catalogue;
import dev.dedalus.client.RequestForm;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.frame.RowCodec;
import dev.dedalus.frame.WireInput;
import dev.dedalus.placement.Distribution;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Routing;
import dev.dedalus.placement.Shard;
import dev.dedalus.router.request.ProgramCatalogue;
import dev.dedalus.router.request.RandomFields;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.Request;
import dev.dedalus.transport.HomeRouter;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value.ClientValue;
import dev.dedalus.value.Value.NodeValue;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;

/**
 * Clients of a program's first kind of request, each of which sends the next as soon as one is
 * answered, in place of a router. Until anything is answered, and when it is not for a second, they
 * repeat what is open.
 */
final class MemoryClients {
  private static final int PAYLOAD_BYTES = 16;
  private static final int FORMS = 1 << 12;
  private static final long REPEAT_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final MemoryNetwork network;
  private final ByteBuf replies;
  private final BiFunction<Integer, ByteBuf, List<ByteBuf>> readers;
  private final int request;
  private final boolean hasLow;
  private final byte[][] fields = new byte[FORMS][];
  private final int[] shards = new int[FORMS];
  private final long[] ids;
  private final ByteBuf message = Unpooled.buffer();
  private long lastNanos;
  private long replied;
  private int repeats;

  /**
   * Clients that have sent nothing.
   *
   * @param count how many
   */
  MemoryClients(Placement placement, MemoryNetwork network, int count) {
    this.network = network;
    this.replies = network.box("router-0");
    this.ids = new long[count];
    CheckedProgram program = placement.program();
    Request first = program.requests().getFirst();
    Catalogue catalogue = ProgramCatalogue.of(program);
    RequestForm form = catalogue.request(first.relation());
    this.request = network.relations().number(first.relation());
    List<String> columns =
        network.relations().relation(request).columns().stream()
            .map(Relation.Column::name)
            .toList();
    this.hasLow = columns.get(2).equals("low");
    if (!columns.get(1).equals("id") || columns.size() != form.fields().size() + (hasLow ? 3 : 2)) {
      throw new IllegalArgumentException("a request with columns " + columns);
    }
    Routing routing = new Routing(placement);
    NodeValue entry = new NodeValue(first.component(), 0);
    boolean keyed =
        placement.parts().stream()
            .filter(part -> part.reads(first.relation()))
            .anyMatch(part -> part.distribution() instanceof Distribution.ByKey);
    int instances = program.component(first.component()).instances();
    List<List<ByteBuf>> byShard = new ArrayList<>();
    for (int index = 0; !keyed && index < placement.shards(); index++) {
      NodeValue preferred = new NodeValue(first.component(), index % instances);
      Shard shard = new Shard(index, placement.shards());
      byShard.add(boxes(routing.route(first.relation(), preferred, Row.EMPTY, shard)));
    }
    this.readers =
        (shard, row) ->
            keyed ? boxes(routing.route(first.relation(), entry, row(row))) : byShard.get(shard);
    var types = form.fields().stream().map(field -> field.type()).toList();
    RowCodec codec = new RowCodec(types, catalogue.instances());
    RandomFields values = new RandomFields(new SplittableRandom(1), PAYLOAD_BYTES, 1L << 20);
    for (int i = 0; i < FORMS; i++) {
      ByteBuf row = Unpooled.buffer();
      Row drawn = values.of(form);
      codec.write(row, drawn);
      if (placement.shards() > 1) {
        int key = program.sharding().requestKey(first.relation()).orElseThrow();
        shards[i] = Shard.ofKey(drawn.get(key - (hasLow ? 3 : 2)), placement.shards()).index();
      }
      fields[i] = new byte[row.readableBytes()];
      row.readBytes(fields[i]);
    }
  }

  /** The same clients with what they still ask, of nodes that go on. */
  MemoryClients of(Placement placement, MemoryNetwork other) {
    MemoryClients clients = new MemoryClients(placement, other, ids.length);
    System.arraycopy(ids, 0, clients.ids, 0, ids.length);
    return clients;
  }

  private List<ByteBuf> boxes(List<PhysicalNode> nodes) {
    return nodes.stream().map(PhysicalNode::name).map(network::box).toList();
  }

  private Row row(ByteBuf message) {
    return network
        .relations()
        .rows(request)
        .row(new WireInput(message.array(), 0, message.writerIndex()));
  }

  /** Runs rounds until so many more requests have been answered. */
  void await(int requests) throws MalformedFrameException {
    long until = replied + requests;
    while (replied < until) {
      if (replied == 0 || network.now() - lastNanos > REPEAT_NANOS) {
        lastNanos = network.now();
        repeats += replied == 0 ? 0 : 1;
        for (int client = 0; client < ids.length; client++) {
          send(client);
        }
      }
      network.round();
      take();
    }
  }

  /** How often nothing was answered for a second after the first reply. */
  int repeats() {
    return repeats;
  }

  private void send(int client) {
    message.clear();
    ClientValue session = HomeRouter.drawn(0, 0, client);
    message.writeLong(session.high());
    message.writeLong(session.low());
    message.writeLongLE(ids[client]);
    if (hasLow) {
      message.writeLongLE(ids[client]);
    }
    int form = (int) ((ids[client] * ids.length + client) % FORMS);
    message.writeBytes(fields[form]);
    for (ByteBuf out : readers.apply(shards[form], message)) {
      out.writeShortLE(network.relations().tag(request, shards[form]));
      out.writeBytes(message, 0, message.writerIndex());
    }
  }

  /** The first reply with a request's id answers it. */
  private void take() throws MalformedFrameException {
    WireInput in = new WireInput(replies.array(), replies.readerIndex(), replies.writerIndex());
    while (in.left() > 0) {
      int relation = network.relations().relationOf(in.readUnsignedShortLe());
      in.skip(Long.BYTES);
      int client = (int) in.readLong();
      int row = in.position();
      int end = row + in.left();
      long id = in.readLongLe();
      in.between(row, end);
      network.relations().rows(relation).pass(in);
      if (id == ids[client]) {
        ids[client]++;
        replied++;
        lastNanos = network.now();
        send(client);
      }
    }
    replies.clear();
  }
}
