package dev.dedalus.engine.io;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.encoding.CanonicalBytes;
import dev.dedalus.engine.operators.HeadSink;
import dev.dedalus.engine.operators.NodeMemory;
import dev.dedalus.engine.operators.StageWorklist;
import dev.dedalus.engine.operators.StepBudget;
import dev.dedalus.engine.operators.TransientRelation;
import dev.dedalus.engine.storage.BlobPool;
import dev.dedalus.engine.storage.Index;
import dev.dedalus.engine.storage.LeafCodec;
import dev.dedalus.engine.storage.NodeDictionary;
import dev.dedalus.engine.storage.RowLayout;
import dev.dedalus.engine.storage.Table;
import dev.dedalus.evaluate.LimitErrors;
import dev.dedalus.evaluate.ir.Catalog;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.frame.RowCodec;
import dev.dedalus.frame.WireInput;
import dev.dedalus.placement.Key;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.LibraryFiles;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.Parser;
import dev.dedalus.transport.RowBytes;
import dev.dedalus.transport.WireRelations;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import dev.dedalus.value.Value.NodeValue;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Checks that rows of every length are encoded like their boxed values, wherever a buffer has to
 * grow.
 */
class LongRowsTest {
  private static final int LENGTH_MAX = 700;
  private static final String PROGRAM =
      """
      program long;
      request put(id: int, text: string) -> done;
      reply done(id: int);
      component store {
        table all(a: string, b: bool, c: bytes, d: node, e: int, f: client, g: (int, string), h: bool);
        all(t, true, 0x00, self, i, c, (i, t), false) :- put(c, i, t), self(self).
        done@c(id) :~ put(c, id, _).
      }
      """;

  private final CheckedProgram program =
      Checker.check(
              Parser.parse("long", PROGRAM).program().orElseThrow(), Map.of(), new LibraryFiles())
          .program()
          .orElseThrow();
  private final Relation relation =
      program.relation(program.component("store"), "all").orElseThrow();
  private final NodeDictionary nodes = new NodeDictionary(program);
  private final LeafCodec codec = new LeafCodec(nodes, new BlobPool());
  private final RowCodec rows =
      new RowCodec(
          relation.columns().stream().map(Relation.Column::type).toList(),
          WireRelations.instances(program));
  private final WireRowCodec columns = new WireRowCodec(relation, codec);

  private static Row row(int length, int other) {
    String text = "t".repeat(length);
    return Row.of(
        Value.of(text),
        Value.of(true),
        Value.bytes("b".repeat(other)),
        new NodeValue("store", 0),
        Value.of(length * 0x0102030405L),
        new ClientValue(-length, length),
        new Value.TupleValue(List.of(Value.of(-1), Value.of(text))),
        Value.of(true));
  }

  @Test
  void travelAsTheirValuesDo() throws MalformedFrameException {

    for (int length = 0; length <= LENGTH_MAX; length++) {
      Row row = row(length, length % 7);
      long[] cells = new long[16];
      codec.write(row, cells);
      var expected = Unpooled.buffer();
      rows.write(expected, row);
      var found = Unpooled.buffer();
      RowBytes encoded = new RowBytes(0);
      columns.write(encoded, cells, 0);
      encoded.write(found);
      long[] read = new long[cells.length];
      WireInput in = rows.bytes(row);
      columns.read(in, read, 0);
      assertArrayEquals(cells, read);
      assertEquals(0, in.left());
      assertArrayEquals(ByteBufUtil.getBytes(expected), ByteBufUtil.getBytes(found), "" + length);
    }
  }

  @Test
  void haveTheSlotOfTheirValues() {
    RowLayout columns =
        RowLayout.of(relation.columns().stream().map(Relation.Column::type).toList());
    Key key = Key.ofColumns(List.of(0, 1, 4, 3, 2, 7, 6));
    for (int length = 0; length <= LENGTH_MAX; length++) {
      Row row = row(length / 2, length - length / 2);
      long[] cells = new long[16];
      codec.write(row, cells);
      assertEquals(
          CanonicalBytes.slot(key.of(row)),
          new PartitionKeyHasher(columns, key, codec).slot(cells, 0),
          "" + length);
    }
  }

  @Test
  void areRefusedWhereverTheyAreCut() {
    WireInput whole = rows.bytes(row(9, 3));
    for (int end = 0; end < whole.left(); end++) {
      WireInput cut = new WireInput(whole.array(), 0, end);
      Exception refused = assertThrows(Exception.class, () -> columns.read(cut, new long[16], 0));
      assertTrue(
          refused instanceof MalformedFrameException
              || refused instanceof IndexOutOfBoundsException);
    }
  }

  @Test
  void areRefusedWhereverAStringIsNotUtf8() {
    for (int at = 0; at < 19; at++) {
      WireInput in = rows.bytes(row(19, 0));
      in.array()[Integer.BYTES + at] = (byte) 0xff;
      assertThrows(MalformedFrameException.class, () -> columns.read(in, new long[16], 0));
    }
  }

  @Test
  void keepTheirTextsWhileTheyWaitForLaterStepsAndNoLonger() throws MalformedFrameException {
    Table table = new Table(columns.width());
    TransientRelation arrivals =
        new TransientRelation(
            table,
            new Index[0],
            new StageWorklist(
                new int[1],
                1,
                new StepBudget(
                    new Catalog(), new LimitErrors(List.of()), new NodeMemory(codec.blobs()))),
            0,
            false);
    Inbox inbox = new Inbox(new WireRowCodec[] {columns}, new HeadSink[] {arrivals}, codec);
    RowLayout types = RowLayout.of(relation.columns().stream().map(Relation.Column::type).toList());
    for (int sent = 0, taken = 0; taken < LENGTH_MAX; ) {
      for (int i = 0; i < 3 && sent < LENGTH_MAX; i++, sent++) {
        inbox.begin();
        inbox.read(0, 0, rows.bytes(row(sent, sent)), true);
        inbox.end();
      }
      inbox.begin();
      inbox.read(0, 0, rows.bytes(row(sent + 1, taken)), true);
      inbox.drop();
      assertTrue(inbox.bytes() >= (long) inbox.size() * taken);
      assertEquals(1, inbox.sizeWithin(1));
      assertEquals(inbox.size(), inbox.sizeWithin(inbox.bytes() - 1));
      inbox.take(2, new long[1]);
      assertEquals(2, table.size());
      for (int i = 0; i < 2; i++, taken++) {
        assertEquals(
            row(taken, taken),
            codec.row(types, 0, types.types().size(), table.page(i), table.offset(i)));
      }
      var _ = arrivals.endTick();
      inbox.retainBlobs();
      codec.blobs().sweep();
    }
    assertEquals(0, codec.blobs().size());
    assertEquals(0, inbox.bytes());
  }
}
