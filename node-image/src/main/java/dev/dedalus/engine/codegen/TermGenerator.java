package dev.dedalus.engine.codegen;

import dev.dedalus.engine.operators.FunctionCall;
import dev.dedalus.engine.storage.LeafCodec;
import dev.dedalus.engine.storage.LeafColumn;
import dev.dedalus.engine.storage.RowComparator;
import dev.dedalus.engine.storage.SetEncoding;
import dev.dedalus.evaluate.WorkMeter;
import dev.dedalus.evaluate.ir.Expression;
import dev.dedalus.evaluate.ir.IndexList;
import dev.dedalus.evaluate.ir.Pattern;
import dev.dedalus.function.ProgramFunction;
import dev.dedalus.syntax.BodyItem.Comparator;
import dev.dedalus.syntax.Term.Operator;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Label;
import java.lang.classfile.TypeKind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Generates the code for expressions, patterns and comparisons. Each leaf of a value is computed
 * into a local variable.
 */
final class TermGenerator {
  private final CodeBuilder code;
  private final RuleObjects objects;
  private final LeafCodec codec;
  private final WorkMeter work;
  private final Map<Integer, Operand> slots = new HashMap<>();

  TermGenerator(CodeBuilder code, RuleObjects objects, LeafCodec codec, WorkMeter work) {
    this.work = work;
    this.code = code;
    this.objects = objects;
    this.codec = codec;
  }

  /** Binds a variable for the code that follows. */
  void bind(int slot, Operand value) {
    slots.put(slot, value);
  }

  /** A variable's value. */
  Operand slot(int slot) {
    return Objects.requireNonNull(slots.get(slot), "an unbound slot");
  }

  /** The values of some variables. */
  List<Operand> slots(IndexList places) {
    List<Operand> values = new ArrayList<>();
    for (int i = 0; i < places.size(); i++) {
      values.add(slot(places.at(i)));
    }
    return values;
  }

  /** Returns the values of some variables, keyed by the columns in which they occur. */
  SortedMap<Integer, Operand> byColumn(IndexList columns, IndexList places) {
    SortedMap<Integer, Operand> values = new TreeMap<>();
    for (int i = 0; i < columns.size(); i++) {
      values.put(columns.at(i), slot(places.at(i)));
    }
    return values;
  }

  /** Pushes a leaf. */
  void load(Operand.Piece piece) {
    switch (piece) {
      case Operand.Piece.Local(int number) -> code.lload(number);
      case Operand.Piece.Fixed(long value) -> code.loadConstant(value);
    }
  }

  /** Writes values to an array, one after the other. */
  void store(long[] to, List<Operand> values) {
    int at = 0;
    for (Operand value : values) {
      for (Operand.Piece piece : value.pieces()) {
        objects.load(code, to).loadConstant(at++);
        load(piece);
        code.lastore();
      }
    }
  }

  /** Reads a value from an array. */
  Operand read(Type type, long[] from, int first) {
    List<Operand.Piece> pieces = new ArrayList<>();
    for (int leaf = 0; leaf < LeafColumn.of(type).size(); leaf++) {
      int local = code.allocateLocal(TypeKind.LONG);
      objects.load(code, from).loadConstant(first + leaf).laload().lstore(local);
      pieces.add(new Operand.Piece.Local(local));
    }
    return new Operand(type, pieces);
  }

  /** Emits the evaluation of an expression, which jumps to {@code fail} if it has no value. */
  Operand value(Expression expression, Label fail) {
    return switch (expression) {
      case Expression.Slot(int index) -> slot(index);
      case Expression.Constant(Value value) -> constant(value);
      case Expression.Tuple(List<Expression> elements) -> {
        List<Type> types = new ArrayList<>();
        List<Operand.Piece> pieces = new ArrayList<>();
        for (Expression element : elements) {
          Operand value = value(element, fail);
          types.add(value.type());
          pieces.addAll(value.pieces());
        }
        yield new Operand(new Type.Tuple(types), pieces);
      }
      case Expression.Arithmetic arithmetic -> compute(arithmetic, fail);
      case Expression.Extremum extremum -> select(extremum, fail);
      case Expression.Call(ProgramFunction function, List<Expression> arguments) -> {
        List<Operand> values = new ArrayList<>();
        arguments.forEach(argument -> values.add(value(argument, fail)));
        FunctionCall call = call(function, values, fail);
        yield read(call.resultTypes.getFirst(), call.results, 0);
      }
    };
  }

  Operand constant(Value value) {
    return new Operand(
        LeafCodec.typeOf(value),
        Arrays.stream(codec.constant(value))
            .<Operand.Piece>mapToObj(Operand.Piece.Fixed::new)
            .toList());
  }

  private Operand compute(Expression.Arithmetic arithmetic, Label fail) {
    Operand left = value(arithmetic.left(), fail);
    Operand right = value(arithmetic.right(), fail);
    int result = code.allocateLocal(TypeKind.LONG);
    switch (arithmetic.operator()) {
      case DIVIDE, REMAINDER -> {
        load(right.pieces().getFirst());
        code.lconst_0().lcmp().ifeq(fail);
      }
      case ADD, SUBTRACT, MULTIPLY -> {}
    }
    arithmetic
        .check()
        .ifPresent(check ->
            overflowTest(arithmetic.operator(), right)
                .ifPresent(test -> {
                  Label fits = code.newLabel();
                  load(left.pieces().getFirst());
                  load(right.pieces().getFirst());
                  test.emit(code).ifeq(fits);
                  RuntimeMember.OVERFLOW_REPORT.emit(objects.load(code, check)).goto_(fail);
                  code.labelBinding(fits);
                }));
    load(left.pieces().getFirst());
    load(right.pieces().getFirst());
    switch (arithmetic.operator()) {
      case ADD -> code.ladd();
      case SUBTRACT -> code.lsub();
      case MULTIPLY -> code.lmul();
      case DIVIDE -> code.ldiv();
      case REMAINDER -> code.lrem();
    }
    code.lstore(result);
    return new Operand(Type.Basic.INT, List.of(new Operand.Piece.Local(result)));
  }

  /** Returns the test of an operation, unless it cannot overflow with this right operand. */
  private static Optional<RuntimeMember> overflowTest(Operator operator, Operand right) {
    return switch (operator) {
      case ADD -> Optional.of(RuntimeMember.ADD_OVERFLOWS);
      case SUBTRACT -> Optional.of(RuntimeMember.SUBTRACT_OVERFLOWS);
      case MULTIPLY -> Optional.of(RuntimeMember.MULTIPLY_OVERFLOWS);
      case DIVIDE ->
          right.pieces().getFirst() instanceof Operand.Piece.Fixed(long divisor) && divisor != -1
              ? Optional.empty()
              : Optional.of(RuntimeMember.DIVIDE_OVERFLOWS);
      case REMAINDER -> Optional.empty();
    };
  }

  private Operand select(Expression.Extremum extremum, Label fail) {
    Operand left = value(extremum.left(), fail);
    Operand right = value(extremum.right(), fail);
    List<Operand.Piece.Local> result = new ArrayList<>();
    left.pieces()
        .forEach(_ -> result.add(new Operand.Piece.Local(code.allocateLocal(TypeKind.LONG))));
    Label selected = code.newLabel();
    assign(result, right);
    compare(extremum.max() ? Comparator.GREATER : Comparator.LESS, left, right, selected);
    assign(result, left);
    code.labelBinding(selected);
    return new Operand(LeafCodec.commonType(left.type(), right.type()), List.copyOf(result));
  }

  private void assign(List<Operand.Piece.Local> locals, Operand value) {
    for (int i = 0; i < locals.size(); i++) {
      load(value.pieces().get(i));
      code.lstore(locals.get(i).number());
    }
  }

  /** Emits a function call, which jumps to {@code fail} if the function has no value. */
  FunctionCall call(ProgramFunction function, List<Operand> arguments, Label fail) {
    FunctionCall call =
        new FunctionCall(function, arguments.stream().map(Operand::type).toList(), codec);
    store(call.arguments, arguments);
    RuntimeMember.FUNCTION_APPLY.emit(objects.load(objects.load(code, call), work)).ifeq(fail);
    return call;
  }

  /** Creates a cursor for sets of this type. */
  SetEncoding.Cursor cursor(Type set) {
    return new SetEncoding.Cursor(((Type.SetOf) set).element(), codec.blobs());
  }

  /** Emits a pattern match, which jumps to {@code fail} on a mismatch. */
  void match(Pattern pattern, Operand value, Label fail) {
    switch (pattern) {
      case Pattern.Any() -> {}
      case Pattern.Bind(int slot) -> bind(slot, value);
      case Pattern.Equal(Expression expression) ->
          compare(Comparator.EQUAL, value, value(expression, fail), fail);
      case Pattern.Tuple(List<Pattern> elements) -> {
        List<Type> types = ((Type.Tuple) value.type()).elements();
        int first = 0;
        for (int i = 0; i < elements.size(); i++) {
          match(elements.get(i), value.element(types.get(i), first), fail);
          first += LeafColumn.of(types.get(i)).size();
        }
      }
    }
  }

  /** Emits a jump to {@code fail} that is taken if one integer is less than another. */
  void atLeast(Operand value, Operand least, Label fail) {
    compare(Comparator.GREATER_OR_EQUAL, value, least, fail);
  }

  /** Emits a comparison, which jumps to {@code fail} if it is false. */
  void compare(Comparator comparator, Operand left, Operand right, Label fail) {
    switch (comparator) {
      case EQUAL -> equal(left, right, fail);
      case NOT_EQUAL -> {
        Label differs = code.newLabel();
        equal(left, right, differs);
        code.goto_(fail);
        code.labelBinding(differs);
      }
      case LESS -> {
        order(left, right);
        code.ifge(fail);
      }
      case LESS_OR_EQUAL -> {
        order(left, right);
        code.ifgt(fail);
      }
      case GREATER -> {
        order(left, right);
        code.ifle(fail);
      }
      case GREATER_OR_EQUAL -> {
        order(left, right);
        code.iflt(fail);
      }
    }
  }

  private void equal(Operand left, Operand right, Label differs) {
    for (int i = 0; i < left.pieces().size(); i++) {
      if (!left.pieces().get(i).equals(right.pieces().get(i))) {
        load(left.pieces().get(i));
        load(right.pieces().get(i));
        code.lcmp().ifne(differs);
      }
    }
  }

  /** Pushes a negative, zero or positive number, like {@code compareTo}. */
  private void order(Operand left, Operand right) {
    List<LeafColumn> leaves = LeafColumn.of(LeafCodec.commonType(left.type(), right.type()));
    Label decided = code.newLabel();
    int order = code.allocateLocal(TypeKind.INT);
    for (int i = 0; i < leaves.size(); i++) {
      LeafColumn leaf = leaves.get(i);
      if (leaf.kind() == LeafColumn.Kind.NUMBER) {
        load(left.pieces().get(i));
        load(right.pieces().get(i));
        code.lcmp();
      } else {
        objects.load(code, new LeafComparison(leaf, codec, work));
        load(left.pieces().get(i));
        load(right.pieces().get(i));
        RuntimeMember.LEAF_COMPARE.emit(code);
      }
      code.istore(order);
      if (i < leaves.size() - 1) {
        code.iload(order).ifne(decided);
      }
    }
    code.labelBinding(decided);
    code.iload(order);
  }

  /** Compares leaves that are not plain numbers. */
  record LeafComparison(LeafColumn leaf, LeafCodec codec, WorkMeter work) {
    public int compare(long left, long right) {
      if (leaf.isHandle()) {
        int a = codec.blobs().length((int) left);
        int b = codec.blobs().length((int) right);
        // Sets are decoded for a comparison, and texts are compared many bytes at a time.
        long bytes =
            leaf.kind() == LeafColumn.Kind.SET ? (long) a + b : Math.min(a, b) / Long.BYTES;
        work.visit(bytes / WorkMeter.BYTES_PER_VISIT, 1);
      }
      return left == right ? 0 : RowComparator.compare(leaf, left, right, codec);
    }
  }
}
