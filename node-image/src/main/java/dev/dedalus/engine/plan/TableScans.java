package dev.dedalus.engine.plan;

import dev.dedalus.evaluate.Instruction;
import dev.dedalus.evaluate.StepRules;
import dev.dedalus.evaluate.StepSettings;
import dev.dedalus.evaluate.ir.PlainItem;
import dev.dedalus.evaluate.ir.PlainRule;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.ReplicatedService;
import dev.dedalus.semantics.Request;
import dev.dedalus.syntax.Rule;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the requests that scan a table, from the join orders and ordered scans that the engine
 * would use. A replicated component is analyzed in its one-node form, so that the findings name its
 * own rules. Rules of included files are not reported.
 *
 * <p>A request causes the rules of its component that depend on it, and those that maintain a view
 * of a table that it writes. Only the tables that requests write, and their views, count as
 * growing. The exceptions have the key {@code ()}, or, outside a replicated component, one {@code
 * init} row and a rule that removes rows.
 */
public final class TableScans {
  private final Optional<ReplicatedService> service;
  private final Component component;
  private final StepRules given;
  private final RulePlan plan;
  private final TransientJoins transients;

  /** For each request, the relations in which it can derive or delete rows. */
  private final Map<String, Set<String>> affected = new HashMap<>();

  private final Set<String> growing;
  private final List<TableScan> found = new ArrayList<>();

  private TableScans(Optional<ReplicatedService> service, Placement placement, PhysicalNode node) {
    this.service = service;
    this.component = placement.program().component(placement.part(node.part()).component());
    this.given = StepRules.of(placement, node, StepSettings.STANDARD);
    this.plan = RulePlan.of(given);
    this.transients = new TransientJoins(given, plan);
    Map<String, Set<String>> effects = new HashMap<>();
    Map<String, Set<String>> events = new HashMap<>();
    Map<String, Set<String>> views = new HashMap<>();
    for (PlainRule rule : plan.rulesWithRecursive()) {
      boolean incremental = !plan.isTransient(rule);
      for (PlainItem item : rule.body()) {
        int store = JoinPlans.storeOf(item);
        boolean positive = item instanceof PlainItem.Match;
        boolean event = positive && plan.isTransient(store);
        if (store >= 0 && (incremental || event)) {
          addEdge(effects, store, rule);
        }
        if (event) {
          addEdge(events, store, rule);
        }
        if (incremental && positive && !transients.isSmall(store) && !isSingle(name(rule.head()))) {
          addEdge(views, store, rule);
        }
      }
    }
    for (Request request : placement.program().requests()) {
      if (request.component().equals(component.name())) {
        affected.put(request.relation(), reachable(List.of(request.relation()), effects));
      }
    }
    this.growing =
        reachable(
            reachable(affected.keySet(), events).stream()
                .filter(name ->
                    table(name).isPresent() || views.getOrDefault(name, Set.of()).contains(name))
                .filter(name -> !isSingle(name))
                .toList(),
            views);
  }

  /** Returns the scans of a program in the order of its text. Interpreted components have none. */
  public static List<TableScan> of(CheckedProgram program) {
    Placement placement =
        Placement.asWritten(program.service().map(ReplicatedService::typed).orElse(program));
    List<TableScan> all = new ArrayList<>();
    for (Part part : placement.parts()) {
      placement.nodes().stream()
          .filter(node -> node.part().equals(part.name()))
          .findFirst()
          .ifPresent(node -> all.addAll(of(program.service(), placement, node)));
    }
    all.sort(Comparator.comparingInt(scan -> scan.rule().line()));
    return all;
  }

  private static List<TableScan> of(
      Optional<ReplicatedService> service, Placement placement, PhysicalNode node) {
    try {
      return new TableScans(service, placement, node).find();
    } catch (NotCompiledException interpreted) {
      return List.of();
    }
  }

  private void addEdge(Map<String, Set<String>> edges, int store, PlainRule reader) {
    edges.computeIfAbsent(name(store), _ -> new HashSet<>()).add(name(reader.head()));
  }

  private static Set<String> reachable(Collection<String> roots, Map<String, Set<String>> edges) {
    Set<String> reached = new HashSet<>(roots);
    Deque<String> open = new ArrayDeque<>(roots);
    while (!open.isEmpty()) {
      for (String next : edges.getOrDefault(open.pop(), Set.of())) {
        if (reached.add(next)) {
          open.push(next);
        }
      }
    }
    return reached;
  }

  private Optional<Relation.Table> table(String name) {
    return Optional.ofNullable(component.relations().get(name)).flatMap(Relation::table);
  }

  private boolean isSingle(String name) {
    if (service.isPresent()) {
      return service.get().table(name).filter(table -> table.key().isEmpty()).isPresent();
    }
    return table(name)
            .filter(table -> table.init().size() == 1 && table.register().isEmpty())
            .isPresent()
        && given.store(name).filter(plan::isPersistent).isEmpty();
  }

  private List<TableScan> find() {
    JoinPlans joins = JoinPlans.of(given, plan);
    joins.transients().forEach(this::check);
    joins.incremental().forEach(this::check);
    for (JoinPlans.Start start : joins.incremental()) {
      if (isNumbered(start.head()) && !start.occurrence().negated() && grows(start.store())) {
        add(start, start.store(), TableScan.Kind.RENUMBERS_VIEW);
      }
    }
    return found;
  }

  private void check(JoinPlans.Start start) {
    boolean numbersAll =
        reachesNumbering(start.head())
            && plan.isTransient(start.head())
            && start.scans().values().stream().allMatch(scan -> scan.limit().isEmpty());
    for (Instruction step : new JoinSteps(start.occurrence()).all()) {
      if (step instanceof Instruction.Lookup lookup
          && grows(lookup.store())
          && !findsFewRows(lookup)
          && (lookup.columns().size() > 0 || !plan.isTransient(start.store()))) {
        if (numbersAll) {
          add(start, lookup.store(), TableScan.Kind.NUMBERS_GROUP);
        } else if (lookup.key().size() == 0 && !start.scans().containsKey(lookup)) {
          add(start, lookup.store(), TableScan.Kind.READS_ALL);
        }
      }
    }
  }

  /** Whether a store is numbered, directly or through one more rule, which prevents a top N. */
  private boolean reachesNumbering(int store) {
    return isNumbered(store)
        || plan.rules().stream()
            .anyMatch(rule ->
                isNumbered(rule.head())
                    && rule.body().stream()
                        .anyMatch(item ->
                            item instanceof PlainItem.Match && JoinPlans.storeOf(item) == store));
  }

  private boolean isNumbered(int store) {
    return plan.numberings().stream().anyMatch(rule -> rule.body() == store);
  }

  private boolean grows(int store) {
    return growing.contains(name(store)) && !transients.isSmall(store);
  }

  private boolean findsFewRows(Instruction.Lookup lookup) {
    return transients.findsFewRows(lookup)
        || service
            .flatMap(written -> written.table(name(lookup.store())))
            .filter(table -> transients.keyOf(lookup).containsAll(table.key()))
            .isPresent();
  }

  private void add(JoinPlans.Start start, int table, TableScan.Kind kind) {
    List<String> requests =
        affected.entrySet().stream()
            .filter(request -> request.getValue().contains(name(start.store())))
            .map(Map.Entry::getKey)
            .sorted()
            .toList();
    numberOr(new JoinSteps(start.occurrence()).head().rule(), start.head())
        .map(given::source)
        .filter(rule -> !rule.implied() && !requests.isEmpty())
        .map(CheckedRule::shown)
        .map(Rule::span)
        .filter(span -> span.ownLine() > 0 && !name(table).contains("::"))
        .filter(span -> found.stream().noneMatch(known -> known.rule().hasSameStart(span)))
        .ifPresent(span -> found.add(new TableScan(requests, name(table), kind, span)));
  }

  /** Returns the number of the rule for which an intermediate store is computed. */
  private Optional<Integer> owner(int store) {
    return Stream.of(
            plan.numberings().stream()
                .filter(rule -> rule.body() == store)
                .map(rule -> Optional.of(rule.rule())),
            plan.aggregates().stream()
                .filter(rule -> rule.body() == store)
                .map(rule -> numberOr(rule.rule(), rule.head())),
            plan.rules().stream()
                .filter(
                    rule -> rule.body().stream().anyMatch(item -> JoinPlans.storeOf(item) == store))
                .map(rule -> numberOr(rule.rule(), rule.head())))
        .flatMap(readers -> readers.flatMap(Optional::stream))
        .findFirst();
  }

  private Optional<Integer> numberOr(int number, int head) {
    return number == PlainRule.UNCOUNTED ? owner(head) : Optional.of(number);
  }

  private String name(int store) {
    return GeneratedNames.shown(given.catalog().shape(store).relation());
  }
}
