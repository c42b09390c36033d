package dev.dedalus.router;

import dev.dedalus.client.Catalogue;
import dev.dedalus.evaluate.Message;
import dev.dedalus.frame.RowCodec;
import dev.dedalus.frame.WireInput;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.router.request.NodeLinks;
import dev.dedalus.router.request.ProgramCatalogue;
import dev.dedalus.router.request.RouterLinks;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Relation;
import dev.dedalus.transport.RouterChannels;
import dev.dedalus.transport.RowBytes;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.LongSupplier;

/** The links of a plan's only router to nodes that take decoded messages. */
final class RowLinks implements NodeLinks, RouterLinks {
  private final CheckedProgram program;
  private final Catalogue catalogue;
  private final LongSupplier nanoClock;
  private final BiPredicate<Integer, Value.NodeValue> isOpen;
  private final BiConsumer<Integer, Message> nodes;
  private Runnable onBreak = () -> {};

  /** Creates the links. The first argument of both callbacks is the index of the shard. */
  RowLinks(
      CheckedProgram program,
      LongSupplier nanoClock,
      BiPredicate<Integer, Value.NodeValue> isOpen,
      BiConsumer<Integer, Message> nodes) {
    this.program = program;
    this.catalogue = ProgramCatalogue.of(program);
    this.nanoClock = nanoClock;
    this.isOpen = isOpen;
    this.nodes = nodes;
  }

  @Override
  public long passNanos() {
    return nanoClock.getAsLong();
  }

  @Override
  public void onBreak(Runnable action) {
    onBreak = action;
  }

  /** Reports that a node has become unreachable. */
  void broke() {
    onBreak.run();
  }

  @Override
  public NodeLinks.Link to(PhysicalNode node, String relation, int shard) {
    RowCodec codec =
        new RowCodec(
            program.global(relation).columns().stream().map(Relation.Column::type).toList(),
            catalogue.instances());
    return new NodeLinks.Link() {
      @Override
      public void send(RowBytes row) {
        nodes.accept(
            shard,
            new Message(
                relation, node.logical(), codec.row(new WireInput(row.array(), 0, row.size()))));
      }

      @Override
      public boolean isOpen() {
        return isOpen.test(shard, node.logical());
      }
    };
  }

  @Override
  public void send(int router, Relation relation, Row row) {
    throw new IllegalStateException("there is no router " + router);
  }

  @Override
  public RouterChannels.State watch(int router) {
    return RouterChannels.State.DOWN;
  }
}
