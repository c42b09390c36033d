package dev.dedalus.analysis;

import static dev.dedalus.analysis.FirstStepRules.head;

import dev.dedalus.placement.Gate;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.TableRoles;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The registers of a part of which each partition is to keep its own
 * (docs/internals/rewrites.md#watermark-partitioning). A <i>feed</i> is a rule that writes one.
 */
public record Watermarks(
    Placement placement, Part part, SortedMap<String, Relation.Register> registers) {
  private static final String CONDITION = "watermark";

  public Watermarks {
    registers = Collections.unmodifiableSortedMap(new TreeMap<>(registers));
  }

  /** Returns the registers of a part that its {@code forget} rules have as conditions. */
  public static Watermarks readByForget(Placement placement, Part part) {
    SortedMap<String, Relation.Register> found = new TreeMap<>();
    Set<String> broadcast =
        placement.keyedGateTo(part.name()).map(Gate::replicated).orElse(Set.of());
    Predicate<String> isReplicated =
        broadcast.isEmpty() ? _ -> false : EdbRelations.ofPartitions(placement, part)::isConstant;
    part.rules().stream()
        .filter(rule -> rule.rule().kind() == Rule.Kind.FORGET)
        .flatMap(rule -> rule.literals().stream().skip(1))
        .filter(literal -> !isReplicated.test(literal.relation()))
        .map(literal -> GeneratedNames.shown(literal.relation()))
        .forEach(name ->
            placement
                .relation(part.component(), name)
                .flatMap(Relation::table)
                .flatMap(Relation.Table::register)
                .ifPresent(register -> found.put(name, register)));
    return new Watermarks(placement, part, found);
  }

  /** Returns those that only {@code forget} rules use. */
  public Watermarks exclusive() {
    return filter(name -> otherUse(name).isEmpty());
  }

  /** Returns those that meet the conditions of {@link #violation}, each by itself. */
  public Watermarks eligible() {
    return filter(name -> filter(name::equals).violation().isEmpty());
  }

  /** Returns those with certain names. */
  public Watermarks filter(Predicate<String> names) {
    SortedMap<String, Relation.Register> fewer = new TreeMap<>(registers);
    fewer.keySet().removeIf(names.negate());
    return new Watermarks(placement, part, fewer);
  }

  public boolean isEmpty() {
    return registers.isEmpty();
  }

  /** Returns the first violation of the conditions {@code watermark} and {@code bound}. */
  public Optional<Violation> violation() {
    for (String name : registers.keySet()) {
      Optional<Violation> found =
          otherUse(name).or(() -> declaration(name)).or(() -> aggregate(name));
      if (found.isPresent()) {
        return found;
      }
    }
    for (CheckedRule rule : part.rules()) {
      if (bounds(rule) instanceof AnalysisResult.None<List<BodyItem>>(Violation violation)) {
        return Optional.of(violation);
      }
    }
    return Optional.empty();
  }

  private Optional<Violation> otherUse(String name) {
    for (CheckedRule rule : part.rules()) {
      boolean forgets = rule.rule().kind() == Rule.Kind.FORGET;
      if (forgets && head(rule).equals(name)) {
        return Optional.of(
            Violation.ofHead(
                CONDITION, rule, "`" + name + "` is itself forgotten, so it does not only rise"));
      }
      for (BodyItem.Literal read : rule.literals()) {
        if (GeneratedNames.shown(read.relation()).equals(name)
            && !maintenance(name).contains(rule.id())
            && !(forgets && read.relation().equals(GeneratedNames.top(name)))) {
          return Optional.of(
              Violation.of(
                  CONDITION,
                  rule,
                  read,
                  ("%s needs the exact value of `%s`, but a partition's own can be lower; "
                          + "only `forget` rules may read it, without `new`")
                      .formatted(rule.id(), name)));
        }
      }
    }
    return Optional.empty();
  }

  private Optional<Violation> declaration(String name) {
    String fault;
    if (!register(name).max()) {
      fault = "does not `keep max`";
    } else if (!part.rules().stream()
        .map(CheckedRule::id)
        .toList()
        .containsAll(maintenance(name))) {
      fault = "belongs to another part";
    } else if (TableRoles.of(placement.program(), part.component()).declarations().stream()
        .anyMatch(one -> one.role() != Declaration.Role.DURABLE)) {
      fault = "belongs to a component with `log` declarations, whose positions must be exact";
    } else {
      return Optional.empty();
    }
    return Optional.of(
        Violation.ofHead(CONDITION, readers(name).getFirst(), "`" + name + "` " + fault));
  }

  private Optional<Violation> aggregate(String name) {
    for (CheckedRule feed : feeds(name)) {
      List<Term> columns = feed.rule().head().arguments();
      for (int column = 0; column < columns.size(); column++) {
        if (columns.get(column) instanceof Term.Aggregate aggregate
            && (column != register(name).value() || aggregate.kind() != Term.AggregateKind.MAX)) {
          return Optional.of(
              Violation.ofHead(
                  CONDITION,
                  feed,
                  "%s aggregates the rows of all partitions into `%s`; only `max` of its value is allowed"
                      .formatted(feed.id(), name)));
        }
      }
    }
    return Optional.empty();
  }

  /** Returns the comparisons that a rule needs against wrap-around, if it meets the conditions. */
  public List<BodyItem> guards(CheckedRule rule) {
    return bounds(rule) instanceof AnalysisResult.Found<List<BodyItem>>(var guards)
        ? guards
        : List.of();
  }

  private AnalysisResult<List<BodyItem>> bounds(CheckedRule rule) {
    if (rule.rule().kind() != Rule.Kind.FORGET) {
      return new AnalysisResult.Found<>(List.of());
    }
    Map<String, Relation.Register> read = new HashMap<>();
    registers.forEach((name, register) -> read.put(GeneratedNames.top(name), register));
    return RisingBounds.guards(rule, read);
  }

  /**
   * Returns the rules that must agree on keys: no body reads a watermark, and feeds have no head.
   */
  public Part remainder() {
    List<CheckedRule> rules = new ArrayList<>();
    for (CheckedRule rule : part.rules()) {
      if (registers.keySet().stream().noneMatch(name -> maintenance(name).contains(rule.id()))) {
        List<BodyItem> body = new ArrayList<>(rule.rule().body());
        body.removeIf(item ->
            item instanceof BodyItem.Literal read
                && registers.containsKey(GeneratedNames.shown(read.relation())));
        Rule.Head head =
            registers.containsKey(head(rule)) ? KeyAgreement.NO_HEAD : rule.rule().head();
        rules.add(
            new CheckedRule(
                rule.id(), rule.rule().with(head, body), rule.written(), rule.implied()));
      }
    }
    return part.withRules(rules);
  }

  Relation.Register register(String name) {
    return Objects.requireNonNull(registers.get(name));
  }

  /** The rules that write a relation, other than by retaining its rows. */
  List<CheckedRule> feeds(String name) {
    return part.rules().stream()
        .filter(rule ->
            FirstStepRules.derives(rule)
                && head(rule).equals(name)
                && !maintenance(name).contains(rule.id()))
        .toList();
  }

  /** The {@code forget} rules that read a watermark. */
  List<CheckedRule> readers(String name) {
    return part.rules().stream()
        .filter(
            rule -> rule.rule().kind() == Rule.Kind.FORGET && rule.reads(GeneratedNames.top(name)))
        .toList();
  }

  /** The ids of the rules that the declaration of a register implies. */
  private static List<String> maintenance(String name) {
    return List.of("table " + name, "table " + name + " 2", "table " + name + " 3");
  }
}
