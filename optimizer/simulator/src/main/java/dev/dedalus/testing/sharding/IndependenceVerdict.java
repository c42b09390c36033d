package dev.dedalus.testing.sharding;

import dev.dedalus.syntax.Diagnostic;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.Span;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The result of {@link KeyIndependence#check}. */
public sealed interface IndependenceVerdict {
  /**
   * Requests whose last reply depends on the number of shards, under every schedule that was tried.
   *
   * @param span the key in the {@code sharded by} clause of the last request
   * @param message one sentence, without its full stop
   * @param lines the requests and splits in order, followed by the two replies; empty if only the
   *     {@link KeyDataflow} shows the dependence
   * @param remedy what the author can do, as one sentence without its full stop
   */
  record Counterexample(Span span, String message, List<String> lines, String remedy)
      implements IndependenceVerdict {
    public Counterexample {
      lines = List.copyOf(lines);
    }

    /** Returns the diagnostic that refuses the program. */
    public Diagnostic diagnostic() {
      String example = lines.stream().map(line -> "\n    " + line).collect(Collectors.joining());
      String help =
          lines.isEmpty()
              ? remedy
              : remedy + ". One client sent these requests, one after the other:" + example;
      return new Diagnostic(
          DiagnosticCode.KEYS_INTERACT, span, message, Optional.of(help), List.of());
    }
  }

  /**
   * All replies were equal. This is evidence, not proof.
   *
   * @param requests the number of requests that got the same reply, other than {@code reject}
   * @param runs the number of request sequences, some of them with a split
   */
  record NoDifference(int requests, int runs) implements IndependenceVerdict {}

  /**
   * The comparison showed neither a counterexample nor agreement.
   *
   * @param reason a clause that can follow "because"
   */
  record Inconclusive(String reason) implements IndependenceVerdict {}
}
