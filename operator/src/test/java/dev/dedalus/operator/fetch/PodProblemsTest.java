package dev.dedalus.operator.fetch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.crds.status.Reason;
import dev.dedalus.operator.FrozenPlans;
import dev.dedalus.operator.build.NodeStatefulSet;
import dev.dedalus.operator.build.ObjectLabels;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateBuilder;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.ContainerStatusBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodStatusBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PodProblemsTest {
  @Test
  void aCrashIsDescribedByThePodsOwnError() {
    ContainerState crash =
        new ContainerStateBuilder()
            .withNewTerminated()
            .withExitCode(1)
            .withMessage("the key does not match\n")
            .endTerminated()
            .build();
    ContainerState backOff =
        new ContainerStateBuilder().withNewWaiting("back-off 10s", "CrashLoopBackOff").build();
    Pod pod = pod(FrozenPlans.sets(FrozenPlans.blueprint("durable")).getLast());
    ContainerStatus container =
        new ContainerStatusBuilder()
            .withRestartCount(1)
            .withState(backOff)
            .withLastState(crash)
            .build();
    pod.setStatus(new PodStatusBuilder().build());
    pod.getStatus().getContainerStatuses().add(container);

    assertEquals(
        Optional.of(
            new PodProblem(
                "durable-router-0",
                Optional.of(Reason.PodsFailing),
                "durable-router-0 CrashLoopBackOff; it reported: the key does not match")),
        PodProblems.failing(pod));
    container.setState(crash);
    assertEquals(
        Optional.of("durable-router-0 exited with status 1; it reported: the key does not match"),
        PodProblems.failing(pod).map(PodProblem::message));
  }

  @Test
  void onlyAPodThatNeedsItsOwnHostSuggestsSharedHosts() {
    List<StatefulSet> strict = FrozenPlans.sets(FrozenPlans.blueprint("durable"));
    assertTrue(PodProblems.constraints(pod(strict.getFirst())).contains("spec.allowSharedHosts"));
    assertEquals("", PodProblems.constraints(pod(strict.getLast())), "a router");
    List<StatefulSet> shared =
        FrozenPlans.sets(FrozenPlans.blueprint("durable", "{allowSharedHosts: true}"));
    assertEquals("", PodProblems.constraints(pod(shared.getFirst())));
  }

  @Test
  void aNodeThatWaitsForAMigrationIsNotSaidToCatchUp() {
    Pod pod =
        new PodBuilder(pod(FrozenPlans.sets(FrozenPlans.blueprint("durable")).getFirst()))
            .editMetadata()
            .addToAnnotations(NodeStatefulSet.READY, "caught_up")
            .addToLabels(ObjectLabels.MOVE, "next")
            .endMetadata()
            .withNewStatus()
            .addNewContainerStatus()
            .withStarted(true)
            .withReady(false)
            .endContainerStatus()
            .endStatus()
            .build();
    assertEquals(Optional.empty(), PodProblems.catchingUp(pod, Optional.empty()));
    assertEquals(Optional.empty(), PodProblems.catchingUp(pod, Optional.of("previous")));
    assertTrue(PodProblems.catchingUp(pod, Optional.of("next")).isPresent(), "after the commit");
  }

  @Test
  void aPodOfAnEarlierRevisionCanBeDeleted() {
    StatefulSet set =
        new StatefulSetBuilder(FrozenPlans.sets(FrozenPlans.blueprint("durable")).getFirst())
            .withNewStatus()
            .withObservedGeneration(1L)
            .withUpdateRevision("good")
            .endStatus()
            .build();
    Pod pod = pod(set);
    pod.getMetadata().setNamespace("shop");
    pod.getMetadata().getLabels().put(ObjectLabels.REVISION, "bad");
    assertTrue(
        PodProblems.replacementHint(pod, List.of(set))
            .endsWith("delete pod durable-replica-0-0 -n shop"));
    pod.getMetadata().getLabels().put(ObjectLabels.REVISION, "good");
    assertEquals("", PodProblems.replacementHint(pod, List.of(set)));
  }

  private static Pod pod(StatefulSet set) {
    return new PodBuilder()
        .withMetadata(set.getSpec().getTemplate().getMetadata())
        .editMetadata()
        .withName(set.getMetadata().getName() + "-0")
        .endMetadata()
        .withSpec(set.getSpec().getTemplate().getSpec())
        .build();
  }
}
