package dev.dedalus.function;

import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import java.util.List;
import java.util.Optional;

/**
 * Wraps a user-defined function. Its name, types and cost are read once. An exception, or a result
 * of the wrong type, fails the step with an error that names the function.
 *
 * @param jarHashes the {@link JarHashes} of its class; empty if it was not loaded from a file
 */
record Guarded(
    String name,
    List<Optional<Type>> arguments,
    List<Type> results,
    double cost,
    List<String> jarHashes,
    ProgramFunction function)
    implements ProgramFunction {
  Guarded {
    arguments = List.copyOf(arguments);
    results = List.copyOf(results);
    jarHashes = List.copyOf(jarHashes);
  }

  static Guarded of(ProgramFunction function, List<String> jarHashes) {
    return new Guarded(
        function.name(),
        function.arguments(),
        function.results(),
        function.cost(),
        jarHashes,
        function);
  }

  /**
   * Calls the function. Running out of memory is not attributed to the function.
   *
   * @throws FunctionException if the function throws, or returns a value of the wrong type
   */
  @Override
  public Optional<List<Value>> apply(List<Value> arguments) {
    Optional<List<Value>> found;
    try {
      found = function.apply(arguments);
    } catch (Exception | StackOverflowError | AssertionError | LinkageError e) {
      throw new FunctionException(title() + " failed: " + e, e);
    }
    if (found == null || (found.isPresent() && !ValueTypes.match(found.get(), results))) {
      throw new FunctionException(
          title() + " returned " + found + ", which does not match its result types " + results);
    }
    return found;
  }

  private String title() {
    return "function `" + name + "` (" + function.getClass().getName() + ")";
  }
}
