package dev.dedalus.cli.running;

import dev.dedalus.admin.plan.PlanFile;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.PlanJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;

/**
 * A request to migrate a running protocol to a plan, stored in files next to its plan file.
 *
 * @param discard relations whose rows may be lost if the new program no longer keeps them
 */
public record NextPlan(Plan plan, Discards discard) {
  private static final String PLAN = "next.json";
  private static final String DISCARD = "next.discard";
  private static final String LISTED = "next.listed";
  private static final String REFUSAL = "next.refusal";
  private static final String FAILURE = "next.failure";

  /**
   * Submits the request.
   *
   * @param running the file of the running plan
   * @throws IOException if the protocol has exited
   */
  public void ask(Path running) throws IOException {
    Path half = running.resolveSibling(PLAN + ".new");
    Files.deleteIfExists(running.resolveSibling(REFUSAL));
    Files.deleteIfExists(running.resolveSibling(FAILURE));
    Files.write(running.resolveSibling(DISCARD), discard.given());
    Files.write(running.resolveSibling(LISTED), discard.listed());
    Files.writeString(half, PlanJson.write(plan));
    Files.move(half, running.resolveSibling(PLAN), StandardCopyOption.ATOMIC_MOVE);
  }

  /** Reads the pending request, if any. */
  static Optional<NextPlan> asked(Path running) throws IOException {
    if (!isAsked(running)) {
      return Optional.empty();
    }
    Discards discard =
        new Discards(lines(running.resolveSibling(LISTED)), lines(running.resolveSibling(DISCARD)));
    return Optional.of(new NextPlan(PlanFile.read(running.resolveSibling(PLAN)), discard));
  }

  private static List<String> lines(Path file) throws IOException {
    return Files.exists(file) ? Files.readAllLines(file) : List.of();
  }

  /** Whether a request is pending, that is, the protocol has not picked it up yet. */
  public static boolean isAsked(Path running) {
    return Files.exists(running.resolveSibling(PLAN));
  }

  /** Removes the request, once the migration has been announced or the request was rejected. */
  static void taken(Path running) throws IOException {
    Files.deleteIfExists(running.resolveSibling(PLAN));
  }

  /** Records that the stored rows do not allow the latest request. */
  static void refuse(Path running, String reason) throws IOException {
    Files.writeString(running.resolveSibling(REFUSAL), reason);
  }

  /** Returns why the stored rows did not allow the latest request, if that was why it failed. */
  public static Optional<String> refusal(Path running) throws IOException {
    return text(running.resolveSibling(REFUSAL));
  }

  /** Records why the latest request has failed. */
  static void fail(Path running, String cause) throws IOException {
    Files.writeString(running.resolveSibling(FAILURE), cause);
  }

  /** Returns that cause, unless the old plan has restarted since. */
  public static Optional<String> failure(Path running) throws IOException {
    return text(running.resolveSibling(FAILURE));
  }

  private static Optional<String> text(Path file) throws IOException {
    return Files.exists(file) ? Optional.of(Files.readString(file)) : Optional.empty();
  }
}
