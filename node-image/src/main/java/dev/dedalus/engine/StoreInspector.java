package dev.dedalus.engine;

import dev.dedalus.engine.operators.CogroupOperator;
import dev.dedalus.engine.operators.CountedRelation;
import dev.dedalus.engine.operators.NodeStores;
import dev.dedalus.engine.operators.RegisterRelation;
import dev.dedalus.engine.operators.RowStates;
import dev.dedalus.engine.operators.TransientRelation;
import dev.dedalus.engine.storage.LeafCodec;
import dev.dedalus.engine.storage.RowLayout;
import dev.dedalus.engine.storage.Table;
import dev.dedalus.evaluate.StepRules;
import dev.dedalus.evaluate.ir.Catalog;
import dev.dedalus.evaluate.ir.Catalog.Role;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.value.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** Reads the contents of a node's stores between steps, for metrics, tools and tests. */
public record StoreInspector(StepRules given, Catalog catalog, NodeStores stores, LeafCodec codec) {
  /** Returns the number of rows that each relation retains across ticks. */
  SortedMap<String, Long> carriedCounts() {
    SortedMap<String, Long> counts = new TreeMap<>();
    for (int store = 0; store < stores.size(); store++) {
      Catalog.Shape shape = catalog.shape(store);
      if (shape.role() == Role.RELATION && catalog.carried(shape.relation()) != null) {
        switch (stores.input(store)) {
          case CountedRelation rows -> counts.put(shape.relation(), retained(store, rows));
          case TransientRelation _ -> counts.put(shape.relation(), 0L);
          case null, default -> {}
        }
      }
    }
    given
        .registers()
        .forEach(register ->
            counts.put(
                catalog.shape(register.rows()).relation(),
                (long) stores.rows(register.top()).size()));
    return counts;
  }

  /** Returns one table's entry of {@link #carriedCounts}, without visiting the other stores. */
  public long carriedCount(String table) {
    Integer store = catalog.known(table);
    if (store == null) {
      return 0;
    }
    RegisterRelation register = stores.registerOf(store);
    if (register != null) {
      return register.top().size();
    }
    return stores.input(store) instanceof CountedRelation rows ? retained(store, rows) : 0;
  }

  private long retained(int store, CountedRelation rows) {
    CogroupOperator cogroups = stores.cogroupsOf(store);
    return (long) rows.retention.count() + (cogroups == null ? 0 : cogroups.rows().carried(store));
  }

  /** Returns the total length of the strings, bytes and sets in a relation. */
  public long blobBytes(String relation) {
    Integer store = catalog.known(relation);
    if (store == null) {
      return 0;
    }
    long[] bytes = {stores.owner(store) instanceof CountedRelation rows ? rows.blobBytes() : 0};
    RowLayout columns = stores.columns(store);
    int[] handles = columns.handles();
    CogroupOperator cogroups = stores.cogroupsOf(store);
    if (cogroups != null && handles.length > 0) {
      cogroups.forEach(
          store,
          smallSet -> {
            for (int row = 0; row < smallSet.top; row++) {
              for (int leaf : handles) {
                bytes[0] +=
                    codec.blobs().length((int) smallSet.cells[row * columns.width() + leaf]);
              }
            }
          });
    }
    return bytes[0];
  }

  /** Returns a table's share of the memory quota, without its values, if that is known. */
  public OptionalLong peakBytes(String table) {
    Integer store = catalog.known(table);
    if (store == null) {
      return OptionalLong.empty();
    }
    RegisterRelation register = stores.registerOf(store);
    return (register == null ? stores.input(store) : register.top()) instanceof CountedRelation rows
        ? stores.memory().peakBytes(rows)
        : OptionalLong.empty();
  }

  /** Returns whether a relation has a row. */
  boolean holds(String relation) {
    Integer store = catalog.known(relation);
    // A ready node asks after every step, so that case decodes no rows.
    return (store != null && stores.owner(store) instanceof CountedRelation rows && rows.size() > 0)
        || !rows(relation).isEmpty();
  }

  /** Decodes only selected rows of a relation whose first column is an integer. */
  public List<Row> rowsOf(String relation, LongPredicate firstColumn) {
    String top = GeneratedNames.top(relation);
    return rows(catalog.known(top) == null ? relation : top, firstColumn);
  }

  /** The rows of a relation. */
  List<Row> rows(String relation) {
    return rows(relation, null);
  }

  private List<Row> rows(String relation, @Nullable LongPredicate first) {
    Integer store = catalog.known(relation);
    if (store == null) {
      return given.constants().getOrDefault(relation, List.of());
    }
    List<Row> rows = new ArrayList<>();
    RowLayout columns = stores.columns(store);
    Table table = stores.table(store);
    for (int row : table.rows()) {
      if (first != null && !first.test(table.page(row)[table.offset(row)])) {
        continue;
      }
      if (!(stores.owner(store) instanceof CountedRelation counted)
          || counted.states.has(row, RowStates.PRESENT)) {
        rows.add(codec.row(columns, 0, columns.types().size(), table.page(row), table.offset(row)));
      }
    }
    CogroupOperator cogroups = stores.cogroupsOf(store);
    if (cogroups != null) {
      cogroups.forEach(
          store,
          smallSet -> {
            for (int row = 0; row < smallSet.top; row++) {
              if (first != null && !first.test(smallSet.page(row)[smallSet.offset(row)])) {
                continue;
              }
              rows.add(
                  codec.row(
                      columns,
                      0,
                      columns.types().size(),
                      smallSet.page(row),
                      smallSet.offset(row)));
            }
          });
    }
    return rows;
  }
}
