package dev.dedalus.certificate;

import dev.dedalus.placement.Gate;
import dev.dedalus.placement.Key;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;

/**
 * Finds the relations with an empty key that rules may derive in any partition
 * (docs/internals/rewrites.md#keyless-events). Any other empty key selects the first slot.
 */
final class KeylessCheck {
  private KeylessCheck() {}

  static Set<String> events(PartView view, SortedMap<String, Key> keys) {
    String part = view.part().name();
    Optional<Gate> gate = view.placement().gateAt(part);
    Set<String> keyless = new TreeSet<>();
    if (gate.filter(one -> !one.isKeyed() || one.from().equals(part)).isPresent()) {
      return keyless;
    }
    Set<String> present = withoutOwnArrivals(view, gate);
    keys.forEach((name, key) -> {
      if (key.terms().isEmpty() && !present.contains(name) && !view.isArrival(name)) {
        keyless.add(name);
      }
    });
    for (boolean shrunk = true; shrunk; ) {
      shrunk = false;
      for (CheckedRule rule : view.rules()) {
        List<String> read = view.changing(rule).stream().map(BodyItem.Literal::relation).toList();
        boolean escapes =
            rule.rule().kind() != Rule.Kind.SEND
                && !keyless.contains(rule.rule().head().relation());
        if (escapes || !keyless.containsAll(read)) {
          shrunk |= keyless.removeIf(read::contains);
        }
      }
    }
    return keyless;
  }

  /** The changing relations that can have rows in a tick without the partition's own arrivals. */
  private static Set<String> withoutOwnArrivals(PartView view, Optional<Gate> gate) {
    Set<String> present = new TreeSet<>();
    gate.ifPresent(one -> present.addAll(one.channels()));
    Set<String> views = new TreeSet<>();
    for (CheckedRule rule : view.rules()) {
      String head = rule.rule().head().relation();
      if (rule.rule().kind() == Rule.Kind.NOW) {
        views.add(head);
      } else if (!view.isArrival(head)) {
        present.add(head);
      }
    }
    view.rules().stream()
        .flatMap(rule -> view.changing(rule).stream())
        .map(BodyItem.Literal::relation)
        .filter(name -> !views.contains(name) && !view.isArrival(name))
        .forEach(present::add);
    for (boolean grown = true; grown; ) {
      grown = false;
      for (CheckedRule rule : view.rules()) {
        if (rule.rule().kind() == Rule.Kind.NOW
            && view.changing(rule).stream()
                .allMatch(one -> one.negated() || present.contains(one.relation()))) {
          grown |= present.add(rule.rule().head().relation());
        }
      }
    }
    return present;
  }
}
