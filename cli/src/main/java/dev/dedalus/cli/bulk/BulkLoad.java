package dev.dedalus.cli.bulk;

import dev.dedalus.cli.bulk.RowWindow.Pending;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.client.FieldDetails;
import dev.dedalus.client.Link;
import dev.dedalus.client.RefusalReason;
import dev.dedalus.client.Reply;
import dev.dedalus.client.RequestException;
import dev.dedalus.client.RequestForm;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value.ClientValue;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * Sends the rows in rounds. Each round makes its progress durable before it sends, so the progress
 * names every row that may have been sent, and the service retains the reply of each row that the
 * progress still lacks.
 */
final class BulkLoad {
  /** A service recognizes a retry for 10 minutes. The rest is a margin for the retry itself. */
  static final Duration RETRY_AGE_MAX = Duration.ofMinutes(9);

  /** The command gives up after this time without a finished row. */
  static final Duration STALL_MAX = Duration.ofMinutes(1);

  private static final int IN_FLIGHT_MAX = 512;
  private static final long PAUSE_MILLIS = 200;

  /** Well below the 15 seconds for which a service keeps every answer. */
  private static final long ANSWER_MILLIS_MIN = 10_000;

  /** What to do with the rows of an earlier command whose outcome can no longer be learned. */
  enum Uncertain {
    stop,
    skip,
    resend
  }

  /**
   * The settings of a command.
   *
   * @param key the field whose rows keep their order; if empty, all rows do
   */
  record Settings(
      RequestForm form,
      FieldDetails details,
      Progress.Identity identity,
      OptionalInt key,
      Uncertain uncertain,
      Duration timeout,
      InstantSource clock) {}

  private final Settings settings;
  private final RowReader reader;
  private final RouterConnection router;
  private final ProgressFile file;
  private final Progress before;
  private final LoadReport report;
  private final RowWindow window;
  private final Map<Long, Pending> inFlight = new HashMap<>();
  private Map<String, FieldDetails> replies = Map.of();
  private int limit = 16;
  private long resumeMillis;
  private long finishedMillis;
  private String lastRefusal = "";

  /** Whether the service has raised the session's low, so that its ids are no longer of use. */
  private boolean isSessionFreed;

  /** Why no further row is sent; empty while the load continues. */
  private Optional<String> stop = Optional.empty();

  BulkLoad(
      Settings settings,
      RowReader reader,
      RouterConnection router,
      ProgressFile file,
      Progress before,
      LoadReport report) {
    this.settings = settings;
    this.reader = reader;
    this.router = router;
    this.file = file;
    this.before = before;
    this.report = report;
    this.window = new RowWindow(before.done());
  }

  /** Sends the remaining rows, and returns why it has stopped early, if it has. */
  Optional<String> run(BooleanSupplier isInterrupted)
      throws IOException, InterruptedException, CommandException {
    for (long row = 0; row < before.done(); row++) {
      var _ = nextRow();
    }
    boolean isSafe =
        before.identity().equals(settings.identity()) && mayRetry(before.sinceMillis());
    while (window.last() < before.done() + before.marks().length()) {
      read(isSafe);
    }
    if (!isSafe && settings.uncertain() == Uncertain.stop && !window.sent().isEmpty()) {
      return Optional.of(uncertainty());
    }
    finishedMillis = now();
    connect();
    while (!inFlight.isEmpty() || (stop.isEmpty() && window.done() < report.total())) {
      while (window.hasRoom() && window.last() < report.total()) {
        read(true);
      }
      if (isInterrupted.getAsBoolean()) {
        stop("interrupted");
      }
      if (stop.isEmpty() && now() >= resumeMillis) {
        sendRound();
      }
      router.poll().forEach(this::ended);
      report.showProgress();
    }
    save(isSessionFreed ? leaveSession() : settings.identity());
    return stop.filter(_ -> window.done() < report.total())
        .map(reason ->
            reason
                + "; "
                + (window.sent().stream().allMatch(row -> mayRetry(row.sinceMillis))
                    ? "run the command again to continue"
                    : uncertainty()));
  }

  private long now() {
    return settings.clock().millis();
  }

  private InputRow nextRow() throws IOException {
    return reader.next().orElseThrow(() -> new IOException("the file has changed"));
  }

  /**
   * Adds the next row to the window, given whether the earlier command's rows are safe to retry.
   */
  private void read(boolean isSafe) throws IOException {
    long number = window.last() + 1;
    Pending row = new Pending(number, nextRow(), before.mark(number), before.sinceMillis());
    if (row.mark == Progress.SENT && !isSafe) {
      switch (settings.uncertain()) {
        case stop -> {}
        case resend -> row.mark = Progress.UNSENT;
        case skip -> {
          row.mark = Progress.FINISHED;
          report.failed(row.input.line(), "skipped", "the row may or may not have taken effect");
        }
      }
    }
    if (row.mark != Progress.FINISHED) {
      try {
        row.fields = row.input.fields().get();
        settings.key().ifPresent(key -> row.key = row.fields.get(key));
      } catch (IllegalArgumentException invalid) {
        row.mark = Progress.FINISHED;
        report.failed(
            row.input.line(), RefusalReason.INVALID.code(), String.valueOf(invalid.getMessage()));
      }
    }
    window.add(row);
  }

  private boolean mayRetry(long sinceMillis) {
    long ageMillis = now() - sinceMillis;
    return settings.details().isDeduplicated()
        && ageMillis >= 0
        && ageMillis < RETRY_AGE_MAX.minus(settings.timeout()).toMillis();
  }

  private String uncertainty() {
    return "the rows at these lines were sent, and it is unknown whether they took effect: "
        + window.sent().stream()
            .map(row -> String.valueOf(row.input.line()))
            .collect(Collectors.joining(", "))
        + ". The protocol may not recognize a retry. Check the data,"
        + " and continue with --uncertain skip or --uncertain resend";
  }

  private void stop(String reason) {
    stop = stop.or(() -> Optional.of(reason));
  }

  private void connect() {
    String name = settings.form().name();
    try {
      Link link = router.open(settings.identity().session());
      replies = link.details();
      if (before.isForOtherThan(link.deployment())) {
        stop("another deployment now answers at " + settings.identity().target());
      }
      if (link.catalogue().requestNumber(name) < 0
          || !link.catalogue().request(name).fields().equals(settings.form().fields())
          || !replies.getOrDefault(name, FieldDetails.NONE).equals(settings.details())) {
        stop("a new program has changed the request " + name);
      }
    } catch (RequestException | CommandException unreachable) {
      backOff(String.valueOf(unreachable.getMessage()));
    }
  }

  private void sendRound() throws IOException {
    if (!router.isOpen()) {
      if (inFlight.isEmpty()) {
        connect();
      }
      return;
    }
    Map<Long, Row> round = new LinkedHashMap<>();
    while (inFlight.size() < limit) {
      Pending row = window.take().orElse(null);
      if (row == null) {
        break;
      }
      row.isRetry = row.mark == Progress.SENT;
      if (row.isRetry && !mayRetry(row.sinceMillis)) {
        stop(lastRefusal);
        break;
      }
      row.sinceMillis = row.isRetry ? row.sinceMillis : now();
      row.mark = Progress.SENT;
      inFlight.put(row.number, row);
      round.put(row.number, row.fields);
    }
    if (!round.isEmpty()) {
      save(settings.identity());
      router.send(settings.form().name(), round, window.done() + 1);
    }
  }

  /** Returns the identity for the next command, in whose session no row counts as a retry. */
  private Progress.Identity leaveSession() throws CommandException {
    window.sent().forEach(row -> row.sinceMillis = 0);
    return settings.identity().with(router.open(ClientValue.NOBODY).session());
  }

  private void save(Progress.Identity identity) throws IOException {
    file.write(
        new Progress(
            Progress.VERSION,
            identity,
            before.deployment(),
            window.done(),
            window.marks(),
            window.sent().stream().mapToLong(row -> row.sinceMillis).min().orElse(0),
            report.accepted(),
            report.rejected()));
  }

  private void ended(RouterConnection.Outcome outcome) {
    Pending row = Objects.requireNonNull(inFlight.remove(outcome.id()));
    switch (outcome) {
      case RouterConnection.Answered(_, Reply reply) -> {
        report.replied(
            row.input.line(), reply, replies.getOrDefault(reply.relation(), FieldDetails.NONE));
        finish(row);
      }
      case RouterConnection.Unanswered(_, RefusalReason reason, String detail) ->
          refused(row, reason, detail);
    }
  }

  private void refused(Pending row, RefusalReason reason, String detail) {
    row.mark = row.isRetry || reason.mayHaveTakenEffect() ? Progress.SENT : Progress.UNSENT;
    switch (reason) {
      case INVALID, CONSTRAINT, TOO_LARGE, FAILED, REPLY_TOO_LARGE, KEY_REUSED -> {
        report.failed(row.input.line(), reason.code(), detail);
        finish(row);
      }
      case BUSY, QUOTA, STOPPING, SESSION, TIME_OUT, UNREACHABLE, UNAUTHENTICATED -> {
        window.release(row);
        backOff(reason.message(detail));
      }
      case ANSWER_FREED -> {
        // The router may have repeated the row, but a recent execution would still have its answer.
        if (!row.isRetry && now() - row.sinceMillis < ANSWER_MILLIS_MIN) {
          row.mark = Progress.UNSENT;
        }
        isSessionFreed = true;
        stop("the service was short of space, and has freed the answers to this import");
      }
      case FORBIDDEN, MALFORMED -> stop(reason.message(detail));
    }
  }

  private void finish(Pending row) {
    window.finish(row);
    finishedMillis = now();
    limit = Math.min(IN_FLIGHT_MAX, limit + (now() >= resumeMillis ? 1 : 0));
  }

  /** Pauses, and halves the number of requests in flight once for each pause. */
  private void backOff(String refusal) {
    lastRefusal = refusal;
    if (now() - finishedMillis > STALL_MAX.toMillis()) {
      stop("no row was answered for a minute: " + refusal);
    }
    if (now() >= resumeMillis) {
      limit = Math.max(1, limit / 2);
      resumeMillis = now() + PAUSE_MILLIS;
    }
  }
}
