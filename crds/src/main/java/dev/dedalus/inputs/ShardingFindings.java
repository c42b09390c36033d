package dev.dedalus.inputs;

import dev.dedalus.syntax.Finding;
import dev.dedalus.syntax.ParsedProgram;
import dev.dedalus.syntax.SourceText;
import dev.dedalus.testing.sharding.IndependenceVerdict;
import dev.dedalus.testing.sharding.KeyIndependence;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The findings of a file, including the result of testing its {@code sharded by} clauses. That test
 * simulates the program, so it is not part of reading a file.
 *
 * @param inconclusive why the test had no result, as a clause that can follow "because"
 */
public record ShardingFindings(List<Finding> findings, Optional<String> inconclusive) {
  public ShardingFindings {
    findings = List.copyOf(findings);
  }

  /**
   * Adds the test's finding to a result. The tests of this project cover the library's programs.
   */
  public static ReadResult addTo(ReadResult read) {
    return read.isLibraryProgram() ? read : read.withFindings(of(read).findings());
  }

  /** Tests the program of a file, if it can run and is sharded. */
  public static ShardingFindings of(ReadResult read) {
    List<Finding> findings = new ArrayList<>(read.findings());
    Optional<String> inconclusive = Optional.empty();
    Optional<Inputs> inputs = read.runnable();
    if (inputs.isPresent() && inputs.get().program().sharding().isDeclared() && !isProved(read)) {
      switch (KeyIndependence.check(inputs.get().program())) {
        case IndependenceVerdict.Counterexample example ->
            findings.add(finding(read, inputs.get().program().source(), example));
        case IndependenceVerdict.Inconclusive(String reason) -> inconclusive = Optional.of(reason);
        case IndependenceVerdict.NoDifference _ -> {}
      }
    }
    return new ShardingFindings(findings, inconclusive);
  }

  /** Whether the checker has proved the file's {@code sharded by} clauses, which need no test. */
  public static boolean isProved(ReadResult read) {
    return read.runnable()
        .map(Inputs::program)
        .filter(program -> program.sharding().isDeclared() && program.service().isPresent())
        .isPresent();
  }

  private static Finding finding(
      ReadResult read, ParsedProgram program, IndependenceVerdict.Counterexample example) {
    Finding finding =
        Finding.of(new SourceText(program.file(), program.text()), example.diagnostic());
    return read.manifest()
        .filter(manifest -> manifest.protocol().spec().program().inline() != null)
        .flatMap(manifest -> InlineProgram.find(read.source(), manifest, program.text()))
        .map(inline -> inline.move(finding))
        .orElse(finding);
  }
}
