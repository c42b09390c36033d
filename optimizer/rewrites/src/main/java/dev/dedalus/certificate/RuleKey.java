package dev.dedalus.certificate;

import dev.dedalus.placement.Key;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.IntStream;

/**
 * The partition key of a rule, which is the key of its first positive changing literal. It selects
 * the partition that fires the rule.
 */
record RuleKey(
    PartView view,
    CheckedRule rule,
    SortedMap<String, Key> keys,
    TermEquivalence values,
    List<Term> key) {

  static RuleKey of(
      PartView view, CheckedRule rule, SortedMap<String, Key> keys, StatedDependencies dependencies)
      throws UnprovenException {
    BodyItem.Literal fixing =
        view.changing(rule).stream()
            .filter(literal -> !literal.negated())
            .findFirst()
            .orElseThrow(() ->
                UnprovenException.head(
                    "key", rule, "no literal determines the key of " + rule.id()));
    TermEquivalence values = dependencies.values(view.part().component(), rule);
    List<Term> key = terms(values, keys, fixing.relation(), values.columns(fixing));
    return new RuleKey(view, rule, keys, values, key);
  }

  private static List<Term> terms(
      TermEquivalence values, SortedMap<String, Key> keys, String relation, List<Term> columns)
      throws UnprovenException {
    Key key = keys.get(relation);
    if (key == null) {
      throw UnprovenException.of("key", "`" + relation + "` has no key");
    }
    return key.terms().stream().map(term -> values.term(term, columns)).toList();
  }

  /** Requires that all changing literals, including negated ones, have the rule's key. */
  void requireBodyAgreement() throws UnprovenException {
    boolean fixed = false;
    for (BodyItem.Literal literal : view.changing(rule)) {
      boolean fixing = !fixed && !literal.negated();
      fixed |= fixing;
      if (!fixing
          && !values.same(key, terms(values, keys, literal.relation(), values.columns(literal)))) {
        throw UnprovenException.literal(
            literal.negated() ? "S4" : "key", literal, rule.id() + " joins facts of several keys");
      }
    }
  }

  /** Requires that the head has the rule's key, unless it is a message. */
  void requireHeadAgreement() throws UnprovenException {
    Rule.Head head = rule.rule().head();
    if (rule.rule().kind() != Rule.Kind.SEND
        && !values.same(key, terms(values, keys, head.relation(), head.arguments()))) {
      throw UnprovenException.head("key", rule, "the head of " + rule.id() + " has another key");
    }
    requireGroups();
  }

  /**
   * Requires that the group of each aggregate determines the key. {@code index(; g)} groups by
   * {@code g}, and all other aggregates by the rest of the head.
   */
  private void requireGroups() throws UnprovenException {
    List<Term> plain = new ArrayList<>(rule.rule().head().location().stream().toList());
    rule.rule().head().arguments().stream()
        .filter(column -> !(column instanceof Term.Aggregate))
        .forEach(plain::add);
    for (Term column : rule.rule().head().arguments()) {
      if (column instanceof Term.Aggregate aggregate) {
        boolean numbers = aggregate.kind() == Term.AggregateKind.INDEX;
        if (!values.contained(key, numbers ? aggregate.keys() : plain)) {
          throw UnprovenException.head(
              "group", rule, rule.id() + " aggregates over facts of several keys");
        }
      }
    }
  }

  /**
   * If both rules send the same relation, requires that each term of the key is in a column that is
   * the same in both heads. Equal messages then have equal keys, and come from one partition.
   */
  void requireSameColumns(RuleKey other) throws UnprovenException {
    if (!rule.rule().head().relation().equals(other.rule.rule().head().relation())) {
      return;
    }
    boolean kept = key.size() == other.key.size();
    for (int i = 0; kept && i < key.size(); i++) {
      int place = i;
      kept =
          IntStream.range(0, sent().size())
              .anyMatch(column -> keeps(place, column) && other.keeps(place, column));
    }
    if (!kept) {
      throw UnprovenException.head(
          "S1",
          rule,
          rule.id() + " may send the same message from several partitions in the first tick");
    }
  }

  private List<Term> sent() {
    return TermTree.of(rule.rule().head());
  }

  private boolean keeps(int place, int column) {
    return column < sent().size() && values.same(key.get(place), sent().get(column));
  }
}
