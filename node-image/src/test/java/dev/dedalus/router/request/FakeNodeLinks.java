package dev.dedalus.router.request;

import dev.dedalus.client.Link;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.transport.RowBytes;
import dev.dedalus.value.Row;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Links to simulated nodes of the sample program, which receive rows as objects.
 *
 * @param reached whether a node can be reached, by its name
 * @param clock when a pass began
 * @param breaks receives the action for a broken link
 */
public record FakeNodeLinks(
    Taker taker, Predicate<String> reached, LongSupplier clock, Consumer<Runnable> breaks)
    implements NodeLinks {
  /** Nodes where no time passes. */
  public FakeNodeLinks(Taker taker, Predicate<String> reached) {
    this(taker, reached, () -> 0);
  }

  /** Links that report no break. */
  public FakeNodeLinks(Taker taker, Predicate<String> reached, LongSupplier clock) {
    this(taker, reached, clock, _ -> {});
  }

  @Override
  public void onBreak(Runnable action) {
    breaks.accept(action);
  }

  /** Takes what is sent. */
  public interface Taker {
    void take(PhysicalNode node, String relation, Row row);
  }

  @Override
  public long passNanos() {
    return clock.getAsLong();
  }

  @Override
  public Link to(PhysicalNode node, String relation, int shard) {
    return new Link() {
      @Override
      public void send(RowBytes row) {
        ByteBuf out = Unpooled.buffer();
        row.write(out);
        try {
          taker.take(node, relation, SampleProgram.entry(relation).rows().whole().read(out));
        } catch (MalformedFrameException wrong) {
          throw new AssertionError(wrong);
        }
        if (out.isReadable()) {
          throw new AssertionError(out.readableBytes() + " bytes after a row of " + relation);
        }
      }

      @Override
      public boolean isOpen() {
        return reached.test(node.name());
      }
    };
  }
}
