package dev.dedalus.planner.explain;

import dev.dedalus.placement.Gate;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.Route;
import dev.dedalus.plan.Routes;
import dev.dedalus.semantics.GeneratedNames;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/** The sentences with which every explanation of a plan describes its gates. */
public final class GateNotes {
  private GateNotes() {}

  /** Returns one paragraph for each gate, and more for a joint gate. */
  public static List<String> of(CostedPlacement shown) {
    List<String> notes = new ArrayList<>();
    for (Gate gate : shown.placement().gates()) {
      notes.add(describe(shown.placement(), gate));
      if (gate.isJoint()) {
        notes.addAll(JointNotes.of(shown, gate));
      }
    }
    return notes;
  }

  private static String describe(Placement placement, Gate gate) {
    String passes =
        "%s passes %s to %s through %s."
            .formatted(
                gate.from(),
                gate.channels().isEmpty() ? "its clock" : names(gate, gate.channels()),
                gate.to(),
                kind(gate));
    return switch (gate.delivery()) {
      case ORDERED -> passes;
      case ACKNOWLEDGED ->
          passes + " The messages of %s wait for the acknowledgement.".formatted(gate.from());
      case KEYED, JOINT -> passes + keyed(placement, gate);
    };
  }

  private static String kind(Gate gate) {
    return switch (gate.delivery()) {
      case ORDERED -> "an ordered gate";
      case ACKNOWLEDGED -> "an acknowledged gate";
      case KEYED -> "a keyed gate";
      case JOINT -> "a joint gate";
    };
  }

  private static String keyed(Placement placement, Gate gate) {
    StringBuilder text = new StringBuilder();
    if (!gate.broadcast().isEmpty()) {
      text.append(" Every partition receives %s.".formatted(names(gate, gate.broadcast())));
    }
    if (!gate.links().pushed().isEmpty()) {
      text.append(
          " The gate pushes %s without a joint step.".formatted(names(gate, gate.pushed())));
    }
    if (gate.hasLinksUp()) {
      text.append(" The partitions pass %s back.".formatted(names(gate, gate.links().up())));
    }
    if (gate.isLogged()) {
      text.append(
          " The gate logs %s, so %s fsyncs those rows before %s applies them."
              .formatted(names(gate, gate.logged()), gate.from(), gate.to()));
    }
    List<String> waiting =
        Routes.of(placement).stream()
            .filter(route -> route.to().equals(gate.to()) && route.waitsForBarrier(placement))
            .map(Route::relation)
            .toList();
    if (!waiting.isEmpty()) {
      text.append(
          " Arrivals of %s wait for a barrier, which is a round trip to %s."
              .formatted(names(gate, waiting), gate.from()));
    }
    return text.toString();
  }

  static String names(Gate gate, Collection<String> channels) {
    return channels.stream()
        .map(name -> "`" + GeneratedNames.shown(name.replace(owner(gate, name), "")) + "`")
        .distinct()
        .collect(Collectors.joining(", "));
  }

  /** The prefix of a gate's channel, which is named after the part that the step has added. */
  private static String owner(Gate gate, String channel) {
    return (channel.startsWith(gate.from() + "::") ? gate.from() : gate.to()) + "::";
  }
}
