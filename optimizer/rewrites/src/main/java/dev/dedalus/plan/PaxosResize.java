package dev.dedalus.plan;

import static dev.dedalus.plan.PaxosSchema.ACCEPTOR;
import static dev.dedalus.plan.PaxosSchema.PROPOSER;
import static dev.dedalus.plan.PaxosSchema.REPLICA;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A change of the numbers of logical nodes of a state machine on {@code lib/paxos}, which a live
 * migration can make. docs/internals/migration.md#changing-f gives the safety argument.
 *
 * @param shrinks false if nodes are only added. The added nodes then start empty and recover from
 *     their peers. If nodes are removed, all acceptors start empty at the replicas' position.
 */
public record PaxosResize(PaxosSchema paxos, boolean shrinks) {
  private static final List<String> COMPONENTS = List.of(PROPOSER, ACCEPTOR, REPLICA);

  /** The durable relations of {@code acceptor.ded}. */
  private static final List<String> ACCEPTOR_STATE =
      List.of(
          "accepted",
          "base",
          "entered",
          "joined",
          "origin",
          "promised",
          "room",
          "since",
          "studies");

  /** The relations of {@code machine.ded} without which a replica cannot serve or recover. */
  private static final List<String> REPLICA_STATE = List.of("joined", "log", "horizon", "trimmed");

  /** The relations of {@code machine.ded} whose rows only concern the peer that they name. */
  private static final List<String> ABOUT_PEERS =
      List.of(
          "abandoned",
          "awaited",
          "briefed",
          "continues",
          "curbed",
          "done",
          "early",
          "follows_on",
          "heard",
          "holder",
          "learner",
          "member",
          "replaying",
          "sessions_taken",
          "stalled",
          "trailing",
          "vouched");

  /** Describes the change between two schemas whose numbers of logical nodes differ. */
  static PaxosResize between(PaxosSchema paxos, DurableSchema before, DurableSchema after) {
    return new PaxosResize(
        paxos, COMPONENTS.stream().anyMatch(name -> count(after, name) < count(before, name)));
  }

  /**
   * Whether all other components keep their numbers. No quorum changes then, so stored data can get
   * the replicas too, together with any other change of the program.
   */
  static boolean onlyAddsReplicas(DurableSchema before, DurableSchema after) {
    return count(after, REPLICA) > count(before, REPLICA)
        && before.instances().keySet().stream()
            .filter(name -> !name.equals(REPLICA) && after.instances().containsKey(name))
            .allMatch(name -> count(before, name) == count(after, name));
  }

  /** Whether a logical node of this component passes its rows on, provided that it remains. */
  public boolean retainsRowsOf(String component) {
    return !shrinks || !component.equals(ACCEPTOR);
  }

  /** Returns why the safety argument does not cover this change, or empty if it does. */
  Optional<String> obstacle(DurableSchema before, DurableSchema after) {
    if (onlyAddsReplicas(before, after)) {
      return missingTables(after);
    }
    return missingTables(before)
        .or(() -> otherState(before))
        .or(() -> otherChange(before, after))
        .or(() -> ownAddresses(before))
        .or(() -> countObstacle(before, after));
  }

  private Optional<String> missingTables(DurableSchema schema) {
    Set<String> durable = schema.relations().keySet();
    if (!durable.containsAll(names(ACCEPTOR, ACCEPTOR_STATE))
        || !durable.containsAll(names(REPLICA, REPLICA_STATE))) {
      return Optional.of(
          "that needs lib/paxos/machine.ded of library revision 3 or later, with all of its tables"
              + " durable; adopt the revision in an earlier migration");
    }
    return Optional.empty();
  }

  private Optional<String> otherState(DurableSchema schema) {
    return schema.relations().keySet().stream()
        .filter(name -> isOf(PROPOSER, name) || isOf(ACCEPTOR, name))
        .filter(name -> !names(ACCEPTOR, ACCEPTOR_STATE).contains(name))
        .findFirst()
        .map(name -> "the program also keeps " + name);
  }

  private static Optional<String> otherChange(DurableSchema before, DurableSchema after) {
    if (!before.relations().equals(after.relations())
        || !before.instances().keySet().equals(after.instances().keySet())) {
      return Optional.of("the components or durable relations change too; use two migrations");
    }
    return before.instances().keySet().stream()
        .filter(name -> !COMPONENTS.contains(name) && count(before, name) != count(after, name))
        .findFirst()
        .map(name -> name + " is not a component of lib/paxos");
  }

  private Optional<String> ownAddresses(DurableSchema schema) {
    return schema.relations().keySet().stream()
        .filter(name -> !isOf(ACCEPTOR, name) && !names(REPLICA, ABOUT_PEERS).contains(name))
        .filter(schema::mayHoldAddresses)
        .findFirst()
        .map(name -> name + " may contain the addresses of nodes");
  }

  private Optional<String> countObstacle(DurableSchema before, DurableSchema after) {
    if (shrinks) {
      return count(after, REPLICA) > count(before, REPLICA)
          ? Optional.of("one migration cannot both add replicas and remove other nodes")
          : Optional.empty();
    }
    int acceptors = count(before, ACCEPTOR);
    return count(after, ACCEPTOR) / 2 + 1 > acceptors
        ? Optional.of(
            "the current acceptors must be a majority of the new ones, so grow to at most %d first"
                .formatted(2 * acceptors - 1))
        : Optional.empty();
  }

  private Set<String> names(String component, List<String> relations) {
    return relations.stream()
        .map(relation -> DurableSchema.name(component, paxos.prefix() + relation))
        .collect(Collectors.toUnmodifiableSet());
  }

  private static boolean isOf(String component, String relation) {
    return relation.startsWith(DurableSchema.name(component, ""));
  }

  private static int count(DurableSchema schema, String component) {
    return schema.instances().getOrDefault(component, 0);
  }
}
