package dev.dedalus.operator.validate;

import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.dedalus.crds.PodSettings;
import dev.dedalus.crds.ProtocolSpec;
import dev.dedalus.crds.manifest.Manifest;
import dev.dedalus.crds.manifest.ManifestCode;
import dev.dedalus.crds.manifest.ManifestProblem;
import io.fabric8.kubernetes.api.model.NodeAffinity;
import io.fabric8.kubernetes.api.model.PodAffinity;
import io.fabric8.kubernetes.api.model.PodAntiAffinity;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Compares affinities with those of Kubernetes, field by field: the API server would refuse all of
 * a protocol's pods for a wrong name in one, and could not say whose it is.
 */
final class AffinityCheck {
  private final Manifest manifest;
  private final List<ManifestProblem> problems = new ArrayList<>();

  private AffinityCheck(Manifest manifest) {
    this.manifest = manifest;
  }

  static List<ManifestProblem> of(Manifest manifest) {
    AffinityCheck check = new AffinityCheck(manifest);
    ProtocolSpec spec = manifest.protocol().spec();
    Map<String, PodSettings> all = new LinkedHashMap<>();
    all.put("spec.pods", spec.pods());
    all.put("spec.access.routers", spec.access().routers().pods());
    spec.components().forEach((name, pods) -> all.put("spec.components." + name, pods));
    all.forEach((path, pods) -> {
      PodSettings.Affinity affinity = pods.podTemplate().affinity();
      String at = path + ".podTemplate.affinity.";
      check.one(affinity.nodeAffinity(), NodeAffinity.class, at + "nodeAffinity");
      check.one(affinity.podAffinity(), PodAffinity.class, at + "podAffinity");
      check.one(affinity.podAntiAffinity(), PodAntiAffinity.class, at + "podAntiAffinity");
    });
    return check.problems;
  }

  private void one(@Nullable JsonNode written, Class<?> type, String path) {
    if (written == null) {
      return;
    }
    try {
      strict().convertValue(written, type);
    } catch (IllegalArgumentException e) {
      String where =
          e.getCause() instanceof JsonMappingException wrong
              ? wrong.getPath().stream()
                  .map(step ->
                      step.getFieldName() == null
                          ? "[" + step.getIndex() + "]"
                          : "." + step.getFieldName())
                  .collect(Collectors.joining())
              : "";
      problems.add(
          manifest.problem(
              ManifestCode.NOT_ALLOWED,
              path,
              path
                  + " is not a valid Kubernetes affinity: "
                  + (where.isEmpty() ? "its value" : where)
                  + " is wrong",
              "write it as in a pod; see kubectl explain pod.spec.affinity --recursive"));
    }
  }

  /** The classes of Kubernetes keep fields that they do not know; this reader does not. */
  private static ObjectMapper strict() {
    return JsonMapper.builder()
        .annotationIntrospector(
            new JacksonAnnotationIntrospector() {
              private static final long serialVersionUID = 1L;

              @Override
              public Boolean hasAnySetter(Annotated annotated) {
                return false;
              }
            })
        .build();
  }
}
