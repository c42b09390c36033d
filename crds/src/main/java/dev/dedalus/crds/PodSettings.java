package dev.dedalus.crds;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The settings of a set of pods: all pods, the routers, or the nodes of one component. */
public record PodSettings(
    @JsonPropertyDescription(
            "The CPU and memory of each pod. These values take precedence over the operator's"
                + " defaults.")
        Resources resources,
    @JsonPropertyDescription(
            "Metadata and scheduling settings of the pods. The fields have the same form as in a"
                + " Kubernetes pod.")
        PodTemplate podTemplate) {

  /** Requests and limits by resource name. */
  public record Resources(
      @JsonPropertyDescription(
              "Resource requests by name, such as `cpu: 500m` or `memory: 1Gi`. The defaults are"
                  + " 50m of CPU and 256Mi of memory, but a node with a write-ahead log requests"
                  + " its memory limit."
                  + " With a throughput goal or a target of the autoscaler, the default CPU"
                  + " request is the pod's predicted load plus 25%, from 50m to one core.")
          @Quantity
          @Size(max = 8)
          Map<String, @Size(max = 32) String> requests,
      @JsonPropertyDescription(
              "Resource limits by name, such as `cpu: 2` or `memory: 2Gi`. The defaults are 512Mi"
                  + " of memory and no CPU limit. A node holds all of its state in the Java heap,"
                  + " which is 70% of the memory limit.")
          @Quantity
          @Size(max = 8)
          Map<String, @Size(max = 32) String> limits) {
    public Resources {
      requests = Map.copyOf(requests);
      limits = Map.copyOf(limits);
    }
  }

  /** The supported subset of a Kubernetes pod's fields. */
  public record PodTemplate(
      @JsonPropertyDescription(
              "Labels to add to the pods. Keys that begin with `dedalus.dev/` are reserved for the"
                  + " operator. It also sets `app.kubernetes.io/name` and"
                  + " `app.kubernetes.io/instance`, and warns in `PlanAccepted` of other values.")
          Map<String, String> labels,
      @JsonPropertyDescription("Annotations to add to the pods.") Map<String, String> annotations,
      @JsonPropertyDescription(
              "The labels that a host (a Kubernetes node) must have to run the pods.")
          Map<String, String> nodeSelector,
      @JsonPropertyDescription("The name of the pods' PriorityClass.")
          @Nullable String priorityClassName,
      @JsonPropertyDescription("The taints of hosts that the pods tolerate.") @Size(max = 64)
          List<Toleration> tolerations,
      @JsonPropertyDescription(
              "Scheduling constraints that apply in addition to the operator's own. Two logical"
                  + " nodes of one component share a host only with `spec.allowSharedHosts`.")
          Affinity affinity,
      @JsonPropertyDescription("The Secrets with the credentials for pulling the node image.")
          @Size(max = 16)
          List<PullSecret> imagePullSecrets) {
    public PodTemplate {
      labels = Map.copyOf(labels);
      annotations = Map.copyOf(annotations);
      nodeSelector = Map.copyOf(nodeSelector);
      tolerations = List.copyOf(tolerations);
      imagePullSecrets = List.copyOf(imagePullSecrets);
    }
  }

  /** A toleration, as in a Kubernetes pod. */
  public record Toleration(
      @JsonPropertyDescription(
              "The key of the taint. If omitted, `operator` must be `Exists`, and the toleration"
                  + " matches every key.")
          @Nullable String key,
      @JsonPropertyDescription(
              "How the taint's value is compared. `Equal` requires it to equal `value`, and"
                  + " `Exists` matches any value. If omitted, Kubernetes uses `Equal`.")
          @Nullable Operator operator,
      @JsonPropertyDescription("The value of the taint. Omit it if `operator` is `Exists`.")
          @Nullable String value,
      @JsonPropertyDescription(
              "The effect of the taint: `NoSchedule`, `PreferNoSchedule` or `NoExecute`. If"
                  + " omitted, the toleration matches every effect.")
          @Nullable Effect effect,
      @JsonPropertyDescription(
              "The number of seconds for which a pod stays on a host after the host gets a"
                  + " matching `NoExecute` taint. If omitted, the pod stays indefinitely.")
          @Nullable Integer tolerationSeconds) {

    /** How a taint is compared. */
    public enum Operator {
      Equal,
      Exists
    }

    public enum Effect {
      NoSchedule,
      PreferNoSchedule,
      NoExecute
    }
  }

  /** Scheduling constraints in addition to the operator's own. */
  public record Affinity(
      @JsonPropertyDescription(
              "Selects the hosts that may run the pods, as `pod.spec.affinity.nodeAffinity` does."
                  + " A value for the routers or for a component replaces the value in"
                  + " `spec.pods`.")
          @Nullable JsonNode nodeAffinity,
      @JsonPropertyDescription(
              "Places the pods near other pods, as `pod.spec.affinity.podAffinity` does. The terms"
                  + " are added to the operator's own terms.")
          @Nullable JsonNode podAffinity,
      @JsonPropertyDescription(
              "Places the pods away from other pods, as `pod.spec.affinity.podAntiAffinity` does."
                  + " The terms are added to the operator's own terms.")
          @Nullable JsonNode podAntiAffinity) {}

  /** A reference to an image pull Secret. */
  public record PullSecret(
      @JsonPropertyDescription("The name of a Secret in the protocol's namespace.")
          @Required
          @Size(max = 253)
          String name) {}
}
