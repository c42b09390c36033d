package dev.dedalus.inputs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.dedalus.crds.resource.PlanSpec;
import dev.dedalus.crds.resource.PlanSpec.PlanContent;
import dev.dedalus.plan.Conversion;
import dev.dedalus.plan.SchemaChange;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * The clauses for a conversion in a stored {@code DedalusPlan} keep their meaning. An unknown
 * clause is no error, so a changed one would silently count as a loss of rows. These files never
 * change.
 */
class ReleasedConversionTest {
  private static final Path DIRECTORY = Path.of("src/test/resources/dev/dedalus/inputs/released");

  @Test
  void storedClausesDetermineTheConversion() throws IOException {
    SchemaChange change =
        RecordedState.change(plan("before-conversion.yaml"), plan("after-conversion.yaml"))
            .orElseThrow();

    assertEquals(Optional.empty(), change.refusal(List.of()));
    assertEquals(Set.of(), change.conversion().discard());
    assertEquals(
        Map.of(
            "store.data", new Conversion.Table("entries", Optional.of(List.of(-1, 0, 1))),
            "store.low", new Conversion.Table("floor", Optional.empty())),
        change.conversion().tables());
    assertEquals(Optional.of("store"), change.conversion().cloned());
  }

  private static PlanContent plan(String file) throws IOException {
    YAMLMapper yaml = new YAMLMapper();
    return yaml.treeToValue(
            yaml.readTree(Files.readString(DIRECTORY.resolve(file))).required("spec"),
            PlanSpec.class)
        .plan();
  }
}
