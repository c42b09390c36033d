package dev.dedalus.workload;

import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Maps numbers to values. The mapping is the same in every field and every run, so that a request
 * finds what another one has stored.
 *
 * @param payloadBytes the size of each value of type bytes or string
 * @param integersBelow the bound of the integers inside a tuple or a set
 */
record NumberedValues(int payloadBytes, long integersBelow) {
  private static final String LETTERS = "abcdefghijklmnopqrstuvwxyz012345";

  /** Returns the value with a number that is not negative. */
  Value get(Type type, long number) {
    return switch (type) {
      case Type.Basic basic ->
          switch (basic) {
            case INT -> Value.of(number);
            case BOOL -> Value.of(number % 2 == 1);
            case STRING -> Value.of(text(number));
            case BYTES -> bytes(number);
            case NODE -> Value.NodeValue.NOBODY;
            case CLIENT -> new Value.ClientValue(1, number);
          };
      case Type.Tuple tuple ->
          new Value.TupleValue(
              tuple.elements().stream().map(each -> element(each, number)).toList());
      case Type.SetOf set -> new Value.SetValue(List.of(element(set.element(), number)));
    };
  }

  private Value element(Type type, long number) {
    return get(type, type == Type.Basic.INT ? number % integersBelow : number);
  }

  private Value bytes(long number) {
    byte[] bytes = new byte[payloadBytes];
    new SplittableRandom(number).nextBytes(bytes);
    return Value.BytesValue.wrap(bytes);
  }

  private String text(long number) {
    SplittableRandom letters = new SplittableRandom(number);
    StringBuilder text = new StringBuilder(payloadBytes);
    for (int i = 0; i < payloadBytes; i++) {
      text.append(LETTERS.charAt(letters.nextInt(LETTERS.length())));
    }
    return text.toString();
  }
}
