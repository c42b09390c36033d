package dev.dedalus.operator.apply;

import dev.dedalus.crds.status.Reason;
import dev.dedalus.operator.apply.QuotaForecast.Step;
import dev.dedalus.operator.fetch.PodRefusal;
import dev.dedalus.operator.fetch.SetPods;
import dev.dedalus.operator.fetch.StatefulSetState;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds out, before old pods stop, whether the API server would admit their successors. A dry run
 * covers LimitRanges, Pod Security, policies and webhooks, and {@link QuotaForecast} the quotas.
 */
public final class PodAdmission {
  private final KubernetesClient client;
  private final List<Pod> pods;
  private final List<StatefulSet> wanted;

  /**
   * Creates the check for one reconcile.
   *
   * @param pods the protocol's current pods
   * @param desired the protocol's objects after the change
   */
  public PodAdmission(KubernetesClient client, List<Pod> pods, List<HasMetadata> desired) {
    this.client = client;
    // A quota does not count the containers of a pod that has ended.
    this.pods =
        pods.stream()
            .filter(pod -> !String.valueOf(pod.getStatus().getPhase()).matches("Failed|Succeeded"))
            .toList();
    this.wanted =
        desired.stream()
            .filter(StatefulSet.class::isInstance)
            .map(StatefulSet.class::cast)
            .toList();
  }

  /** Returns why the pods of a desired StatefulSet must not be replaced one at a time. */
  Optional<Applied.Held> ofUpdate(String name) {
    StatefulSet set =
        wanted.stream()
            .filter(one -> one.getMetadata().getName().equals(name))
            .findFirst()
            .orElseThrow();
    return refusal(set)
        .or(() -> {
          List<ResourceQuota> quotas = quotas(set);
          // Any missing pod can take the share that a deletion frees, so all pods must fit.
          return QuotaForecast.shortage(quotas, replacements(set))
              .or(() ->
                  SetPods.of(set, pods).servesAny()
                      ? QuotaForecast.shortage(quotas, allAtOnce(podsOfWanted()))
                      : Optional.empty());
        })
        .map(cause -> held("the pods of " + name + " keep their settings", cause));
  }

  /** Returns why all pods must not be deleted in favor of the desired ones. */
  public Optional<Applied.Held> ofRecreate() {
    return wanted.stream()
        .flatMap(set -> refusal(set).stream())
        .findFirst()
        .or(() -> QuotaForecast.shortage(quotas(wanted.getFirst()), allAtOnce(pods.stream())))
        .map(cause -> held("the current pods keep running", cause));
  }

  private static Applied.Held held(String result, String cause) {
    return new Applied.Held(
        Reason.PodsRefused, result + ", because the API server would refuse new pods: " + cause);
  }

  private Optional<String> refusal(StatefulSet set) {
    return PodRefusal.ask(client, set, 0)
        .filter(refusal -> !refusal.exceedsQuota())
        .map(PodRefusal::message);
  }

  private List<ResourceQuota> quotas(StatefulSet set) {
    return client.resourceQuotas().inNamespace(set.getMetadata().getNamespace()).list().getItems();
  }

  /** The steps of the StatefulSet controller, which begins with the highest ordinal. */
  private List<Step> replacements(StatefulSet set) {
    SetPods old = SetPods.of(set, pods);
    int replicas = StatefulSetState.of(set).wanted();
    List<Step> steps = new ArrayList<>();
    old.byOrdinal().tailMap(replicas).values().forEach(pod -> steps.add(deletion(pod)));
    for (int ordinal = replicas - 1; ordinal >= 0; ordinal--) {
      old.get(ordinal).ifPresent(pod -> steps.add(deletion(pod)));
      steps.add(new Step(successor(old), true));
    }
    return steps;
  }

  private Stream<Pod> podsOfWanted() {
    return wanted.stream().flatMap(set -> SetPods.of(set, pods).byOrdinal().values().stream());
  }

  private List<Step> allAtOnce(Stream<Pod> deleted) {
    List<Step> steps = new ArrayList<>(deleted.map(PodAdmission::deletion).toList());
    for (StatefulSet set : wanted) {
      Step creation = new Step(successor(SetPods.of(set, pods)), true);
      IntStream.range(0, StatefulSetState.of(set).wanted()).forEach(_ -> steps.add(creation));
    }
    return steps;
  }

  private static Step deletion(Pod pod) {
    return new Step(pod.getSpec(), false);
  }

  /** Assumes that the admission adds the sidecars and defaults that it has added to an old pod. */
  private static PodSpec successor(SetPods old) {
    PodSpec template = old.set().getSpec().getTemplate().getSpec();
    if (old.byOrdinal().isEmpty()) {
      return template;
    }
    Container process = template.getContainers().getFirst();
    PodSpec pod = new PodSpecBuilder(old.byOrdinal().lastEntry().getValue().getSpec()).build();
    for (Container container : pod.getContainers()) {
      if (container.getName().equals(process.getName())) {
        container.getResources().getRequests().putAll(process.getResources().getRequests());
        container.getResources().getLimits().putAll(process.getResources().getLimits());
      }
    }
    pod.setAffinity(template.getAffinity());
    if (template.getPriorityClassName() != null) {
      pod.setPriorityClassName(template.getPriorityClassName());
    }
    return pod;
  }
}
