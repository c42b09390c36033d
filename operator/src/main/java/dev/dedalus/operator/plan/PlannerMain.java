package dev.dedalus.operator.plan;

import dev.dedalus.admin.health.HeapGrowthLimit;
import dev.dedalus.operator.validate.ProgramChecker;
import dev.dedalus.planner.search.PlanningStoppedException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;

/**
 * The planner process. It serves the {@link PlannerProtocol} on its standard streams, and exits
 * when its input ends, which also happens if the operator is killed.
 */
public final class PlannerMain {
  private static final long GROWTH_BYTES_MIN = 24L << 20;

  private final ProgramChecker checker = new ProgramChecker();
  private final BlockingQueue<String> requests = new ArrayBlockingQueue<>(1);
  private volatile boolean isCancelled;

  private PlannerMain() {}

  /** An internal error ends the process, and its stack trace goes to the operator's log. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    PrintStream replies = new PrintStream(System.out, true, StandardCharsets.UTF_8);
    // A user's function may print.
    System.setOut(System.err);
    PlannerMain planner = new PlannerMain();
    Thread.ofPlatform().daemon().start(planner::readRequests);
    new HeapGrowthLimit(GROWTH_BYTES_MIN).enforce();
    while (true) {
      replies.println(planner.answer(planner.requests.take()));
    }
  }

  private void readRequests() {
    try {
      new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
          .lines()
          .forEach(line -> {
            isCancelled = line.equals(PlannerProtocol.CANCEL);
            if (!isCancelled) {
              requests.add(line);
            }
          });
    } finally {
      Runtime.getRuntime().halt(0);
    }
  }

  private String answer(String request) throws IOException {
    try {
      Object outcome =
          switch (PlannerProtocol.JSON.readValue(request, PlannerProtocol.Request.class)) {
            case PlannerProtocol.Check(var source) -> checker.check(source);
            case PlannerProtocol.Search search ->
                ProtocolPlanner.plan(checker.read(search.source()), search, () -> isCancelled);
          };
      String reply = PlannerProtocol.JSON.writeValueAsString(outcome);
      return reply.length() > PlannerProtocol.REPLY_CHARACTERS_MAX
          ? PlannerProtocol.TOO_LARGE
          : reply;
    } catch (PlanningStoppedException stopped) {
      return PlannerProtocol.CANCELLED;
    }
  }
}
