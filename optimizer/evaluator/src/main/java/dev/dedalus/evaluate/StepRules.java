package dev.dedalus.evaluate;

import dev.dedalus.evaluate.ir.Catalog;
import dev.dedalus.evaluate.ir.PlainRule;
import dev.dedalus.evaluate.ir.RuleSet;
import dev.dedalus.evaluate.ir.RuleSet.AggregateRule;
import dev.dedalus.evaluate.ir.RuleSet.NumberingRule;
import dev.dedalus.evaluate.ir.TermCompiler;
import dev.dedalus.function.FunctionRegistry;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.Rule;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import java.util.ArrayList;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;

/**
 * What a physical node's steps are made of, for engines that compile it: the rules in plain terms,
 * the same ones that the reference evaluator runs, and the order in which their bodies are joined.
 * Registers and {@code new} stay whole where the part has all of their rules.
 */
public final class StepRules {
  private final RuleSet rules;
  private final List<CheckedRule> sources;
  private final List<Register> registers;
  private final List<FirstRows> firstRows;
  private final CompiledRules constantRules;
  private final Map<String, List<Row>> constants;
  private final IdentityHashMap<PlainRule, TermCompiler> terms;
  private final InitialRows start;
  private final GateChannels gates;
  private final LimitErrors errors;
  private final Containment containment;

  /**
   * A register.
   *
   * @param rows store of what rules derive for it
   * @param top store of what it holds
   */
  public record Register(int rows, int top, Relation.Register declared) {}

  /**
   * What {@code new} finds.
   *
   * @param rows store whose rows come to stand
   * @param fresh store of those that did in this tick
   * @param seen relation of the rows that are not new at a start
   */
  public record FirstRows(int rows, int fresh, String seen) {}

  private StepRules(Placement placement, PhysicalNode node, StepSettings settings) {
    ChangingRules changing = ChangingRules.of(placement, node, settings);
    this.rules = changing.empty();
    this.registers = new ArrayList<>();
    this.firstRows = new ArrayList<>();
    this.constantRules = changing.once();
    this.constants = changing.constants();
    this.terms = new IdentityHashMap<>();
    this.containment = Containment.of(placement, placement.part(node.part()));
    this.gates = GateChannels.of(placement, node.part());
    List<CheckedRule> plain = new ArrayList<>(changing.rules());
    Part part = placement.part(node.part());
    for (Relation relation : placement.program().component(part.component()).relations().values()) {
      relation
          .table()
          .flatMap(Relation.Table::register)
          .ifPresent(register -> takeRegister(plain, relation.name(), register));
      takeFirstRows(plain, relation.name());
    }
    RuleCompiler.translate(rules, plain);
    this.sources = List.copyOf(plain);
    this.errors = new LimitErrors(plain);
    this.start = InitialRows.of(placement, node);
  }

  private StepRules(StepRules other, Map<String, List<Row>> constants, InitialRows start) {
    this.rules = other.rules;
    this.sources = other.sources;
    this.registers = other.registers;
    this.firstRows = other.firstRows;
    this.constantRules = other.constantRules;
    this.constants = constants;
    this.terms = other.terms;
    this.start = start;
    this.gates = other.gates;
    this.errors = other.errors;
    this.containment = other.containment;
  }

  /**
   * The rules of a physical node.
   *
   * @throws StepException if the relations that never change have too many rows
   */
  public static StepRules of(Placement placement, PhysicalNode node, StepSettings settings) {
    return new StepRules(placement, node, settings);
  }

  /**
   * Returns the rules of another node, shard or incarnation of the same part. They share the
   * catalog and the functions with these rules, and have their own constant and initial rows.
   *
   * @throws StepException if the relations that never change have too many rows
   */
  public StepRules forNode(Placement placement, PhysicalNode node, StepSettings settings) {
    ConstantRelations relations =
        new ConstantRelations(placement, placement.part(node.part()), node.logical(), settings);
    return new StepRules(
        this,
        relations.rows(constants.keySet(), constantRules, settings.limits()),
        InitialRows.of(placement, node));
  }

  private void takeRegister(List<CheckedRule> plain, String name, Relation.Register register) {
    String top = GeneratedNames.top(name);
    String best = GeneratedNames.best(name);
    List<CheckedRule> own =
        plain.stream()
            .filter(CheckedRule::implied)
            .filter(rule -> heads(rule, best) || heads(rule, top) || carries(rule, name, top))
            .toList();
    boolean read =
        plain.stream()
            .filter(rule -> rule.reads(name) || rule.reads(best))
            .anyMatch(rule -> !own.contains(rule));
    if (own.size() == 3 && !read) {
      plain.removeIf(rule -> rule.implied() && own.contains(rule));
      registers.add(new Register(rules.store(name), rules.store(top), register));
    }
  }

  private void takeFirstRows(List<CheckedRule> plain, String name) {
    String fresh = GeneratedNames.firstRows(name);
    String seen = name + GeneratedNames.SEEN;
    List<CheckedRule> own =
        plain.stream()
            .filter(CheckedRule::implied)
            .filter(rule -> heads(rule, fresh) || rule.rule().head().relation().equals(seen))
            .toList();
    if (own.size() == 2
        && plain.stream().noneMatch(rule -> rule.reads(seen) && !own.contains(rule))) {
      String rows = own.getFirst().literals().getFirst().relation();
      plain.removeIf(rule -> rule.implied() && own.contains(rule));
      firstRows.add(new FirstRows(rules.store(rows), rules.store(fresh), seen));
    }
  }

  private static boolean heads(CheckedRule rule, String relation) {
    return rule.rule().kind() == Rule.Kind.NOW && rule.rule().head().relation().equals(relation);
  }

  private static boolean carries(CheckedRule rule, String relation, String from) {
    return rule.rule().kind() == Rule.Kind.NEXT
        && rule.rule().head().relation().equals(relation)
        && rule.literals().size() == 1
        && rule.literals().getFirst().relation().equals(from);
  }

  /** The stores. Joins add indexes to them. */
  public Catalog catalog() {
    return rules.catalog();
  }

  /** The rules whose heads follow from their bodies row by row. */
  public List<PlainRule> rules() {
    return List.copyOf(rules.plain());
  }

  /** Returns the rule with the number that {@link PlainRule#rule} gives. */
  public CheckedRule source(int number) {
    return sources.get(number);
  }

  /** The rules that fold groups. */
  public List<AggregateRule> aggregates() {
    return List.copyOf(rules.aggregates());
  }

  /** The rules that number rows. */
  public List<NumberingRule> numberings() {
    return List.copyOf(rules.numberings());
  }

  /** The registers. */
  public List<Register> registers() {
    return List.copyOf(registers);
  }

  /** What {@code new} finds. */
  public List<FirstRows> firstRows() {
    return List.copyOf(firstRows);
  }

  /** The rows of the relations that never change. */
  public Map<String, List<Row>> constants() {
    return constants;
  }

  /**
   * What the first step finds besides rows that are kept.
   *
   * @param kept the relations that are kept: they do not begin with the rows of {@code init}
   */
  public Collection<Fact> start(Set<String> kept) {
    return start.with(
        start.facts().stream().filter(fact -> !kept.contains(fact.relation())).toList());
  }

  /**
   * The relation that says which rows of another one are not new in the first step; absent: nobody
   * asks.
   */
  public Optional<String> seen(String relation) {
    return Optional.of(relation + GeneratedNames.SEEN)
        .filter(seen -> start.remembering().contains(relation));
  }

  /** Returns the errors for exceeded limits, which quote these rules. */
  public LimitErrors errors() {
    return errors;
  }

  /** Returns the relations that an engine may abandon. */
  public Containment containment() {
    return containment;
  }

  /** The channels that go through gates. */
  public GateChannels gates() {
    return gates;
  }

  /**
   * What follows from a row of a literal's store.
   *
   * @param literal its place in the body
   */
  public Occurrence from(PlainRule rule, int literal) {
    return JoinOrder.from(catalog(), rule, false, terms(rule), literal);
  }

  /**
   * Like {@link #from(PlainRule, int)}, but a literal of a small store comes first if it is not
   * joined with any remaining literal.
   */
  public Occurrence from(PlainRule rule, int literal, IntPredicate isSmall) {
    return JoinOrder.smallFirst(catalog(), rule, terms(rule), literal, isSmall);
  }

  /** The whole body, from nothing. */
  public Instruction whole(PlainRule rule) {
    return JoinOrder.whole(catalog(), rule, terms(rule));
  }

  /** The store of a relation's rows in a tick, if rules name it or it never changes. */
  public Optional<Integer> store(String relation) {
    return Optional.ofNullable(catalog().known(relation));
  }

  /** Returns the functions, with the types that the program declares. */
  public FunctionRegistry functions() {
    return rules.functions();
  }

  private TermCompiler terms(PlainRule rule) {
    return terms.computeIfAbsent(rule, each -> new TermCompiler(rules.functions()));
  }
}
