package dev.dedalus.function;

import dev.dedalus.value.Type;
import java.util.List;
import java.util.Optional;

/**
 * A function of the language for which the checker infers or verifies the types of each call. Most
 * work on several types.
 */
public sealed interface GenericFunction extends ProgramFunction
    permits Pack,
        SetFunction,
        SetInsertion,
        StringFunction,
        TextFunction,
        Unpack,
        WrappingFunction {
  /** Returns the type of the result, or empty if the function does not take these arguments. */
  Optional<Type> result(List<Type> arguments);

  /** Describes the arguments that the function takes, for messages. */
  String takes();

  /** Returns the result types of any function for arguments that it takes. */
  static List<Type> results(ProgramFunction function, List<Type> arguments) {
    return function instanceof GenericFunction generic
        ? generic.result(arguments).map(List::of).orElse(function.results())
        : function.results();
  }
}
