package dev.dedalus.advice;

import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.ScriptedTest;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.semantics.check.TestVariants;
import java.util.List;
import java.util.stream.Stream;

/** A test, and the program with the test's parameters. */
record TestCase(CheckedProgram program, ScriptedTest script) {
  /** Returns all tests of a program. */
  static List<TestCase> of(CheckedProgram program) {
    return Stream.concat(Stream.of(program), TestVariants.of(program).stream())
        .flatMap(
            variant -> Checker.tests(variant).stream().map(test -> new TestCase(variant, test)))
        .toList();
  }

  String name() {
    return script.name();
  }

  Placement placement() {
    return Placement.asWritten(program);
  }
}
