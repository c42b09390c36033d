package dev.dedalus.engine.codegen;

import dev.dedalus.engine.operators.CogroupAggregate;
import dev.dedalus.engine.operators.CountedRelation;
import dev.dedalus.engine.operators.ForgetMatches;
import dev.dedalus.engine.operators.FunctionCall;
import dev.dedalus.engine.operators.HeadSink;
import dev.dedalus.engine.operators.SmallRowSet;
import dev.dedalus.engine.operators.StepBudget;
import dev.dedalus.engine.plan.MinMaxPruning;
import dev.dedalus.engine.storage.Index;
import dev.dedalus.engine.storage.OrderedScan;
import dev.dedalus.engine.storage.SetEncoding;
import dev.dedalus.engine.storage.Table;
import dev.dedalus.evaluate.WorkMeter;
import dev.dedalus.evaluate.ir.OverflowCheck;
import dev.dedalus.function.ArithmeticFailure;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Opcode;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.function.Consumer;

/**
 * A method or field of the engine that generated rules use.
 *
 * <p>Bytecode refers to members by name, which javac does not check, and the JVM links a reference
 * only when it first executes it. All references are therefore listed here and resolved when this
 * class is initialized. A member that was renamed or is not public then fails the compilation of
 * every program, and not only of a program with a rare construct.
 */
final class RuntimeMember {
  static final RuntimeMember TABLE_PAGE = method(Table.class, "page", int.class);
  static final RuntimeMember RUN = method(Runnable.class, "run");
  static final RuntimeMember TABLE_FIRST_PAGE = method(Table.class, "firstPage");
  static final RuntimeMember TABLE_SET_TOP = assignment(Table.class, "top");
  static final RuntimeMember TABLE_TOP = field(Table.class, "top");
  static final RuntimeMember TABLE_SIZE = method(Table.class, "size");
  static final RuntimeMember TABLE_FIND = method(Table.class, "find");

  static final RuntimeMember INDEX_FIRST = method(Index.class, "first");
  static final RuntimeMember INDEX_FIRST_OF_ALL = method(Index.class, "firstOfAll");
  static final RuntimeMember INDEX_NEXT = method(Index.class, "next", int.class);

  static final RuntimeMember SCAN_FIRST = method(OrderedScan.class, "first", long.class);
  static final RuntimeMember SCAN_NEXT = method(OrderedScan.class, "next", int.class);
  static final RuntimeMember SCAN_ACCEPT = method(OrderedScan.class, "accept");

  static final RuntimeMember RELATION_SIZE = method(CountedRelation.class, "size");
  static final RuntimeMember RELATION_FIND = method(CountedRelation.class, "find");
  static final RuntimeMember RELATION_DELETE = method(CountedRelation.class, "delete", int.class);
  static final RuntimeMember FORGET_ALLOW =
      method(ForgetMatches.class, "allow", int.class, int.class);
  static final RuntimeMember FORGET_IGNORES_RETRACTIONS =
      method(ForgetMatches.class, "ignoresRetractions");
  static final RuntimeMember RELATION_SUPPORT_NEXT =
      method(CountedRelation.class, "supportNext", int.class, int.class);

  static final RuntimeMember SMALL_SET_CELLS = field(SmallRowSet.class, "cells");
  static final RuntimeMember SMALL_SET_TOP = field(SmallRowSet.class, "top");
  static final RuntimeMember SMALL_SET_COUNT = method(SmallRowSet.class, "countDerivation");
  static final RuntimeMember SMALL_SET_APPEND = method(SmallRowSet.class, "append");

  static final RuntimeMember HEAD_DERIVE = method(HeadSink.class, "derive");
  static final RuntimeMember HEAD_SUPPORT = method(HeadSink.class, "support", int.class);

  static final RuntimeMember CURSOR_OPEN = method(SetEncoding.Cursor.class, "open", int.class);
  static final RuntimeMember CURSOR_NEXT = method(SetEncoding.Cursor.class, "next");

  static final RuntimeMember BUDGET_COUNT_RANGE =
      method(StepBudget.class, "countRange", int.class, long.class, long.class, boolean.class);
  static final RuntimeMember WORK_ENTER = method(WorkMeter.class, "enter", int.class);
  static final RuntimeMember WORK_START_RULE = method(WorkMeter.class, "startRule");
  static final RuntimeMember BUDGET_COUNT_DERIVATION = method(StepBudget.class, "countDerivation");
  static final RuntimeMember WORK_VISIT = method(WorkMeter.class, "visit");
  static final RuntimeMember BUDGET_COUNT_VALUE = method(StepBudget.class, "countValue", int.class);
  static final RuntimeMember AGGREGATE_FOLD = method(CogroupAggregate.class, "fold");
  static final RuntimeMember EXTREME_ROW = method(MinMaxPruning.Search.class, "row");
  static final RuntimeMember FUNCTION_APPLY = method(FunctionCall.class, "apply", WorkMeter.class);
  static final RuntimeMember LEAF_COMPARE =
      method(TermGenerator.LeafComparison.class, "compare", long.class, long.class);

  static final RuntimeMember ADD_OVERFLOWS = overflowTest("addOverflows");
  static final RuntimeMember SUBTRACT_OVERFLOWS = overflowTest("subtractOverflows");
  static final RuntimeMember MULTIPLY_OVERFLOWS = overflowTest("multiplyOverflows");
  static final RuntimeMember DIVIDE_OVERFLOWS = overflowTest("divideOverflows");
  static final RuntimeMember OVERFLOW_REPORT = method(OverflowCheck.class, "report");

  private final Consumer<CodeBuilder> instruction;

  private RuntimeMember(Consumer<CodeBuilder> instruction) {
    this.instruction = instruction;
  }

  /** Emits the call or the access to the field. The receiver and arguments must be on the stack. */
  CodeBuilder emit(CodeBuilder code) {
    instruction.accept(code);
    return code;
  }

  private static RuntimeMember overflowTest(String name) {
    return method(ArithmeticFailure.class, name, long.class, long.class);
  }

  private static RuntimeMember method(Class<?> owner, String name, Class<?>... parameters) {
    try {
      ClassDesc declaring = accessible(owner);
      Method method = owner.getMethod(name, parameters);
      MethodType signature = MethodType.methodType(method.getReturnType(), parameters);
      MethodTypeDesc type = MethodTypeDesc.ofDescriptor(signature.descriptorString());
      if (Modifier.isStatic(method.getModifiers())) {
        return new RuntimeMember(code -> code.invokestatic(declaring, name, type));
      }
      return new RuntimeMember(
          owner.isInterface()
              ? code -> code.invokeinterface(declaring, name, type)
              : code -> code.invokevirtual(declaring, name, type));
    } catch (ReflectiveOperationException missing) {
      throw new LinkageError("generated code cannot call " + owner.getName() + "." + name, missing);
    }
  }

  private static RuntimeMember field(Class<?> owner, String name) {
    return access(Opcode.GETFIELD, owner, name);
  }

  private static RuntimeMember assignment(Class<?> owner, String name) {
    return access(Opcode.PUTFIELD, owner, name);
  }

  private static RuntimeMember access(Opcode opcode, Class<?> owner, String name) {
    try {
      ClassDesc declaring = accessible(owner);
      ClassDesc type = HiddenClasses.desc(owner.getField(name).getType());
      return new RuntimeMember(code -> code.fieldAccess(opcode, declaring, name, type));
    } catch (ReflectiveOperationException missing) {
      throw new LinkageError("generated code cannot use " + owner.getName() + "." + name, missing);
    }
  }

  /** Describes a class after checking that this package, where rules are loaded, may use it. */
  private static ClassDesc accessible(Class<?> type) throws IllegalAccessException {
    return HiddenClasses.desc(MethodHandles.lookup().accessClass(type));
  }
}
