package dev.dedalus.engine.codegen;

import static java.lang.classfile.ClassFile.ACC_PRIVATE;
import static java.lang.constant.ConstantDescs.CD_int;
import static java.lang.constant.ConstantDescs.CD_void;
import static java.lang.constant.ConstantDescs.INIT_NAME;
import static java.lang.constant.ConstantDescs.MTD_void;

import dev.dedalus.engine.operators.CogroupAggregate;
import dev.dedalus.engine.operators.CogroupOperator;
import dev.dedalus.engine.operators.CompiledRuleSet;
import dev.dedalus.engine.operators.NodeStores;
import dev.dedalus.engine.operators.SmallRowSet;
import dev.dedalus.engine.operators.StageWorklist;
import dev.dedalus.engine.plan.JoinPlans;
import dev.dedalus.engine.plan.MinMaxPruning;
import dev.dedalus.engine.plan.NotCompiledException;
import dev.dedalus.engine.storage.LeafCodec;
import dev.dedalus.engine.storage.Table;
import dev.dedalus.evaluate.Instruction;
import dev.dedalus.evaluate.Occurrence;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.TypeKind;
import java.lang.classfile.attribute.CodeAttribute;
import java.lang.classfile.instruction.SwitchCase;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodHandles;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Generates the class for each {@link RuleChunk}, with one method for each join order of each rule.
 */
public final class RuleGenerator {
  /** The JIT compiler does not compile longer methods. */
  static final int METHOD_BYTES_MAX = 8_000;

  private static final ClassDesc SELF = ClassDesc.of(RuleGenerator.class.getPackageName(), "Rules");
  private static final MethodTypeDesc ON_CHANGE = MethodTypeDesc.of(CD_void, CD_int, CD_int);

  private final List<Integer> order;
  private final NodeStores stores;
  private final JoinPlans joins;

  private final LeafCodec codec;
  private final StageWorklist worklist;
  private final RuleObjects objects;

  private RuleGenerator(
      List<Integer> order,
      NodeStores stores,
      RuleChunk chunk,
      LeafCodec codec,
      StageWorklist worklist,
      boolean shared) {
    this.objects = new RuleObjects(SELF, shared);
    this.order = order;
    this.stores = stores;
    this.joins = chunk.joins();

    this.codec = codec;
    this.worklist = worklist;
  }

  /**
   * Generates and loads the code.
   *
   * @param order all stores in dependency order
   * @param shared the classes of the process's other shards; empty if it has only one
   * @throws NotCompiledException if a rule is too long
   */
  public static CompiledRuleSet compile(
      List<Integer> order,
      NodeStores stores,
      JoinPlans joins,
      LeafCodec codec,
      StageWorklist worklist,
      Optional<SharedRuleClasses> shared) {
    List<RuleChunk> chunks = RuleChunk.of(joins);
    Function<RuleChunk, CompiledRuleSet> generator =
        chunk ->
            shared
                .flatMap(classes ->
                    new RuleGenerator(order, stores, chunk, codec, worklist, true).share(classes))
                .orElseGet(
                    () -> new RuleGenerator(order, stores, chunk, codec, worklist, false).load());
    return chunks.size() == 1
        ? generator.apply(chunks.getFirst())
        : new ChunkedRuleSet(chunks, stores.size(), generator);
  }

  private CompiledRuleSet load() {
    return HiddenClasses.load(
        MethodHandles.lookup(), generate(this::write), CompiledRuleSet.class, objects.objects());
  }

  /** Returns empty if the code is too long with fields, which take more bytes than constants. */
  private Optional<CompiledRuleSet> share(SharedRuleClasses classes) {
    try {
      byte[] bytes =
          generate(type -> {
            write(type);
            objects.writeFields(type);
          });
      return Optional.of(classes.instantiate(bytes, objects.objects()));
    } catch (NotCompiledException tooLong) {
      return Optional.empty();
    }
  }

  private static byte[] generate(Consumer<ClassBuilder> members) {
    byte[] bytes;
    try {
      bytes = HiddenClasses.write(SELF, CompiledRuleSet.class, members);
    } catch (IllegalArgumentException tooLarge) {
      // The class file library reports a method or a constant pool over its 64 KiB limit this way.
      throw new NotCompiledException("the rules do not fit in a class: " + tooLarge.getMessage());
    }
    checkLengths(ClassFile.of().parse(bytes));
    return bytes;
  }

  private static void checkLengths(ClassModel code) {
    for (MethodModel method : code.methods()) {
      int length = method.code().map(found -> ((CodeAttribute) found).codeLength()).orElse(0);
      if (length > METHOD_BYTES_MAX && !method.methodName().equalsString(INIT_NAME)) {
        throw new NotCompiledException("a rule takes " + length + " bytes of code");
      }
    }
  }

  private void write(ClassBuilder type) {
    writeJoins(type);
    writeDispatchers(type);
  }

  /** Writes the private methods, one for each join. */
  private void writeJoins(ClassBuilder type) {
    for (int i = 0; i < joins.transients().size(); i++) {
      JoinPlans.Start start = joins.transients().get(i);
      type.withMethodBody(
          "runTransient" + i, MTD_void, ACC_PRIVATE, code -> writeAll(code, start, null));
    }
    for (int i = 0; i < joins.constant().size(); i++) {
      Instruction rule = joins.constant().get(i);
      type.withMethodBody("runConstant" + i, MTD_void, ACC_PRIVATE, code -> writeOnce(code, rule));
    }
    for (int i = 0; i < joins.incremental().size(); i++) {
      JoinPlans.Start start = joins.incremental().get(i);
      type.withMethodBody(
          "runIncremental" + i, ON_CHANGE, ACC_PRIVATE, code -> writeChange(code, start));
    }
    MethodTypeDesc number = MethodTypeDesc.of(CD_void, CD_int);
    for (int i = 0; i < joins.cogrouped().size(); i++) {
      writeCogroups(type, i);
    }
    for (int i = 0; i < joins.recursive().size(); i++) {
      JoinPlans.Start start = joins.recursive().get(i);
      type.withMethodBody("runRecursive" + i, number, ACC_PRIVATE, code -> writeOne(code, start));
    }
  }

  /** Writes the public methods, which select the joins by the number of a rule or a store. */
  private void writeDispatchers(ClassBuilder type) {
    MethodTypeDesc number = MethodTypeDesc.of(CD_void, CD_int);
    type.withMethodBody(
        "runRecursive",
        MethodTypeDesc.of(CD_void, CD_int, CD_int),
        ClassFile.ACC_PUBLIC,
        code ->
            choose(
                code,
                IntStream.range(0, joins.recursive().size()),
                i -> code.aload(0).iload(2).invokevirtual(SELF, "runRecursive" + i, number)));
    type.withMethodBody(
        "runCogroup",
        number,
        ClassFile.ACC_PUBLIC,
        code ->
            choose(
                code,
                IntStream.range(0, joins.cogrouped().size()),
                i -> code.aload(0).invokevirtual(SELF, "runCogroup" + i + "_", MTD_void)));
    type.withMethodBody(
        "runTransient",
        number,
        ClassFile.ACC_PUBLIC,
        code ->
            choose(
                code,
                IntStream.range(0, joins.transients().size()),
                i -> call(code, "runTransient", i)));
    type.withMethodBody(
        "runConstant",
        number,
        ClassFile.ACC_PUBLIC,
        code ->
            choose(
                code,
                IntStream.range(0, joins.constant().size()),
                i -> call(code, "runConstant", i)));
    type.withMethodBody(
        "runIncremental",
        MethodTypeDesc.of(CD_void, CD_int, CD_int, CD_int),
        ClassFile.ACC_PUBLIC,
        code ->
            choose(
                code,
                joins.incremental().stream().mapToInt(JoinPlans.Start::store).distinct().sorted(),
                store -> callFollowers(code, store)));
  }

  private static void call(CodeBuilder code, String name, int number) {
    code.aload(0).invokevirtual(SELF, name + number, MTD_void);
  }

  private void callFollowers(CodeBuilder code, int store) {
    for (int i = 0; i < joins.incremental().size(); i++) {
      if (joins.incremental().get(i).store() == store) {
        code.aload(0).iload(2).iload(3).invokevirtual(SELF, "runIncremental" + i, ON_CHANGE);
      }
    }
  }

  /** Emits a switch over the first argument, for ascending values. */
  private static void choose(CodeBuilder code, IntStream values, Consumer<Integer> each) {
    Label end = code.newLabel();
    List<SwitchCase> cases = values.mapToObj(i -> SwitchCase.of(i, code.newLabel())).toList();
    if (!cases.isEmpty()) {
      code.iload(1);
      // A table takes 4 bytes for each value between the first and the last, a lookup 8 for each
      // case.
      if (cases.getLast().caseValue() - cases.getFirst().caseValue() < 2 * RuleChunk.JOINS_MAX) {
        code.tableswitch(end, cases);
      } else {
        code.lookupswitch(end, cases);
      }
      for (SwitchCase one : cases) {
        code.labelBinding(one.target());
        each.accept(one.caseValue());
        code.goto_(end);
      }
    }
    code.labelBinding(end).return_();
  }

  /** Emits the rules of a cogroup plan, and a method that calls them in dependency order. */
  private void writeCogroups(ClassBuilder type, int plan) {
    CogroupOperator cogroups = stores.cogroups().get(plan);
    List<JoinPlans.Start> rules = joins.cogrouped().get(plan);
    for (int i = 0; i < rules.size(); i++) {
      JoinPlans.Start start = rules.get(i);
      type.withMethodBody(
          "runCogroup" + plan + "_" + i,
          MTD_void,
          ACC_PRIVATE,
          code -> writeAll(code, start, cogroups));
    }
    type.withMethodBody(
        "runCogroup" + plan + "_",
        MTD_void,
        ACC_PRIVATE,
        code -> {
          for (int store : order) {
            for (int i = 0; i < rules.size(); i++) {
              if (rules.get(i).head() == store) {
                call(code, "runCogroup" + plan + "_", i);
              }
            }
            for (CogroupAggregate fold : cogroups.folds(store)) {
              RuntimeMember.AGGREGATE_FOLD.emit(objects.load(code, fold));
            }
          }
          code.return_();
        });
  }

  /** Emits a transient or cogroup rule, which loops over all rows of its first literal. */
  private void writeAll(
      CodeBuilder code, JoinPlans.Start start, @Nullable CogroupOperator cogroups) {
    BodyGenerator body =
        new BodyGenerator(code, stores, objects, codec, worklist, RuleContext.in(cogroups));
    Occurrence join = start.occurrence();
    Label end = code.newLabel();
    body.skipIfEmpty(join.joined(), end);
    int row = code.allocateLocal(TypeKind.INT);
    if (cogroups == null && start.threshold().isPresent()) {
      MinMaxPruning.Search search =
          start
              .threshold()
              .get()
              .in(stores.table(start.store()), stores.columns(start.store()), codec);
      objects.load(code, search);
      RuntimeMember.EXTREME_ROW.emit(code).istore(row).iload(row).iflt(end);
      body.from(start, row, end);
      code.labelBinding(end).return_();
      return;
    }
    code.iconst_0().istore(row);
    Label loop = code.newBoundLabel();
    Label next = code.newLabel();
    SmallRowSet smallSet = cogroups == null ? null : cogroups.smallSet(start.store());
    code.iload(row);
    if (smallSet == null) {
      RuntimeMember.TABLE_TOP.emit(objects.load(code, stores.table(start.store())));
    } else {
      RuntimeMember.SMALL_SET_TOP.emit(objects.load(code, smallSet));
    }
    code.if_icmpge(end);
    body.from(start, row, next);
    code.labelBinding(next);
    // If the literal binds nothing, further rows would derive the same rows again.
    if (join.columns().size() > 0) {
      code.iinc(row, 1).goto_(loop);
    }
    code.labelBinding(end).return_();
  }

  /** Emits a recursive rule for one row of one of its literals. */
  private void writeOne(CodeBuilder code, JoinPlans.Start start) {
    Occurrence join = start.occurrence();
    RuleContext context = RuleContext.in(stores.recursionOf(start.head()));
    BodyGenerator body = new BodyGenerator(code, stores, objects, codec, worklist, context);
    Label end = code.newLabel();
    body.skipIfEmpty(join.joined(), end);
    body.from(start, code.parameterSlot(0), end);
    code.labelBinding(end).return_();
  }

  /** Emits an incremental rule for one changed row of one of its literals. */
  private void writeChange(CodeBuilder code, JoinPlans.Start start) {
    Occurrence join = start.occurrence();
    BodyGenerator body =
        new BodyGenerator(
            code,
            stores,
            objects,
            codec,
            worklist,
            new RuleContext(code.parameterSlot(0), code.parameterSlot(1), join.negated(), null));
    Label end = code.newLabel();
    body.skipIfEmpty(join.joined(), end);
    body.from(start, code.parameterSlot(0), end);
    code.labelBinding(end).return_();
  }

  /** Emits a rule without a positive literal that can change, which runs once at the start. */
  private void writeOnce(CodeBuilder code, Instruction rule) {
    int none = code.allocateLocal(TypeKind.INT);
    int sign = code.allocateLocal(TypeKind.INT);
    code.loadConstant(Table.NONE).istore(none).iconst_1().istore(sign);
    BodyGenerator body =
        new BodyGenerator(
            code, stores, objects, codec, worklist, new RuleContext(none, sign, false, null));
    Label end = code.newLabel();
    body.write(rule, end);
    code.labelBinding(end).return_();
  }
}
