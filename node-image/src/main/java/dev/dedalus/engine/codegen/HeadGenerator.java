package dev.dedalus.engine.codegen;

import dev.dedalus.engine.operators.CountedRelation;
import dev.dedalus.engine.operators.HeadSink;
import dev.dedalus.engine.operators.HeadSinks;
import dev.dedalus.engine.operators.SmallRowSet;
import dev.dedalus.engine.operators.TransientRelation;
import dev.dedalus.engine.storage.Table;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Label;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Generates the code that derives a rule's head. If the head is a row that the body has just read,
 * the code passes its number and saves a lookup.
 */
final class HeadGenerator {
  private final CodeBuilder code;
  private final RuleObjects objects;
  private final TermGenerator terms;
  private final RuleContext context;
  private final TransientRowsGenerator transients;
  private final List<Read> reads = new ArrayList<>();

  /** A row that the body has read: the local variable with its number, and its leaves. */
  private record Read(Table table, int row, List<Operand.Piece> leaves) {}

  HeadGenerator(
      CodeBuilder code,
      RuleObjects objects,
      TermGenerator terms,
      TransientRowsGenerator transients,
      RuleContext context) {
    this.transients = transients;
    this.code = code;
    this.objects = objects;
    this.terms = terms;
    this.context = context;
  }

  /** Records that the body has read a row of a table, with these values by column. */
  void read(Table table, int row, SortedMap<Integer, Operand> columns) {
    reads.add(new Read(table, row, Operand.pieces(columns.values())));
  }

  private Optional<Integer> row(CountedRelation of, List<Operand> columns) {
    return reads.stream()
        .filter(read -> read.table.equals(of.table) && read.leaves.equals(Operand.pieces(columns)))
        .map(Read::row)
        .findFirst();
  }

  /** Emits an early exit for retractions from a forget rule that has no match to undo. */
  void skipIgnoredRetraction(HeadSink head, Label fail) {
    if (head instanceof HeadSinks.Forget(CountedRelation rows)) {
      Label proceed = code.newLabel();
      sign();
      code.ifge(proceed);
      RuntimeMember.FORGET_IGNORES_RETRACTIONS
          .emit(objects.load(code, rows.forgettable))
          .ifne(fail);
      code.labelBinding(proceed);
    }
  }

  /** Emits the derivation or retraction of a row. */
  void write(HeadSink head, List<Operand> columns) {
    if (head instanceof HeadSinks.Forget(CountedRelation rows) && row(rows, columns).isPresent()) {
      objects.load(code, rows.forgettable).iload(row(rows, columns).orElseThrow());
      if (context.isTransient()) {
        code.iconst_1();
      } else {
        sign();
      }
      RuntimeMember.FORGET_ALLOW.emit(code);
    } else if (head instanceof HeadSinks.NextTick(CountedRelation rows)
        && !context.isTransient()
        && row(rows, columns).isPresent()) {
      objects.load(code, rows).iload(row(rows, columns).orElseThrow());
      sign();
      RuntimeMember.RELATION_SUPPORT_NEXT.emit(code);
    } else if (head instanceof HeadSinks.Delete(CountedRelation rows)
        && row(rows, columns).isPresent()) {
      RuntimeMember.RELATION_DELETE.emit(
          objects.load(code, rows).iload(row(rows, columns).orElseThrow()));
    } else if (head instanceof TransientRelation relation
        && context.isTransient()
        && TransientRowsGenerator.canDerive(relation)) {
      transients.derive(relation, columns);
    } else if (head instanceof SmallRowSet smallSet) {
      new SmallRowSetGenerator(code, objects, terms).derive(smallSet, columns);
    } else {
      terms.store(head.key(), columns);
      // Typed as the interface, because most implementations are not visible from this package.
      objects.load(code, head, HeadSink.class);
      if (context.isTransient()) {
        RuntimeMember.HEAD_DERIVE.emit(code);
      } else {
        sign();
        RuntimeMember.HEAD_SUPPORT.emit(code);
      }
    }
  }

  /** Pushes 1 for a derivation or -1 for a retraction. */
  private void sign() {
    code.iload(context.sign());
    if (context.negated()) {
      code.ineg();
    }
  }
}
