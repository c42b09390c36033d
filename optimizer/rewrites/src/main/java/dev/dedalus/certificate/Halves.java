package dev.dedalus.certificate;

import dev.dedalus.placement.Distribution;
import dev.dedalus.placement.KeptRelations;
import dev.dedalus.placement.Part;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The two halves into which a decoupling divides a part. The rules that the step names move, and
 * the others stay. An implied rule, such as the rule that retains a table, moves if all rules that
 * it serves move. EDB rules are in neither half: each part gets a copy of those that it needs.
 *
 * @param view the part before the decoupling
 */
record Halves(PartView view, String into, List<CheckedRule> stays, List<CheckedRule> moves) {
  private static final String NAME = "[a-z][A-Za-z0-9_]*";
  private static final String ROUTERS = "router";

  static Halves of(PartView view, StatedStep step) throws UnprovenException {
    String into =
        step.into()
            .orElseThrow(() -> UnprovenException.of("step", "the step does not name the new part"));
    requireNew(view, into);
    Set<String> moving = moving(view, step);
    List<CheckedRule> stays = new ArrayList<>();
    List<CheckedRule> moves = new ArrayList<>();
    for (CheckedRule rule : view.rules()) {
      (moving.contains(rule.id()) ? moves : stays).add(rule);
    }
    boolean isCoordinator = step.rewrite().equals(AsymmetricCheck.JOINT);
    if (!isCoordinator) {
      view.requireUnpinned(moves);
    }
    for (CheckedRule moved : moves) {
      for (CheckedRule staying : stays) {
        if (moved.generatingStep() > 0 && moved.generatingStep() == staying.generatingStep()) {
          throw UnprovenException.of(
              "step", moved.id() + " and " + staying.id() + " were generated together");
        }
      }
    }
    if (!isCoordinator) {
      view.requireNoIncarnation(moves);
    }
    requireNoForwarder(view, moves);
    return new Halves(view, into, stays, moves);
  }

  private static void requireNew(PartView view, String into) throws UnprovenException {
    boolean taken =
        into.equals(ROUTERS)
            || view.placement().parts().stream().map(Part::name).anyMatch(into::equals)
            || view.placement().program().components().stream()
                .map(Component::name)
                .anyMatch(into::equals)
            || view.placement().generated().keySet().stream()
                .anyMatch(channel -> channel.startsWith(into + "::"));
    if (taken || !into.matches(NAME)) {
      throw UnprovenException.of("step", "\"" + into + "\" cannot be the name of a new part");
    }
  }

  /** Rejects moving a rule that forwards rows for another part to retain. */
  private static void requireNoForwarder(PartView view, List<CheckedRule> moves)
      throws UnprovenException {
    Set<Integer> carrying = new TreeSet<>();
    view.placement().parts().stream()
        .flatMap(part -> part.rules().stream())
        .filter(rule -> rule.rule().kind() == Rule.Kind.NEXT)
        .forEach(rule -> carrying.add(rule.generatingStep()));
    for (CheckedRule rule : moves) {
      if (rule.rule().kind() == Rule.Kind.SEND
          && rule.generatingStep() > 0
          && carrying.contains(rule.generatingStep())) {
        throw UnprovenException.of("step", rule.id() + " forwards the state of another part");
      }
    }
  }

  private static Set<String> moving(PartView view, StatedStep step) throws UnprovenException {
    Set<String> moving = new TreeSet<>(step.rules());
    List<CheckedRule> movable =
        view.rules().stream()
            .filter(rule ->
                !rule.implied()
                    || (step.rewrite().equals(AsymmetricCheck.JOINT)
                        && rule.rule().head().relation().endsWith(GeneratedNames.ROWS)))
            .toList();
    for (String id : moving) {
      if (movable.stream().noneMatch(rule -> rule.id().equals(id))) {
        throw UnprovenException.of(
            "step", "\"" + step.component() + "\" has no rule " + id + " to move");
      }
    }
    if (moving.isEmpty() && !step.rewrite().equals(AsymmetricCheck.JOINT)) {
      throw UnprovenException.of("step", "the step moves no rule");
    }
    for (CheckedRule implied : view.rules()) {
      List<CheckedRule> served =
          view.part().rules().stream()
              .filter(rule -> !rule.implied() && implied.serves(rule))
              .toList();
      if (implied.implied()
          && !served.isEmpty()
          && served.stream().allMatch(rule -> moving.contains(rule.id()))) {
        moving.add(implied.id());
      }
    }
    return moving;
  }

  /**
   * Requires that C1 reads no relation that C2 derives, and no arrival that C2 reads.
   *
   * @param one C1
   * @param other C2
   */
  void requireIndependence(List<CheckedRule> one, List<CheckedRule> other)
      throws UnprovenException {
    requireUnread(one, heads(other), read(other, view::isArrival));
  }

  /**
   * Requires that C1 reads no relation that C2 derives.
   *
   * @param one C1
   * @param other C2
   */
  void requireReadsNothing(List<CheckedRule> one, List<CheckedRule> other)
      throws UnprovenException {
    requireUnread(one, heads(other), Set.of());
  }

  /** Requires that the halves share only these timers, and channels from one to the other. */
  void requireOnlyChannels(Set<String> timers) throws UnprovenException {
    Set<String> arriving = redirected();
    arriving.removeAll(timers);
    requireUnread(stays, unsent(moves), arriving);
    requireUnread(moves, unsent(stays), Set.of());
  }

  private Set<String> unsent(List<CheckedRule> rules) {
    Set<String> names = heads(rules);
    names.removeIf(name -> view.is(name, Relation.Kind.CHANNEL));
    return names;
  }

  /** Rejects a part with durable relations that sends to another part of a component with roles. */
  void requireNoDurableRole() throws UnprovenException {
    Part part = view.part();
    if (view.placement().hasRoles(part) && !KeptRelations.of(view.placement(), part).isEmpty()) {
      List<Part> others = new ArrayList<>(view.placement().partsOf(part.component()));
      others.remove(part);
      for (String head : heads(part.rules())) {
        if (view.is(head, Relation.Kind.CHANNEL)
            && others.stream().anyMatch(one -> one.reads(head))) {
          throw UnprovenException.of(
              "roles", "`" + head + "` could reach another role after a crash");
        }
      }
    }
  }

  /** Requires that no arrival is read by both halves. */
  void requireOwnArrivals() throws UnprovenException {
    requireUnread(stays, Set.of(), redirected());
  }

  private void requireUnread(List<CheckedRule> rules, Set<String> derived, Set<String> arriving)
      throws UnprovenException {
    for (CheckedRule rule : rules) {
      for (BodyItem.Literal literal : view.changing(rule)) {
        if (derived.contains(literal.relation())) {
          throw UnprovenException.literal(
              "independence", literal, rule.id() + " reads a relation that the other half derives");
        }
        if (arriving.contains(literal.relation())) {
          throw UnprovenException.literal(
              "shared-arrival", literal, rule.id() + " reads an arrival of the other half");
        }
      }
    }
  }

  /** Requires that no message is sent by both halves, unless it answers a request (S1). */
  void requireOwnMessages() throws UnprovenException {
    for (CheckedRule moved : moves) {
      String message = moved.rule().head().relation();
      boolean both = stays.stream().anyMatch(one -> one.rule().head().relation().equals(message));
      if (moved.rule().kind() == Rule.Kind.SEND && both && !view.answersRequest(message)) {
        throw UnprovenException.head(
            "S1", moved, moved.id() + " sends the same message as a remaining rule");
      }
    }
  }

  /** The evidence of every decoupling: the moved rules, and the arrivals that they read. */
  SortedMap<String, List<String>> evidence() {
    SortedMap<String, List<String>> evidence = new TreeMap<>();
    evidence.put("moved", moves.stream().map(CheckedRule::id).toList());
    evidence.put("redirected", List.copyOf(redirected()));
    return evidence;
  }

  /** The arrivals that the moved rules read. */
  Set<String> redirected() {
    return read(moves, view::isArrival);
  }

  /** The arrivals that both halves read. */
  Set<String> shared() {
    Set<String> names = redirected();
    names.retainAll(read(stays, view::isArrival));
    return names;
  }

  /** The relations that the remaining rules derive and the moved rules read. */
  Set<String> forwarded() {
    return crossing(stays, moves);
  }

  /** The relations that the moved rules derive and the remaining rules read. */
  Set<String> returned() {
    return crossing(moves, stays);
  }

  private Set<String> crossing(List<CheckedRule> from, List<CheckedRule> to) {
    Set<String> derived = heads(from);
    return read(to, name -> !view.isArrival(name) && derived.contains(name));
  }

  private static Set<String> heads(List<CheckedRule> rules) {
    Set<String> heads = new TreeSet<>();
    rules.forEach(rule -> heads.add(rule.rule().head().relation()));
    return heads;
  }

  /** The changing relations of a kind that some rules read. */
  Set<String> read(List<CheckedRule> rules, Predicate<String> kind) {
    Set<String> names = new TreeSet<>();
    for (CheckedRule rule : rules) {
      view.changing(rule).stream().map(BodyItem.Literal::relation).filter(kind).forEach(names::add);
    }
    return names;
  }

  /** All parts after the decoupling. The original part is left out if it has no rules left. */
  List<Part> parts(List<CheckedRule> addedToStays, List<CheckedRule> addedToMoves) {
    List<Part> parts = new ArrayList<>();
    for (Part part : view.placement().parts()) {
      if (!part.name().equals(view.part().name())) {
        parts.add(part);
        continue;
      }
      if (!stays.isEmpty() || !addedToStays.isEmpty()) {
        parts.add(half(part.name(), stays, addedToStays));
      }
      parts.add(half(into, moves, addedToMoves));
    }
    return parts;
  }

  private Part half(String name, List<CheckedRule> rules, List<CheckedRule> added) {
    Set<CheckedRule> needed = new TreeSet<>((a, b) -> a.id().compareTo(b.id()));
    needed.addAll(rules);
    int before;
    do {
      before = needed.size();
      for (CheckedRule rule : view.part().rules()) {
        String head = rule.rule().head().relation();
        if (view.isConstant(rule)
            && List.copyOf(needed).stream().anyMatch(one -> one.reads(head))) {
          needed.add(rule);
        }
      }
    } while (needed.size() > before);
    List<CheckedRule> all = new ArrayList<>();
    view.part().rules().stream().filter(needed::contains).forEach(all::add);
    all.addAll(added);
    return new Part(name, view.part().component(), all, 1, new Distribution.Single());
  }
}
