package dev.dedalus.cli.running;

import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.inputs.Inputs;
import dev.dedalus.plan.Plan;
import dev.dedalus.replication.RuleChange;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The user's consent to a change of rules that could make replicas diverge. */
public final class RuleChangeOption {
  @Option(
      names = "--accept-rule-change",
      description =
          "Continue although rules change in a component with several durable instances and no `log"
              + " position`. See docs/operate/replicas.md.")
  private boolean isGiven;

  /** Whether the user has consented. */
  public boolean isGiven() {
    return isGiven;
  }

  /** Refuses such a change without consent. The library's own changes need none. */
  public void require(StoredData data, Inputs inputs, Plan next) throws CommandException {
    Optional<String> divergence =
        data.plan()
            .filter(stored -> !isGiven && !isOfLibrary(stored, inputs))
            .flatMap(stored -> new RuleChange(stored.program(), next.program()).warning());
    if (divergence.isPresent()) {
      throw CommandException.input(
          divergence.get() + ". Declare the log position, or add --accept-rule-change.");
    }
  }

  private static boolean isOfLibrary(Plan stored, Inputs inputs) {
    return LibraryChange.isLibraryProgram(inputs)
        || (LibraryChange.explains(stored, inputs)
            && inputs
                .program()
                .parameters()
                .entrySet()
                .containsAll(stored.program().parameters().entrySet()));
  }
}
