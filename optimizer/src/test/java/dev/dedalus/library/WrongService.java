package dev.dedalus.library;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.history.PaxosService;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.LibraryFiles;
import dev.dedalus.semantics.check.CheckResult;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.IncludedText;
import dev.dedalus.syntax.IncludedTexts;
import dev.dedalus.syntax.Parser;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * A service with a mistake.
 *
 * @param mistake in one line
 * @param firstSeed of a run that shows it, or where to begin to look for one
 * @param file of the library that has it: {@code kv.ded}
 * @param changes pieces of its text, each of which occurs once, and what takes their place
 */
record WrongService(
    String mistake,
    long firstSeed,
    PaxosService service,
    String file,
    Map<String, String> changes) {
  private static final String PROPOSER = "lib/paxos/proposer.ded";
  private static final String ACCEPTOR = "lib/paxos/acceptor.ded";
  private static final String REPLICA = "lib/paxos/machine.ded";

  WrongService {
    changes = Map.copyOf(changes);
  }

  static List<WrongService> all() {
    return List.of(
        new WrongService(
            "a replica that is behind answers",
            0,
            PaxosService.KV,
            "kv.ded",
            Map.of(
                "get(id: int, low: int, key: string) sharded by key to any proposer",
                "get(id: int, low: int, key: string) sharded by key to any replica",
                "paxos::reads((c, id, low, (fetch, k, \"\", \"\")))   :- get(c, id, low, k).",
                "",
                "found@c(id, v)            :~ paxos::result(c, id, (2, v)).",
                "found@c(id, v) :~ get(c, id, _, k), data(k, _, v, true).",
                "absent@c(id)              :~ paxos::result(c, id, (3, _)).",
                "absent@c(id) :~ get(c, id, _, k), !data(k, _, _, true).")),
        new WrongService(
            "a command that is sent again is carried out again",
            0,
            PaxosService.LOG,
            REPLICA,
            Map.of("l > retry_only, !again(c, id, _), !past(c, id).", "l > retry_only.")),
        new WrongService(
            "a lock is taken from another",
            0,
            PaxosService.LOCK,
            "lock.ded",
            Map.of("take, k, m, _), !held(k, _).", "take, k, m, _).")),
        new WrongService(
            "the token does not rise",
            0,
            PaxosService.LOCK,
            "lock.ded",
            Map.of("token(s, max(t))  ", "token(s, max(1))  ")));
  }

  /** Those in which two commands can be chosen for one slot. */
  static List<WrongService> ofAcceptors() {
    return List.of(
        new WrongService(
            "two quorums need not meet",
            0,
            PaxosService.KV,
            PROPOSER,
            Map.of("quorum(n / 2 + 1)", "quorum(n / 2)")),
        new WrongService(
            "an acceptor that has forgotten takes part at once",
            0,
            PaxosService.KV,
            ACCEPTOR,
            Map.of("joined()                  :+ admitted(_, _).", "joined() :+ base(_).")),
        new WrongService(
            "a promise binds nobody",
            0,
            PaxosService.KV,
            ACCEPTOR,
            Map.of(
                ":- p2a(b, s, x), votes_in(b), room(r), s < r.",
                ":- p2a(b, s, x).",
                ":~ p2a((n, i, l), s, x), votes_in((n, i, l)), room(r), s < r, self(me).",
                ":~ p2a((n, i, l), s, x), self(me).")));
  }

  /** As written, with the mistake; nodes that crash come back with nothing. */
  Placement placement() {
    String name = service.program();
    String text = ProgramLibrary.text(name).orElseThrow();
    String program = file.equals(name + ".ded") ? changed(text) : text;
    CheckResult checked =
        Checker.check(Parser.parse(name, program).program().orElseThrow(), Map.of(), this::find);
    return Placement.asWritten(checked.program().orElseThrow().ephemeral());
  }

  private IncludedTexts.Found find(String from, String path) {
    return path.equals(file)
        ? new IncludedTexts.Present(
            new IncludedText(path, changed(ProgramLibrary.file(path).orElseThrow())))
        : new LibraryFiles().find(from, path);
  }

  private String changed(String text) {
    String result = text;
    for (Map.Entry<String, String> change : changes.entrySet()) {
      String before = change.getKey();
      assertEquals(2, result.split(Pattern.quote(before), -1).length, "occurs once: " + before);
      result = result.replace(before, change.getValue());
    }
    return result;
  }

  @Override
  public String toString() {
    return mistake;
  }
}
