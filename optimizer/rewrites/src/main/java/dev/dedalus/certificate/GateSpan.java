package dev.dedalus.certificate;

import dev.dedalus.placement.Gate;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Relation;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The channels and rules that pass relations through a gate. Each relation gets a channel, and a
 * rule before the gate that sends on it. Behind the gate, a generated rule copies the channel back
 * into a derived relation. Readers of an arrival read its channel directly.
 *
 * @param channels the gate's channels, by name
 * @param arrivals the forwarding of each arrival, by the arrival's name
 */
record GateSpan(
    SortedMap<String, Relation> channels,
    List<CheckedRule> sending,
    List<CheckedRule> receiving,
    SortedMap<String, Forwarding> arrivals) {

  /**
   * Generates the channels and rules for the gate of a step.
   *
   * @param into the new part, after which the channels are named
   * @param arriving the arrivals that pass the gate
   * @param derived the derived relations that pass the gate
   */
  static GateSpan of(
      PartView view, StatedStep step, String into, Set<String> arriving, Set<String> derived)
      throws UnprovenException {
    return of(view, step, into, arriving, derived, 0);
  }

  /** The same, for a step that has already generated a number of rules. */
  static GateSpan of(
      PartView view,
      StatedStep step,
      String into,
      Set<String> arriving,
      Set<String> derived,
      int generated)
      throws UnprovenException {
    GateSpan span =
        new GateSpan(new TreeMap<>(), new ArrayList<>(), new ArrayList<>(), new TreeMap<>());
    Set<String> names = new TreeSet<>(arriving);
    names.addAll(derived);
    String prefix = "s" + step.number() + ".";
    int count = generated;
    for (String name : names) {
      Relation relation =
          view.relation(name)
              .orElseThrow(
                  () -> UnprovenException.of("step", "there is no relation `" + name + "`"));
      Forwarding forwarding = Forwarding.of(into, relation);
      span.channels.put(forwarding.channel().name(), forwarding.channel());
      span.sending.add(forwarding.sending(prefix + ++count));
      if (derived.contains(name)) {
        span.receiving.add(forwarding.receiving(prefix + ++count));
      } else {
        span.arrivals.put(name, forwarding);
      }
    }
    return span;
  }

  /**
   * Returns the placement with the gate.
   *
   * @param parts all parts. This method makes the part behind the gate read arrivals from the
   *     gate's channels.
   */
  Placement placement(
      PartView view, List<Part> parts, String from, String to, Gate.Delivery delivery) {
    SortedMap<String, Relation> generated = new TreeMap<>(view.placement().generated());
    generated.putAll(channels);
    List<Gate> gates = new ArrayList<>(view.placement().gates());
    gates.add(new Gate(from, to, new TreeSet<>(channels.keySet()), delivery));
    return view.placement()
        .with(
            generated,
            parts.stream().map(part -> part.name().equals(to) ? behind(part) : part).toList())
        .withGates(gates);
  }

  private Part behind(Part part) {
    List<CheckedRule> rules =
        part.rules().stream().map(rule -> Forwarding.reading(rule, arrivals)).toList();
    return part.withRules(rules);
  }
}
