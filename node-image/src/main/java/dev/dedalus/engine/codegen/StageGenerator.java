package dev.dedalus.engine.codegen;

import static java.lang.classfile.ClassFile.ACC_PRIVATE;
import static java.lang.classfile.ClassFile.ACC_PUBLIC;
import static java.lang.constant.ConstantDescs.CD_long;
import static java.lang.constant.ConstantDescs.CD_void;
import static java.lang.constant.ConstantDescs.MTD_void;

import dev.dedalus.engine.operators.CompiledStages;
import dev.dedalus.engine.operators.Stage;
import dev.dedalus.engine.operators.StageSchedule;
import dev.dedalus.engine.plan.JoinPlans;
import dev.dedalus.evaluate.ir.Catalog;
import dev.dedalus.evaluate.ir.IndexList;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Label;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Generates the stages of a tick, with one class for each word of the {@link StageWorklist}. Its
 * method {@code run} tests the bits in groups, and calls the rules directly. The JIT compiler thus
 * fuses the rules that run in most ticks, and leaves out the others:
 *
 * <pre>{@code
 * if ((due[3] & mask & 0xff) != 0) {
 *   if ((due[3] & mask & 1) != 0) {
 *     due[3] &= ~1;
 *     if (skipped.size() != 0) stage192_skip_reason();
 *   }
 *   while ((due[3] & mask & 2) != 0) {
 *     due[3] &= ~2;
 *     log.run();
 *   }
 *   ...
 * }
 * }</pre>
 */
public final class StageGenerator {
  private static final ClassDesc SELF =
      ClassDesc.of(StageGenerator.class.getPackageName(), "Stages");

  /** The stages whose bits are first tested together. */
  private static final int GROUP = 8;

  /** The joined stores of a rule that {@code run} tests. With more, that method is too long. */
  private static final int GUARDS_MAX = 4;

  private final StageSchedule schedule;
  private final Catalog catalog;
  private final EngineState engine;
  private final RuleObjects objects;
  private final int word;
  private final int end;

  private StageGenerator(
      StageSchedule schedule, Catalog catalog, EngineState engine, RuleObjects objects, int word) {
    this.schedule = schedule;
    this.catalog = catalog;
    this.engine = engine;
    this.objects = objects;
    this.word = word;
    this.end = Math.min((word + 1) * Long.SIZE, schedule.stages().size());
  }

  /**
   * Generates and loads the code of each word.
   *
   * @throws NotCompiledException if a rule is too long
   */
  public static List<CompiledStages> compile(
      StageSchedule schedule, Catalog catalog, EngineState engine) {
    return IntStream.range(0, Math.ceilDiv(schedule.stages().size(), Long.SIZE))
        .mapToObj(word ->
            new RuleClass<>(
                    SELF,
                    CompiledStages.class,
                    (type, objects) ->
                        new StageGenerator(schedule, catalog, engine, objects, word).write(type))
                .instantiate(engine.shared()))
        .toList();
  }

  private void write(ClassBuilder type) {
    type.withMethodBody("run", MethodTypeDesc.of(CD_void, CD_long), ACC_PUBLIC, this::writeRun);
    for (int stage = word * Long.SIZE; stage < end; stage++) {
      switch (schedule.stages().get(stage)) {
        case Stage.Rule(JoinPlans.Start start) ->
            type.withMethodBody(
                name(stage, start.head()), MTD_void, ACC_PRIVATE, code -> writeRule(code, start));
        case Stage.Reduction reduction ->
            type.withMethodBody(
                name(stage, reduction.head()),
                MTD_void,
                ACC_PRIVATE,
                code -> writeReduction(code, reduction));
        case Stage.Operator _ -> {}
      }
    }
  }

  /** Returns the name of a method, which tells a profiler's user the relation that it derives. */
  private String name(int stage, int head) {
    return "stage" + stage + "_" + catalog.shape(head).relation().replaceAll("\\W+", "_");
  }

  private void writeRun(CodeBuilder code) {
    for (int first = word * Long.SIZE; first < end; first += GROUP) {
      Label next = code.newLabel();
      skipUnlessDue(code, ((1L << GROUP) - 1) << first, next);
      for (int stage = first; stage < Math.min(first + GROUP, end); stage++) {
        writeCall(code, stage);
      }
      code.labelBinding(next);
    }
    code.return_();
  }

  private void writeCall(CodeBuilder code, int stage) {
    Label next = code.newLabel();
    skipUnlessDue(code, 1L << stage, next);
    Label again = code.newBoundLabel();
    objects.load(code, engine.worklist().due).loadConstant(word).dup2().laload();
    code.loadConstant(~(1L << stage)).land().lastore();
    if (schedule.isContained(stage)) {
      RuntimeMember.WORK_START_RULE.emit(objects.load(code, engine.worklist().budget.work));
    }
    switch (schedule.stages().get(stage)) {
      case Stage.Rule(JoinPlans.Start start) -> {
        body(code).skipIfEmpty(joined(start, 0, GUARDS_MAX), next);
        code.aload(0).invokevirtual(SELF, name(stage, start.head()), MTD_void);
      }
      case Stage.Reduction reduction ->
          code.aload(0).invokevirtual(SELF, name(stage, reduction.head()), MTD_void);
      case Stage.Operator(Runnable operator) -> {
        RuntimeMember.RUN.emit(objects.load(code, operator, Runnable.class));
        skipUnlessDue(code, 1L << stage, next);
        code.goto_(again);
      }
    }
    code.labelBinding(next);
  }

  private void skipUnlessDue(CodeBuilder code, long bits, Label skip) {
    objects.load(code, engine.worklist().due).loadConstant(word).laload();
    code.lload(code.parameterSlot(0)).land().loadConstant(bits).land();
    code.lconst_0().lcmp().ifeq(skip);
  }

  /** Returns some of the stores that must have rows. Constant ones are not worth the test. */
  private IndexList joined(JoinPlans.Start start, int from, int count) {
    IndexList all = start.occurrence().joined();
    return new IndexList(
        IntStream.range(0, all.size())
            .mapToObj(all::at)
            .filter(store -> !catalog.shape(store).constant())
            .skip(from)
            .limit(count)
            .toList());
  }

  private BodyGenerator body(CodeBuilder code) {
    return new BodyGenerator(code, engine, objects, RuleContext.in(null));
  }

  private void writeRule(CodeBuilder code, JoinPlans.Start start) {
    BodyGenerator body = body(code);
    Label done = code.newLabel();
    body.skipIfEmpty(joined(start, GUARDS_MAX, Integer.MAX_VALUE), done);
    body.fromAll(start, done);
    code.labelBinding(done).return_();
  }

  private void writeReduction(CodeBuilder code, Stage.Reduction reduction) {
    Label several = code.newLabel();
    RuntimeMember.TABLE_TOP.emit(objects.load(code, engine.stores().table(reduction.body())));
    code.iconst_1().if_icmpne(several);
    body(code).reduceOnlyRow(reduction);
    code.return_().labelBinding(several);
    RuntimeMember.RUN.emit(objects.load(code, reduction.operator(), Runnable.class)).return_();
  }
}
