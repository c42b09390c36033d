package dev.dedalus.semantics.replicated;

import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Follows the key of one request through the events that it causes
 * (docs/internals/rewrites.md#the-sharding-proof). A key column of an event holds the request's key
 * in every row.
 */
public final class EventKeys {

  private final SortedMap<String, List<Integer>> columns = new TreeMap<>();

  /**
   * Starts with all columns of each event, and removes those that a rule contradicts until none is.
   *
   * @param column the request's key column
   * @param events all rules of events that can fire for the request
   */
  public EventKeys(String request, int column, List<Rule> events) {
    for (Rule rule : events) {
      int arity = rule.head().arguments().size();
      columns.put(rule.head().relation(), IntStream.range(0, arity).boxed().toList());
    }
    columns.put(request, List.of(column));
    boolean changed = true;
    while (changed) {
      changed = false;
      for (Rule rule : events) {
        List<Integer> before = Objects.requireNonNull(columns.get(rule.head().relation()));
        List<Integer> after = before.stream().filter(one -> derivesKey(rule, one)).toList();
        columns.put(rule.head().relation(), after);
        changed |= after.size() < before.size();
      }
    }
  }

  /** Returns the key columns of the request and of each event. An event may have none. */
  public SortedMap<String, List<Integer>> columns() {
    return Collections.unmodifiableSortedMap(columns);
  }

  /** Whether a rule that the request causes always puts the key into this column of its head. */
  public boolean derivesKey(Rule rule, int column) {
    return key(rule).isKey(rule.head().arguments().get(column));
  }

  /** Returns the literals of a rule that the request causes which can read rows of other keys. */
  public List<BodyItem.Literal> foreignReads(Rule rule, ViewKeys views) {
    RuleKey key = key(rule);
    Map<String, List<Integer>> stored = views.columns();
    List<BodyItem.Literal> foreign = new ArrayList<>();
    for (BodyItem.Literal literal : rule.literals()) {
      List<Integer> keys = stored.get(literal.relation());
      if (keys != null && !key.isInAny(literal, keys)) {
        foreign.add(literal);
      }
    }
    return foreign;
  }

  /** Returns the terms of a rule that equal the key. */
  RuleKey key(Rule rule) {
    RuleKey key = new RuleKey(rule);
    for (BodyItem.Literal literal : rule.literals()) {
      if (!literal.negated()) {
        for (int column : columns.getOrDefault(literal.relation(), List.of())) {
          key.assume(literal.arguments().get(column));
        }
      }
    }
    return key;
  }
}
