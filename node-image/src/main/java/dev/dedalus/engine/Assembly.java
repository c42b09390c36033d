package dev.dedalus.engine;

import dev.dedalus.evaluate.Catalog;
import dev.dedalus.evaluate.Handover;
import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.Places;
import dev.dedalus.evaluate.RuleSet.AggregateRule;
import dev.dedalus.evaluate.RuleSet.NumberingRule;
import dev.dedalus.evaluate.Standing;
import dev.dedalus.evaluate.StepLimits;
import dev.dedalus.evaluate.StepRules;
import dev.dedalus.evaluate.StepSettings;
import dev.dedalus.log.Changes;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Puts a node's engine together, and hands rows in and out. */
final class Assembly {
  private final StepRules given;
  private final Catalog catalog;
  private final Codec codec;
  private final Turns turns;
  private final Stores stores;
  private final Outgoing outgoing = new Outgoing();
  private final RuleCode code;
  private final int constantRules;
  private final Followers followers;
  private final Handover handover;
  private final Engine engine;
  private final StepLimits limits;

  Assembly(
      Placement placement, Part part, StepRules given, StepSettings settings, int bundleRowsMax) {
    this.given = given;
    this.limits = settings.limits();
    this.catalog = given.catalog();
    this.codec = new Codec(new NodeCodes(placement.program()), new Texts());
    RulePlan plan = RulePlan.of(given);
    Joins joins = Joins.of(given, plan);
    prepareIndexes();
    List<Columns> columns = Layout.of(placement, part, given, plan, settings.functions());
    List<String> names =
        IntStream.range(0, catalog.size())
            .mapToObj(store -> catalog.shape(store).relation())
            .toList();
    int[] stageOf = new int[catalog.size()];
    int stagesMax =
        joins.momentary().size()
            + plan.aggregates().size()
            + plan.numberings().size()
            + given.registers().size()
            + plan.bundles().size()
            + plan.cycles().all().size()
            + catalog.size();
    this.turns = new Turns(stageOf, stagesMax, names, settings.limits().rows());
    this.stores =
        new Stores(
            given,
            plan,
            new Distinctness(catalog, plan, joins),
            columns,
            codec,
            turns,
            outgoing,
            bundleRowsMax);
    fillConstants();
    this.code = RuleWriter.compile(plan.order(), stores, joins, codec, turns);
    this.constantRules = joins.constant().size();
    Schedule schedule = new Schedule(given, plan, joins, stores, code, codec, turns, stageOf);
    this.handover = new Handover(given.gates().handedOver());
    this.followers =
        new Followers(
            given,
            joins,
            stores,
            code,
            codec,
            turns,
            outgoing,
            schedule,
            handover,
            new CompiledTimers(DeclaredTimers.keyedMillis(placement, part)));
    this.engine =
        new Engine(
            schedule.stages(), turns, stores, registers(), handover, settings.limits().ticks());
  }

  private void prepareIndexes() {
    for (AggregateRule rule : given.aggregates()) {
      catalog.index(rule.body(), group(rule));
    }
    for (NumberingRule rule : given.numberings()) {
      catalog.index(rule.body(), new Places(List.of()));
    }
    for (StepRules.Register register : given.registers()) {
      catalog.index(register.rows(), new Places(register.declared().key()));
    }
  }

  /** The columns of an aggregating rule's group. */
  static Places group(AggregateRule rule) {
    return new Places(IntStream.range(0, rule.groupSize()).boxed().toList());
  }

  private @Nullable Register[] registers() {
    @Nullable Register[] registers = new Register[stores.size()];
    given
        .registers()
        .forEach(declared -> registers[declared.top()] = stores.registerOf(declared.rows()));
    return registers;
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
    Table table = stores.table(store);
    codec.write(row, table.key);
    int added = table.add();
    if (added >= 0) {
      new TextColumns(codec.texts(), stores.columns(store).handles()).use(table, added);
      for (Index index : stores.indexesOf(store)) {
        index.add(added);
      }
    }
  }

  Engine engine() {
    return engine;
  }

  /** What the first step finds, with the rows that the node has kept. */
  void begin(@Nullable Kept kept) {
    for (int i = 0; i < constantRules; i++) {
      code.begin(i);
    }
    Collection<Fact> others = given.start(kept == null ? Set.of() : kept.names());
    long rows = others.size() + (kept == null ? 0 : kept.size());
    turns.limit(limits.beginningWith(rows).rows());
    for (Fact fact : others) {
      if (!followers.isSeen(fact)) {
        arrive(fact);
      }
    }
    if (kept != null) {
      kept.begin(this, given, followers);
    }
  }

  /** The first step is over. */
  void endStart(@Nullable Kept kept) {
    turns.limit(limits.rows());
    if (kept != null) {
      kept.endStart();
    }
  }

  /** Has the node start with what is handed to the result, and write down changes. */
  Kept keep(List<KeptRelation> relations, Changes changes) {
    return new Kept(relations, changes, stores, catalog, codec);
  }

  /** A fact of the next tick; one that no rule reads does nothing. */
  void arrive(Fact fact) {
    Head head = arrivals(fact.relation());
    if (head != null) {
      codec.write(fact.row(), head.key());
      head.derive();
    }
  }

  /** Where arrivals of a relation go; null: no rule reads them. */
  @Nullable Head arrivals(String relation) {
    Integer store = catalog.known(relation);
    return store == null || catalog.shape(store).constant() ? null : stores.entry(store);
  }

  /** A row comes (1) or goes (-1) behind a gate; one that no rule reads does nothing. */
  void takeThroughGate(String relation, Row row, int sign) {
    Head head = arrivals(relation);
    if (head != null) {
      codec.write(row, head.key());
      head.support(sign);
    }
  }

  Handover handover() {
    return handover;
  }

  Stores stores() {
    return stores;
  }

  /** Connects the stores with the network. */
  Connection connect(Wire wire) {
    return new Connection(wire, this, catalog, codec);
  }

  /**
   * Sends the messages of a step.
   *
   * @param connection how; null: all are taken
   * @param taken gets those that nobody has sent
   */
  void send(@Nullable Connection connection, List<Message> taken) {
    for (int i = 0; i < outgoing.stores.size; i++) {
      int store = outgoing.stores.items[i];
      if (connection == null || connection.isSealed(store)) {
        for (int row = outgoing.firsts.items[i]; row < outgoing.ends.items[i]; row++) {
          taken.add(message(store, row));
        }
      } else {
        connection.send(store, outgoing.firsts.items[i], outgoing.ends.items[i]);
      }
    }
    outgoing.clear();
    followers.endStep();
  }

  private Message message(int store, int row) {
    Columns columns = stores.columns(store);
    Table table = stores.table(store);
    int from = row * table.width;
    return new Message(
        catalog.shape(store).relation(),
        codec.read(columns.types().getFirst(), table.cells, from),
        codec.row(columns, 1, columns.types().size(), table.cells, from));
  }

  /** The keyed timers run from now on. */
  RowTimers time() {
    return followers.time();
  }

  /** Takes how the rows changed that keyed timers wait for, where none runs. */
  void takeStanding(List<Standing> standing) {
    standing.addAll(followers.takeStanding());
  }

  /** Frees texts that no row uses any more. */
  void sweep() {
    codec.texts().sweep();
  }

  /** What the stores hold. */
  Contents contents() {
    return new Contents(given, catalog, stores, codec);
  }
}
