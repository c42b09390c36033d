package dev.dedalus.semantics;

import dev.dedalus.function.FunctionRegistry;
import dev.dedalus.function.ProgramFunction;
import dev.dedalus.function.Unpack;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value.NodeValue;
import java.util.Map;
import java.util.TreeMap;

/** The implementations of the functions that a program declares. */
public final class DeclaredFunctions {
  private DeclaredFunctions() {}

  /**
   * Returns a registry with the program's arithmetic, in which each {@code unpack} has its declared
   * type.
   */
  public static FunctionRegistry of(CheckedProgram program, FunctionRegistry registry) {
    Map<String, ProgramFunction> typed = new TreeMap<>();
    for (Function function : program.functions().values()) {
      if (registry.find(function.name()).orElse(null) instanceof Unpack unpack) {
        Type type = function.results().getFirst();
        typed.put(
            function.name(), new Unpack(type, node -> exists(program, node), unpack.ofElement()));
      }
    }
    return (typed.isEmpty() ? registry : registry.with(typed)).with(program.arithmetic());
  }

  /** The rules of a test are a program of their own, and see the nodes of the tested program. */
  private static boolean exists(CheckedProgram program, NodeValue node) {
    boolean isTest = program.globals().containsKey(ScriptedTest.ASKED);
    return node.ordinal() >= 0
        && (isTest
            || program.components().stream()
                .anyMatch(one ->
                    one.name().equals(node.component()) && node.ordinal() < one.instances()));
  }
}
