package dev.dedalus.operator.fetch;

import dev.dedalus.crds.status.Reason;
import dev.dedalus.operator.replicas.Assessment;
import dev.dedalus.operator.replicas.Contact;
import dev.dedalus.operator.replicas.DataState;
import dev.dedalus.operator.replicas.ReplicaGroup;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes what an assessment has found, with at most one problem for each reason. */
record GroupProblems(Assessment assessment, String namespace, String protocol) {
  /** The capacity of {@code spec.durability.acceptDataLoss}. */
  private static final int LOSS_IDS_MAX = 64;

  Stream<PodProblem> all() {
    return Stream.of(terminating(), lostData(), lostQuorum(), isolated(), unavailableShards())
        .flatMap(Optional::stream);
  }

  private Optional<PodProblem> terminating() {
    return problem(
        Reason.VolumeTerminating,
        assessment.data().values().stream()
            .flatMap(data ->
                data instanceof DataState.Terminating(String claim)
                    ? Stream.of(claim)
                    : Stream.empty()),
        claims ->
            ("the PersistentVolumeClaims %s are being deleted, and their data is lost as soon as"
                    + " their pods stop. Save it now with kubectl dedalus backup %s -n %s -o FILE, and see"
                    + " docs/operate/failures.md#deleted-claims")
                .formatted(claims, protocol, namespace));
  }

  private Optional<PodProblem> lostData() {
    List<ReplicaGroup> empty =
        assessment.groups().stream()
            .filter(group -> assessment.copies(group) == 0 && needsDecision(group))
            .toList();
    return problem(
        Reason.DataLost,
        empty.stream().map(ReplicaGroup::title),
        groups ->
            ("every node of %s has lost its durable state. Put the original volumes back, or"
                    + " restore a backup. To continue without that data, %s")
                .formatted(groups, howToAccept(empty)));
  }

  /** A component that survives no failure, such as a chain, may still recover from one copy. */
  private Optional<PodProblem> lostQuorum() {
    return problem(
        Reason.QuorumLost,
        assessment.groups().stream()
            .filter(group -> group.survives() > 0)
            .filter(
                group -> assessment.copies(group) > 0 && assessment.copies(group) < group.quorum())
            .map(group ->
                "%s has its data on %d of %d nodes and needs %d"
                    .formatted(
                        group.title(),
                        assessment.copies(group),
                        group.members().size(),
                        group.quorum())),
        groups ->
            ("%s. Delete no further volume. Put the lost volumes back, restore a backup, or for a"
                    + " Raft service save the remaining data with kubectl dedalus backup %s -n %s -o FILE"
                    + " --from-survivor; see docs/operate/failures.md#loss-of-a-quorum")
                .formatted(groups, protocol, namespace));
  }

  /** The loss of a single node is reported only together with its ID, which scripts read. */
  private boolean needsDecision(ReplicaGroup group) {
    return unaccepted(group)
        .anyMatch(loss -> group.members().size() > 1 || loss.lossId().isPresent());
  }

  private Stream<DataState.Lost> unaccepted(ReplicaGroup group) {
    return group
        .pods()
        .flatMap(pod -> assessment.loss(pod).stream())
        .filter(loss -> !loss.isAccepted());
  }

  private String howToAccept(List<ReplicaGroup> groups) {
    String ids =
        groups.stream()
            .flatMap(this::unaccepted)
            .flatMap(loss -> loss.lossId().stream())
            .distinct()
            .limit(LOSS_IDS_MAX)
            .map(id -> "\"" + id + "\"")
            .collect(Collectors.joining(", "));
    return "add "
        + (ids.isEmpty() ? "the loss IDs that the nodes report when they run" : ids)
        + " to spec.durability.acceptDataLoss";
  }

  private Optional<PodProblem> isolated() {
    List<String> isolated = assessment.podsWith(Contact.ISOLATED);
    boolean serves = assessment.groups().stream().allMatch(assessment::hasQuorum);
    return problem(
        serves ? Reason.PodsIsolated : Reason.QuorumUnreachable,
        isolated.stream(),
        pods ->
            pods
                + " cannot reach a quorum"
                + (serves ? "" : ", so requests fail")
                + ". Check the network and the NetworkPolicies between the hosts");
  }

  private Optional<PodProblem> unavailableShards() {
    return problem(
        Reason.ShardsUnavailable,
        assessment.groups().stream()
            .filter(group -> ready(group) < group.quorum())
            .flatMap(group ->
                group
                    .shardNames()
                    .map(shards ->
                        "%s: %d of %d %s pods ready, %d needed"
                            .formatted(
                                shards,
                                ready(group),
                                group.members().size(),
                                group.component(),
                                group.quorum()))
                    .stream()),
        shards -> "some shards have too few ready pods (" + shards + ")");
  }

  private long ready(ReplicaGroup group) {
    return group.count(pod -> assessment.contact(pod) != Contact.DOWN);
  }

  /** Returns a problem whose message names the first few subjects; empty if there are none. */
  private static Optional<PodProblem> problem(
      Reason reason, Stream<String> subjects, UnaryOperator<String> message) {
    List<String> all = subjects.toList();
    if (all.isEmpty()) {
      return Optional.empty();
    }
    String separator = all.getFirst().contains(",") ? "; " : ", ";
    String shown = all.stream().limit(PodProblems.SHOWN_MAX).collect(Collectors.joining(separator));
    int more = all.size() - PodProblems.SHOWN_MAX;
    return Optional.of(
        new PodProblem(
            "",
            Optional.of(reason),
            message.apply(more > 0 ? shown + separator + "and " + more + " more" : shown)));
  }
}
