package dev.dedalus.operator.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.dedalus.operator.build.ObjectLabels;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;

class HostReservationTest {
  private static final List<HasMetadata> DESIRED =
      List.of(set("a", 0, 4, 0), set("a", 1, 4, 0), set("b", 0, 2, 0), set("b", 1, 2, 0));
  private static final List<String> FIRST = List.of("a-0=1", "a-1=1");
  private static final List<String> ALL = List.of("a-0=4", "a-1=4", "b-0=2", "b-1=2");

  private static StatefulSet set(String part, int instance, int replicas, int pods) {
    return new StatefulSetBuilder()
        .withNewMetadata()
        .withName(part + "-" + instance)
        .endMetadata()
        .withNewSpec()
        .withReplicas(replicas)
        .withNewTemplate()
        .withNewMetadata()
        .addToLabels(ObjectLabels.COMPONENT, "replica")
        .addToLabels(ObjectLabels.INSTANCE, Integer.toString(instance))
        .endMetadata()
        .endTemplate()
        .endSpec()
        .withNewStatus()
        .withObservedGeneration(1L)
        .withReplicas(pods)
        .endStatus()
        .build();
  }

  private static List<String> written(HasMetadata... actual) {
    return new HostReservation(DESIRED, List.of(actual), _ -> false)
        .limit(DESIRED).stream()
            .map(set ->
                set.getMetadata().getName() + "=" + ((StatefulSet) set).getSpec().getReplicas())
            .toList();
  }

  @Test
  void everyLogicalNodeHasAPodBeforeAnyHasTwo() {
    assertEquals(FIRST, written());
    assertEquals(FIRST, written(set("a", 0, 1, 1)));
    assertEquals(FIRST, written(set("a", 0, 1, 1), set("a", 1, 1, 0)));
    assertEquals(ALL, written(set("a", 0, 1, 1), set("a", 1, 1, 1)));
  }

  @Test
  void aComponentThatWasScaledToZeroReservesItsHostsAgain() {
    assertEquals(
        List.of("a-0=1", "a-1=1", "b-0=0", "b-1=0"),
        written(set("a", 0, 0, 0), set("a", 1, 0, 0), set("b", 0, 0, 0), set("b", 1, 0, 0)));
  }

  @Test
  void podsThatOutlivedTheirStatefulSetsAreNotStopped() {
    assertEquals(DESIRED, new HostReservation(DESIRED, List.of(), "a-1-2"::equals).limit(DESIRED));
    assertNotEquals(
        DESIRED, new HostReservation(DESIRED, List.of(), "a-1-0"::equals).limit(DESIRED));
  }

  @Test
  void aStartedComponentIsNeverReduced() {
    assertEquals(ALL, written(set("a", 0, 4, 0)));
    assertEquals(ALL, written(set("a", 0, 1, 0), set("b", 1, 2, 0)));
  }

  @Test
  void thePodsOfAnotherPlanHoldTheHosts() {
    assertEquals(ALL, written(set("old", 0, 1, 1), set("old", 1, 1, 1)));
  }

  @Test
  void componentsWithoutCompetitionStartAtOnce() {
    assertFalse(new HostReservation(List.of(set("a", 0, 4, 0)), List.of(), _ -> false).isPending());
    assertFalse(
        new HostReservation(List.of(set("a", 0, 1, 0), set("a", 1, 1, 0)), List.of(), _ -> false)
            .isPending());
  }
}
