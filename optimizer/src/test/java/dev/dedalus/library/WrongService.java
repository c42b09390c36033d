package dev.dedalus.library;

import dev.dedalus.history.PaxosService;
import dev.dedalus.placement.Placement;
import java.util.List;
import java.util.Map;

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
    String text = ProgramLibrary.text(service.program()).orElseThrow();
    return LibraryVariant.ephemeral(
        file.equals(service.program() + ".ded")
            ? LibraryVariant.check(LibraryVariant.replace(text, changes), Map.of(), Map.of())
            : LibraryVariant.check(text, Map.of(), Map.of(file, changes)));
  }

  @Override
  public String toString() {
    return mistake;
  }
}
