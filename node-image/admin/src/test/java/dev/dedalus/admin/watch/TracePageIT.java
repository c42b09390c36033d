package dev.dedalus.admin.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.Parser;
import dev.dedalus.testing.TestRunner;
import dev.dedalus.trace.ExplainedRun;
import dev.dedalus.trace.RecordedRun;
import dev.dedalus.trace.TraceHeading;
import dev.dedalus.trace.TraceHtml;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The diagram of a failed run, in a browser that enforces the page's policy. */
@Timeout(300)
class TracePageIT {
  private static final String MARKUP = "</script><img src=x>";
  private static final String PROGRAM =
      """
      program relay; request go(text: string); channel hop(text: string, left: int);
      component runner {
        table tripped(text: string);
        hop@me(t, 1000) :~ go(_, t), self(me).
        hop@me(t, n - 1) :~ hop(t, n), n > 0, self(me).
        tripped(t) :- hop(t, 0).
      }
      test t { go("MARKUP"); pre(t) :- runner::tripped(_, t). }
      """
          .replace("MARKUP", MARKUP);

  @Test
  void opensAtTheViolationAndShowsTextAsText(@TempDir Path directory) throws Exception {
    assumeTrue(Browser.isThere(), "chromium is not on the PATH");
    CheckedProgram program =
        Checker.check(Parser.parse("relay.ded", PROGRAM).program().orElseThrow(), Map.of())
            .program()
            .orElseThrow();
    RecordedRun run =
        TestRunner.record(Placement.asWritten(program), Checker.tests(program).getFirst(), 1);
    TraceHeading heading = new TraceHeading(MARKUP, Optional.of(MARKUP), MARKUP);
    Path file = directory.resolve("trace.html");
    Files.writeString(file, TraceHtml.of(ExplainedRun.of(run), heading));

    Browser.Shown shown =
        new Browser(directory).open(file.toUri().toString(), 1400, Duration.ofSeconds(2));

    assertEquals(List.of(), shown.messages());
    String document = shown.document();
    String page = document.substring(document.indexOf("<body>"), document.indexOf("<script"));
    assertTrue(page.contains("class=\"row violation selected\""), page);
    assertTrue(page.contains("relay.ded:6") && page.contains("class=\"arrow c1 cause\""), page);
    assertTrue(page.contains("tripped(\"&lt;/script&gt;&lt;img src=x&gt;\")"), page);
    assertFalse(page.contains("<img"), page);
    assertTrue(page.split("class=\"row ", -1).length < 200, "only the visible events are drawn");
  }
}
