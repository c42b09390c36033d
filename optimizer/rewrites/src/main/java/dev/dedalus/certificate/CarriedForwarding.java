package dev.dedalus.certificate;

import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Relation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Generates the channels and rules of a monotone decoupling, in which both halves retain every
 * forwarded relation.
 *
 * <p>Each relation gets a channel, a sending rule, a receiving rule, and a retaining rule in each
 * half that has none yet. The rules are numbered in this order, and the retaining rule of the half
 * that stays comes before that of the half that moves.
 */
final class CarriedForwarding {
  private final Halves halves;
  private final String prefix;
  private final SortedMap<String, Relation> channels;
  private final List<CheckedRule> staying = new ArrayList<>();
  private final List<CheckedRule> moving = new ArrayList<>();
  private int count;

  CarriedForwarding(Halves halves, StatedStep step) {
    this.halves = halves;
    this.prefix = "s" + step.number() + ".";
    this.channels = new TreeMap<>(halves.view().placement().generated());
  }

  /** Forwards a relation from the half that stays to the half that moves. */
  void toMoves(String name) throws UnprovenException {
    Forwarding forwarding = Forwarding.of(halves.into(), relation(name));
    add(forwarding, staying, moving);
  }

  /** Forwards a relation in the other direction, on a channel whose name ends in {@code 'back}. */
  void toStays(String name) throws UnprovenException {
    Forwarding forth = Forwarding.of(halves.into(), relation(name));
    Relation back =
        new Relation(
            forth.channel().name() + "'back",
            Relation.Kind.CHANNEL,
            forth.channel().columns(),
            Optional.empty());
    add(new Forwarding(forth.relation(), back), moving, staying);
  }

  private Relation relation(String name) throws UnprovenException {
    return halves
        .view()
        .relation(name)
        .orElseThrow(() -> UnprovenException.of("step", "there is no relation `" + name + "`"));
  }

  private void add(Forwarding forwarding, List<CheckedRule> from, List<CheckedRule> to) {
    channels.put(forwarding.channel().name(), forwarding.channel());
    from.add(forwarding.sending(prefix + ++count));
    to.add(forwarding.receiving(prefix + ++count));
    String name = forwarding.relation().name();
    if (!isCarried(halves.stays(), name) && !isCarried(staying, name)) {
      staying.add(forwarding.carrying(prefix + ++count));
    }
    if (!isCarried(halves.moves(), name) && !isCarried(moving, name)) {
      moving.add(forwarding.carrying(prefix + ++count));
    }
  }

  private static boolean isCarried(List<CheckedRule> rules, String name) {
    return rules.stream()
        .filter(CarriedRelations::isCarrying)
        .anyMatch(rule -> rule.rule().head().relation().equals(name));
  }

  Placement placement() {
    return halves.view().placement().with(channels, halves.parts(staying, moving));
  }
}
