package dev.dedalus.courier;

import dev.dedalus.value.Value;
import java.util.List;

/** Reads the columns of a row or a tuple whose types are known. */
public record Columns(List<Value> values) {
  public long number(int column) {
    return ((Value.IntValue) values.get(column)).value();
  }

  public boolean flag(int column) {
    return ((Value.BoolValue) values.get(column)).value();
  }

  public String text(int column) {
    return ((Value.StringValue) values.get(column)).value();
  }

  public byte[] bytes(int column) {
    return ((Value.BytesValue) values.get(column)).array();
  }

  Columns tuple(int column) {
    return new Columns(((Value.TupleValue) values.get(column)).elements());
  }

  /** Returns the tuples of a set, in ascending order. */
  public List<Columns> tuples(int column) {
    return ((Value.SetValue) values.get(column))
        .elements().stream().map(one -> new Columns(((Value.TupleValue) one).elements())).toList();
  }
}
