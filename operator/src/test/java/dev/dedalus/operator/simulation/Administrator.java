package dev.dedalus.operator.simulation;

import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.operator.ShardedStore;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** Does random things to a simulated cluster, and records them. */
final class Administrator {
  private static final int ACTIONS = 6;
  private static final List<Class<? extends HasMetadata>> KINDS =
      List.of(
          PersistentVolumeClaim.class,
          Pod.class,
          StatefulSet.class,
          ConfigMap.class,
          PlanResource.class,
          PodDisruptionBudget.class,
          Service.class,
          ServiceAccount.class,
          NetworkPolicy.class);
  private static final List<String> EDITS =
      List.of(
          "hibernated: true",
          "hibernated: true",
          "hibernated: false",
          "paused: true",
          "paused: false",
          "parameters: {unknown: 1}",
          "parameters: null",
          "durability: {whenDeleted: Delete}",
          "durability: {whenDeleted: Retain}",
          "durability: {whenDeleted: Retain}",
          "durability: {size: 5Gi}",
          "durability: {size: 2Gi}",
          SimulatedCluster.GROW,
          SimulatedCluster.GROW,
          "goals: {maxPods: " + ShardedStore.SMALL + "}",
          SimulatedCluster.RESTART,
          "pods: {podTemplate: {annotations: {restart: second}}}");

  final List<String> history = new ArrayList<>();
  private final SplittableRandom random;
  private final SimulatedCluster cluster;
  private final Set<Class<?>> deletedKinds = new HashSet<>();

  Administrator(long seed) {
    random = new SplittableRandom(seed);
    String fields =
        "{durability: {whenDeleted: %s}, goals: {maxPods: %s}}"
            .formatted(
                pick(List.of("Delete", "Retain")),
                random.nextInt(5) == 0 ? ShardedStore.LARGE : ShardedStore.SMALL);
    history.add(fields);
    cluster = new SimulatedCluster(fields);
  }

  /** Acts, and then undoes what can be undone. Unless data is gone, the protocol must recover. */
  void run() {
    for (int action = 0; action < ACTIONS; action++) {
      act();
      int steps = pick(List.of(0, 0, 1, 2, 3, 8));
      history.add("wait " + steps);
      cluster.run(steps);
    }
    cluster.settle();
    cluster.servers.isolated.clear();
    edit("{paused: false, hibernated: false, parameters: null}");
    if (deletedKinds.contains(PersistentVolumeClaim.class)
        || deletedKinds.contains(ConfigMap.class)) {
      cluster.settle();
    } else {
      cluster.awaitReady();
    }
  }

  private void act() {
    switch (random.nextInt(17)) {
      case 0, 1 -> delete(pick(KINDS));
      case 2, 3, 4 -> delete(pick(KINDS.subList(0, 3)));
      case 5 -> changeNetwork();
      case 6 -> {
        int writes = random.nextInt(6);
        history.add("restart the operator after " + writes + " writes");
        cluster.restartOperator(writes);
      }
      case 7 -> drain();
      case 8 -> recreateProtocol();
      case 9 -> runWithoutOperator();
      default -> edit(pick(EDITS));
    }
  }

  private void edit(String fields) {
    history.add(fields);
    cluster.edit(fields);
  }

  private void delete(Class<? extends HasMetadata> kind) {
    boolean all = random.nextBoolean();
    DeletionPropagation propagation = pick(List.of(DeletionPropagation.values()));
    for (HasMetadata object : cluster.store.list(kind)) {
      if (all || random.nextInt(3) == 0) {
        history.add("delete " + ObjectStore.key(object) + " " + propagation);
        deletedKinds.add(kind);
        cluster.delete(object, propagation);
      }
    }
  }

  private void runWithoutOperator() {
    history.add("run three steps without the operator");
    IntStream.range(0, 3).forEach(_ -> cluster.runWithoutOperator());
  }

  private void changeNetwork() {
    cluster.servers.isolated.clear();
    IntStream.range(0, 3).filter(_ -> random.nextBoolean()).forEach(cluster::isolate);
    history.add("isolate hosts " + cluster.servers.isolated.keySet());
  }

  /** A budget protects only what the operator has seen, and only while it exists. */
  private void drain() {
    cluster.reconcile();
    if (!deletedKinds.contains(PodDisruptionBudget.class)) {
      history.add("evict all pods");
      cluster.store.list(Pod.class).forEach(cluster.controllers::evict);
    }
  }

  /** As the manual asks, the operator has seen the last edit before the deletion. */
  private void recreateProtocol() {
    if (random.nextBoolean()) {
      edit("durability: {whenDeleted: Retain}");
    }
    cluster.reconcile();
    DeletionPropagation propagation = pick(List.of(DeletionPropagation.values()));
    history.add("delete the protocol " + propagation + ", and create it again");
    ProtocolResource protocol = cluster.protocol();
    cluster.delete(protocol, propagation);
    if (propagation != DeletionPropagation.ORPHAN) {
      // The pods of a StatefulSet that is being recreated have no owner.
      cluster.delete(Pod.class, "");
    }
    cluster.run(5);

    cluster.create(protocol.getSpec());
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
