package dev.dedalus.semantics.lint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.library.LibraryRevision;
import dev.dedalus.library.ProgramLibrary;
import dev.dedalus.plan.Programs;
import dev.dedalus.semantics.check.CheckResult;
import dev.dedalus.syntax.DiagnosticCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClientIdentityTest {
  private static final String PROGRAM =
      """
      program names;
      request put(id: int, low: int, name: string) -> done;
      request ask(id: int, name: string) -> done;
      reply done(id: int);
      channel pass(c: client, id: int, name: string);
      component front {
        done@c(id) :~ put(c, id, _, _).
        done@c(id) :~ ask(c, id, "").
        pass@b(c, id, n) :~ ask(c, id, n), back(b).
        %s
      }
      component back {
        done@c(id) :~ pass(c, id, "").
        %s
      }
      """;
  private static final String OWNER = "table t(n: string, c: client); t(n, c) :+ put(c, _, _, n).";
  private static final String SOLD =
      "table t(n: string, c: client, id: int); t(n, c, id) :+ put(c, id, _, n).";

  /** Returns the names of the reported tables. */
  private static List<String> reported(String text) {
    CheckResult result = Programs.checkOnce(text, Map.of(), LibraryRevision.LATEST);
    assertTrue(result.program().isPresent(), result.diagnostics()::toString);
    return result.diagnostics().stream()
        .filter(one -> one.code() == DiagnosticCode.CLIENT_IDENTITY)
        .map(one -> one.message().split("`", -1)[1])
        .toList();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        OWNER + " done@c(id) :~ ask(c, id, n), t(n, c).",
        OWNER + " done@c(id) :~ ask(c, id, _), !t(_, c).",
        OWNER + " done@c(id) :~ ask(c, id, n), t(n, d), c != d.",
        OWNER + " v(c) :- t(_, c). w(id, c) :- ask(c, id, _). done@c(id) :~ w(id, c), v(c).",
        OWNER + " votes(n, count(c)) :- t(n, c).",
        SOLD + " done@c(id) :~ ask(c, id, n), t(n, c, _).",
        "table t(n: string, c: client) until ask(c, _, n); t(n, c) :+ put(c, _, _, n).",
        "table t(c: client); t(c) :+ put(c, _, _, _). done@c(id) :~ ask(c, id, _), t(c).",
        "t(c) :+ put(c, _, _, _). t(c) :+ t(c). done@c(id) :~ ask(c, id, _), t(c).",
        "table t(c: client, n: string) key (c) keep max(n); t(c, n) :+ put(c, _, _, n)."
            + " done@c(id) :~ ask(c, id, n), t(c, n)."
      })
  void aClientThatStandsForACallerIsReported(String rules) {
    assertEquals(List.of("t"), reported(PROGRAM.formatted(rules, "")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        OWNER,
        OWNER + " done@c(id) :~ ask(c, id, n), t(n, _).",
        OWNER + " done@c(0) :~ ask(_, _, n), t(n, c). done@c(id) :~ ask(c, id, n), t(n, c).",
        OWNER
            + " table u(c: client); u(c) :+ t(_, c). done@c(0) :~ ask(_, _, _), u(c)."
            + " done@c(id) :~ ask(c, id, n), t(n, c).",
        SOLD + " done@c(id) :~ ask(c, id, n), t(n, c, id).",
        SOLD + " done@c(id) :~ ask(c, id, n), t(n, c, last), id <= last.",
        SOLD + " done@c(id) :~ ask(c, id, _), !t(_, c, _).",
        SOLD + " votes(n, count((c, id))) :- t(n, c, id).",
        "table t(n: string, r: (client, int)); t(n, (c, id)) :+ put(c, id, _, n)."
            + " done@c(id) :~ ask(c, id, n), t(n, (c, id)).",
        "table t(c: client, h: int); t(c, id % 64) :+ put(c, id, _, _)."
            + " done@c(id) :~ ask(c, id, _), t(c, id % 64).",
        "table t(c: client, id: int) until idle(c); t(c, id) :+ put(c, id, _, _)."
            + " table age(c: client, n: int) until put(c, _, _, _); age(c, 0) :+ put(c, _, _, _)."
            + " idle(c) :- age(c, n), n > 9."
      })
  void addressesRetriesAndSessionsAreNot(String rules) {
    assertEquals(List.of(), reported(PROGRAM.formatted(rules, "")));
  }

  @Test
  void aRequestIsFollowedThroughChannels() {
    String rules = "table t(c: client); t(c) :+ pass(c, _, _). done@c(id) :~ pass(c, id, _), t(c).";
    assertEquals(List.of("t"), reported(PROGRAM.formatted("", rules)));
  }

  @Test
  void aServiceIsReportedUnlessItsTableAllowsIt() {
    String service =
        """
        program names;
        request claim(name: string) -> yours, taken;
        reply yours();
        reply taken();
        service registry {
          table owner(name: string, client: client) key (name); %s
          owner{name, client} :+ claim{name, client}, !owner{name}.
          yours{} :~ claim{name}, !owner{name}.
          yours{} :~ claim{name, client}, owner{name, client}.
          taken{} :~ claim{name, client}, owner{name, client: other}, client != other.
        }
        """;
    assertEquals(List.of("owner"), reported(service.formatted("")));
    assertEquals(List.of(), reported(service.formatted("// allow DED-0918")));
  }

  @Test
  @Tag("tier-2")
  void theLibraryAndTheCorpusAreNotReported() throws IOException {
    for (String name : ProgramLibrary.names()) {
      assertEquals(List.of(), reported(ProgramLibrary.text(name).orElseThrow()), name);
    }
    try (Stream<Path> files = Files.list(Path.of("corpus"))) {
      for (Path file : files.filter(one -> one.toString().endsWith(".ded")).toList()) {
        assertEquals(List.of(), reported(Files.readString(file)), file.toString());
      }
    }
  }
}
