package dev.dedalus.engine.storage;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares a table and its index with a model made of maps. */
class IndexTest {
  private final Table table = new Table(3);
  private final Index index = new Index(table, new int[] {1, 2});
  private final Map<List<Long>, Integer> numbers = new HashMap<>();
  private final List<List<Long>> rows = new ArrayList<>();

  /** Values are dense, few, far apart or random by turns, and the index is asked often or never. */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6})
  void findsWhatWasAdded(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    List<LongUnaryOperator> kinds =
        List.of(i -> i / 3, i -> i % 5, i -> i << 30, i -> -i, i -> random.nextLong());
    int rested = 0;
    for (int turn = 0; turn < 30; turn++) {
      LongUnaryOperator kind = kinds.get(random.nextInt(kinds.size()));
      int size = 1 + random.nextInt(300);
      boolean asks = random.nextBoolean();
      for (long i = 0; i < 4_000; i++) {
        add(List.of(random.nextLong(4), kind.applyAsLong(i), random.nextLong(2)));
        while (rows.size() > size) {
          List<Long> gone = remove(random.nextBoolean() ? 0 : random.nextInt(rows.size()));
          if (asks && i % 10 == 0) {
            check(gone);
          }
        }
      }
      rested += index.isSuspended() ? 1 : 0;
      if (random.nextInt(5) == 0) {
        index.clear();
        table.clear();
        numbers.clear();
      }
      checkAllRows();
      rows.retainAll(numbers.keySet());
      assertEquals(
          numbers.values().stream().sorted().toList(),
          Arrays.stream(table.rows()).boxed().toList());
    }
    assertTrue(rested > 0);
  }

  @Test
  void oneThatGrowsLargeRestsNoLonger() {
    for (long i = 0; i < 100; i++) {
      add(List.of(0L, i, 0L));
      remove(0);
    }
    for (long i = 0; i < Index.SUSPENDED_ROWS_MAX; i++) {
      add(List.of(0L, i, 0L));
    }
    assertTrue(index.isSuspended());
    add(List.of(1L, 5L, 0L));
    assertFalse(index.isSuspended());
    check(rows.getLast());
  }

  @Test
  void aDeferredIndexHasAllRowsAtItsFirstLookup() {
    for (int size : new int[] {1, 3, 5_000, 2}) {
      index.defer();
      for (long i = 0; i < size; i++) {
        List<Long> row = List.of(i, i / 3, (long) size);
        Arrays.setAll(table.key, row::get);
        numbers.put(row, table.add());
        rows.add(row);
      }
      checkAllRows();
      index.clear();
      table.clear();
      numbers.clear();
      checkAllRows();
      rows.clear();
    }
  }

  @Test
  void anIndexOnFewerColumnsServesTheLookupsOnlyWhileItsKeysAreUnique() {
    Index coarse = new Index(table, new int[] {1});
    Index.share(List.of(index, coarse));
    for (long i = 0; i < 5_000; i++) {
      add(List.of(0L, i, i % 2));
      coarse.add(Objects.requireNonNull(numbers.get(rows.getLast())));
      if (rows.size() > 10) {
        coarse.remove(Objects.requireNonNull(numbers.get(rows.getFirst())));
        check(remove(0));
      }
      check(rows.getLast());
      check(List.of(0L, i, 2L));
    }
    assertTrue(index.isSuspended());

    for (List<Long> row : List.of(List.of(1L, 4_999L, 1L), List.of(0L, 4_999L, 0L))) {
      add(row);
      coarse.add(Objects.requireNonNull(numbers.get(row)));
      checkAllRows();
    }
    assertFalse(index.isSuspended());
  }

  @Test
  void anEmptyKeyListsAllRows() {
    Index all = new Index(table, new int[0]);
    SplittableRandom random = new SplittableRandom(1);
    List<Integer> expected = new ArrayList<>();
    for (long i = 0; i < 5_000; i++) {
      if (expected.size() > random.nextInt(6)) {
        int row = expected.remove(/* index */ random.nextInt(expected.size()));
        all.remove(row);
        table.remove(row);
      } else {
        table.key[0] = i;
        expected.add(table.add());
        all.add(expected.getLast());
      }
      // The long gaps suspend the index.
      if (i % 1_000 < 500) {
        List<Integer> found = new ArrayList<>();
        for (int row = all.firstOfAll(); row != Table.NONE; row = all.next(row)) {
          found.add(row);
        }
        assertEquals(expected.stream().sorted().toList(), found.stream().sorted().toList());
      }
    }
  }

  private void add(List<Long> row) {
    Arrays.setAll(table.key, row::get);
    int number = table.add();
    assertEquals(numbers.get(row), number < 0 ? ~number : null);
    if (number >= 0) {
      index.add(number);
      numbers.put(row, number);
      rows.add(row);
    }
  }

  private List<Long> remove(int place) {
    List<Long> row = rows.remove(place);
    int number = Objects.requireNonNull(numbers.remove(row));
    index.remove(number);
    table.remove(number);
    return row;
  }

  private void checkAllRows() {
    Map<List<Long>, List<Integer>> byKey = numbersByKey();
    rows.forEach(row -> check(row, byKey));
  }

  private Map<List<Long>, List<Integer>> numbersByKey() {
    return numbers.entrySet().stream()
        .sorted(Map.Entry.comparingByValue())
        .collect(
            groupingBy(
                each -> each.getKey().subList(1, 3), mapping(Map.Entry::getValue, toList())));
  }

  private void check(List<Long> row) {
    check(row, numbersByKey());
  }

  private void check(List<Long> row, Map<List<Long>, List<Integer>> byKey) {
    Arrays.setAll(table.key, row::get);
    assertEquals(numbers.getOrDefault(row, Table.NONE), table.find());
    assertEquals(numbers.size(), table.size());
    Arrays.setAll(index.key, i -> row.get(i + 1));
    List<Integer> found = new ArrayList<>();
    for (int at = index.first(); at != Table.NONE; at = index.next(at)) {
      found.add(at);
    }
    assertEquals(
        byKey.getOrDefault(row.subList(1, 3), List.of()), found.stream().sorted().toList());
  }
}
