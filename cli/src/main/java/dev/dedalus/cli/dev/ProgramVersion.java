package dev.dedalus.cli.dev;

import dev.dedalus.admin.failure.Causes;
import dev.dedalus.admin.plan.SecretFiles;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.crds.BudgetSettings;
import dev.dedalus.crds.ProtocolSpec;
import dev.dedalus.evaluate.RequestBudget;
import dev.dedalus.inputs.ReadResult;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.ChangedDeadlines;
import dev.dedalus.plan.Conversion;
import dev.dedalus.plan.DurableSchema;
import dev.dedalus.plan.SchemaChange;
import dev.dedalus.query.QueryTable;
import dev.dedalus.router.http.CorsPolicy;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.transfer.MemoryConversion;
import dev.dedalus.value.Row;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A checked version of the file, as it runs in this process.
 *
 * @param discard the relations whose rows the manifest allows to be lost
 */
record ProgramVersion(
    Placement placement,
    DurableSchema schema,
    List<QueryTable> tables,
    RequestBudget budget,
    CorsPolicy origins,
    List<String> discard) {
  /**
   * Prepares a file that has no errors.
   *
   * @throws CommandException if the value of a secret parameter is missing or invalid
   */
  static ProgramVersion of(ReadResult read) throws CommandException {
    CheckedProgram written;
    try {
      written = SecretFiles.load(read.inputs().orElseThrow().program(), System.getenv());
    } catch (IOException unavailable) {
      throw CommandException.input(Causes.describe(unavailable));
    }
    CheckedProgram program =
        written.service().isPresent() ? written.logged().withSingleInstances() : written.logged();
    Placement placement = Placement.asWritten(program);
    Optional<ProtocolSpec> spec = read.manifest().map(one -> one.protocol().spec());
    return new ProgramVersion(
        placement,
        DurableSchema.of(placement),
        QueryTable.of(program),
        spec.map(BudgetSettings::of).orElse(RequestBudget.STANDARD),
        spec.map(one -> new CorsPolicy(one.access().allowedOrigins())).orElse(CorsPolicy.NONE),
        spec.map(one -> one.plan().discard()).orElse(List.of()));
  }

  CheckedProgram program() {
    return placement.program();
  }

  /** Returns the name of the service. No migration can change it. */
  String component() {
    return program().components().getFirst().name();
  }

  boolean isService() {
    return program().service().isPresent();
  }

  /** Whether the versions differ only in comments, tests, or settings that do not apply here. */
  boolean runsLike(ProgramVersion other) {
    return behavior().equals(other.behavior());
  }

  private List<Object> behavior() {
    return List.of(
        budget,
        origins,
        program().parameters(),
        program().source().declarations().stream()
            .filter(one -> !(one instanceof Declaration.Test))
            .toList());
  }

  /**
   * Converts the rows of an earlier version of a service. Unlike a migration, it may drop a table
   * that is empty.
   *
   * @throws IOException if rows would be lost, or cannot be converted
   */
  Map<String, List<Row>> convert(
      ProgramVersion earlier,
      long nowMillis,
      Function<String, List<Row>> rows,
      Consumer<String> warnings)
      throws IOException {
    SchemaChange change = SchemaChange.between(earlier.schema, schema);
    Stream<String> empty =
        change.losses().keySet().stream()
            .filter(name -> rows.apply(name.substring(name.indexOf('.') + 1)).isEmpty());
    Optional<String> refusal = change.refusal(Stream.concat(discard.stream(), empty).toList());
    if (refusal.isPresent()) {
      throw new IOException(refusal.get());
    }
    change
        .refusal(discard)
        .ifPresent(reason -> warnings.accept("a migration would refuse this change: " + reason));
    change.warnings().forEach(warnings);
    Conversion conversion =
        ChangedDeadlines.since(earlier.program()).addTo(change.conversion(), program(), discard);
    return MemoryConversion.apply(earlier.placement, placement, conversion, nowMillis, rows);
  }
}
