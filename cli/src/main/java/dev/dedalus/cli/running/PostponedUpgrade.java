package dev.dedalus.cli.running;

import dev.dedalus.crds.manifest.Manifest;
import dev.dedalus.inputs.Inputs;
import dev.dedalus.inputs.ManifestInputs;
import dev.dedalus.inputs.ParameterValues;
import dev.dedalus.inputs.PlanningOutcome;
import dev.dedalus.inputs.ReadResult;
import dev.dedalus.plan.Goals;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.ProgramText;
import dev.dedalus.plan.SchemaChange;
import dev.dedalus.semantics.check.ParameterTypes;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.DiagnosticText;
import dev.dedalus.syntax.Finding;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.regex.Pattern;

/**
 * Decides whether stored data runs its own plan, because it cannot get the plan of this version.
 * That must not hide an edit, so a file with a visible edit fails as usual, and the warning covers
 * the other edits.
 */
public final class PostponedUpgrade {
  private final StoredData data;
  private final Plan stored;
  private final ReadResult reading;
  private final Map<String, String> parameters;

  /**
   * Compares a file with data that has a plan.
   *
   * @param parameters those of the command line
   */
  public PostponedUpgrade(StoredData data, ReadResult reading, Map<String, String> parameters) {
    this.data = data;
    this.stored = data.plan().orElseThrow();
    this.reading = reading;
    this.parameters = parameters;
  }

  /**
   * Returns the warning under which the stored plan runs for a file that does not compile, or empty
   * if the command must fail.
   */
  public Optional<String> forRemovedForm() {
    List<Finding> errors = reading.findings().stream().filter(Finding::error).toList();
    return !errors.isEmpty() && errors.stream().allMatch(this::isStoredForm) && hasStoredSettings()
        ? Optional.of(warning("the program does not compile", errors))
        : Optional.empty();
  }

  /**
   * Returns the warning under which the stored plan runs for a file that was planned, or empty if
   * the outcome applies, be it a plan or an error.
   */
  public Optional<String> after(Inputs inputs, PlanningOutcome planning) {
    boolean isUpgrade =
        LibraryChange.explains(stored, inputs)
            || (stored.programText().equals(ProgramText.of(inputs.program()))
                && stored.warning().isPresent());
    if (!isUpgrade || !hasStoredSettings()) {
      return Optional.empty();
    }
    if (!planning.findings().isEmpty()) {
      return Optional.of(warning("no new plan meets the goals", planning.findings()));
    }
    SchemaChange change = DataDirectory.change(stored, planning.plan().orElseThrow());
    if (!change.losses().isEmpty()) {
      return Optional.empty();
    }
    return change
        .refusal(List.of())
        .or(() ->
            data.lostNode()
                .map(node ->
                    node
                        + " has lost its durable state and must recover first. When all nodes are"
                        + " ready, use 'dedalus apply', or restart this command"))
        .map(cause -> warning(cause, List.of()));
  }

  private String warning(String cause, List<Finding> findings) {
    return ("warning: %s runs its stored plan, because %s. Neither the fixes of this"
            + " version nor any edit of the program are in effect.\n%s")
        .formatted(
            data.location(),
            cause,
            DiagnosticText.print(findings.stream().map(Finding::asWarning).toList()));
  }

  /** Whether the error is a removed form in a text that declares the stored program. */
  private boolean isStoredForm(Finding error) {
    String name = Pattern.quote(stored.program().source().name());
    boolean isIncluded = error.span().included().isPresent();
    return error.code().equals(DiagnosticCode.REMOVED_FORM.code())
        && (isIncluded
            || Pattern.compile("\\bprogram\\s+" + name + "\\s*[(;]")
                .matcher(error.source().text())
                .find());
  }

  /** Ignores the parameters that the file omits, because a revision may change their defaults. */
  private boolean hasStoredSettings() {
    if (reading.manifest().isEmpty()) {
      return data.hasTargets(Goals.NONE) && areStored(parameters, ParameterValues::parse);
    }
    Manifest manifest = reading.manifest().get();
    return ManifestInputs.withProgram(manifest, stored.program())
            .filter(inputs -> data.hasTargets(inputs.goals()))
            .isPresent()
        && areStored(manifest.protocol().spec().parameters(), ParameterValues::read);
  }

  private <T> boolean areStored(Map<String, T> given, BiFunction<T, Type, Value> reader) {
    Map<String, Type> types = ParameterTypes.of(stored.program().source());
    try {
      for (Map.Entry<String, T> parameter : given.entrySet()) {
        Type type = types.get(parameter.getKey());
        Value value = stored.program().parameters().get(parameter.getKey());
        if (type == null || !reader.apply(parameter.getValue(), type).equals(value)) {
          return false;
        }
      }
      return true;
    } catch (IllegalArgumentException otherType) {
      return false;
    }
  }
}
