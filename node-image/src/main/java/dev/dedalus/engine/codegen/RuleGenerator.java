package dev.dedalus.engine.codegen;

import static java.lang.classfile.ClassFile.ACC_PRIVATE;
import static java.lang.constant.ConstantDescs.CD_int;
import static java.lang.constant.ConstantDescs.CD_void;
import static java.lang.constant.ConstantDescs.MTD_void;

import dev.dedalus.engine.operators.CogroupAggregate;
import dev.dedalus.engine.operators.CogroupOperator;
import dev.dedalus.engine.operators.CompiledRuleSet;
import dev.dedalus.engine.operators.NodeStores;
import dev.dedalus.engine.plan.JoinPlans;
import dev.dedalus.engine.plan.NotCompiledException;
import dev.dedalus.engine.storage.Table;
import dev.dedalus.evaluate.Instruction;
import dev.dedalus.evaluate.Occurrence;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Label;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.SwitchCase;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Generates the class for each {@link RuleChunk}, with one method for each join order of each rule
 * that is not transient.
 */
public final class RuleGenerator {
  private static final ClassDesc SELF = ClassDesc.of(RuleGenerator.class.getPackageName(), "Rules");
  private static final MethodTypeDesc ON_CHANGE = MethodTypeDesc.of(CD_void, CD_int, CD_int);

  private final List<Integer> order;
  private final EngineState engine;
  private final NodeStores stores;
  private final JoinPlans joins;
  private final RuleObjects objects;

  private RuleGenerator(
      List<Integer> order, EngineState engine, RuleChunk chunk, RuleObjects objects) {
    this.order = order;
    this.engine = engine;
    this.stores = engine.stores();
    this.joins = chunk.joins();
    this.objects = objects;
  }

  /**
   * Generates and loads the code.
   *
   * @param order all stores in dependency order
   * @throws NotCompiledException if a rule is too long
   */
  public static CompiledRuleSet compile(List<Integer> order, JoinPlans joins, EngineState engine) {
    List<RuleChunk> chunks = RuleChunk.of(joins);
    Function<RuleChunk, CompiledRuleSet> generator =
        chunk ->
            new RuleClass<>(
                    SELF,
                    CompiledRuleSet.class,
                    (type, objects) -> new RuleGenerator(order, engine, chunk, objects).write(type))
                .instantiate(engine.shared());
    return chunks.size() == 1
        ? generator.apply(chunks.getFirst())
        : new ChunkedRuleSet(chunks, engine.stores().size(), generator);
  }

  private void write(ClassBuilder type) {
    writeJoins(type);
    writeDispatchers(type);
  }

  /** Writes the private methods, one for each join. */
  private void writeJoins(ClassBuilder type) {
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

  /** Emits a cogroup rule. */
  private void writeAll(CodeBuilder code, JoinPlans.Start start, CogroupOperator cogroups) {
    BodyGenerator body = new BodyGenerator(code, engine, objects, RuleContext.in(cogroups));
    Label end = code.newLabel();
    body.skipIfEmpty(start.occurrence().joined(), end);
    body.fromAll(start, end);
    code.labelBinding(end).return_();
  }

  /** Emits a recursive rule for one row of one of its literals. */
  private void writeOne(CodeBuilder code, JoinPlans.Start start) {
    Occurrence join = start.occurrence();
    RuleContext context = RuleContext.in(stores.recursionOf(start.head()));
    BodyGenerator body = new BodyGenerator(code, engine, objects, context);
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
            engine,
            objects,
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
        new BodyGenerator(code, engine, objects, new RuleContext(none, sign, false, null));
    Label end = code.newLabel();
    body.write(rule, end);
    code.labelBinding(end).return_();
  }
}
