package dev.dedalus.engine.operators;

import dev.dedalus.engine.plan.AntiJoin;
import dev.dedalus.engine.plan.CogroupPlan;
import dev.dedalus.engine.plan.DuplicateAnalysis;
import dev.dedalus.engine.plan.RecursiveComponents;
import dev.dedalus.engine.plan.RulePlan;
import dev.dedalus.engine.storage.BlobColumns;
import dev.dedalus.engine.storage.Index;
import dev.dedalus.engine.storage.LeafCodec;
import dev.dedalus.engine.storage.RowComparator;
import dev.dedalus.engine.storage.RowLayout;
import dev.dedalus.engine.storage.Table;
import dev.dedalus.evaluate.StepRules;
import dev.dedalus.evaluate.ir.Catalog;
import dev.dedalus.evaluate.ir.Catalog.Role;
import dev.dedalus.evaluate.ir.IndexList;
import dev.dedalus.value.Row;
import dev.dedalus.value.Type;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Creates and holds the table, indexes and operator of each store of a node. */
public final class NodeStores {
  /** The stores that have no rows of their own, and act on those of their relation. */
  private static final Set<Role> LINKED = Set.of(Role.NEXT, Role.FORGET, Role.DELETE);

  private final StepRules given;
  private final RulePlan plan;
  private final DuplicateAnalysis duplicates;
  private final List<RowLayout> columns;
  private final LeafCodec codec;
  private final StageWorklist worklist;
  private final OutgoingMessages outgoing;
  private final NodeMemory memory;
  private final OrderedIndexes ordered;
  private final Table[] tables;
  private final Index[][] indexes;
  private final @Nullable HeadSink[] heads;
  private final Map<Integer, RegisterRelation> registers = new HashMap<>();
  private final List<CogroupOperator> cogroups = new ArrayList<>();
  private final List<FixpointOperator> recursions = new ArrayList<>();

  public NodeStores(
      StepRules given,
      RulePlan plan,
      DuplicateAnalysis duplicates,
      List<RowLayout> columns,
      LeafCodec codec,
      StageWorklist worklist,
      OutgoingMessages outgoing,
      NodeMemory memory,
      int cogroupRowsMax) {
    this.given = given;
    this.plan = plan;
    this.duplicates = duplicates;
    this.columns = columns;
    this.codec = codec;
    this.worklist = worklist;
    this.outgoing = outgoing;
    this.memory = memory;
    this.ordered = new OrderedIndexes(codec);
    this.tables = new Table[columns.size()];
    this.indexes = new Index[columns.size()][];
    this.heads = new HeadSink[columns.size()];
    for (int store = 0; store < tables.length; store++) {
      tables[store] = new Table(columns.get(store).width());
      indexes[store] = indexes(store, tables[store]);
    }
    for (int store = 0; store < tables.length; store++) {
      heads[store] = head(store);
      if (heads[store] instanceof MemoryOwner owner) {
        memory.add(owner);
        if (!plan.isTransient(store)) {
          memory.countGaps(owner, tables[store]);
        }
      }
    }
    given.registers().forEach(this::register);
    for (int store = 0; store < tables.length; store++) {
      heads[store] = linked(store);
    }
    for (RecursiveComponents.Cycle cycle : plan.cycles().all()) {
      recursions.add(recursion(cycle));
    }
    for (CogroupPlan cogroup : plan.cogroups()) {
      int[] persistent =
          cogroup.stores().stream()
              .filter(plan::isPersistent)
              .mapToInt(Integer::intValue)
              .toArray();
      cogroups.add(new CogroupOperator(cogroup, persistent, this, worklist, codec, cogroupRowsMax));
    }
    cogroups.forEach(memory::add);
    fillConstants();
  }

  private void fillConstants() {
    given
        .constants()
        .forEach((relation, rows) ->
            given
                .store(relation)
                .ifPresent(store -> rows.forEach(row -> fillConstant(store, row))));
  }

  private void fillConstant(int store, Row row) {
    Table table = tables[store];
    codec.write(row, table.key);
    int added = table.add();
    if (added >= 0) {
      new BlobColumns(codec.blobs(), columns.get(store).handles()).retain(table, added);
      for (Index index : indexes[store]) {
        index.add(added);
      }
    }
  }

  private FixpointOperator recursion(RecursiveComponents.Cycle cycle) {
    FixpointOperator made = new FixpointOperator(worklist);
    for (int store : cycle.stores()) {
      Table table = new Table(columns.get(store).width());
      IntSupplier published = plan.isTransient(store) ? () -> 0 : rows(store)::size;
      RecursiveRelation relation =
          new RecursiveRelation(table, indexes(store, table), published, worklist, store);
      made.add(store, relation);
      memory.add(relation);
    }
    return made;
  }

  /** Returns the fixpoint operators, in the order of the recursive components. */
  public List<FixpointOperator> recursions() {
    return recursions;
  }

  /** Returns the fixpoint operator of a recursive store. */
  public FixpointOperator recursionOf(int store) {
    return recursions.stream()
        .filter(each -> each.closure(store) != null)
        .findFirst()
        .orElseThrow();
  }

  /** Returns the cogroup operators, in the order of their plans. */
  public List<CogroupOperator> cogroups() {
    return cogroups;
  }

  /** Returns the cogroup operator that holds a store's rows, or null. */
  public @Nullable CogroupOperator cogroupsOf(int store) {
    return cogroups.stream().filter(each -> each.smallSet(store) != null).findFirst().orElse(null);
  }

  /** Maps a next-tick store to the store of its relation, and any other store to itself. */
  int current(int store) {
    Catalog.Shape shape = given.catalog().shape(store);
    return shape.role() == Role.NEXT ? given.store(shape.relation()).orElseThrow() : store;
  }

  /** Returns the sink for arrivals and for rows that transient rules derive. */
  public HeadSink entry(int store) {
    CogroupOperator of = cogroupsOf(current(store));
    return of == null ? headOf(plan.cycles().input(store)) : of.entry(store);
  }

  /** Returns the sink for arrivals of a relation, or null if no rule reads them. */
  public @Nullable HeadSink arrivals(String relation) {
    Integer store = given.catalog().known(relation);
    return store == null || given.catalog().shape(store).constant() ? null : entry(store);
  }

  private Index[] indexes(int store, Table table) {
    List<Index> made = new ArrayList<>();
    for (int number = 0; number < given.catalog().indexes(store).size(); number++) {
      made.add(new Index(table, indexed(store, number)));
    }
    return made.toArray(Index[]::new);
  }

  private @Nullable HeadSink head(int store) {
    Catalog.Shape shape = given.catalog().shape(store);
    if (shape.constant() || LINKED.contains(shape.role())) {
      return null;
    }
    if (plan.isTransient(store)) {
      return shape.role() == Role.SEND
          ? new TransientOutput(
              tables[store],
              store,
              isToClients(store),
              outgoing,
              worklist,
              duplicates.needsDeduplication(store))
          : new TransientRelation(
              tables[store], indexes[store], worklist, store, duplicates.needsDeduplication(store));
    }
    BlobColumns blobs = new BlobColumns(codec.blobs(), columns.get(store).handles());
    if (shape.role() == Role.GROUPS && !plan.isRead(store)) {
      boolean found =
          plan.numberings().stream().anyMatch(rule -> rule.body() == store)
              || plan.aggregates().stream()
                  .anyMatch(rule ->
                      rule.body() == store
                          && AggregateFunctions.needsRowScan(rule, columns.get(store)));
      if (!found && duplicates.isDerivedOnce(store)) {
        return new StreamedAggregateInput(tables[store].width, worklist);
      }
      return new AggregateInput(
          tables[store], found ? indexes[store] : new Index[0], blobs, worklist, store);
    }
    Index.share(List.of(indexes[store]));
    return new CountedRelation(
        tables[store], indexes[store], blobs, worklist, store, plan.lifetime(store));
  }

  /** Whether the messages of a store go to clients. */
  public boolean isToClients(int store) {
    return columns.get(store).types().getFirst() == Type.Basic.CLIENT;
  }

  private void register(StepRules.Register declared) {
    RowLayout of = columns.get(declared.top());
    List<Integer> key = declared.declared().key();
    List<Integer> value = List.of(declared.declared().value());
    List<Integer> others =
        IntStream.range(0, of.types().size())
            .boxed()
            .filter(column -> !key.contains(column) && !value.contains(column))
            .toList();
    RegisterRelation register =
        new RegisterRelation(
            rows(declared.top()),
            rows(declared.rows()),
            index(declared.rows(), given.catalog().index(declared.rows(), new IndexList(key))),
            of.leavesOf(key),
            new RowComparator(of.leaves(), of.leavesOf(value), codec),
            new RowComparator(of.leaves(), of.leavesOf(others), codec),
            declared.declared().max() ? 1 : -1,
            worklist,
            declared.top());
    rows(declared.top()).heldBy(register);
    registers.put(declared.rows(), register);
    memory.add(register);
  }

  private @Nullable HeadSink linked(int store) {
    Catalog.Shape shape = given.catalog().shape(store);
    if (!LINKED.contains(shape.role())) {
      return heads[store];
    }
    int of = plan.cycles().input(given.store(shape.relation()).orElseThrow());
    RegisterRelation register = registers.get(of);
    if (shape.role() == Role.NEXT) {
      return new HeadSinks.NextTick(
          register == null ? (HeadSinks.NextTickSink) Objects.requireNonNull(heads[of]) : register);
    }
    if (shape.role() == Role.DELETE) {
      return new HeadSinks.Delete(rows(of));
    }
    int held = register == null ? of : top(of);
    return new HeadSinks.Forget(rows(held));
  }

  /** Lets the rows of a counted relation move, because no reader remembers their numbers. */
  void allowCompaction(int store) {
    List<Index> all = new ArrayList<>(List.of(indexes[store]));
    for (RegisterRelation register : registers.values()) {
      if (register.top().equals(rows(store))) {
        all.add(register.held());
      }
    }
    memory.addCompactor(new RowCompactor(rows(store), all));
  }

  private int top(int rows) {
    return given.registers().stream()
        .filter(register -> register.rows() == rows)
        .findFirst()
        .orElseThrow()
        .top();
  }

  /** Returns the sink for a rule whose head is this store. */
  public HeadSink headOf(int store) {
    RegisterRelation register = registers.get(store);
    HeadSink head = register == null ? heads[store] : register;
    if (head == null) {
      throw new IllegalArgumentException("constant: " + given.catalog().shape(store));
    }
    return head;
  }

  /** Returns the register whose candidate rows are in this store, or null. */
  public @Nullable RegisterRelation registerOf(int store) {
    return registers.get(store);
  }

  /** Returns the counted relation of a store. */
  public CountedRelation rows(int store) {
    return (CountedRelation) Objects.requireNonNull(heads[store]);
  }

  /** Returns the operator that holds a store's rows, or null if the store is constant. */
  public @Nullable HeadSink owner(int store) {
    return heads[store];
  }

  /** Like {@link #owner}, but for a recursive store returns the operator of its input. */
  public @Nullable HeadSink input(int store) {
    return heads[plan.cycles().input(store)];
  }

  /** Returns the lookup that replaces a projection, if the projection is not computed. */
  public Optional<AntiJoin> antiJoin(int store) {
    return plan.antiJoin(store);
  }

  public Table table(int store) {
    return tables[store];
  }

  /** The columns of an index of a store. */
  public IndexList indexColumns(int store, int number) {
    return given.catalog().indexes(store).get(number);
  }

  /** The leaves of an index of a store. */
  public int[] indexed(int store, int number) {
    IndexList places = indexColumns(store, number);
    return columns
        .get(store)
        .leavesOf(IntStream.range(0, places.size()).mapToObj(places::at).toList());
  }

  public Index index(int store, int number) {
    return indexes[store][number];
  }

  public OrderedIndexes ordered() {
    return ordered;
  }

  public RowLayout columns(int store) {
    return columns.get(store);
  }

  public int size() {
    return tables.length;
  }

  public NodeMemory memory() {
    return memory;
  }

  StepBudget budget() {
    return worklist.budget;
  }
}
