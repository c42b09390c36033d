package dev.dedalus.rewrite;

import dev.dedalus.analysis.DuplicateTolerance;
import dev.dedalus.analysis.Monotonicity;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.Rule;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The two halves of a part, with the relations that one half forwards to the other.
 *
 * <p>Both halves retain a forwarded relation. The sender retains it in order to resend all rows
 * when the parts of the logical node restart. The receiver retains it in order to read the rows in
 * later ticks.
 */
final class PersistentForwarding {
  private static final String BACK = "'back";

  private final Split split;
  private final String into;
  private final GeneratedRules rules;
  private final SortedMap<String, Relation> channels;
  private final List<CheckedRule> staying = new ArrayList<>();
  private final List<CheckedRule> moving = new ArrayList<>();

  /**
   * Creates halves that forward nothing yet.
   *
   * @param number the number of the step
   */
  PersistentForwarding(Split split, String into, int number) {
    this.split = split;
    this.into = into;
    this.rules = new GeneratedRules(number);
    this.channels = new TreeMap<>(split.placement().generated());
  }

  /**
   * Returns the evidence that one half is monotone over persistent relations.
   *
   * @param foreign the relations that this half reads and the other half derives
   * @throws RefusedException if the half is not monotone
   */
  static Monotonicity.Result.Monotone monotone(
      Split split, List<CheckedRule> half, Set<String> foreign, Step step) throws RefusedException {
    return switch (Monotonicity.check(split.placement(), split.part(), half, foreign)) {
      case Monotonicity.Result.Monotone found -> found;
      case Monotonicity.Result.Other(var violation) -> throw RefusedException.of(step, violation);
    };
  }

  /**
   * Returns the evidence that no message triggered by a new row is duplicated, although rows that
   * appeared in one tick may now appear in different ticks. The result is empty if there are no
   * such messages.
   *
   * @param halves the halves whose rows may appear in different ticks
   * @throws RefusedException if a message may be duplicated
   */
  static SortedMap<String, List<String>> toldOnce(
      Split split, List<Monotonicity.Result.Monotone> halves, Step step) throws RefusedException {
    SortedSet<String> firstRows = new TreeSet<>();
    List<CheckedRule> telling = new ArrayList<>();
    halves.forEach(half -> {
      firstRows.addAll(half.firstRows());
      telling.addAll(half.telling());
    });
    SortedMap<String, List<String>> claims = new TreeMap<>();
    if (!firstRows.isEmpty()) {
      switch (DuplicateTolerance.checkFirstRows(
          split.placement(), split.part(), telling, firstRows)) {
        case DuplicateTolerance.Result.Tolerated tolerated -> {
          claims.put("firstRows", firstRows.stream().map(GeneratedNames::shown).toList());
          claims.put("oneOrigin", tolerated.oneOrigin());
          claims.put("onlyCopied", tolerated.onlyCopied());
        }
        case DuplicateTolerance.Result.Duplicated(var message) ->
            throw RefusedException.of(step, message);
      }
    }
    return claims;
  }

  /** Forwards a relation from the half that stays to the half that moves. */
  void forward(String name) {
    Relation relation = relation(name);
    Relation channel = GeneratedRules.channel(into, relation);
    channels.put(channel.name(), channel);
    staying.add(rules.forward(relation, channel));
    moving.add(rules.receive(channel, relation));
    remember(relation);
  }

  /** Forwards a relation from the half that moves to the half that stays. */
  void giveBack(String name) {
    Relation relation = relation(name);
    Relation forth = GeneratedRules.channel(into, relation);
    Relation channel =
        new Relation(forth.name() + BACK, forth.kind(), forth.columns(), forth.table());
    channels.put(channel.name(), channel);
    moving.add(rules.forward(relation, channel));
    staying.add(rules.receive(channel, relation));
    remember(relation);
  }

  private Relation relation(String name) {
    return split.placement().relation(split.part().component(), name).orElseThrow();
  }

  private void remember(Relation relation) {
    if (!carries(split.stays(), relation) && !carries(staying, relation)) {
      staying.add(rules.remember(relation));
    }
    if (!carries(split.moves(), relation) && !carries(moving, relation)) {
      moving.add(rules.remember(relation));
    }
  }

  private static boolean carries(List<CheckedRule> half, Relation relation) {
    return half.stream()
        .map(CheckedRule::rule)
        .anyMatch(rule ->
            rule.kind() == Rule.Kind.NEXT && rule.head().relation().equals(relation.name()));
  }

  /** The placement with both halves. */
  Placement placement() {
    return split.placement().with(channels, split.parts(into, staying, moving));
  }
}
