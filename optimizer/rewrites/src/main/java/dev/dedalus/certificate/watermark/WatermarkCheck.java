package dev.dedalus.certificate.watermark;

import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.TableRoles;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Printer;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Checks the registers to which a step gives no key although {@code forget} rules read them
 * (docs/internals/rewrites.md#watermark-partitioning).
 */
public final class WatermarkCheck {
  private final Part part;
  private final SortedMap<String, Relation.Register> registers = new TreeMap<>();
  private final List<CheckedRule> remaining = new ArrayList<>();
  private final List<CheckedRule> guarded = new ArrayList<>();
  private final List<String> guards = new ArrayList<>();

  /**
   * Requires the conditions {@code watermark} and {@code bound}.
   *
   * @param isExact whether a register has a key, or is replicated behind a gate
   */
  public WatermarkCheck(Placement placement, Part part, Predicate<String> isExact)
      throws WatermarkException {
    this.part = part;
    for (Relation relation : placement.program().component(part.component()).relations().values()) {
      if (!isExact.test(relation.name())
          && part.rules().stream().anyMatch(rule -> isConditionOf(rule, relation.name()))) {
        relation
            .table()
            .flatMap(Relation.Table::register)
            .ifPresent(one -> registers.put(relation.name(), one));
      }
    }
    WatermarkException.require(
        !registers.isEmpty(), "step", "the step leaves no watermark without a key");
    expect(
        registers.values().stream().allMatch(Relation.Register::max),
        "a watermark must `keep max`");
    expect(
        TableRoles.of(placement.program(), part.component()).declarations().stream()
            .map(Declaration.TableRole::role)
            .allMatch(Declaration.Role.DURABLE::equals),
        "a component with `log` declarations cannot have local watermarks");
    List<CheckedRule> declared =
        placement.program().component(part.component()).rules().stream()
            .filter(
                rule -> rule.id().startsWith("table ") && isLocal(rule.rule().head().relation()))
            .toList();
    expect(part.rules().containsAll(declared), "another part retains the watermark");
    for (CheckedRule rule : part.rules()) {
      if (!declared.contains(rule)) {
        remaining.add(withoutWatermarks(rule));
      }
    }
    for (CheckedRule rule : part.rules()) {
      guarded.add(rule.rule().kind() == Rule.Kind.FORGET ? withGuards(rule) : rule);
    }
  }

  private static boolean isConditionOf(CheckedRule rule, String table) {
    return rule.rule().kind() == Rule.Kind.FORGET
        && rule.literals().stream()
            .skip(1)
            .anyMatch(read -> GeneratedNames.shown(read.relation()).equals(table));
  }

  private CheckedRule withoutWatermarks(CheckedRule checked) throws WatermarkException {
    Rule rule = checked.rule();
    List<BodyItem> body = new ArrayList<>();
    for (BodyItem item : rule.body()) {
      if (item instanceof BodyItem.Literal read && isLocal(read.relation())) {
        expect(
            rule.kind() == Rule.Kind.FORGET
                && read.relation()
                    .equals(GeneratedNames.top(GeneratedNames.shown(read.relation()))),
            checked.id() + " needs the exact value of a watermark");
      } else {
        body.add(item);
      }
    }
    Rule.Head head = rule.head();
    if (isLocal(head.relation())) {
      expect(isFeed(rule), checked.id() + " does more than raise a watermark");
    }
    return new CheckedRule(checked.id(), rule.with(head, body), checked.implied());
  }

  private boolean isFeed(Rule rule) {
    Relation.Register register = registers.get(rule.head().relation());
    List<Term> columns = rule.head().arguments();
    return register != null
        && (rule.kind() == Rule.Kind.NOW || rule.kind() == Rule.Kind.NEXT)
        && IntStream.range(0, columns.size())
            .allMatch(i ->
                !(columns.get(i) instanceof Term.Aggregate aggregate)
                    || (i == register.value() && aggregate.kind() == Term.AggregateKind.MAX));
  }

  private CheckedRule withGuards(CheckedRule rule) throws WatermarkException {
    List<BodyItem> added = BoundCheck.require(rule, registers);
    added.forEach(guard -> guards.add(rule.id() + ": " + Printer.print(guard)));
    return rule.changed(
        rule.id(),
        form -> {
          List<BodyItem> body = new ArrayList<>(form.body());
          body.addAll(added);
          return form.with(form.head(), body);
        });
  }

  private boolean isLocal(String relation) {
    return registers.containsKey(GeneratedNames.shown(relation));
  }

  private static void expect(boolean holds, String message) throws WatermarkException {
    WatermarkException.require(holds, "watermark", message);
  }

  /** The watermarks, in the order of their names. */
  public Set<String> names() {
    return Collections.unmodifiableSet(registers.keySet());
  }

  /**
   * The part without the rules that retain the watermarks, and without the literals that read them.
   */
  public Part remaining() {
    return part.withRules(remaining);
  }

  /** All rules that a partition runs. */
  public List<CheckedRule> guarded() {
    return List.copyOf(guarded);
  }

  /** The added comparisons, as the evidence lists them. */
  public List<String> guards() {
    return List.copyOf(guards);
  }

  /**
   * Requires the condition {@code progress}.
   *
   * @param keyDetermines whether the partition key of a remaining rule determines one of its terms
   */
  public void requireProgress(
      Predicate<String> isConstant, BiPredicate<CheckedRule, Term> keyDetermines)
      throws WatermarkException {
    for (Map.Entry<String, Relation.Register> register : registers.entrySet()) {
      List<String> tables =
          part.rules().stream()
              .filter(rule -> isConditionOf(rule, register.getKey()))
              .map(rule -> rule.rule().head().relation())
              .toList();
      ProgressCheck check =
          new ProgressCheck(remaining, register.getKey(), register.getValue().value(), tables);
      check.requireJoinedFeeds(isConstant.or(this::isLocal));
      check.requireUpdates(keyDetermines);
    }
  }
}
