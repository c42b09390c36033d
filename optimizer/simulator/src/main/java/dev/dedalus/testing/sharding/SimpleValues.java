package dev.dedalus.testing.sharding;

import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import java.util.List;

/** The values of generated requests. */
public final class SimpleValues {
  private SimpleValues() {}

  /** Returns a simple value of a type. Different indexes give different values where possible. */
  public static Value nth(CheckedProgram program, Type type, int index) {
    String letter = String.valueOf((char) ('a' + index));
    return switch (type) {
      case Type.Basic basic ->
          switch (basic) {
            case INT -> Value.of(index + 1);
            case BOOL -> Value.of(index % 2 == 1);
            case STRING -> Value.of(letter);
            case BYTES -> Value.bytes(letter);
            case CLIENT -> new Value.ClientValue(0, index + 1);
            case NODE -> {
              List<Value.NodeValue> nodes =
                  program.components().stream().flatMap(each -> each.nodes().stream()).toList();
              yield nodes.get(index % nodes.size());
            }
          };
      case Type.Tuple tuple ->
          new Value.TupleValue(
              tuple.elements().stream().map(each -> nth(program, each, index)).toList());
      case Type.SetOf set -> new Value.SetValue(List.of(nth(program, set.element(), index)));
    };
  }
}
