package dev.dedalus.rewrite;

import dev.dedalus.placement.Gate;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Relation;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Builds the two parts of a decoupling with a {@link Gate} between them.
 *
 * <p>Each relation that passes the gate gets a channel {@code into::relation}, and a rule before
 * the gate that sends on it. Behind the gate, a generated rule copies the channel back into a
 * derived relation. Readers of an arrival read its channel directly.
 */
final class GatedParts {
  private GatedParts() {}

  /**
   * Returns the placement after a step.
   *
   * @param rules numbers the generated rules of the step
   * @param behind the name of the part behind the gate, which is the new part or the original part
   * @param arrivals the arrivals that pass the gate
   * @param derived the derived relations that pass the gate
   */
  static Placement of(
      Placement placement,
      Split split,
      Step step,
      GeneratedRules rules,
      String behind,
      Set<String> arrivals,
      Set<String> derived,
      Gate.Delivery delivery) {
    String stays = split.part().name();
    String into = step.into().orElseThrow();
    boolean movesBehind = behind.equals(into);
    SortedMap<String, Relation> generated = new TreeMap<>(placement.generated());
    SortedSet<String> channels = new TreeSet<>();
    List<CheckedRule> sending = new ArrayList<>();
    List<CheckedRule> receiving = new ArrayList<>();
    SortedSet<String> names = new TreeSet<>(arrivals);
    names.addAll(derived);
    for (String name : names) {
      Relation relation = placement.relation(split.part().component(), name).orElseThrow();
      Relation channel = GeneratedRules.channel(into, relation);
      generated.put(channel.name(), channel);
      channels.add(channel.name());
      sending.add(rules.forward(relation, channel));
      if (!arrivals.contains(name)) {
        receiving.add(rules.receive(channel, relation));
      }
    }
    List<Part> halves =
        movesBehind ? split.parts(into, sending, receiving) : split.parts(into, receiving, sending);
    List<Part> parts =
        halves.stream()
            .map(part ->
                part.name().equals(behind) ? GeneratedRules.reading(part, arrivals, into) : part)
            .toList();
    List<Gate> gates = new ArrayList<>(placement.gates());
    gates.add(new Gate(movesBehind ? stays : into, behind, channels, delivery));
    return placement.with(generated, parts).withGates(gates);
  }
}
