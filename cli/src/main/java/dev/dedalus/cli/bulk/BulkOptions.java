package dev.dedalus.cli.bulk;

import dev.dedalus.admin.failure.Causes;
import dev.dedalus.cli.running.RequestArguments;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.cli.terminal.OutputFormat;
import dev.dedalus.cli.terminal.Terminal;
import dev.dedalus.client.Field;
import dev.dedalus.client.FieldDetails;
import dev.dedalus.client.Link;
import dev.dedalus.client.RequestForm;
import dev.dedalus.process.ExitStatus;
import dev.dedalus.value.Value.ClientValue;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;
import picocli.CommandLine.Option;

/** The options of {@code dedalus call --from}, and the checks before its first request. */
public final class BulkOptions {
  @Option(
      names = "--from",
      required = true,
      paramLabel = "FILE",
      description =
          "Send one request for each row of this CSV or JSON lines file. See docs/operate/data.md.")
  private Path file = Path.of("");

  @Option(
      names = "--order-key",
      paramLabel = "FIELD",
      description =
          "Keep the order only among rows that agree in this field"
              + " (default: the field of `sharded by`, or else all rows keep their order).")
  private Optional<String> orderKey = Optional.empty();

  @Option(
      names = "--ignore",
      paramLabel = "COLUMN",
      description = "Leave out this column of the file. Can be repeated.")
  private List<String> ignored = List.of();

  @Option(
      names = "--trim",
      description = "Remove the spaces around each CSV cell, except within quotes.")
  private boolean trims;

  @Option(
      names = "--use-defaults",
      description =
          "Give a CSV cell with \"\" the field's default, like an empty cell without quotes.")
  private boolean usesDefaults;

  @Option(
      names = "--encoding",
      paramLabel = "NAME",
      description = "Encoding of a file without a byte order mark (default: UTF-8).")
  private Charset encoding = StandardCharsets.UTF_8;

  @Option(
      names = "--progress",
      paramLabel = "FILE",
      description = "Record the progress in this file (default: FILE.progress beside the input).")
  private Optional<Path> progress = Optional.empty();

  @Option(
      names = "--uncertain",
      paramLabel = "ACTION",
      description =
          "What to do with earlier rows whose outcome can no longer be learned: stop (default), skip or resend.")
  private BulkLoad.Uncertain uncertain = BulkLoad.Uncertain.stop;

  @Option(
      names = "--assume-same-data",
      description =
          "Resume although the progress file or the router names no deployment, as in release 0.5.")
  private boolean assumesSameData;

  /** The other arguments of the command, and its environment. */
  public record Invocation(
      Destination destination,
      String request,
      Duration timeout,
      OutputFormat output,
      Terminal terminal,
      InstantSource clock,
      BooleanSupplier isInterrupted) {}

  /** Sends the rows that no earlier command has sent, and returns the exit status. */
  public int run(Invocation call) throws CommandException {
    if (!Files.isRegularFile(file)) {
      throw CommandException.usage(
          Files.exists(file)
              ? "--from needs a regular file, which can be read again after an interruption"
              : "there is no file " + file);
    }
    try (RouterConnection router = new RouterConnection(call.destination(), call.timeout())) {
      return run(call, router, router.open(ClientValue.NOBODY));
    } catch (IOException | InterruptedException failed) {
      throw CommandException.failed("cannot send " + file + ": " + Causes.describe(failed));
    }
  }

  private int run(Invocation call, RouterConnection router, Link link)
      throws CommandException, IOException, InterruptedException {
    RequestForm form =
        RequestArguments.form(link.catalogue(), call.destination().name(), call.request());
    if (!form.answered()) {
      throw CommandException.usage(
          form.name() + " declares no reply, so --from could not tell which rows have arrived");
    }
    FieldDetails details = link.details().getOrDefault(form.name(), FieldDetails.NONE);
    InputFile input = new InputFile(file, encoding, ignored, trims);
    InputFile.Summary summary = scan(input, form, details);
    input
        .warnings(form, details)
        .forEach(warning ->
            call.terminal()
                .errors()
                .println("warning: " + file + ": " + Terminal.printable(warning)));
    OptionalInt key = key(form, details);
    if (key.isEmpty() && summary.rows() > RowWindow.ROWS_MAX) {
      call.terminal()
          .errors()
          .println("note: the rows are sent one at a time; --order-key FIELD is faster");
    }
    try (ProgressFile stored = ProgressFile.open(progressPath());
        RowReader reader = input.open(form, details)) {
      Optional<Progress> earlier = stored.read();
      ClientValue session = earlier.map(one -> one.identity().session()).orElse(link.session());
      Progress.Identity identity =
          new Progress.Identity(
              call.destination().name(),
              summary.hash(),
              call.destination().caller() + "/" + details.shardKey().orElse(""),
              session.high(),
              session.low());
      if (earlier.isPresent()) {
        requireDeployment(earlier.get(), link);
        resume(earlier.get(), identity, summary.rows(), call.terminal());
      }
      Progress before = earlier.orElse(Progress.start(identity, link.deployment()));
      LoadReport report =
          new LoadReport(file, summary.rows(), before, call.output(), call.terminal());
      Optional<String> stop =
          new BulkLoad(
                  new BulkLoad.Settings(
                      form, details, identity, key, uncertain, call.timeout(), call.clock()),
                  reader,
                  router,
                  stored,
                  before,
                  report)
              .run(call.isInterrupted());
      report.showSummary();
      if (stop.isPresent()) {
        throw CommandException.failed(Terminal.printable(stop.get()));
      }
      return report.rejected() == 0 ? ExitStatus.DONE : ExitStatus.WRONG_INPUT;
    }
  }

  private InputFile.Summary scan(InputFile input, RequestForm form, FieldDetails details)
      throws CommandException {
    try {
      input.requireUnambiguous(form, details, usesDefaults);
      return input.scan(form, details);
    } catch (IOException invalid) {
      throw CommandException.input(
          "cannot read "
              + file
              + ": "
              + Terminal.printable(Causes.describe(invalid))
              + ". No row was sent.");
    }
  }

  private Path progressPath() {
    return progress.orElse(Path.of(file + ".progress"));
  }

  private OptionalInt key(RequestForm form, FieldDetails details) throws CommandException {
    List<String> names = form.fields().stream().map(Field::name).toList();
    if (orderKey.isPresent() && !names.contains(orderKey.get())) {
      throw CommandException.usage("--order-key must be one of " + String.join(", ", names));
    }
    return orderKey.or(details::shardKey).stream().mapToInt(names::indexOf).findFirst();
  }

  private void requireDeployment(Progress earlier, Link link) throws CommandException {
    if (earlier.isForOtherThan(link.deployment())) {
      throw CommandException.input(
          "an earlier command has sent rows of "
              + file
              + " to another deployment, which has other data; to send all rows to this one, delete "
              + progressPath());
    }
    if ((earlier.deployment() == null || link.deployment().isEmpty()) && !assumesSameData) {
      throw CommandException.input(
          ("the router or %1$s names no deployment, so the earlier rows may have gone to other data."
                  + " If this protocol has them, add --assume-same-data; otherwise delete %1$s")
              .formatted(progressPath()));
    }
  }

  private void resume(Progress earlier, Progress.Identity now, long rows, Terminal terminal)
      throws CommandException {
    String restart = "to send all rows again, delete " + progressPath();
    if (!earlier.identity().target().equals(now.target())) {
      throw CommandException.input(
          "an earlier command has sent rows of "
              + file
              + " to "
              + earlier.identity().target()
              + "; "
              + restart);
    }
    if (!earlier.identity().input().equals(now.input())) {
      throw CommandException.input(
          "the rows or the request have changed since an earlier command sent "
              + earlier.done()
              + " rows of "
              + file
              + "; put corrected rows into a new file, or, "
              + restart);
    }
    terminal
        .errors()
        .println(
            earlier.done() == rows
                ? "nothing is left to send; " + restart
                : "resuming after row " + earlier.done());
  }
}
