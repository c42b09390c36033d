package dev.dedalus.planner.candidates;

import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The column that holds one key in each relation that can have it. The key spreads from a column of
 * an arrival through the variables of the frequent rules, and then through the rare ones.
 */
final class KeyColumns {
  /** Distinguishes the messages that a part sends from those that it reads. */
  private static final String SENT = "@";

  private final RuleRates rates;
  private final Map<String, Integer> columns = new TreeMap<>();

  /** A literal or the head of a rule. */
  record Atom(String relation, List<Term> arguments, boolean isNegated) {
    static Atom of(BodyItem.Literal literal) {
      return new Atom(literal.relation(), literal.arguments(), literal.negated());
    }

    static Atom headOf(CheckedRule rule) {
      Rule.Head head = rule.rule().head();
      return new Atom(
          head.relation() + (rule.rule().kind() == Rule.Kind.SEND ? SENT : ""),
          head.arguments(),
          false);
    }
  }

  private KeyColumns(RuleRates rates) {
    this.rates = rates;
  }

  /** Spreads a key. A relation that rarely changes loses it if a rule reads it across keys. */
  static KeyColumns from(RuleRates rates, String arrival, int column) {
    Set<String> central = new HashSet<>();
    while (true) {
      KeyColumns keys = new KeyColumns(rates);
      keys.columns.put(arrival, column);
      keys.spread(rates.rules().stream().filter(rates::isFrequent).toList(), central);
      keys.spread(rates.rules(), central);
      Optional<String> conflicting =
          rates.rules().stream()
              .flatMap(keys::conflicts)
              .map(GeneratedNames::shown)
              .filter(name -> !central.contains(name) && !rates.changesOften(name))
              .findFirst();
      if (conflicting.isEmpty()) {
        return keys;
      }
      central.add(conflicting.get());
    }
  }

  private void spread(List<CheckedRule> rules, Set<String> central) {
    int before;
    do {
      before = columns.size();
      for (CheckedRule rule : rules) {
        List<Atom> atoms =
            Stream.concat(body(rule).stream(), Stream.of(Atom.headOf(rule))).toList();
        atoms.stream()
            .flatMap(atom -> key(atom).stream())
            .findFirst()
            .ifPresent(key -> {
              for (Atom atom : atoms) {
                if (!central.contains(GeneratedNames.shown(atom.relation()))) {
                  position(atom.arguments(), key)
                      .ifPresent(at -> columns.putIfAbsent(atom.relation(), at));
                }
              }
            });
      }
    } while (columns.size() > before);
  }

  private static OptionalInt position(List<Term> terms, String variable) {
    return IntStream.range(0, terms.size())
        .filter(i -> terms.get(i) instanceof Term.Variable(String name, _) && name.equals(variable))
        .findFirst();
  }

  /** The changing literals of a rule, apart from the clock, with the positive ones first. */
  private List<Atom> body(CheckedRule rule) {
    return rates.edb().changing(rule).stream()
        .filter(literal -> !literal.relation().equals(Relation.CLOCK))
        .map(Atom::of)
        .sorted(Comparator.comparing(Atom::isNegated))
        .toList();
  }

  boolean has(String relation) {
    return columns.containsKey(relation);
  }

  /** The variable in the key's column. */
  private Optional<String> key(Atom atom) {
    Integer column = columns.get(atom.relation());
    return column != null && atom.arguments().get(column) instanceof Term.Variable(String name, _)
        ? Optional.of(name)
        : Optional.empty();
  }

  /** The literal whose key selects the partition that could evaluate a rule. */
  Optional<Atom> anchor(CheckedRule rule) {
    return body(rule).stream()
        .filter(atom -> !atom.isNegated() && has(atom.relation()))
        .findFirst();
  }

  /** The relations with the key that a rule reads outside the partition of its anchor. */
  Stream<String> conflicts(CheckedRule rule) {
    List<Atom> keyed = body(rule).stream().filter(atom -> has(atom.relation())).toList();
    Optional<String> key = anchor(rule).flatMap(this::key);
    boolean agree =
        keyed.size() == 1
            ? anchor(rule).isPresent()
            : keyed.stream().allMatch(atom -> key.isPresent() && key(atom).equals(key));
    return agree ? Stream.empty() : keyed.reversed().stream().map(Atom::relation);
  }

  /** Whether a rule's head has the key of its anchor. */
  boolean keepsKey(CheckedRule rule) {
    Optional<String> key = anchor(rule).flatMap(this::key);
    return key.isPresent() && key(Atom.headOf(rule)).equals(key);
  }

  /** Whether an aggregate of a rule has a group without the key of its anchor. */
  boolean foldsAcrossKeys(CheckedRule rule) {
    Optional<String> key = anchor(rule).flatMap(this::key);
    List<Term> head = rule.rule().head().arguments();
    return head.stream()
        .anyMatch(term ->
            term instanceof Term.Aggregate fold
                && key.filter(name ->
                        position(fold.kind() == Term.AggregateKind.INDEX ? fold.keys() : head, name)
                            .isPresent())
                    .isEmpty());
  }

  /** The column of each relation that has the key. */
  Map<String, Integer> columns() {
    return Collections.unmodifiableMap(columns);
  }
}
