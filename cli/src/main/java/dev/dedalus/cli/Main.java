package dev.dedalus.cli;

import dev.dedalus.cli.kubectl.KubectlCommand;
import dev.dedalus.cli.running.RunningProtocols;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.cli.terminal.StopSignal;
import dev.dedalus.cli.terminal.Terminal;
import dev.dedalus.process.ExitStatus;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/** The {@code dedalus} command. */
public final class Main {
  private Main() {}

  /** Runs a command; the process ends with a status of {@link ExitStatus}. */
  public static void main(String[] arguments) {
    StopSignal signal = StopSignal.install();
    Terminal terminal = Terminal.ofProcess();
    boolean plugin = Path.of(terminal.command()).endsWith("kubectl-dedalus");
    int status =
        plugin
            ? runPlugin(terminal, signal, arguments)
            : run(terminal, signal, RunningProtocols.ofUser(), arguments);
    signal.ended(status);
    System.exit(status);
  }

  /** Runs a command; returns its exit status. */
  static int run(
      Terminal terminal, StopSignal signal, RunningProtocols running, String... arguments) {
    return execute(commands(terminal, signal, running), terminal, arguments);
  }

  /** Runs a command of {@code kubectl dedalus}; returns its exit status. */
  static int runPlugin(Terminal terminal, StopSignal signal, String... arguments) {
    return execute(KubectlCommand.of(terminal, signal), terminal, arguments);
  }

  /** Builds the command tree of {@code dedalus}. */
  static CommandLine commands(Terminal terminal, StopSignal signal, RunningProtocols running) {
    Map<String, Object> commands = new TreeMap<>();
    commands.put("apply", new ApplyCommand(terminal, running));
    commands.put("bench", new BenchCommand(terminal, signal));
    commands.put("compare", new CompareCommand(terminal, running));
    commands.put("backup", new BackupCommand(terminal, running));
    commands.put("calibrate", new CalibrateCommand(terminal, running));
    commands.put("call", new CallCommand(terminal, signal, running));
    commands.put("check", new CheckCommand(terminal));
    commands.put("completion", new CompletionCommand(terminal));
    commands.put("convert", new ConvertCommand(terminal));
    commands.put("dev", new DevCommand(terminal, signal, running));
    commands.put("explain", new ExplainCommand(terminal, running));
    commands.put("expand", new ExpandCommand(terminal));
    commands.put("init", new InitCommand(terminal));
    commands.put("log", new LogCommand(terminal));
    commands.put("lsp", new LspCommand(terminal));
    commands.put("plan", new PlanCommand(terminal));
    commands.put("query", new QueryCommand(terminal, running));
    commands.put("run", new RunCommand(terminal, signal, running));
    commands.put("status", new LocalStatusCommand(terminal, signal, running));
    commands.put("test", new TestCommand(terminal));
    commands.put("tune", new TuneCommand(terminal));
    commands.put("version", new VersionCommand(terminal));
    CommandLine all = new CommandLine(new DedalusCommand(terminal));
    commands.forEach(all::addSubcommand);
    return all;
  }

  /** Runs one of these commands; returns its exit status, of a defect too. */
  static int execute(CommandLine all, Terminal terminal, String... arguments) {
    all.getCommandSpec().versionProvider(new Version());
    all.getSubcommands()
        .values()
        .forEach(command -> command.getCommandSpec().versionProvider(new Version()));
    all.setUsageHelpWidth(100);
    all.setOut(new PrintWriter(terminal.out(), true, StandardCharsets.UTF_8));
    all.setErr(new PrintWriter(terminal.errors(), true, StandardCharsets.UTF_8));
    all.setExecutionStrategy(parsed -> reportingFailure(parsed, terminal));
    all.setParameterExceptionHandler((wrong, given) -> usage(wrong, terminal));
    all.setExecutionExceptionHandler((e, command, parsed) -> {
      if (e instanceof CommandException expected) {
        terminal.errors().println("dedalus: " + expected.getMessage());
        return expected.status();
      }
      return InternalErrorReport.report(e, terminal, arguments);
    });
    try {
      return all.execute(arguments);
    } catch (Throwable defect) {
      return InternalErrorReport.report(defect, terminal, arguments);
    }
  }

  /** The reason for a failure may be on standard output, which can be redirected. */
  private static int reportingFailure(CommandLine.ParseResult parsed, Terminal terminal) {
    int status = new CommandLine.RunLast().execute(parsed);
    if (status == ExitStatus.WRONG_INPUT || status == ExitStatus.FAILED) {
      terminal
          .errors()
          .println(
              "dedalus: "
                  + parsed.asCommandLineList().getLast().getCommandName()
                  + " failed with exit status "
                  + status);
    }
    return status;
  }

  private static int usage(ParameterException wrong, Terminal terminal) {
    CommandLine command = wrong.getCommandLine();
    boolean unknown =
        command.getParent() == null
            && wrong instanceof CommandLine.UnmatchedArgumentException unmatched
            && !unmatched.getUnmatched().getFirst().startsWith("-");
    terminal
        .errors()
        .println("dedalus: " + (unknown ? "there is no such command" : wrong.getMessage()));
    CommandLine.UnmatchedArgumentException.printSuggestions(wrong, command.getErr());
    terminal.errors().println("see: " + command.getCommandSpec().qualifiedName() + " --help");
    return ExitStatus.WRONG_USAGE;
  }
}
