package dev.dedalus.crds.resource;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The CRDs in the chart and their reference page match our classes. {@code -Daccept=true} rewrites
 * them.
 */
class CrdYamlTest {
  private static final Path CHART = Path.of("../helm/dedalus-crds/templates");
  private static final Path PAGE = Path.of("../docs/reference/resources.md");

  /** One line of at least four words, with a capital letter first and a full stop last. */
  private static final Pattern SENTENCES = Pattern.compile("[A-Z]\\S*( \\S+){3,}\\.");

  @ParameterizedTest
  @ValueSource(classes = {ProtocolResource.class, PlanResource.class})
  void theChartHasTheGeneratedDefinition(Class<? extends HasMetadata> type) throws IOException {
    CrdYaml generated = CrdYaml.of(type);
    assertFalse(generated.text().contains("{{"), "Helm would read {{ as a template action");
    assertGolden(CHART.resolve(generated.plural() + ".yaml"), generated.text());
  }

  @Test
  void theManualHasTheGeneratedReference() throws IOException {
    assertGolden(
        PAGE,
        ReferencePage.of(
            List.of(CrdYaml.of(ProtocolResource.class), CrdYaml.of(PlanResource.class))));
  }

  @ParameterizedTest
  @ValueSource(classes = {ProtocolResource.class, PlanResource.class})
  void everyFieldHasACompleteDescription(Class<? extends HasMetadata> type) throws IOException {
    assertEquals(
        List.of(),
        CrdYaml.of(type)
            .root()
            .tree()
            .filter(one -> !isDescribed(one))
            .map(SchemaField::path)
            .toList(),
        "these fields need a @JsonPropertyDescription in sentences that names every allowed value");
  }

  private static boolean isDescribed(SchemaField field) {
    String text = field.description();
    return SENTENCES.matcher(text).matches()
        && field.allowedValues().stream().allMatch(value -> text.contains("`" + value + "`"));
  }

  private static void assertGolden(Path file, String generated) throws IOException {
    if (Boolean.getBoolean("accept")) {
      Files.writeString(file, generated);
    }
    assertEquals(Files.readString(file), generated);
  }
}
