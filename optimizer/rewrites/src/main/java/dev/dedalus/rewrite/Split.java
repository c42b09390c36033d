package dev.dedalus.rewrite;

import dev.dedalus.analysis.EdbRelations;
import dev.dedalus.analysis.Violation;
import dev.dedalus.placement.Distribution;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The rules of a part, divided into the two halves of a decoupling: C1 stays, and C2 moves to a new
 * part. A rule that a declaration implies, such as the rule that retains a table, is in the same
 * half as the rules that it serves. EDB rules are in neither half: each part gets a copy of those
 * that it reads.
 *
 * @param part the part before the decoupling
 * @param stays C1, without EDB rules
 * @param moves C2, without EDB rules
 */
record Split(
    Placement placement,
    Part part,
    EdbRelations edb,
    List<CheckedRule> stays,
    List<CheckedRule> moves) {
  private static final String NAME = "[a-z][A-Za-z0-9_]*";

  /** A reserved name, because plans list the routers among the parts. */
  private static final String ROUTERS = "router";

  /**
   * Divides a part into the rules that a step names and the other rules.
   *
   * @throws RefusedException if the step names a rule that does not exist or cannot move, or its
   *     name for the new part is invalid or taken
   */
  static Split of(Placement placement, Step step) throws RefusedException {
    return of(placement, step, false);
  }

  /**
   * Like {@link #of(Placement, Step)}, for the coordinator of a joint gate. That is a single node
   * of the restart group, which may only forward inputs, and may take messages with rows apart.
   */
  static Split ofCoordinator(Placement placement, Step step) throws RefusedException {
    return of(placement, step, true);
  }

  private static Split of(Placement placement, Step step, boolean isCoordinator)
      throws RefusedException {
    Part part = WholePart.of(placement, step);
    requireName(placement, step);
    EdbRelations edb = EdbRelations.of(placement, part);
    Set<String> ids = new HashSet<>(step.rules());
    requireMovable(part, edb, step, isCoordinator);
    if (ids.isEmpty() && !isCoordinator) {
      throw RefusedException.wrongStep(step, "a decoupling must name the rules to move");
    }
    addImpliedRules(part, ids);
    requireWholeGroups(part, step, ids);
    List<CheckedRule> stays = new ArrayList<>();
    List<CheckedRule> moves = new ArrayList<>();
    for (CheckedRule rule : edb.idbRules()) {
      (ids.contains(rule.id()) ? moves : stays).add(rule);
    }
    if (!isCoordinator) {
      requireNoIncarnation(edb, step, moves);
    }
    requireNoForwarder(placement, step, moves);
    return new Split(placement, part, edb, stays, moves);
  }

  private static void requireName(Placement placement, Step step) throws RefusedException {
    String into =
        step.into()
            .orElseThrow(() ->
                RefusedException.wrongStep(
                    step, "a decoupling must name the part that receives the rules"));
    boolean taken =
        placement.parts().stream().anyMatch(part -> part.name().equals(into))
            || placement.program().components().stream()
                .anyMatch(component -> component.name().equals(into));
    // A part disappears when all its rules move, but channels that are named after it remain.
    if (placement.generated().keySet().stream().anyMatch(name -> name.startsWith(into + "::"))) {
      throw RefusedException.wrongStep(
          step, "channels of an earlier step are named after \"" + into + "\" already");
    }
    if (placement.program().includes(into)) {
      throw RefusedException.wrongStep(step, "a file is included as \"" + into + "\"");
    }
    if (into.equals(ROUTERS)) {
      throw RefusedException.wrongStep(step, "\"" + into + "\" is the name of a plan's routers");
    }
    if (taken || !into.matches(NAME)) {
      throw RefusedException.wrongStep(
          step,
          taken
              ? "there is a part or component \"" + into + "\" already"
              : "\""
                  + into
                  + "\" is not a valid name: use a lower-case letter, then letters, digits and _");
    }
  }

  private static void requireMovable(Part part, EdbRelations edb, Step step, boolean isCoordinator)
      throws RefusedException {
    Map<String, CheckedRule> written = new HashMap<>();
    for (CheckedRule rule : part.rules()) {
      if (!rule.implied()
          || (isCoordinator && rule.rule().head().relation().endsWith(GeneratedNames.ROWS))) {
        written.putIfAbsent(rule.id(), rule);
      }
    }
    for (String id : step.rules()) {
      CheckedRule rule = written.get(id);
      if (rule == null) {
        throw RefusedException.wrongStep(step, "part \"" + part.name() + "\" has no rule " + id);
      }
      requireMovable(rule, edb, step, isCoordinator);
    }
  }

  private static void requireMovable(
      CheckedRule rule, EdbRelations edb, Step step, boolean isCoordinator)
      throws RefusedException {
    String id = rule.id();
    if (edb.isEdbRule(rule)) {
      throw RefusedException.wrongStep(
          step, id + " derives a constant relation and cannot move: every part has its own copy");
    }
    if (!isCoordinator && rule.rule().kind() != Rule.Kind.NOW && edb.changing(rule).isEmpty()) {
      throw RefusedException.of(
          step,
          Violation.ofHead(
              "pinned", rule, id + " reads only constant relations, so it must stay on one node"));
    }
  }

  private static void requireNoIncarnation(EdbRelations edb, Step step, List<CheckedRule> moves)
      throws RefusedException {
    for (CheckedRule rule : moves) {
      if (edb.readsIncarnation(rule)) {
        String message = rule.id() + " depends on `incarnation`, so it cannot move";
        throw RefusedException.of(step, Violation.ofHead("S7", rule, message));
      }
    }
  }

  /**
   * Refuses to move a rule that forwards rows for another part to retain. After a crash, both parts
   * restart together and the sender forwards its durable rows again. A third part between them
   * could lose the rows that it passes on.
   */
  private static void requireNoForwarder(Placement placement, Step step, List<CheckedRule> moves)
      throws RefusedException {
    for (CheckedRule moved : moves) {
      if (moved.rule().kind() == Rule.Kind.SEND && isRemembered(placement, moved)) {
        throw RefusedException.wrongStep(
            step, moved.id() + " forwards the state of another part, so it cannot move");
      }
    }
  }

  private static boolean isRemembered(Placement placement, CheckedRule forwarder) {
    return forwarder.generatingStep() > 0
        && placement.parts().stream()
            .flatMap(part -> part.rules().stream())
            .anyMatch(
                other -> other.rule().kind() == Rule.Kind.NEXT && forwarder.isGeneratedWith(other));
  }

  /** Adds each implied rule that serves at least one moving rule and no staying rule. */
  private static void addImpliedRules(Part part, Set<String> ids) {
    List<CheckedRule> moving = new ArrayList<>();
    List<CheckedRule> staying = new ArrayList<>();
    for (CheckedRule rule : part.rules()) {
      if (!rule.implied()) {
        (ids.contains(rule.id()) ? moving : staying).add(rule);
      }
    }
    Predicate<CheckedRule> servesMoving = CheckedRule.servingAnyOf(moving);
    Predicate<CheckedRule> servesStaying = CheckedRule.servingAnyOf(staying);
    for (CheckedRule implied : part.rules()) {
      if (implied.implied() && servesMoving.test(implied) && !servesStaying.test(implied)) {
        ids.add(implied.id());
      }
    }
  }

  /** Refuses to separate rules that one earlier step generated in this part. */
  private static void requireWholeGroups(Part part, Step step, Set<String> ids)
      throws RefusedException {
    for (CheckedRule moved : part.rules()) {
      if (moved.generatingStep() == 0 || !ids.contains(moved.id())) {
        continue;
      }
      for (CheckedRule other : part.rules()) {
        if (moved.isGeneratedWith(other) && !ids.contains(other.id())) {
          throw RefusedException.wrongStep(
              step,
              moved.id()
                  + " and "
                  + other.id()
                  + " were generated together and must stay in the same part");
        }
      }
    }
  }

  /** The claims of every decoupling: the moved rules, and the arrivals that go to the new part. */
  SequencedMap<String, List<String>> claims() {
    SequencedMap<String, List<String>> claims = new LinkedHashMap<>();
    claims.put("moved", moves.stream().map(CheckedRule::id).toList());
    claims.put("redirected", List.copyOf(redirected()));
    return claims;
  }

  /** The arrivals that C2 reads. Their senders send them to the new part. */
  Set<String> redirected() {
    Set<String> names = read(moves);
    names.removeIf(name -> !edb.isArrival(name));
    return names;
  }

  /** The relations that C1 derives and C2 reads. */
  Set<String> forwarded() {
    return crossing(stays, moves);
  }

  /** The arrivals that both halves read. */
  Set<String> shared() {
    Set<String> names = redirected();
    names.retainAll(read(stays));
    return names;
  }

  /** The relations that C2 derives and C1 reads. */
  Set<String> returned() {
    return crossing(moves, stays);
  }

  private Set<String> crossing(List<CheckedRule> from, List<CheckedRule> to) {
    Set<String> derived = new TreeSet<>();
    from.forEach(rule -> derived.add(rule.rule().head().relation()));
    Set<String> names = read(to);
    names.removeIf(name -> edb.isArrival(name) || !derived.contains(name));
    return names;
  }

  private Set<String> read(List<CheckedRule> rules) {
    Set<String> names = new TreeSet<>();
    for (CheckedRule rule : rules) {
      edb.changing(rule).stream().map(BodyItem.Literal::relation).forEach(names::add);
    }
    return names;
  }

  /**
   * All parts of the placement after the decoupling. Each half gets the EDB rules that it reads.
   * The original part is left out if it has no rules left.
   *
   * @param addedToStays the generated rules for the original part
   * @param addedToMoves the generated rules for the new part
   */
  List<Part> parts(String into, List<CheckedRule> addedToStays, List<CheckedRule> addedToMoves) {
    List<Part> parts = new ArrayList<>();
    if (!stays.isEmpty() || !addedToStays.isEmpty()) {
      parts.add(half(part.name(), stays, addedToStays));
    }
    parts.add(half(into, moves, addedToMoves));
    return WholePart.replaced(placement, part, parts);
  }

  private Part half(String name, List<CheckedRule> half, List<CheckedRule> added) {
    Set<String> ids = new TreeSet<>();
    half.forEach(rule -> ids.add(rule.id()));
    Set<String> constants = new TreeSet<>();
    half.forEach(rule -> addConstants(rule, constants));
    List<CheckedRule> rules = new ArrayList<>();
    for (CheckedRule rule : part.rules()) {
      boolean copied = edb.isEdbRule(rule) && constants.contains(rule.rule().head().relation());
      if (copied || ids.contains(rule.id())) {
        rules.add(rule);
      }
    }
    rules.addAll(added);
    return new Part(name, part.component(), rules, 1, new Distribution.Single());
  }

  /** Adds the EDB relations that a rule reads, directly or through other EDB rules. */
  private void addConstants(CheckedRule rule, Set<String> constants) {
    for (BodyItem.Literal literal : rule.literals()) {
      if (edb.isConstant(literal.relation()) && constants.add(literal.relation())) {
        part.rules().stream()
            .filter(source -> source.rule().head().relation().equals(literal.relation()))
            .forEach(source -> addConstants(source, constants));
      }
    }
  }
}
