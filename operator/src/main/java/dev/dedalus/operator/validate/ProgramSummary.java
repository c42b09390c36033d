package dev.dedalus.operator.validate;

import com.fasterxml.jackson.databind.JsonNode;
import dev.dedalus.crds.manifest.ManifestCode;
import dev.dedalus.function.ArithmeticMode;
import dev.dedalus.inputs.Inputs;
import dev.dedalus.inputs.LibraryUse;
import dev.dedalus.inputs.ParameterValues;
import dev.dedalus.inputs.ReadResult;
import dev.dedalus.inputs.ShardingClaim;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.DurableSchema;
import dev.dedalus.plan.PlanHash;
import dev.dedalus.plan.ProgramText;
import dev.dedalus.plan.ShardScheme;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.Request;
import dev.dedalus.syntax.Finding;
import dev.dedalus.value.Type;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The facts that a reconcile needs about a checked program, which stays in the planner process.
 *
 * @param hash as a plan of the program records it
 * @param wrappingHash the same for a plan whose arithmetic wraps
 * @param includesLibrary whether it is the user's own program, and includes files of the library
 * @param requests the names of the requests
 * @param workload the share of each request
 * @param sharded whether the program declares {@code sharded by}
 * @param hasUnacceptedKeys whether the planner adds no shards, because that clause is not proved
 * @param clientColumns the columns of type {@code client} in each request and channel
 * @param shardedSchema the schema with two shards, if the program is sharded and durable
 * @param refusals the errors that keep only a new program from running, as a message
 * @param warnings the warnings about the user's own text, as a message
 */
public record ProgramSummary(
    String hash,
    String wrappingHash,
    boolean includesLibrary,
    Map<String, JsonNode> parameters,
    List<String> requests,
    Map<String, Double> workload,
    boolean sharded,
    boolean hasUnacceptedKeys,
    Map<String, List<String>> clientColumns,
    Optional<DurableSchema> shardedSchema,
    Optional<String> refusals,
    Optional<String> warnings) {
  static ProgramSummary of(Inputs inputs, ReadResult reading) {
    CheckedProgram program = inputs.program();
    Map<String, JsonNode> parameters = new TreeMap<>();
    program
        .parameters()
        .forEach((name, value) -> parameters.put(name, ParameterValues.write(value)));
    Map<String, Double> workload = new TreeMap<>();
    inputs.workload().requests().forEach(request -> workload.put(request.name(), request.share()));
    boolean sharded = program.sharding().isDeclared();
    String text = ProgramText.of(program);
    return new ProgramSummary(
        PlanHash.ofProgram(text, program),
        PlanHash.ofProgram(text, program.with(ArithmeticMode.WRAPPING)),
        LibraryUse.includesLibrary(program),
        parameters,
        program.requests().stream().map(Request::relation).toList(),
        workload,
        sharded,
        reading.manifest().filter(one -> ShardingClaim.isUnaccepted(one, program)).isPresent(),
        clientColumns(program),
        sharded && program.durable()
            ? Optional.of(DurableSchema.of(Placement.asWritten(program).withShards(2)))
            : Optional.empty(),
        message(reading, Finding::error),
        message(reading, finding -> !finding.error() && isAboutOwnText(finding, reading)));
  }

  private static boolean isAboutOwnText(Finding finding, ReadResult reading) {
    return !reading.isLibraryProgram() || finding.code().equals(ManifestCode.EXPOSED_KEY.code());
  }

  private static Optional<String> message(ReadResult reading, Predicate<Finding> isShown) {
    List<Finding> shown = reading.findings().stream().filter(isShown).toList();
    return Optional.of(FindingMessage.of(shown)).filter(_ -> !shown.isEmpty());
  }

  private static Map<String, List<String>> clientColumns(CheckedProgram program) {
    Map<String, List<String>> columns = new TreeMap<>();
    program
        .globals()
        .forEach((name, relation) ->
            columns.put(
                name,
                relation.columns().stream()
                    .filter(column -> column.type() == Type.Basic.CLIENT)
                    .map(Relation.Column::name)
                    .toList()));
    return columns;
  }

  /** Returns the schema with two or more shards, if the program can store sharded data. */
  public Optional<DurableSchema> schema(int shards) {
    return shardedSchema.map(schema ->
        new DurableSchema(
            schema.instances(),
            schema.relations(),
            new ShardScheme(shards, schema.sharding().hash(), schema.sharding().keys()),
            schema.consensus()));
  }
}
