package dev.dedalus.cli.bulk;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.dedalus.cli.running.ReplyText;
import dev.dedalus.cli.terminal.OutputFormat;
import dev.dedalus.cli.terminal.Terminal;
import dev.dedalus.client.FieldDetails;
import dev.dedalus.client.Reply;
import java.io.IOException;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Counts and prints the outcomes of the rows. */
final class LoadReport {
  private static final int FIRST_ERROR_STATUS = 400;

  private final Path file;
  private final long total;
  private final OutputFormat output;
  private final Terminal terminal;
  private final SortedMap<String, Long> accepted;
  private long rejected;
  private long shownNanos = System.nanoTime();

  LoadReport(Path file, long total, Progress before, OutputFormat output, Terminal terminal) {
    this.file = file;
    this.total = total;
    this.output = output;
    this.terminal = terminal;
    this.accepted = new TreeMap<>(before.accepted());
    this.rejected = before.rejected();
  }

  void replied(long line, Reply reply, FieldDetails details) {
    if (details.status() >= FIRST_ERROR_STATUS) {
      countRejection(line, ReplyText.text(reply, details));
    } else {
      accepted.merge(reply.relation(), 1L, Long::sum);
    }
    if (output == OutputFormat.json) {
      terminal.print(
          JsonNodeFactory.instance
              .objectNode()
              .put("line", line)
              .setAll(ReplyText.document(reply, details))
              .toString());
    }
  }

  void failed(long line, String code, String detail) {
    countRejection(line, code + ": " + detail);
    if (output == OutputFormat.json) {
      terminal.print(
          JsonNodeFactory.instance
              .objectNode()
              .put("line", line)
              .put("error", code)
              .put("detail", detail)
              .toString());
    }
  }

  private void countRejection(long line, String reason) {
    rejected++;
    terminal.errors().println(file + ":" + line + ": " + Terminal.printable(reason));
  }

  long total() {
    return total;
  }

  long rejected() {
    return rejected;
  }

  SortedMap<String, Long> accepted() {
    return new TreeMap<>(accepted);
  }

  /** Prints the counts every second to a terminal, and every ten seconds to a log. */
  void showProgress() throws IOException {
    if (terminal.out().checkError()) {
      throw new IOException("cannot write to standard output");
    }
    if (System.nanoTime() - shownNanos
        > TimeUnit.SECONDS.toNanos(terminal.interactive() ? 1 : 10)) {
      shownNanos = System.nanoTime();
      terminal.errors().println(counts());
    }
  }

  void showSummary() {
    (output == OutputFormat.text ? terminal.out() : terminal.errors()).println(counts());
  }

  private String counts() {
    return "%d of %d rows: %s%d rejected"
        .formatted(
            rejected + accepted.values().stream().mapToLong(Long::longValue).sum(),
            total,
            accepted.entrySet().stream()
                .map(one -> one.getValue() + " " + one.getKey() + ", ")
                .collect(Collectors.joining()),
            rejected);
  }
}
