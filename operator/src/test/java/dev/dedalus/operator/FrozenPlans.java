package dev.dedalus.operator;

import com.fasterxml.jackson.databind.JsonNode;
import dev.dedalus.crds.resource.PlanSpec.PlanContent;
import dev.dedalus.operator.build.Blueprint;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Hand-written plans in the test resources, each with its manifest. Golden files are built from
 * them, so a change to the planner or the cost model changes no golden file.
 */
public final class FrozenPlans {
  /** The names of the frozen plans that have golden files. */
  public static final List<String> ALL = List.of("durable", "small", "split");

  private static final Path FOLDER = Path.of("src/test/resources/dev/dedalus/operator/plans");
  private static final KubernetesSerialization YAML = new KubernetesSerialization();

  private FrozenPlans() {}

  /** The blueprint of a frozen plan. */
  public static Blueprint blueprint(String name) {
    try {
      JsonNode file =
          YAML.unmarshal(Files.readString(FOLDER.resolve(name + ".yaml")), JsonNode.class);
      return Samples.blueprint(
          file.required("protocol").toString(),
          YAML.convertValue(file.required("plan"), PlanContent.class),
          Samples.PLATFORM);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
