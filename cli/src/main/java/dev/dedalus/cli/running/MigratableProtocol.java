package dev.dedalus.cli.running;

import dev.dedalus.admin.failure.Causes;
import dev.dedalus.cli.local.LocalOptions;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.cli.terminal.StopSignal;
import dev.dedalus.cli.terminal.Terminal;
import dev.dedalus.evaluate.RequestBudget;
import dev.dedalus.plan.Plan;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * A locally running protocol that can switch from plan to plan and retain the durable state of its
 * nodes.
 */
public final class MigratableProtocol implements AutoCloseable {
  /** The interval between checks for a migration request. */
  private static final Duration LOOK = Duration.ofMillis(200);

  private final OptionalInt port;
  private final RouterAccess access;
  private final RequestBudget budget;
  private final Optional<DataDirectory> folder;
  private final Terminal terminal;
  private final StopSignal signal;
  private LocalProtocol current;
  private LastMigration last = LastMigration.NONE;

  /**
   * Starts the protocol.
   *
   * @param port the client port of the first router; further routers use the following ports
   * @param folder the directory for the durable state; if empty, the state is lost on exit
   * @throws CommandException if a process does not start; no process is then left running
   */
  public MigratableProtocol(
      Plan plan,
      OptionalInt port,
      RouterAccess access,
      RequestBudget budget,
      Optional<DataDirectory> folder,
      Terminal terminal,
      StopSignal signal)
      throws CommandException {
    this.port = port;
    this.access = access;
    this.budget = budget;
    this.folder = folder;
    this.terminal = terminal;
    this.signal = signal;
    this.current = start(plan, List.of());
  }

  private LocalProtocol start(Plan plan, List<Integer> before) throws CommandException {
    List<Integer> ports = port.isPresent() ? LocalOptions.ports(port, plan.routers()) : before;
    if (folder.isPresent()) {
      folder.get().removeFences(plan);
    }
    return LocalProtocol.keep(
        plan, ports, access, budget, folder.map(DataDirectory::nodes), terminal, signal);
  }

  /** The processes of the current plan. */
  public LocalProtocol current() {
    return current;
  }

  /** The directory of the durable state, or empty if that state is lost on exit. */
  public Optional<DataDirectory> directory() {
    return folder;
  }

  /** The information that other commands need to reach the protocol. */
  public RunningProtocol.Reach reach() {
    RunningProtocol.Reach reach = current.reach();
    return folder.isPresent() ? reach.moving(last) : reach;
  }

  /**
   * Runs until the stop signal arrives or the time has elapsed, and performs each requested
   * migration in the meantime.
   *
   * @throws CommandException if the processes cannot be restarted after a failed migration
   */
  public void await(Duration time, RunningProtocols.Claim claim) throws CommandException {
    long until = System.nanoTime() + time.toNanos();
    for (long left = time.toNanos();
        left > 0 && !signal.isTold();
        left = until - System.nanoTime()) {
      signal.await(Duration.ofNanos(Math.min(left, LOOK.toNanos())));
      Optional<NextPlan> next = next();
      if (next.isPresent() && !signal.isTold()) {
        claim.publish(reach().movingTo(next.get().plan().hash()));
        forget();
        move(next.get());
        claim.publish(reach());
      }
    }
  }

  private Optional<NextPlan> next() {
    try {
      return folder.isPresent() ? NextPlan.asked(current.planFile()) : Optional.empty();
    } catch (IOException wrong) {
      terminal.errors().println("ignoring an invalid migration request: " + Causes.describe(wrong));
      forget();
      return Optional.empty();
    }
  }

  /** Prints why a migration has failed, and leaves the cause for {@code dedalus apply}. */
  private void report(String outcome, String cause) {
    terminal.errors().println(outcome + cause);
    try {
      NextPlan.fail(current.planFile(), cause);
    } catch (IOException unwritable) {
      // That command then refers to this output.
    }
  }

  private void forget() {
    try {
      NextPlan.taken(current.planFile());
    } catch (IOException wrong) {
      throw new UncheckedIOException(wrong);
    }
  }

  /**
   * Performs a live migration. After a failure, the old plan continues if the migration has not
   * committed, and the new plan is restarted otherwise. Either plan has all the durable state.
   */
  private void move(NextPlan next) throws CommandException {
    LocalProtocol before = current;
    List<Integer> ports = before.clientPorts();
    DataDirectory data = folder.orElseThrow();
    Path logs = data.nodes();
    LocalMigration move;
    try {
      move = new LocalMigration(before, next.plan(), data, next.discard());
    } catch (IOException refused) {
      report("the migration was refused, and the old plan continues: ", Causes.describe(refused));
      return;
    }
    try {
      current =
          LocalProtocol.takeOver(
              next.plan(), ports, access, budget, move.wals(), move, terminal, signal);
      last = LastMigration.of(move.timeline());
      before.close();
    } catch (CommandException failed) {
      String outcome =
          move.isDone()
              ? "the migration has committed, but the new plan must restart: "
              : "the migration failed, and the old plan continues: ";
      report(outcome, String.valueOf(failed.getMessage()));
      if (!move.restoreOldPlan(terminal.errors()::println)) {
        before.close();
        if (signal.isTold()) {
          // The data directory records which plan the next start runs.
          return;
        }
        current = start(move.isDone() ? next.plan() : before.plan(), ports);
      }
    } finally {
      close(move);
      delete(data, move.isDone() ? logs : move.wals());
    }
    terminal.errors().println("running plan " + current.plan().hash());
  }

  private static void close(LocalMigration move) {
    try (move) {
      // Only closes the connections. Their nodes have exited or continue on their own.
    } catch (IOException gone) {
      // Closing can fail for nodes that have exited, which is harmless.
    }
  }

  /** Deletes the WALs of nodes that no longer run. Leftover files are harmless. */
  private void delete(DataDirectory data, Path logs) {
    try {
      data.delete(logs);
    } catch (IOException left) {
      terminal
          .errors()
          .println("cannot delete all files in " + logs + ": " + Causes.describe(left));
    }
  }

  @Override
  public void close() {
    current.close();
  }
}
