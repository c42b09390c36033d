package dev.dedalus.cli;

import dev.dedalus.cli.terminal.Terminal;
import dev.dedalus.process.ExitStatus;
import java.io.PrintStream;

/** Reports an internal error, which no input should be able to cause. */
final class InternalErrorReport {
  private InternalErrorReport() {}

  /** Prints the details for a bug report, and returns the exit status. */
  static int report(Throwable defect, Terminal terminal, String... arguments) {
    PrintStream errors = terminal.errors();
    errors.println("dedalus: internal error, not caused by your input. Please report it to the");
    errors.println("project's maintainers, with the command's input files and this stack trace:");
    errors.println("  " + Version.line());
    errors.println("  " + System.getProperty("os.name") + " on " + System.getProperty("os.arch"));
    errors.println("  dedalus " + String.join(" ", arguments));
    defect.printStackTrace(errors);
    return ExitStatus.DEFECT;
  }
}
