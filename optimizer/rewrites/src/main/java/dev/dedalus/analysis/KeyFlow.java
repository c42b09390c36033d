package dev.dedalus.analysis;

import dev.dedalus.placement.Computation;
import dev.dedalus.placement.Key;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.BodyItem;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Follows partition keys from the bodies of rules to their heads, and so across channels. Its
 * results only guide the planner. Safety rests on {@link KeyAgreement}.
 */
public final class KeyFlow {
  private final Placement placement;

  /** Not by id: implied rules such as {@code new seen} have equal ids in several components. */
  private final IdentityHashMap<CheckedRule, RuleValues> valuesByRule = new IdentityHashMap<>();

  public KeyFlow(Placement placement) {
    this.placement = placement;
  }

  /**
   * Extends the keys of some arrivals to the relations that rules derive from them.
   *
   * @return the keys of all channels that they reach, including the given ones
   */
  public SortedMap<String, Key> follow(Map<String, Key> seeds) {
    SortedMap<String, Key> arrivals = new TreeMap<>(seeds);
    Map<String, Map<String, Key>> locals = new HashMap<>();
    for (boolean grown = true; grown; ) {
      grown = false;
      for (Part part : placement.parts()) {
        Map<String, Key> known = locals.computeIfAbsent(part.name(), _ -> new HashMap<>());
        known.putAll(arrivals);
        for (CheckedRule rule : part.rules()) {
          String head = rule.rule().head().relation();
          Optional<Key> key =
              known.containsKey(head) ? Optional.empty() : headKey(part, rule, known);
          if (key.isPresent()) {
            grown = true;
            known.put(head, key.get());
            // The name of a timer is local to its component.
            if (isMessage(part, head)) {
              arrivals.put(head, key.get());
            }
          }
        }
      }
    }
    return arrivals;
  }

  /** Like {@link #follow} for one channel, but also from heads to bodies and across joins. */
  public SortedMap<String, Key> spread(String channel, Key key) {
    SortedMap<String, Key> arrivals = new TreeMap<>(Map.of(channel, key));
    int before;
    do {
      before = arrivals.size();
      for (Part part : placement.parts()) {
        spreadWithin(part, arrivals);
      }
    } while (arrivals.size() > before);
    return arrivals;
  }

  private void spreadWithin(Part part, Map<String, Key> arrivals) {
    EdbRelations edb = EdbRelations.of(placement, part);
    Map<String, Key> known = new HashMap<>(arrivals);
    known.keySet().removeIf(name -> !isMessage(part, name));
    int before;
    do {
      before = known.size();
      for (CheckedRule rule : edb.idbRules()) {
        RuleValues values = values(part, rule);
        Map<String, List<Integer>> atoms = new LinkedHashMap<>();
        edb.changing(rule)
            .forEach(literal -> atoms.putIfAbsent(literal.relation(), values.columns(literal)));
        atoms.putIfAbsent(rule.rule().head().relation(), values.head());
        atoms.forEach((source, from) -> {
          Key key = known.get(source);
          if (key != null) {
            atoms.forEach((target, to) ->
                known.computeIfAbsent(target, _ -> values.translate(key, from, to).orElse(null)));
          }
        });
      }
    } while (known.size() > before);
    known.keySet().removeIf(name -> !isMessage(part, name));
    arrivals.putAll(known);
  }

  private boolean isMessage(Part part, String name) {
    return placement
        .relation(part.component(), name)
        .map(Relation::kind)
        .filter(kind -> kind == Relation.Kind.REQUEST || kind == Relation.Kind.CHANNEL)
        .isPresent();
  }

  /**
   * Returns whether a term of a channel's key is also in the sender's key, in every sending rule.
   */
  public boolean carries(Part sender, Map<String, Key> keys, String channel, Computation term) {
    return sender.rules().stream()
        .filter(rule -> rule.rule().head().relation().equals(channel))
        .allMatch(rule -> {
          RuleValues values = values(sender, rule);
          return rule.literals().stream()
              .anyMatch(literal -> {
                Key own = keys.get(literal.relation());
                return own != null
                    && values
                        .translate(new Key(List.of(term)), values.head(), values.columns(literal))
                        .filter(key -> own.terms().containsAll(key.terms()))
                        .isPresent();
              });
        });
  }

  /**
   * Returns whether every message that a part sends on a channel has the same key value at its
   * receiver as the facts from which it was derived.
   */
  public boolean preserves(Part sender, Map<String, Key> keys, String channel, Key received) {
    List<CheckedRule> sending =
        sender.rules().stream()
            .filter(rule -> rule.rule().head().relation().equals(channel))
            .toList();
    return !sending.isEmpty()
        && sending.stream()
            .allMatch(rule -> headKey(sender, rule, keys).equals(Optional.of(received)));
  }

  private Optional<Key> headKey(Part part, CheckedRule rule, Map<String, Key> keys) {
    for (BodyItem.Literal literal : rule.literals()) {
      Key key = keys.get(literal.relation());
      if (key == null || key.terms().isEmpty()) {
        continue;
      }
      RuleValues values = values(part, rule);
      Optional<Key> ofHead = values.translate(key, values.columns(literal), values.head());
      if (ofHead.isPresent()) {
        return ofHead;
      }
    }
    return Optional.empty();
  }

  private RuleValues values(Part part, CheckedRule rule) {
    return valuesByRule.computeIfAbsent(
        rule, _ -> FunctionalDependencies.NONE.values(placement, part.component(), rule));
  }
}
