package dev.dedalus.training;

import dev.dedalus.library.ProgramLibrary;
import dev.dedalus.plan.Goals;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.Workload;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.LibraryFiles;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.Parser;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Runs the service {@code store} under load, with TLS, in one JVM, so that an ahead-of-time cache
 * of this JVM has the classes and method profiles of nodes and routers. All traffic stays on the
 * loopback interface.
 *
 * <p>The argument is a directory for the nodes' files. After the last reply, the training prints
 * {@link #DONE} and waits for SIGTERM.
 */
public final class TrainingMain {
  /** The line that the build scripts wait for. */
  public static final String DONE = "training complete";

  /** Enough for the JIT compiler to optimize the methods that run for every request. */
  private static final int REQUESTS = 250_000;

  private static final Duration SIGNAL_WAIT = Duration.ofMinutes(1);

  private TrainingMain() {}

  /** Runs the training. */
  public static void main(String[] arguments) {
    PrintStream out = System.out;
    try {
      Path directory = Files.createDirectories(Path.of(arguments[0]));
      TrainingCertificate certificate = TrainingCertificate.issue(directory);
      TrainingCluster cluster = TrainingCluster.start(plan(), directory, certificate);
      new TrainingLoad(cluster, certificate).run(REQUESTS);
      out.println(DONE);
      // SIGTERM ends the JVM during this wait, and the JVM then writes the cache.
      var _ = new CountDownLatch(1).await(SIGNAL_WAIT.toSeconds(), TimeUnit.SECONDS);
    } catch (IOException
        | InterruptedException
        | GeneralSecurityException
        | RuntimeException failure) {
      failure.printStackTrace(System.err);
    }
    // The shutdown hooks of the nodes would report success.
    Runtime.getRuntime().halt(1);
  }

  private static Plan plan() {
    String text = ProgramLibrary.text("store").orElseThrow();
    CheckedProgram program =
        Checker.check(
                Parser.parse("store.ded", text).program().orElseThrow(),
                Map.of(),
                new LibraryFiles())
            .program()
            .orElseThrow();
    return Plan.unestimated(program, Workload.equalShares(program), Goals.NONE);
  }
}
