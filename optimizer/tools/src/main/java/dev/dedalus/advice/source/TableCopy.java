package dev.dedalus.advice.source;

import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Term;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Builds a table's declaration with some clauses changed. */
public final class TableCopy {
  private final Declaration.Table table;
  private final List<Declaration.Column> columns;
  private Optional<BodyItem.Literal> until;
  private List<List<Term>> init;
  private Optional<List<String>> key;
  private Optional<Declaration.ColumnName> shardedBy;

  public TableCopy(Declaration.Table table) {
    this.table = table;
    this.columns = new ArrayList<>(table.columns());
    this.until = table.until();
    this.init = table.init();
    this.key = table.key();
    this.shardedBy = table.shardedBy();
  }

  /** Appends a column, which becomes part of a register's key. */
  public TableCopy addKeyColumn(Declaration.Column column) {
    columns.add(column);
    key = key.map(names -> Stream.concat(names.stream(), Stream.of(column.name())).toList());
    return this;
  }

  public TableCopy until(Optional<BodyItem.Literal> other) {
    until = other;
    return this;
  }

  public TableCopy withoutInit() {
    init = List.of();
    return this;
  }

  public TableCopy shardedBy(String column) {
    shardedBy = Optional.of(new Declaration.ColumnName(column, table.span()));
    return this;
  }

  public Declaration.Table build() {
    return new Declaration.Table(
        table.name(),
        columns,
        until,
        init,
        key,
        table.keep(),
        shardedBy,
        table.storesAnswers(),
        table.expiresAt(),
        table.firesAt(),
        table.checks(),
        table.span());
  }
}
