package dev.dedalus.cli.input;

import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.inputs.FolderFiles;
import dev.dedalus.inputs.Inputs;
import dev.dedalus.inputs.ManifestInputs;
import dev.dedalus.inputs.ParameterValues;
import dev.dedalus.inputs.ReadResult;
import dev.dedalus.inputs.ShardingClaim;
import dev.dedalus.plan.ClientCalls;
import dev.dedalus.plan.Goals;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.Workload;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.check.CheckResult;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.semantics.check.ParameterTypes;
import dev.dedalus.syntax.Finding;
import dev.dedalus.syntax.ParseResult;
import dev.dedalus.syntax.ParsedProgram;
import dev.dedalus.syntax.Parser;
import dev.dedalus.syntax.SourceText;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import dev.dedalus.workload.TestedData;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads what a command is given: a program in a file {@code .ded}, else a manifest. */
public final class InputReader {
  private static final String PROGRAM = ".ded";

  private InputReader() {}

  /**
   * Reads a file.
   *
   * @param parameters values of a program's parameters; a manifest has its own
   * @throws CommandException if there is no such file, or the parameters do not fit
   */
  public static ReadResult read(Path file, Map<String, String> parameters) throws CommandException {
    return read(TextFile.read(file), parameters);
  }

  /** The same for a file that was read. */
  public static ReadResult read(SourceText source, Map<String, String> parameters)
      throws CommandException {
    if (source.name().toLowerCase(Locale.ROOT).endsWith(PROGRAM)) {
      return program(source, parameters);
    }
    Optional<Plan> stored = StoredPlan.read(source);
    if (stored.isPresent()) {
      return new ReadResult(source, Optional.empty(), List.of(), stored.map(StoredPlan::inputs));
    }
    if (!parameters.isEmpty()) {
      throw CommandException.usage(
          "-p is for programs ("
              + PROGRAM
              + "); a manifest sets its parameters in spec.parameters");
    }
    return ManifestInputs.read(source);
  }

  private static ReadResult program(SourceText source, Map<String, String> parameters)
      throws CommandException {
    ParseResult parsed = Parser.parse(source.name(), source.text());
    List<Finding> findings = new ArrayList<>(Finding.of(source, parsed.diagnostics()));
    Optional<CheckedProgram> checked = Optional.empty();
    if (parsed.program().isPresent()) {
      ParsedProgram program = parsed.program().get();
      CheckResult result = Checker.check(program, values(program, parameters), new FolderFiles());
      findings.addAll(Finding.of(source, result.diagnostics()));
      checked = result.program();
    }
    Optional<Inputs> inputs =
        checked.map(program ->
            new Inputs(
                program.source().name(),
                program.logged(),
                TestedData.complete(
                    program, Workload.equalShares(program).with(ClientCalls.DEFAULT)),
                ShardingClaim.isUnproved(program)
                    ? Goals.NONE.withShards(ShardingClaim.BOUNDS)
                    : Goals.NONE));
    return new ReadResult(source, Optional.empty(), findings, inputs);
  }

  private static Map<String, Value> values(ParsedProgram program, Map<String, String> given)
      throws CommandException {
    SortedMap<String, Type> types = ParameterTypes.of(program);
    SortedMap<String, Value> values = new TreeMap<>();
    for (Map.Entry<String, String> entry : new TreeMap<>(given).entrySet()) {
      Type type = types.get(entry.getKey());
      if (type == null) {
        String known = types.isEmpty() ? "none" : String.join(", ", types.keySet());
        throw CommandException.usage(
            "the program has no parameter " + entry.getKey() + "; it has: " + known);
      }
      try {
        values.put(entry.getKey(), ParameterValues.parse(entry.getValue(), type));
      } catch (IllegalArgumentException e) {
        throw CommandException.usage("-p " + entry.getKey() + ": " + e.getMessage());
      }
    }
    return values;
  }
}
