package dev.dedalus.node;

import dev.dedalus.health.Log;
import dev.dedalus.health.StreamLog;
import dev.dedalus.placement.Placement;
import dev.dedalus.transport.TestEpochs;
import dev.dedalus.transport.address.HostHints;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;

/**
 * A node process that runs a program built in test code; its arguments are {@code PROGRAM
 * WAIT_MILLIS} and node options.
 */
final class TestProgramMain {
  private TestProgramMain() {}

  public static void main(String[] arguments) {
    Placement placement =
        arguments[0].equals("blink")
            ? BlinkProgram.placement()
            : Placement.asWritten(VotingProgram.program(3));
    NodeOptions options = NodeOptions.parse(Arrays.copyOfRange(arguments, 2, arguments.length));
    NodeSettings settings =
        new NodeSettings(
            "plan",
            placement,
            1,
            NodeSettings.find(placement, options.node()).orElseThrow(),
            TestEpochs.of(System.currentTimeMillis(), 1),
            options.port(),
            options.healthPort());
    Duration wait = Duration.ofMillis(Long.parseLong(arguments[1]));
    Log log = StreamLog.ofProcess(options.node());
    NodeShutdown shutdown = NodeShutdown.install(options.parent(), log);
    NodeLifecycle.Outcome outcome =
        new NodeLifecycle(
                options,
                settings,
                Optional.empty(),
                new HealthPort(options.healthPort(), Optional.empty()),
                new HostHints(),
                shutdown,
                System.out,
                log)
            .run(wait);
    Runtime.getRuntime().halt(((NodeLifecycle.Exit) outcome).status());
  }
}
