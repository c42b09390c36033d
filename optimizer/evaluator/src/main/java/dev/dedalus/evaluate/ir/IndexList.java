package dev.dedalus.evaluate.ir;

import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.util.Arrays;
import java.util.Collection;

/** An immutable list of column or slot indexes. */
public final class IndexList {
  private final int[] numbers;

  /** Creates a list of the given indexes, in order. */
  public IndexList(Collection<Integer> numbers) {
    this.numbers = numbers.stream().mapToInt(Integer::intValue).toArray();
  }

  /** The number of indexes. */
  public int size() {
    return numbers.length;
  }

  /** The index at a position, from 0. */
  public int at(int i) {
    return numbers[i];
  }

  /** Copies these columns of a row to the slots that {@code to} lists. */
  public void copy(Row row, IndexList to, Value[] slots) {
    for (int i = 0; i < numbers.length; i++) {
      slots[to.numbers[i]] = row.get(numbers[i]);
    }
  }

  /** The row of these slots. */
  public Row row(Value[] slots) {
    Value[] values = new Value[numbers.length];
    for (int i = 0; i < values.length; i++) {
      values[i] = slots[numbers[i]];
    }
    return Row.wrap(values);
  }

  /** The index key for these slots: the value for a single slot, otherwise a row. */
  public Object key(Value[] slots) {
    return numbers.length == 1 ? slots[numbers[0]] : row(slots);
  }

  /** The key of a row in an index on these columns. */
  public Object keyOf(Row row) {
    if (numbers.length == 1) {
      return row.get(numbers[0]);
    }
    return project(row);
  }

  /** These columns of a row. */
  Row project(Row row) {
    Value[] values = new Value[numbers.length];
    for (int i = 0; i < values.length; i++) {
      values[i] = row.get(numbers[i]);
    }
    return Row.wrap(values);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof IndexList that && Arrays.equals(numbers, that.numbers);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(numbers);
  }
}
