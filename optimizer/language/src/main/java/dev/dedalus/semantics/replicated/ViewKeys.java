package dev.dedalus.semantics.replicated;

import dev.dedalus.semantics.StronglyConnected;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Finds the key columns of views (docs/internals/rewrites.md#the-sharding-proof). A column is a key
 * column if the view's rows with a value k in it depend only on the tables' rows of the key k.
 *
 * <p>A view that depends on no sharded table needs no key column, and is not listed. The caller
 * must make sure that all relations other than the sharded tables and the views are constant.
 */
public final class ViewKeys {

  /**
   * A place where a view combines rows of several keys.
   *
   * @param read the sharded table or the view that the place reads
   * @param numbers whether the place is an {@code index}, and not a literal
   */
  public record Mix(String view, String read, boolean numbers, Span span) {}

  private final SequencedMap<String, List<Rule>> rules = new LinkedHashMap<>();
  private final NavigableMap<String, List<Integer>> columns = new TreeMap<>();
  private final Map<String, String> tables = new HashMap<>();
  private final List<Mix> mixes = new ArrayList<>();

  /**
   * Analyzes the rules of all views.
   *
   * @param sharded the key column of each sharded table
   */
  public ViewKeys(List<Rule> views, Map<String, Integer> sharded) {
    for (Rule rule : views) {
      rules.computeIfAbsent(rule.head().relation(), _ -> new ArrayList<>()).add(rule);
    }
    sharded.forEach((table, column) -> {
      columns.put(table, List.of(column));
      tables.put(table, table);
    });
    recursiveGroups().forEach(this::analyze);
  }

  /** Returns the key columns of the sharded tables, and of the views that depend on them. */
  public SortedMap<String, List<Integer>> columns() {
    return Collections.unmodifiableSortedMap(columns);
  }

  /**
   * Returns one place for each view that has no key column. The proof holds only if there is none.
   * {@link #columns} omits such a view, so that the rules that read it are not blamed too.
   */
  public List<Mix> mixes() {
    return List.copyOf(mixes);
  }

  /** Returns a sharded table on which a relation of {@link #columns} or {@link #mixes} depends. */
  String table(String relation) {
    return Objects.requireNonNull(tables.get(relation));
  }

  /** The views that read each other, after the views that they read. */
  private List<List<String>> recursiveGroups() {
    List<String> names = List.copyOf(rules.keySet());
    Map<String, List<Integer>> readers = new HashMap<>();
    for (int view = 0; view < names.size(); view++) {
      for (String read : reads(names.get(view))) {
        readers.computeIfAbsent(read, _ -> new ArrayList<>()).add(view);
      }
    }
    return StronglyConnected.of(
            names.stream().map(name -> readers.getOrDefault(name, List.of())).toList())
        .stream()
        .map(group -> group.stream().map(names::get).toList())
        .toList();
  }

  private List<Rule> rules(String view) {
    return Objects.requireNonNull(rules.get(view));
  }

  private List<String> reads(String view) {
    return rules(view).stream()
        .flatMap(rule -> rule.literals().stream())
        .map(BodyItem.Literal::relation)
        .distinct()
        .toList();
  }

  /** Starts with all columns, and removes those that a rule contradicts until none is. */
  private void analyze(List<String> group) {
    Optional<String> read =
        group.stream()
            .flatMap(view -> reads(view).stream())
            .filter(columns::containsKey)
            .findFirst();
    if (read.isEmpty()) {
      return;
    }
    for (String view : group) {
      int arity = rules(view).getFirst().head().arguments().size();
      columns.put(view, IntStream.range(0, arity).boxed().toList());
      tables.put(view, table(read.get()));
    }
    boolean changed = true;
    while (changed) {
      changed = false;
      for (String view : group) {
        changed |= narrow(view);
      }
    }
  }

  /** Returns whether the view has lost a column. */
  private boolean narrow(String view) {
    List<Integer> before = columns.get(view);
    if (before == null) {
      return false;
    }
    List<Integer> after =
        before.stream().filter(column -> mixes(view, Optional.of(column)).isEmpty()).toList();
    if (!after.isEmpty()) {
      columns.put(view, after);
      return after.size() < before.size();
    }
    // The column that came closest is probably the one that the author meant.
    before.stream()
        .map(column -> mixes(view, Optional.of(column)))
        .min(Comparator.comparingInt(List::size))
        .orElseGet(() -> mixes(view, Optional.empty()))
        .stream()
        .findFirst()
        .ifPresent(mixes::add);
    columns.remove(view);
    return true;
  }

  /** The places that contradict a key column, which a view without columns cannot have. */
  private List<Mix> mixes(String view, Optional<Integer> column) {
    List<Mix> found = new ArrayList<>();
    for (Rule rule : rules(view)) {
      RuleKey key = new RuleKey(rule);
      column.map(rule.head().arguments()::get).ifPresent(key::assume);
      List<BodyItem.Literal> sharded =
          rule.literals().stream()
              .filter(literal -> columns.containsKey(literal.relation()))
              .toList();
      for (BodyItem.Literal literal : sharded) {
        if (column.isEmpty()
            || !key.isInAny(literal, Objects.requireNonNull(columns.get(literal.relation())))) {
          found.add(new Mix(view, literal.relation(), false, literal.span()));
        }
      }
      for (Term term : rule.head().arguments()) {
        if (!sharded.isEmpty()
            && term instanceof Term.Aggregate aggregate
            && aggregate.kind() == Term.AggregateKind.INDEX
            && aggregate.keys().stream().noneMatch(key::isKey)) {
          found.add(new Mix(view, sharded.getFirst().relation(), true, term.span()));
        }
      }
    }
    return found;
  }

  /**
   * Returns the rules of the views that some rules read, directly or not. A read from all shards
   * may use others.
   */
  static List<Rule> usedBy(List<Rule> readers, List<Rule> views) {
    Map<String, List<Rule>> byHead =
        views.stream().collect(Collectors.groupingBy(rule -> rule.head().relation()));
    Set<String> used = new HashSet<>();
    Deque<Rule> open = new ArrayDeque<>(readers);
    while (!open.isEmpty()) {
      open.pop().literals().stream()
          .map(BodyItem.Literal::relation)
          .filter(used::add)
          .forEach(read -> open.addAll(byHead.getOrDefault(read, List.of())));
    }
    return views.stream().filter(rule -> used.contains(rule.head().relation())).toList();
  }
}
