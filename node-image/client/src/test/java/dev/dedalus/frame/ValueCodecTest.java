package dev.dedalus.frame;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import dev.dedalus.value.Value.NodeValue;
import dev.dedalus.value.Value.SetValue;
import dev.dedalus.value.Value.TupleValue;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that encoded set elements are ordered as the values are, for every type. */
class ValueCodecTest {
  private static final List<String> TEXTS = List.of("", "a", "aa", "b", "é", "\uffff", "𝄞");

  /** The values at which a signed, little-endian, UTF-16 or length-first order would differ. */
  private static final Map<Type, List<? extends Value>> EDGE_VALUES =
      Map.of(
          Type.Basic.INT,
          LongStream.of(Long.MIN_VALUE, -1, 0, 1, 256, Long.MAX_VALUE).mapToObj(Value::of).toList(),
          Type.Basic.BOOL,
          List.of(Value.of(false), Value.of(true)),
          Type.Basic.STRING,
          TEXTS.stream().map(Value::of).toList(),
          Type.Basic.BYTES,
          TEXTS.stream().map(Value::bytes).toList(),
          Type.Basic.NODE,
          List.of(
              NodeValue.NOBODY,
              new NodeValue("a", 1),
              new NodeValue("a", 256),
              new NodeValue("b", 0)),
          Type.Basic.CLIENT,
          List.of(
              new ClientValue(0, 1),
              new ClientValue(0, -1),
              new ClientValue(1, 0),
              new ClientValue(-1, 0)));

  private final NodeCodec nodes = nodesInReverseOrder();

  @Test
  void setsOfBasicValuesMustAscend() {
    EDGE_VALUES.forEach(this::assertOnlyAscendingPairsPass);
  }

  @Test
  void setsOfTuplesMustAscend() {
    EDGE_VALUES.forEach((type, values) ->
        assertOnlyAscendingPairsPass(
            new Type.Tuple(List.of(type, type)), pairs(values, TupleValue::new)));
  }

  @Test
  void setsOfSetsMustAscend() {
    EDGE_VALUES.forEach((type, values) ->
        assertOnlyAscendingPairsPass(new Type.SetOf(type), pairs(values, SetValue::new)));
  }

  @Test
  void theColumnAfterEqualSetsDecidesTheOrder() {
    Type type = new Type.Tuple(List.of(new Type.SetOf(Type.Basic.INT), Type.Basic.INT));
    List<Value> tuples = new ArrayList<>();
    for (List<Value> set : List.of(List.<Value>of(), List.of(Value.of(1), Value.of(2)))) {
      Stream.of(Value.of(0), Value.of(3))
          .forEach(last -> tuples.add(new TupleValue(List.of(new SetValue(set), last))));
    }
    assertOnlyAscendingPairsPass(type, tuples);
  }

  @Test
  void eachElementIsComparedWithItsPredecessor() {
    assertEquals(
        "a set is not in canonical order",
        pass(Type.Basic.INT, List.of(Value.of(1), Value.of(3), Value.of(2))));
  }

  private void assertOnlyAscendingPairsPass(Type type, List<? extends Value> values) {
    for (Value left : values) {
      for (Value right : values) {
        assertEquals(
            left.compareTo(right) < 0 ? "0 bytes left" : "a set is not in canonical order",
            pass(type, List.of(left, right)),
            () -> left + " before " + right);
      }
    }
  }

  /** Encodes the elements as a set in the given order, and returns the outcome of validating it. */
  private String pass(Type type, List<Value> elements) {
    ByteBuf out = Unpooled.buffer().writeIntLE(elements.size());
    elements.forEach(element -> ValueCodec.of(type, nodes).write(out, element));
    WireInput in = new WireInput(out.array(), 0, out.writerIndex());
    try {
      ValueCodec.of(new Type.SetOf(type), nodes).pass(in);
      return in.left() + " bytes left";
    } catch (MalformedFrameException malformed) {
      return String.valueOf(malformed.getMessage());
    }
  }

  private static List<Value> pairs(
      List<? extends Value> values, Function<List<Value>, Value> pair) {
    return values.stream()
        .flatMap(left -> values.stream().map(right -> pair.apply(List.of(left, right))))
        .toList();
  }

  /** Numbers the components against the order of their names. */
  private static NodeCodec nodesInReverseOrder() {
    Map<String, Integer> instances = new TreeMap<>(Comparator.reverseOrder());
    instances.putAll(Map.of("a", 257, "b", 1));
    return new NodeCodec(instances);
  }
}
