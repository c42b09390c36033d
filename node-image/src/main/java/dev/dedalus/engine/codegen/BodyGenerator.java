package dev.dedalus.engine.codegen;

import dev.dedalus.engine.operators.CountedRelation;
import dev.dedalus.engine.operators.FunctionCall;
import dev.dedalus.engine.operators.NodeStores;
import dev.dedalus.engine.operators.SmallRowSet;
import dev.dedalus.engine.operators.Stage;
import dev.dedalus.engine.operators.StageWorklist;
import dev.dedalus.engine.plan.AntiJoin;
import dev.dedalus.engine.plan.JoinPlans;
import dev.dedalus.engine.plan.ScanPlan;
import dev.dedalus.engine.storage.Index;
import dev.dedalus.engine.storage.LeafCodec;
import dev.dedalus.engine.storage.LeafColumn;
import dev.dedalus.engine.storage.Pages;
import dev.dedalus.engine.storage.RowLayout;
import dev.dedalus.engine.storage.SetEncoding;
import dev.dedalus.engine.storage.Table;
import dev.dedalus.evaluate.Instruction;
import dev.dedalus.evaluate.Occurrence;
import dev.dedalus.evaluate.ir.IndexList;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Label;
import java.lang.classfile.TypeKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.IntStream;

/**
 * Generates a rule's body as nested loops over the matching rows, with the head in the innermost
 * loop. A condition that fails jumps to the next row of the enclosing loop. For a row of {@code
 * ask} in {@code done@c(id) :~ ask(c, id, k), item(k, x), x > 0}, the bytecode corresponds to:
 *
 * <pre>{@code
 * c, id, k = ask.row(row);
 * itemByKey.key = k;
 * for (int match = itemByKey.first(); match >= 0; match = itemByKey.next(match)) {
 *   x = item.row(match);
 *   if (x <= 0) continue;
 *   done.key = c, id;
 *   done.derive();
 * }
 * }</pre>
 */
final class BodyGenerator {
  private final CodeBuilder code;
  private final NodeStores stores;
  private final LeafCodec codec;
  private final RuleObjects objects;
  private final StageWorklist worklist;
  private final TermGenerator terms;
  private final SmallRowSetGenerator smallSets;
  private final TransientRowsGenerator transients;
  private final HeadGenerator heads;
  private final ScanGenerator scans;
  private final RuleContext context;
  private Map<Instruction.Lookup, ScanPlan> scanPlans = Map.of();

  BodyGenerator(CodeBuilder code, EngineState engine, RuleObjects objects, RuleContext context) {
    this.code = code;
    this.stores = engine.stores();
    this.codec = engine.codec();
    this.objects = objects;
    this.worklist = engine.worklist();
    this.context = context;
    this.terms = new TermGenerator(code, objects, codec, worklist.budget.work);
    this.smallSets = new SmallRowSetGenerator(code, objects, terms);
    this.scans = new ScanGenerator(code, stores, objects, terms);
    this.transients = new TransientRowsGenerator(code, objects, terms, worklist);
    this.heads = new HeadGenerator(code, objects, terms, transients, context);
  }

  /** Emits a transient or cogroup rule, which loops over all rows of its first literal. */
  void fromAll(JoinPlans.Start start, Label end) {
    int store = start.store();
    int row = code.allocateLocal(TypeKind.INT);
    if (context.scope() == null && start.threshold().isPresent()) {
      objects.load(
          code, start.threshold().get().in(stores.table(store), stores.columns(store), codec));
      RuntimeMember.EXTREME_ROW.emit(code).istore(row).iload(row).iflt(end);
      from(start, row, end);
      return;
    }
    // The test at the end shows the JIT compiler whether the loop ever repeats.
    top(store).ifeq(end).iconst_0().istore(row);
    Label loop = code.newBoundLabel();
    Label next = code.newLabel();
    from(start, row, next);
    code.labelBinding(next);
    // If the literal binds nothing, further rows would derive the same rows again.
    if (start.occurrence().columns().size() > 0) {
      code.iinc(row, 1).iload(row);
      top(store).if_icmplt(loop);
    }
  }

  private CodeBuilder top(int store) {
    SmallRowSet smallSet = context.smallSet(store);
    return smallSet == null
        ? RuntimeMember.TABLE_TOP.emit(objects.load(code, stores.table(store)))
        : RuntimeMember.SMALL_SET_TOP.emit(objects.load(code, smallSet));
  }

  /** Emits the head of a reduction whose body has one row. */
  void reduceOnlyRow(Stage.Reduction reduction) {
    enter(reduction.rule());
    int row = code.allocateLocal(TypeKind.INT);
    code.iconst_0().istore(row);
    int arity = stores.columns(reduction.body()).types().size();
    IndexList all = new IndexList(IntStream.range(0, arity).boxed().toList());
    read(reduction.body(), row, all, all);
    List<Operand> columns = new ArrayList<>();
    for (Stage.Source source : reduction.columns()) {
      columns.add(
          switch (source) {
            case Stage.Source.Column(int number) -> terms.slot(number);
            case Stage.Source.Constant(long value) -> terms.constant(Value.of(value));
          });
    }
    heads.write(stores.headOf(reduction.head()), columns);
  }

  private void enter(int rule) {
    RuntimeMember.WORK_ENTER.emit(objects.load(code, worklist.budget.work).loadConstant(rule));
    visit();
  }

  /** Emits a body for one row of its first literal, whose number is in a local variable. */
  void from(JoinPlans.Start start, int row, Label fail) {
    Occurrence join = start.occurrence();
    scanPlans = start.scans();
    if (!context.isTransient()) {
      heads.skipIgnoredRetraction(stores.headOf(start.head()), fail);
    }
    enter(join.rule());
    read(start.store(), row, join.columns(), join.slots());
    if (context.scope() == null) {
      heads.read(stores.table(start.store()), row, terms.byColumn(join.columns(), join.slots()));
    }
    write(join.rest(), fail);
  }

  /** Emits the count of one iteration, which throws if the work exceeds a limit. */
  private void visit() {
    RuntimeMember.WORK_VISIT.emit(objects.load(code, worklist.budget.work));
  }

  /** Emits loads of the columns of a row, whose number is in a local variable. */
  private void read(int store, int row, IndexList columns, IndexList slots) {
    if (columns.size() == 0) {
      return;
    }
    RowLayout of = stores.columns(store);
    int cells = code.allocateLocal(TypeKind.REFERENCE);
    int from = code.allocateLocal(TypeKind.INT);
    SmallRowSet smallSet = context.smallSet(store);
    if (smallSet == null) {
      RuntimeMember.TABLE_PAGE.emit(objects.load(code, context.table(stores, store)).iload(row));
      code.astore(cells).iload(row).loadConstant(Pages.MASK).iand();
    } else {
      smallSets.cells(smallSet);
      code.astore(cells).iload(row);
    }
    code.loadConstant(of.width()).imul().istore(from);
    for (int i = 0; i < columns.size(); i++) {
      int first = of.offsets().get(columns.at(i));
      List<Operand.Piece> pieces = new ArrayList<>();
      for (int leaf = first; leaf < of.offsets().get(columns.at(i) + 1); leaf++) {
        int local = code.allocateLocal(TypeKind.LONG);
        code.aload(cells).iload(from).loadConstant(leaf).iadd().laload().lstore(local);
        pieces.add(new Operand.Piece.Local(local));
      }
      terms.bind(slots.at(i), new Operand(of.types().get(columns.at(i)), pieces));
    }
  }

  /** Emits a jump to {@code fail} that is taken if any of these stores is empty. */
  void skipIfEmpty(IndexList joined, Label fail) {
    for (int i = 0; i < joined.size(); i++) {
      int store = joined.at(i);
      SmallRowSet smallSet = context.smallSet(store);
      if (smallSet != null) {
        smallSets.size(smallSet);
      } else if (context.rows(stores, store) != null) {
        RuntimeMember.RELATION_SIZE.emit(objects.load(code, stores.rows(store)));
      } else if (context.readsTransient(stores, store)) {
        top(store);
      } else {
        RuntimeMember.TABLE_SIZE.emit(objects.load(code, context.table(stores, store)));
      }
      code.ifeq(fail);
    }
  }

  /**
   * Emits an instruction and its successors. The code ends by jumping or falling through to {@code
   * fail}.
   */
  void write(Instruction instruction, Label fail) {
    switch (instruction) {
      case Instruction.Lookup lookup -> write(lookup, fail);
      case Instruction.Contains contains -> write(contains, fail);
      case Instruction.Compare compare -> {
        Operand left = terms.value(compare.left(), fail);
        Operand right = terms.value(compare.right(), fail);
        terms.compare(compare.comparator(), left, right, fail);
        write(compare.next(), fail);
      }
      case Instruction.Unify unify -> {
        terms.match(unify.pattern(), terms.value(unify.expression(), fail), fail);
        write(unify.next(), fail);
      }
      case Instruction.Enumerate enumerate -> write(enumerate, fail);
      case Instruction.Elements elements -> write(elements, fail);
      case Instruction.InRange range -> {
        Operand value = terms.slot(range.slot());
        terms.atLeast(value, terms.value(range.low(), fail), fail);
        terms.atLeast(terms.value(range.high(), fail), value, fail);
        write(range.next(), fail);
      }
      case Instruction.Invoke invoke -> write(invoke, fail);
      case Instruction.Emit emit -> write(emit, fail);
    }
  }

  private void write(Instruction.Lookup lookup, Label fail) {
    SmallRowSet smallSet = context.smallSet(lookup.store());
    if (smallSet != null) {
      int[] leaves = stores.indexed(lookup.store(), lookup.index());
      smallSets.each(
          smallSet,
          leaves,
          terms.slots(lookup.key()),
          fail,
          (row, next) -> {
            read(lookup.store(), row, lookup.columns(), lookup.slots());
            write(lookup.next(), next);
          });
      return;
    }
    Index index = context.index(stores, lookup.store(), lookup.index());
    int row = code.allocateLocal(TypeKind.INT);
    ScanPlan plan = scanPlans.get(lookup);
    Runnable first = () -> first(lookup.store(), lookup.index(), terms.slots(lookup.key()));
    Runnable successor =
        context.readsTransient(stores, lookup.store())
            ? () -> transients.next(stores.table(lookup.store()), index, row)
            : () -> RuntimeMember.INDEX_NEXT.emit(objects.load(code, index).iload(row));
    if (plan == null) {
      first.run();
    } else {
      successor = scans.start(lookup, plan, row, first, successor, fail);
    }
    code.dup().istore(row).iflt(fail);
    Label loop = code.newBoundLabel();
    Label next = code.newLabel();
    if (lookup.hides() != 0 && !context.isTransient()) {
      Label visible = code.newLabel();
      code.iload(context.sign()).loadConstant(lookup.hides()).if_icmpne(visible);
      code.iload(row).iload(context.row()).if_icmpeq(next);
      code.labelBinding(visible);
    }
    read(lookup.store(), row, lookup.columns(), lookup.slots());
    SortedMap<Integer, Operand> values = terms.byColumn(lookup.columns(), lookup.slots());
    values.putAll(
        terms.byColumn(stores.indexColumns(lookup.store(), lookup.index()), lookup.key()));
    heads.read(context.table(stores, lookup.store()), row, values);
    if (context.isTransient() && lookup.columns().size() == 0) {
      // A semi-join: further matches would derive the same rows again.
      write(lookup.next(), fail);
      code.goto_(fail);
      return;
    }
    write(lookup.next(), next);
    code.labelBinding(next);
    visit();
    successor.run();
    code.dup().istore(row).ifge(loop).goto_(fail);
  }

  /** Pushes the first row that has a key in an index of a store. */
  private void first(int store, int number, List<Operand> key) {
    Index index = context.index(stores, store, number);
    if (context.readsTransient(stores, store)) {
      transients.first(
          stores.table(store), stores.indexed(store, number), key, () -> first(index, key));
    } else {
      first(index, key);
    }
  }

  private void first(Index index, List<Operand> key) {
    terms.store(index.key, key);
    RuntimeMember first =
        index.key.length == 0 ? RuntimeMember.INDEX_FIRST_OF_ALL : RuntimeMember.INDEX_FIRST;
    first.emit(objects.load(code, index));
  }

  private void write(Instruction.Contains absent, AntiJoin join, Label fail) {
    List<Operand> columns = terms.slots(absent.key());
    List<Operand> key = new ArrayList<>();
    for (AntiJoin.KeyPart part : join.key()) {
      key.add(
          switch (part) {
            case AntiJoin.KeyPart.Column(int number) -> columns.get(number);
            case AntiJoin.KeyPart.Constant(var value) -> terms.constant(value);
          });
    }
    Label holds = code.newLabel();
    skipIfEmpty(new IndexList(List.of(join.store())), holds);
    first(join.store(), join.index(), key);
    code.ifge(fail).labelBinding(holds);
    write(absent.next(), fail);
  }

  private void write(Instruction.Contains contains, SmallRowSet smallSet, Label fail) {
    int[] leaves = IntStream.range(0, smallSet.key.length).toArray();
    Label found = code.newLabel();
    Label absent = contains.expected() ? fail : found;
    smallSets.each(
        smallSet,
        leaves,
        terms.slots(contains.key()),
        absent,
        (row, next) -> code.goto_(contains.expected() ? found : fail));
    code.labelBinding(found);
    write(contains.next(), fail);
  }

  private void write(Instruction.Contains contains, Label fail) {
    SmallRowSet smallSet = context.smallSet(contains.store());
    if (smallSet != null) {
      write(contains, smallSet, fail);
      return;
    }
    Optional<AntiJoin> join = stores.antiJoin(contains.store());
    if (join.isPresent()) {
      write(contains, join.get(), fail);
      return;
    }
    int row = code.allocateLocal(TypeKind.INT);
    Label holds = code.newLabel();
    Label absent = contains.expected() ? fail : holds;
    int store = contains.store();
    List<Operand> key = terms.slots(contains.key());
    if (context.readsTransient(stores, store)) {
      Table table = stores.table(store);
      transients.first(
          table, IntStream.range(0, table.width).toArray(), key, () -> find(store, key));
    } else {
      if (!contains.expected()) {
        skipIfEmpty(new IndexList(List.of(store)), absent);
      }
      find(store, key);
    }
    code.dup().istore(row).iflt(absent);
    if (contains.hides() != 0 && !context.isTransient()) {
      Label visible = code.newLabel();
      code.iload(context.sign()).loadConstant(contains.hides()).if_icmpne(visible);
      code.iload(row).iload(context.row()).if_icmpeq(absent);
      code.labelBinding(visible);
    }
    if (!contains.expected()) {
      code.goto_(fail);
    }
    code.labelBinding(holds);
    write(contains.next(), fail);
  }

  /** Pushes the number of a whole row, or a negative number. */
  private void find(int store, List<Operand> columns) {
    Table table = context.table(stores, store);
    terms.store(table.key, columns);
    CountedRelation rows = context.rows(stores, store);
    if (rows == null) {
      RuntimeMember.TABLE_FIND.emit(objects.load(code, table));
    } else {
      RuntimeMember.RELATION_FIND.emit(objects.load(code, rows));
    }
  }

  private void write(Instruction.Enumerate enumerate, Label fail) {
    Operand low = terms.value(enumerate.low(), fail);
    Operand high = terms.value(enumerate.high(), fail);
    int at = code.allocateLocal(TypeKind.LONG);
    terms.load(low.pieces().getFirst());
    code.lstore(at);
    objects.load(code, worklist.budget).loadConstant(enumerate.head()).lload(at);
    terms.load(high.pieces().getFirst());
    RuntimeMember.BUDGET_COUNT_RANGE.emit(code.loadConstant(enumerate.nested() ? 1 : 0));
    terms.bind(enumerate.slot(), new Operand(Type.Basic.INT, List.of(new Operand.Piece.Local(at))));
    Label loop = code.newBoundLabel();
    Label next = code.newLabel();
    code.lload(at);
    terms.load(high.pieces().getFirst());
    code.lcmp().ifgt(fail);

    visit();
    write(enumerate.next(), next);
    code.labelBinding(next);
    code.lload(at).loadConstant(Long.MAX_VALUE).lcmp().ifeq(fail);
    code.lload(at).lconst_1().ladd().lstore(at).goto_(loop);
  }

  private void write(Instruction.Elements elements, Label fail) {
    Operand set = terms.value(elements.set(), fail);
    if (set.type().equals(LeafCodec.EMPTY_SET)) {
      code.goto_(fail);
      return;
    }
    objects.load(code, worklist.budget);
    terms.load(set.pieces().getFirst());
    RuntimeMember.BUDGET_COUNT_VALUE.emit(code.l2i());
    SetEncoding.Cursor cursor = terms.cursor(set.type());
    objects.load(code, cursor);
    terms.load(set.pieces().getFirst());
    RuntimeMember.CURSOR_OPEN.emit(code.l2i());
    Label loop = code.newBoundLabel();
    RuntimeMember.CURSOR_NEXT.emit(objects.load(code, cursor)).ifeq(fail);
    visit();
    Type element = ((Type.SetOf) set.type()).element();
    terms.match(elements.pattern(), terms.read(element, cursor.element, 0), loop);
    write(elements.next(), loop);
    code.goto_(loop);
  }

  private void write(Instruction.Invoke invoke, Label fail) {
    List<Operand> arguments = new ArrayList<>();
    invoke.arguments().forEach(argument -> arguments.add(terms.value(argument, fail)));
    Label differs = invoke.negated() ? code.newLabel() : fail;
    FunctionCall call = terms.call(invoke.function(), arguments, differs);
    int at = 0;
    for (int i = 0; i < invoke.results().size(); i++) {
      Type type = call.resultTypes.get(i);
      terms.match(invoke.results().get(i), terms.read(type, call.results, at), differs);
      at += LeafColumn.of(type).size();
    }
    if (invoke.negated()) {
      code.goto_(fail);
      code.labelBinding(differs);
    }
    write(invoke.next(), fail);
  }

  private void write(Instruction.Emit emit, Label fail) {
    List<Operand> columns = new ArrayList<>();
    emit.columns().forEach(column -> columns.add(terms.value(column, fail)));
    heads.write(context.head(stores, emit.head()), columns);
    scans.accept();
  }
}
