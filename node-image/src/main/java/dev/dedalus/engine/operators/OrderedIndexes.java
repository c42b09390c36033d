package dev.dedalus.engine.operators;

import dev.dedalus.engine.plan.ScanPlan;
import dev.dedalus.engine.storage.Index;
import dev.dedalus.engine.storage.LeafCodec;
import dev.dedalus.engine.storage.OrderedIndex;
import dev.dedalus.engine.storage.RowLayout;
import dev.dedalus.engine.storage.RowOrder;
import java.util.ArrayList;
import java.util.List;

/** Creates the ordered indexes of a node. */
public final class OrderedIndexes {
  private final LeafCodec codec;
  private final List<OrderedIndex> all = new ArrayList<>();

  OrderedIndexes(LeafCodec codec) {
    this.codec = codec;
  }

  /** Returns an index that sorts the rows of each key of a hash index by these columns. */
  public OrderedIndex of(Index hashed, RowLayout layout, List<ScanPlan.Column> order) {
    List<RowOrder.Sorted> sorted = new ArrayList<>();
    for (ScanPlan.Column column : order) {
      for (int leaf : layout.leavesOf(List.of(column.number()))) {
        sorted.add(new RowOrder.Sorted(leaf, layout.leaves().get(leaf), column.direction()));
      }
    }
    OrderedIndex index = hashed.orderedBy(sorted, codec);
    if (!all.contains(index)) {
      all.add(index);
    }
    return index;
  }

  /** Returns the number of rows that all scans which could use an order have read. */
  public long visited() {
    return all.stream().mapToLong(OrderedIndex::visited).sum();
  }
}
