package dev.dedalus.router.request;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.client.Catalogue;
import dev.dedalus.client.Link;
import dev.dedalus.frame.RowCodec;
import dev.dedalus.frame.WireInput;
import dev.dedalus.placement.Computation;
import dev.dedalus.placement.Distribution;
import dev.dedalus.placement.Key;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Routing;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.Relation.Column;
import dev.dedalus.semantics.Relation.Kind;
import dev.dedalus.semantics.Request;
import dev.dedalus.semantics.Request.Target;
import dev.dedalus.syntax.ParsedProgram;
import dev.dedalus.syntax.Term.Operator;
import dev.dedalus.transport.RandomValues;
import dev.dedalus.transport.RowBytes;
import dev.dedalus.value.Row;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import dev.dedalus.value.Value.NodeValue;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** What is sent as bytes against what the routing function says about rows as objects. */
class RequestDispatcherTest {
  private static final List<Column> COLUMNS =
      List.of(
          new Column("client", Type.Basic.CLIENT),
          new Column("name", Type.Basic.STRING),
          new Column("payload", Type.Basic.BYTES),
          new Column("id", Type.Basic.INT),
          new Column("other", Type.Basic.CLIENT),
          new Column("node", Type.Basic.NODE),
          new Column("low", Type.Basic.INT),
          new Column("pair", new Type.Tuple(List.of(Type.Basic.INT, Type.Basic.BOOL))),
          new Column("flag", Type.Basic.BOOL),
          new Column("set", new Type.SetOf(Type.Basic.INT)));

  private static final Key COMPUTED =
      new Key(
          List.of(
              new Computation.Arithmetic(
                  Operator.MULTIPLY, new Computation.Input(3), new Computation.Input(6))));

  private static final Distribution NOT_SPREAD = byKey(Key.ofColumns(List.of()));

  private final SplittableRandom random = new SplittableRandom(5);
  private final List<String> sent = new ArrayList<>();

  private static Placement placement(Distribution distribution) {
    TreeMap<String, Relation> globals = new TreeMap<>();
    SampleProgram.relation(globals, "ask", Kind.REQUEST, COLUMNS.toArray(Column[]::new));
    Component store = SampleProgram.component("store", 2, "ask");
    CheckedProgram program =
        new CheckedProgram(
            new ParsedProgram("sample.ded", "", "sample", List.of(), List.of()),
            new TreeMap<>(),
            globals,
            List.of(new Request("ask", "store", Target.ALL, List.of())),
            new TreeMap<>(),
            List.of(store));
    int partitions = distribution instanceof Distribution.Single ? 1 : 5;
    return Placement.asWritten(program)
        .with(
            new TreeMap<>(),
            List.of(new Part("store", "store", store.rules(), partitions, distribution)));
  }

  private static Distribution byKey(Key key) {
    return new Distribution.ByKey(new TreeMap<>(Map.of("ask", key)));
  }

  private static List<Distribution> distributions() {
    List<Distribution> all = new ArrayList<>();
    for (int column = 0; column < COLUMNS.size(); column++) {
      all.add(byKey(Key.ofColumns(List.of(column))));
    }
    all.add(NOT_SPREAD);
    all.add(byKey(Key.ofColumns(List.of(8, 3, 1, 4))));
    all.add(byKey(COMPUTED));
    all.add(new Distribution.ByKey(new TreeMap<>()));
    all.add(new Distribution.Any());
    all.add(new Distribution.Single());
    return all;
  }

  @Test
  void nodesGetTheRowsThatTheRoutingFunctionGivesThem() {
    for (Distribution distribution : distributions()) {
      Placement placement = placement(distribution);
      Routing routing = new Routing(placement);
      Catalogue catalogue = ProgramCatalogue.of(placement.program());
      List<RequestType> entries = RequestType.of(placement, catalogue);
      RowCodec whole = entries.getFirst().rows().whole();
      RequestDispatcher dispatcher = new RequestDispatcher(entries, placement, port(whole));
      Set<String> nodes = new HashSet<>();
      for (int i = 0; i < 200; i++) {
        Row row = row(placement.program().component("store").nodes());
        dispatcher.send(request(entries.getFirst(), row));
        List<String> expected = new ArrayList<>();
        for (int instance = 0; instance < 2; instance++) {
          for (PhysicalNode node : routing.route("ask", new NodeValue("store", instance), row)) {
            expected.add(node.name() + row);
            nodes.add(node.name());
          }
        }
        assertEquals(expected, sent, distribution::toString);
        sent.clear();
      }
      boolean spread = !distribution.equals(NOT_SPREAD) && placement.nodes().size() > 2;
      assertEquals(spread, nodes.size() > 2, distribution::toString);
    }
  }

  private Row row(List<NodeValue> nodes) {
    RandomValues values = new RandomValues(random, nodes);
    return Row.wrap(
        COLUMNS.stream().map(column -> values.next(column.type())).toArray(Value[]::new));
  }

  /** The request of a client that leaves {@code id} and {@code low} to the router. */
  private static InFlightRequest request(RequestType entry, Row row) {
    ClientValue client = (ClientValue) row.get(0);
    long id = ((Value.IntValue) row.get(3)).value();
    long low = ((Value.IntValue) row.get(6)).value();
    Row fields =
        Row.of(row.get(1), row.get(2), row.get(4), row.get(5), row.get(7), row.get(8), row.get(9));
    InFlightRequest request = new InFlightRequest(new Session(client), id, entry, 0);
    WireInput given = entry.rows().fields().bytes(fields);
    request.fill(
        new Submission(id, low, given, 0, (ended, answer) -> {}), RequestFingerprints.UNKNOWN);
    return request;
  }

  private NodeLinks port(RowCodec codec) {
    return new NodeLinks() {
      @Override
      public long passNanos() {
        return 0;
      }

      @Override
      public Link to(PhysicalNode node, String relation, int shard) {
        return new Link() {
          @Override
          public void send(RowBytes row) {
            ByteBuf out = Unpooled.buffer();
            row.write(out);
            sent.add(node.name() + codec.row(new WireInput(out.array(), 0, out.writerIndex())));
          }

          @Override
          public boolean isOpen() {
            return true;
          }
        };
      }
    };
  }
}
