package dev.dedalus.certificate;

import dev.dedalus.certificate.watermark.WatermarkCheck;
import dev.dedalus.certificate.watermark.WatermarkException;
import dev.dedalus.placement.Computation;
import dev.dedalus.placement.ComputationText;
import dev.dedalus.placement.Distribution;
import dev.dedalus.placement.Gate;
import dev.dedalus.placement.Key;
import dev.dedalus.placement.Part;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Checks a co-hash partitioning (docs/internals/rewrites.md#co-hash-partitioning).
 *
 * <ul>
 *   <li>Every rule agrees on the keys that the step states ({@link RuleKey}). The agreement may
 *       rest on the dependencies in the evidence, which {@link StatedDependencies} verifies.
 *   <li>A message that can be sent without an arrival contains the key, in the same columns in all
 *       rules that can send it in this way. Two partitions then never send the same such message
 *       (S1).
 *   <li>Every changing relation has a key, except for channels that only permit rows to be
 *       forgotten ({@link #requirePermission}). Their messages go to every partition.
 * </ul>
 */
final class KeyCheck implements StepCheck {
  private static final String DEPENDENCIES = "dependencies";

  private final Set<String> sealed;

  /** The local watermarks, which have no key. */
  private final Set<String> local;

  /** Creates the check for a part that sends all its messages itself. */
  KeyCheck() {
    this(Set.of());
  }

  /** Creates the check for a part with sealed channels, whose sending rules need no key. */
  KeyCheck(Set<String> sealed) {
    this(sealed, Set.of());
  }

  private KeyCheck(Set<String> sealed, Set<String> local) {
    this.sealed = sealed;
    this.local = local;
  }

  /** Checks a partitioning with local watermarks, in which all else must agree on the keys. */
  static VerifiedStep withWatermarks(PartView whole, StatedStep step) throws UnprovenException {
    try {
      WatermarkCheck watermarks =
          new WatermarkCheck(
              whole.placement(),
              whole.part(),
              name -> step.keys().containsKey(name) || whole.isConstant(GeneratedNames.top(name)));
      PartView view = whole.of(watermarks.remaining());
      KeyCheck check = new KeyCheck(Set.of(), watermarks.names());
      VerifiedStep keyed = check.check(view, step);
      SortedMap<String, Key> keys = check.keys(view, step);
      List<RuleKey> feeds = new ArrayList<>();
      for (CheckedRule rule : view.part().rules()) {
        if (watermarks.names().contains(rule.rule().head().relation())) {
          feeds.add(RuleKey.of(view, rule, keys, StatedDependencies.of(view, List.of())));
        }
      }
      watermarks.requireProgress(
          view::isConstant,
          (rule, term) ->
              feeds.stream()
                  .anyMatch(feed ->
                      feed.rule().equals(rule)
                          && feed.values().contained(List.of(term), feed.key())));
      SortedMap<String, List<String>> evidence = new TreeMap<>(keyed.evidence());
      evidence.put("watermarks", List.copyOf(watermarks.names()));
      evidence.put("guards", watermarks.guards());
      Part guarded = keyed.placement().part(step.component()).withRules(watermarks.guarded());
      return new VerifiedStep(StepCheck.replace(whole, guarded), evidence);
    } catch (WatermarkException unproven) {
      throw UnprovenException.of(unproven.condition(), String.valueOf(unproven.getMessage()));
    }
  }

  @Override
  public VerifiedStep check(PartView view, StatedStep step) throws UnprovenException {
    PartitionConditions.require(view, step);
    Set<String> everywhere = keyed(view);
    everywhere.removeAll(step.keys().keySet());
    for (String name : everywhere) {
      requirePermission(view, name);
    }
    SortedMap<String, Key> keys = keys(view, step);
    StatedDependencies dependencies = StatedDependencies.of(view, step.claimed(DEPENDENCIES));
    List<RuleKey> starting = new ArrayList<>();
    List<CheckedRule> rules =
        view.rules().stream()
            .filter(rule -> !sealed.contains(rule.rule().head().relation()))
            .filter(rule -> everywhere.stream().noneMatch(rule::reads))
            .toList();
    StartingFacts facts = new StartingFacts(view);
    Set<String> keyless = keylessEvents(view, keys);
    for (CheckedRule rule : rules) {
      RuleKey key = RuleKey.of(view, rule, keys, dependencies);
      key.requireBodyAgreement();
      String head = rule.rule().head().relation();
      if (!local.contains(head) && !keyless.contains(head)) {
        key.requireHeadAgreement();
      }
      if (rule.rule().kind() == Rule.Kind.SEND
          && isSentWithoutArrival(view, facts, rule)
          && !mayRepeat(view, rule)) {
        key.requireSameColumns(key);
        starting.add(key);
      }
    }
    for (RuleKey one : starting) {
      for (RuleKey other : starting) {
        one.requireSameColumns(other);
      }
    }
    if (keys.values().stream().allMatch(key -> key.terms().isEmpty())) {
      throw UnprovenException.of("step", "no relation has a key of at least one column");
    }
    SortedMap<String, List<String>> evidence = new TreeMap<>();
    evidence.put("agree", rules.stream().map(CheckedRule::id).toList());
    if (!everywhere.isEmpty()) {
      evidence.put("broadcast", List.copyOf(everywhere));
    }
    if (!step.claimed(DEPENDENCIES).isEmpty()) {
      evidence.put(DEPENDENCIES, step.claimed(DEPENDENCIES));
    }
    return new VerifiedStep(
        StepCheck.replace(
            view, PartitionConditions.spread(view, step, new Distribution.ByKey(keys))),
        evidence);
  }

  /** With links up, a step can have one partition's arrivals, and batches for the others. */
  private static boolean isSentWithoutArrival(
      PartView view, StartingFacts facts, CheckedRule rule) {
    boolean mixes =
        view.placement().keyedGateTo(view.part().name()).filter(Gate::hasLinksUp).isPresent();
    String message = rule.rule().head().relation();
    return facts.mayFire(rule)
        || (mixes
            && view.rules().stream()
                .anyMatch(other ->
                    other.rule().head().relation().equals(message) && facts.mayFire(other)));
  }

  /** Behind a keyed gate, several partitions may send the same reply, or the same row of a link. */
  private static boolean mayRepeat(PartView view, CheckedRule rule) {
    String message = rule.rule().head().relation();
    return view.placement()
        .keyedGateTo(view.part().name())
        .filter(gate -> view.answersRequest(message) || gate.carries(message))
        .isPresent();
  }

  private SortedMap<String, Key> keys(PartView view, StatedStep step) throws UnprovenException {
    if (!keyed(view).containsAll(step.keys().keySet())) {
      throw UnprovenException.of(
          "step",
          "the step gives keys for "
              + step.keys().keySet()
              + ", but may give them only for "
              + keyed(view));
    }
    SortedMap<String, Key> keys = new TreeMap<>();
    for (String name : step.keys().keySet()) {
      List<Computation> terms = new ArrayList<>();
      for (String text : step.keys().getOrDefault(name, List.of())) {
        terms.add(
            view.relation(name)
                .flatMap(known ->
                    ComputationText.parse(text, known, view.placement().program().functions()))
                .orElseThrow(() ->
                    UnprovenException.of("step", "`" + name + "` has no column `" + text + "`")));
      }
      keys.put(name, new Key(terms));
    }
    return keys;
  }

  /**
   * Requires that a relation without a key is a channel which the logical node reads only in {@code
   * forget} rules of this part. Each such rule may join it with no changing relation other than the
   * rows to forget, and the channel must be declared {@code may repeat}
   * (docs/internals/rewrites.md#garbage-collection-messages).
   */
  private static void requirePermission(PartView view, String name) throws UnprovenException {
    for (Part part : view.placement().parts()) {
      for (CheckedRule rule : part.rules()) {
        boolean here = part.name().equals(view.part().name());
        boolean permits = here && permits(view, rule, name);
        if (part.component().equals(view.part().component()) && rule.reads(name) && !permits) {
          throw UnprovenException.head(
              "step",
              rule,
              "the step gives no key for `" + name + "`, and " + rule.id() + " needs one");
        }
      }
    }
    if (!view.is(name, Relation.Kind.CHANNEL)) {
      throw UnprovenException.of(
          "step", "the step gives no key for `" + name + "`, which is not a channel");
    }
    if (!view.placement().program().repeating().contains(name)) {
      throw UnprovenException.of(
          "repeat",
          "every partition would receive `" + name + "`, which is not declared `may repeat`");
    }
  }

  private static boolean permits(PartView view, CheckedRule rule, String name) {
    List<String> others = new ArrayList<>();
    boolean positive = true;
    for (BodyItem.Literal literal : view.changing(rule)) {
      others.add(literal.relation());
      positive &= !literal.negated();
    }
    boolean rows = others.remove(rule.rule().head().relation());
    return rule.rule().kind() == Rule.Kind.FORGET
        && rows
        && positive
        && others.equals(List.of(name));
  }

  /**
   * The relations that can have a key: the changing relations that the part reads or derives
   * locally.
   */
  private Set<String> keyed(PartView view) {
    Set<String> names = new TreeSet<>();
    for (CheckedRule rule : view.rules()) {
      view.changing(rule).stream().map(BodyItem.Literal::relation).forEach(names::add);
      if (rule.rule().kind() != Rule.Kind.SEND) {
        names.add(rule.rule().head().relation());
      }
    }
    names.removeAll(local);
    return names;
  }

  /**
   * Finds the relations with an empty key that rules may derive in any partition
   * (docs/internals/rewrites.md#keyless-events). Any other empty key selects the first slot.
   */
  private static Set<String> keylessEvents(PartView view, SortedMap<String, Key> keys) {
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
