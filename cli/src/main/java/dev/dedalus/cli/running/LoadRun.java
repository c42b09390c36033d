package dev.dedalus.cli.running;

import dev.dedalus.cli.bench.Bench;
import dev.dedalus.cli.bench.BenchOptions;
import dev.dedalus.cli.bench.BenchReport;
import dev.dedalus.cli.bench.BenchTarget;
import dev.dedalus.cli.bench.ReplyCheck;
import dev.dedalus.cli.bench.RequestMix;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.cli.terminal.Terminal;
import dev.dedalus.client.RequestException;
import dev.dedalus.inputs.Inputs;
import dev.dedalus.plan.Workload;
import dev.dedalus.plan.WorkloadData;
import dev.dedalus.process.ExitStatus;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.RejectReply;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Drives a running protocol with the requests of its workload. */
public final class LoadRun {
  /** The most requests without an answer: more than any router lets wait. */
  public static final int OUTSTANDING_MAX = 100_000;

  private static final Duration WARMUP_MAX = Duration.ofSeconds(3);
  private static final int WARMUP_SHARE = 4;
  private static final int SETUP_OUTSTANDING = 300;

  private LoadRun() {}

  /** The part of a time that is not measured: a quarter, at most 3 seconds. */
  public static Duration warmup(Duration whole) {
    Duration share = whole.dividedBy(WARMUP_SHARE);
    return share.compareTo(WARMUP_MAX) < 0 ? share : WARMUP_MAX;
  }

  /**
   * Drives the protocol until the options say it is enough, or the thread is interrupted.
   *
   * @throws CommandException if no router takes a session, or the workload cannot be counted
   */
  public static BenchReport drive(
      BenchTarget target, Inputs inputs, BenchOptions options, Terminal terminal)
      throws CommandException {
    Bench.Load load = new Bench.Load(target, options.checking(ReplyCheck.DECLARED), mix(inputs));
    return drive(List.of(load), terminal).getFirst();
  }

  /**
   * Drives protocols at the same time.
   *
   * @return a report for each
   * @throws CommandException if no router of one takes a session
   */
  public static List<BenchReport> drive(List<Bench.Load> loads, Terminal terminal)
      throws CommandException {
    return drive(loads, (phase, replied) -> terminal.progress(phase + ": " + replied + " replies"));
  }

  private static List<BenchReport> drive(List<Bench.Load> loads, Bench.Progress progress)
      throws CommandException {
    try {
      return Bench.run(loads, progress);
    } catch (RequestException e) {
      throw CommandException.failed(String.valueOf(e.getMessage()));
    }
  }

  /** How many logical nodes send the replies of a request, at most. */
  private static int answering(CheckedProgram program) {
    return program.requests().stream()
        .mapToInt(request -> answering(program, request.replies()))
        .max()
        .orElse(1);
  }

  private static int answering(CheckedProgram program, List<String> replies) {
    return program.components().stream()
        .filter(component ->
            component.rules().stream()
                .map(rule -> rule.rule().head().relation())
                .anyMatch(sent -> replies.contains(sent) && !RejectReply.is(program, sent)))
        .mapToInt(Component::instances)
        .sum();
  }

  /**
   * The requests of a workload.
   *
   * @throws CommandException if one is never answered
   */
  public static RequestMix mix(Inputs inputs) throws CommandException {
    return mix(inputs.program(), inputs.workload());
  }

  /**
   * Returns the requests of a workload.
   *
   * @throws CommandException if a request is never answered
   */
  public static RequestMix mix(CheckedProgram program, Workload workload) throws CommandException {
    Optional<String> unanswered =
        Stream.concat(
                workload.requests().stream().map(Workload.RequestLoad::name),
                workload.data().setup().stream().map(WorkloadData.Setup::request))
            .filter(name -> program.request(name).replies().isEmpty())
            .findFirst();
    if (unanswered.isPresent()) {
      throw CommandException.input(
          unanswered.get()
              + " declares no reply; remove it from the workload to measure the other requests");
    }
    return RequestMix.of(program, workload, answering(program));
  }

  /**
   * Sends the setup of a workload to a protocol that has just started.
   *
   * @throws CommandException if no router takes a session, or a request gets no reply
   */
  public static void prepare(BenchTarget target, RequestMix mix, Terminal terminal)
      throws CommandException {
    for (int step = 0; step < mix.setup().size(); step++) {
      WorkloadData.Setup setup = mix.setup().get(step);
      BenchOptions options =
          BenchOptions.of(setup.request(), "setup", SETUP_OUTSTANDING)
              .sending(setup.count())
              .checking(ReplyCheck.DECLARED);
      Bench.Load load = new Bench.Load(target, options, mix.ofSetup(step));
      BenchReport report =
          drive(
                  List.of(load),
                  (_, replied) ->
                      terminal.progress(
                          "setup: %d of %d %s".formatted(replied, setup.count(), setup.request())))
              .getFirst();
      BenchReport.Requests requests = report.requests();
      if (requests.replied() < setup.count() && !Thread.currentThread().isInterrupted()) {
        String cause =
            requests.firstFailure().isEmpty() ? report.broken() : requests.firstFailure();
        throw CommandException.failed(
            ("only %d of the %d %s requests of the setup got a reply (%d refused, %d"
                    + " lost, %d failed%s); correct workload.setup or workload.fields")
                .formatted(
                    requests.replied(),
                    setup.count(),
                    setup.request(),
                    requests.rejected(),
                    requests.lost(),
                    requests.failed(),
                    cause.isEmpty() ? "" : ": " + cause));
      }
    }
  }

  /** The exit status that a report deserves; says what was not as it should be. */
  public static int status(BenchReport report, Terminal terminal) {
    if (!report.broken().isEmpty()) {
      terminal.errors().println(report.plan() + ": " + report.broken());
      return ExitStatus.FAILED;
    }
    BenchReport.Requests requests = report.requests();
    if (!requests.firstFailure().isEmpty()) {
      terminal
          .errors()
          .println(
              "%s: %d requests failed, the first with: %s"
                  .formatted(report.plan(), requests.failed(), requests.firstFailure()));
    }
    if (report.isSound()) {
      return ExitStatus.DONE;
    }
    terminal
        .errors()
        .println(
            report.plan()
                + ": not every request got one of its declared replies: "
                + requests.lost()
                + " lost, "
                + requests.wrong()
                + " wrong");
    return ExitStatus.WRONG_INPUT;
  }
}
