package dev.dedalus.engine.operators;

import dev.dedalus.engine.plan.JoinPlans;
import dev.dedalus.engine.plan.RecursiveComponents;
import dev.dedalus.engine.plan.RulePlan;
import dev.dedalus.engine.storage.Index;
import dev.dedalus.engine.storage.LeafCodec;
import dev.dedalus.evaluate.StepRules;
import dev.dedalus.evaluate.ir.IndexList;
import dev.dedalus.evaluate.ir.PlainItem;
import dev.dedalus.evaluate.ir.PlainRule;
import dev.dedalus.evaluate.ir.RuleSet.AggregateRule;
import dev.dedalus.evaluate.ir.RuleSet.NumberingRule;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Builds the ordered list of the stages of a tick. Stores are taken in dependency order. Each
 * contributes the transient rules that derive it, then its aggregates and numberings, and for a
 * counted relation the propagation of its changes.
 */
public final class StageSchedule {
  private final StepRules given;
  private final RulePlan plan;
  private final NodeStores stores;
  private final LeafCodec codec;
  private final List<Stage> stages = new ArrayList<>();
  private final List<Integer> levelStarts = new ArrayList<>();
  private final Map<Integer, List<Integer>> readers = new HashMap<>();
  private final Map<Integer, List<DeltaListener>> marks = new HashMap<>();
  private final Map<Integer, List<Runnable>> folds = new HashMap<>();
  private final Map<Integer, List<Integer>> transientsByHead;
  private final StageWorklist worklist;
  private @Nullable ContainedStages contained;

  public StageSchedule(
      StepRules given,
      RulePlan plan,
      JoinPlans joins,
      NodeStores stores,
      CompiledRuleSet code,
      LeafCodec codec,
      StageWorklist worklist,
      int[] stageOf) {
    this.given = given;
    this.plan = plan;
    this.stores = stores;
    this.codec = codec;
    this.worklist = worklist;
    this.transientsByHead =
        IntStream.range(0, joins.transients().size())
            .boxed()
            .collect(Collectors.groupingBy(rule -> joins.transients().get(rule).head()));
    Set<Integer> begun = new HashSet<>();
    for (int store : plan.order()) {
      startLevelsUpTo(plan.level(store));
      CogroupOperator cogroups = stores.cogroupsOf(store);
      if (cogroups == null) {
        addTransient(store, joins);
      } else if (begun.addAll(cogroups.plan().stores())) {
        cogroups.plan().stores().forEach(each -> addTransient(each, joins));
        int number = stores.cogroups().indexOf(cogroups);
        cogroups.run(() -> code.runCogroup(number), stages.size());
        add(cogroups);
      }
      for (RecursiveComponents.Cycle cycle : plan.cycles().all()) {
        if (cycle.stores().contains(store) && begun.addAll(cycle.stores())) {
          if (plan.isTransient(store)) {
            addTransientFixpoint(cycle, joins, code);
          } else {
            addFixpoint(cycle, joins, code);
          }
        }
      }
      plan.aggregates().stream().filter(rule -> rule.head() == store).forEach(this::group);
      plan.numberings().stream().filter(rule -> rule.head() == store).forEach(this::count);
      given.registers().stream().filter(each -> each.top() == store).forEach(this::refill);
      if (stores.owner(store) instanceof CountedRelation rows) {
        stageOf[store] = stages.size();
        add(rows);
      }
      contain(store);
    }
    startLevelsUpTo(given.gates().levels().count());
    readers.forEach((store, by) -> {
      if (stores.owner(store) instanceof TransientRelation relation) {
        relation.readBy(by);
      }
    });
  }

  private void startLevelsUpTo(int level) {
    while (levelStarts.size() <= level) {
      levelStarts.add(stages.size());
    }
  }

  /** Returns the first stage of each level, followed by the number of stages. */
  public List<Integer> levelStarts() {
    return levelStarts;
  }

  private void addFixpoint(RecursiveComponents.Cycle cycle, JoinPlans joins, CompiledRuleSet code) {
    FixpointOperator fixpoint = stores.recursionOf(cycle.stores().getFirst());
    fixpoint.run(code, stages.size());
    for (int store : cycle.stores()) {
      RecursiveRelation relation = (RecursiveRelation) fixpoint.headOf(store);
      int input = plan.cycles().input(store);
      MaintainedRecursion maintained =
          new MaintainedRecursion(relation, stores.rows(input), stores.rows(store));
      stores.memory().add(maintained);
      mark(input, fixpoint.maintain(maintained));
    }
    for (int i = 0; i < joins.recursive().size(); i++) {
      int rule = i;
      int store = joins.recursive().get(i).store();
      if (cycle.stores().contains(joins.recursive().get(i).head())) {
        if (cycle.stores().contains(store)) {
          fixpoint.follow(store, rule);
        } else {
          mark(store, (row, sign) -> fixpoint.start(rule, row, sign));
        }
      }
    }
    for (PlainRule rule : cycle.rules()) {
      for (PlainItem item : rule.body()) {
        int store = JoinPlans.storeOf(item);
        if (store >= 0 && plan.isTransient(store)) {
          reads(store);
          fixpoint.read(stores.table(store));
        } else if (item instanceof PlainItem.Absent) {
          mark(store, (row, sign) -> fixpoint.change(-1));
        }
      }
    }
    add(fixpoint);
  }

  private void addTransientFixpoint(
      RecursiveComponents.Cycle cycle, JoinPlans joins, CompiledRuleSet code) {
    FixpointOperator fixpoint = stores.recursionOf(cycle.stores().getFirst());
    fixpoint.run(code, stages.size());
    TransientFixpoint stage = new TransientFixpoint(fixpoint);
    for (int store : cycle.stores()) {
      int input = plan.cycles().input(store);
      reads(input);
      stage.add(
          stores.table(input), (RecursiveRelation) fixpoint.headOf(store), stores.headOf(store));
    }
    for (int i = 0; i < joins.recursive().size(); i++) {
      JoinPlans.Start rule = joins.recursive().get(i);
      if (cycle.stores().containsAll(List.of(rule.head(), rule.store()))) {
        fixpoint.follow(rule.store(), i);
      }
    }
    add(stage);
  }

  /** Adds the stage that runs the contained stages, which follow it, and extends it over them. */
  private void contain(int store) {
    if (plan.contained().isBudget(store)) {
      reads(store);
      contained = new ContainedStages(given, plan.contained(), stores, codec, worklist, stages);
      add(contained);
    }
    if (plan.contained().all().contains(store)) {
      Objects.requireNonNull(contained).extend();
    }
  }

  /** Whether a stage runs under the budget of a request. */
  public boolean isContained(int stage) {
    return contained != null && contained.contains(stage);
  }

  private void addTransient(int store, JoinPlans joins) {
    for (int rule : transientsByHead.getOrDefault(store, List.of())) {
      JoinPlans.Start start = joins.transients().get(rule);
      reads(start.store());
      stages.add(new Stage.Rule(start));
    }
  }

  private void add(Runnable operator) {
    stages.add(new Stage.Operator(operator));
  }

  private void refill(StepRules.Register declared) {
    RegisterRelation register = Objects.requireNonNull(stores.registerOf(declared.rows()));
    register.refillIn(stages.size());
    add(register::refill);
  }

  private void reads(int store) {
    readers.computeIfAbsent(store, none -> new ArrayList<>()).add(stages.size());
  }

  private void group(AggregateRule rule) {
    GroupByOperator groupBy =
        new GroupByOperator(
            rule,
            stores.columns(rule.body()),
            stores.table(rule.body()),
            index(rule.body(), RulePlan.groupColumns(rule)),
            stores.headOf(rule.head()),
            stores.columns(rule.head()),
            codec,
            worklist.budget);
    stores.memory().add(groupBy);
    if (!plan.isTransient(rule.body())) {
      groupBy.useOrders(stores.ordered());
    }
    if (plan.isTransient(rule.body())) {
      reads(rule.body());
      stages.add(Reductions.of(rule, given.catalog(), groupBy::foldTransient));
    } else if (stores.owner(rule.body()) instanceof StreamedAggregateInput streamed) {
      streamed.feed(groupBy, stages.size());
      addFold(rule, groupBy);
    } else {
      int stage = stages.size();
      mark(
          rule.body(),
          (row, sign) -> {
            groupBy.mark(row, sign);
            worklist.schedule(stage);
          });
      addFold(rule, groupBy);
    }
  }

  private void addFold(AggregateRule rule, GroupByOperator groupBy) {
    Runnable fold = groupBy::fold;
    add(fold);
    folds.computeIfAbsent(rule.head(), none -> new ArrayList<>()).add(fold);
  }

  /** Returns the stages of the incremental aggregates that derive a store. */
  List<Runnable> incrementalAggregates(int store) {
    return folds.getOrDefault(store, List.of());
  }

  private void count(NumberingRule rule) {
    RowNumberOperator numbering =
        new RowNumberOperator(
            rule,
            stores.columns(rule.body()),
            stores.table(rule.body()),
            index(rule.body(), new IndexList(List.of())),
            stores.headOf(rule.head()),
            stores.columns(rule.head()).width(),
            codec,
            worklist.budget);
    stores.memory().add(numbering);
    if (plan.isTransient(rule.body())) {
      reads(rule.body());
      stages.add(Reductions.of(rule, given.catalog(), numbering::numberTransient));
    } else {
      int stage = stages.size();
      mark(rule.body(), (row, sign) -> worklist.schedule(stage));
      add(numbering::renumber);
    }
  }

  private void mark(int store, DeltaListener by) {
    marks.computeIfAbsent(store, none -> new ArrayList<>()).add(by);
  }

  private Index index(int store, IndexList columns) {
    return stores.index(store, given.catalog().index(store, columns));
  }

  public List<Stage> stages() {
    return stages;
  }

  /** Returns the listeners of the aggregates, numberings and fixpoints that read a store. */
  List<DeltaListener> marks(int store) {
    return marks.getOrDefault(store, List.of());
  }
}
