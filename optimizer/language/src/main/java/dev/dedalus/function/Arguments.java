package dev.dedalus.function;

import dev.dedalus.value.Value;
import dev.dedalus.value.Value.BytesValue;
import dev.dedalus.value.Value.StringValue;

/** Reads the arguments of built-in functions. The checker only warns of a wrong type. */
final class Arguments {
  private Arguments() {}

  static String string(ProgramFunction function, Value argument) {
    if (argument instanceof StringValue text) {
      return text.value();
    }
    throw wrongType(function, "string");
  }

  static byte[] bytes(ProgramFunction function, Value argument) {
    if (argument instanceof BytesValue bytes) {
      return bytes.array();
    }
    throw wrongType(function, "bytes");
  }

  private static FunctionException wrongType(ProgramFunction function, String wanted) {
    return new FunctionException(
        "function `%s` takes %s, but got a value of another type; `dedalus check` shows the call (DED-0910)"
            .formatted(function.name(), wanted));
  }
}
