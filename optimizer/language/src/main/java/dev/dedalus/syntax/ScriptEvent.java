package dev.dedalus.syntax;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * What happens in a test: {@code @3 alice: put(1, 2);}.
 *
 * @param time of several between two without, all with a lesser one come before; absent: it waits
 *     until all before it in the text is quiet
 */
public record ScriptEvent(OptionalInt time, Action action, Span span) {
  /** The greatest time. */
  public static final int LATEST = 1_000_000_000;

  /** What happens. */
  public sealed interface Action {}

  /**
   * A client sends a request.
   *
   * @param client absent: one without name
   * @param columns as declared, without the client
   * @param to the instance that gets it, where the script says so
   */
  public record Ask(
      Optional<String> client, String request, List<Term> columns, Optional<Members> to)
      implements Action {
    public Ask {
      columns = List.copyOf(columns);
    }
  }

  /** {@code crash acceptor 1}: it has only what it keeps, and does nothing until it starts. */
  public record Crash(Members members) implements Action {}

  /** {@code start acceptor 1}: what crashed starts again. */
  public record Start(Members members) implements Action {}

  /** {@code lose leader 0 to acceptor 1}: what is sent from now on is lost. */
  public record Lose(Members from, Members to) implements Action {}

  /** {@code heal leader 0 to acceptor 1}: what is sent from now on arrives again. */
  public record Heal(Members from, Members to) implements Action {}

  /**
   * {@code wait} or {@code wait 2s}.
   *
   * @param millis the simulated time that passes; absent: the statement only waits until quiet
   */
  public record Wait(OptionalLong millis) implements Action {}

  /**
   * {@code clients 3 send 5 of put("a", _), get("a")}: starts clients that choose their requests.
   *
   * @param requests the number of requests of each client
   * @param retries whether a client sends an unanswered request again
   */
  public record Clients(int count, int requests, boolean retries, List<Template> templates)
      implements Action {
    /** The largest number of clients. */
    public static final int COUNT_MAX = 9;

    /** The largest number of requests of one client. */
    public static final int REQUESTS_MAX = 100;

    public Clients {
      templates = List.copyOf(templates);
    }
  }

  /**
   * A request that a generated client can send.
   *
   * @param columns without {@code id} and {@code low}; each is a constant, {@code _} for a fresh
   *     value, or the name of a column of an earlier reply
   */
  public record Template(String request, List<Term> columns, Span span) {
    public Template {
      columns = List.copyOf(columns);
    }
  }

  /**
   * One instance of a component, or all of them.
   *
   * @param number from 0; absent: all
   */
  public record Members(String component, OptionalInt number, Span span) {}
}
