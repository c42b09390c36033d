package dev.dedalus.engine.codegen;

import dev.dedalus.engine.operators.SmallRowSet;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Label;
import java.lang.classfile.TypeKind;
import java.util.List;
import java.util.stream.IntStream;

/** Generates inline scans of, and insertions into, a {@link SmallRowSet}. */
final class SmallRowSetGenerator {
  private final CodeBuilder code;
  private final RuleObjects objects;
  private final TermGenerator terms;

  SmallRowSetGenerator(CodeBuilder code, RuleObjects objects, TermGenerator terms) {
    this.code = code;
    this.objects = objects;
    this.terms = terms;
  }

  /** Pushes the number of rows. */
  void size(SmallRowSet smallSet) {
    RuntimeMember.SMALL_SET_TOP.emit(objects.load(code, smallSet));
  }

  /** Pushes the array of all rows. */
  void cells(SmallRowSet smallSet) {
    RuntimeMember.SMALL_SET_CELLS.emit(objects.load(code, smallSet));
  }

  /** Emits the insertion of a row unless it is present, like {@link SmallRowSet#derive()}. */
  void derive(SmallRowSet smallSet, List<Operand> values) {
    Label absent = code.newLabel();
    Label done = code.newLabel();
    RuntimeMember.SMALL_SET_COUNT.emit(objects.load(code, smallSet));
    each(
        smallSet,
        IntStream.range(0, smallSet.key.length).toArray(),
        values,
        absent,
        (row, next) -> code.goto_(done));
    int to = code.allocateLocal(TypeKind.INT);
    code.labelBinding(absent);
    objects.load(code, smallSet);
    RuntimeMember.SMALL_SET_APPEND.emit(code).istore(to).iload(to).iflt(done);
    cells(smallSet);
    for (Operand.Piece piece : Operand.pieces(values)) {
      code.dup().iload(to).iinc(to, 1);
      terms.load(piece);
      code.lastore();
    }
    code.pop().labelBinding(done);
  }

  /** The body of a loop over rows. */
  interface Row {
    /**
     * Emits the code for one matching row.
     *
     * @param row the local variable that holds the row's number
     * @param next the label that continues with the next row
     */
    void write(int row, Label next);
  }

  /**
   * Emits a scan of all rows.
   *
   * @param leaves the leaves that must equal {@code values}
   * @param end the label to jump to after the last row
   */
  void each(SmallRowSet smallSet, int[] leaves, List<Operand> values, Label end, Row found) {
    int row = code.allocateLocal(TypeKind.INT);
    code.iconst_0().istore(row);
    Label loop = code.newBoundLabel();
    Label next = code.newLabel();
    code.iload(row);
    size(smallSet);
    code.if_icmpge(end);
    List<Operand.Piece> pieces = Operand.pieces(values);
    for (int i = 0; i < leaves.length; i++) {
      if (smallSet.mayDiffer(leaves[i])) {
        cells(smallSet);
        code.iload(row)
            .loadConstant(smallSet.key.length)
            .imul()
            .loadConstant(leaves[i])
            .iadd()
            .laload();
        terms.load(pieces.get(i));
        code.lcmp().ifne(next);
      }
    }
    found.write(row, next);
    code.labelBinding(next).iinc(row, 1).goto_(loop);
  }
}
