package dev.dedalus.engine.codegen;

import dev.dedalus.engine.operators.HeadSink;
import dev.dedalus.engine.operators.StageWorklist;
import dev.dedalus.engine.operators.TransientRelation;
import dev.dedalus.engine.storage.Index;
import dev.dedalus.engine.storage.Table;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Label;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.util.List;

/**
 * Generates the accesses to a {@link TransientRelation}. Most ticks handle one request, so most of
 * these relations have at most one row, which the code reads and writes in place:
 *
 * <pre>{@code
 * long[] to = done.top == 0 ? done.firstPage() : done.key;
 * to[0] = c; to[1] = id;
 * if (done.top == 0) {
 *   done.top = 1; filled[2] |= 0x10; due[7] |= 0x300;
 * } else {
 *   done.derive();
 * }
 * }</pre>
 *
 * <p>Each rule has its own copy of these branches, so the JIT compiler drops those that the rule
 * does not take.
 */
final class TransientRowsGenerator {
  /** The relation itself schedules readers that are spread over more words. */
  private static final int READER_WORDS_MAX = 8;

  private final CodeBuilder code;
  private final RuleObjects objects;
  private final TermGenerator terms;
  private final StageWorklist worklist;

  TransientRowsGenerator(
      CodeBuilder code, RuleObjects objects, TermGenerator terms, StageWorklist worklist) {
    this.code = code;
    this.objects = objects;
    this.terms = terms;
    this.worklist = worklist;
  }

  static boolean canDerive(TransientRelation head) {
    return head.readers().size() <= READER_WORDS_MAX;
  }

  /** Emits the derivation of a row. */
  void derive(TransientRelation head, List<Operand> columns) {
    int top = code.allocateLocal(TypeKind.INT);
    top(head.table).dup().istore(top);
    code.ifThenElse(
        Opcode.IFEQ,
        first -> RuntimeMember.TABLE_FIRST_PAGE.emit(objects.load(first, head.table)),
        other -> objects.load(other, head.key()));
    int at = 0;
    for (Operand.Piece piece : Operand.pieces(columns)) {
      code.dup().loadConstant(at++);
      terms.load(piece);
      code.lastore();
    }
    Label another = code.newLabel();
    Label done = code.newLabel();
    code.pop().iload(top).ifne(another);
    RuntimeMember.TABLE_SET_TOP.emit(objects.load(code, head.table).iconst_1());
    RuntimeMember.BUDGET_COUNT_DERIVATION.emit(objects.load(code, worklist.budget));
    set(worklist.filled.bits, head.filledBit());
    head.readers().forEach(stages -> set(worklist.due, stages));
    code.goto_(done).labelBinding(another);
    RuntimeMember.HEAD_DERIVE.emit(objects.load(code, head, HeadSink.class)).labelBinding(done);
  }

  private void set(long[] words, StageWorklist.Bits bits) {
    objects.load(code, words).loadConstant(bits.word()).dup2().laload();
    code.loadConstant(bits.mask()).lor().lastore();
  }

  /**
   * Pushes the first row whose leaves have the values of a key, or a negative number.
   *
   * @param search emits the push for a table with several rows
   */
  void first(Table table, int[] leaves, List<Operand> key, Runnable search) {
    Label none = code.newLabel();
    Label done = code.newLabel();
    if (leaves.length > 0) {
      Label few = code.newLabel();
      top(table).iconst_1().if_icmple(few);
      search.run();
      code.goto_(done).labelBinding(few);
    }
    top(table).ifeq(none);
    List<Operand.Piece> pieces = Operand.pieces(key);
    for (int i = 0; i < leaves.length; i++) {
      RuntimeMember.TABLE_FIRST_PAGE.emit(objects.load(code, table));
      code.loadConstant(leaves[i]).laload();
      terms.load(pieces.get(i));
      code.lcmp().ifne(none);
    }
    code.iconst_0().goto_(done);
    code.labelBinding(none).loadConstant(Table.NONE).labelBinding(done);
  }

  /**
   * Pushes the successor of a row that {@link #first} has found, or a negative number.
   *
   * @param row the local variable with the row
   */
  void next(Table table, Index index, int row) {
    Label none = code.newLabel();
    Label done = code.newLabel();
    if (index.key.length == 0) {
      code.iload(row).iconst_1().iadd();
      top(table).if_icmpge(none).iload(row).iconst_1().iadd();
    } else {
      top(table).iconst_1().if_icmple(none);
      RuntimeMember.INDEX_NEXT.emit(objects.load(code, index).iload(row));
    }
    code.goto_(done).labelBinding(none).loadConstant(Table.NONE).labelBinding(done);
  }

  private CodeBuilder top(Table table) {
    return RuntimeMember.TABLE_TOP.emit(objects.load(code, table));
  }
}
