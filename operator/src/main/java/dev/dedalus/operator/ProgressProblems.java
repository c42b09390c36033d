package dev.dedalus.operator;

import dev.dedalus.admin.health.MessageStall;
import dev.dedalus.admin.health.ProgressStatus;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.operator.build.ObjectLabels;
import dev.dedalus.operator.fetch.Fetched;
import dev.dedalus.operator.fetch.PodProblem;
import dev.dedalus.operator.fetch.PodProblems;
import dev.dedalus.operator.poll.PodAnswer;
import dev.dedalus.operator.poll.PodAnswers;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** Interprets what the nodes and routers have reported about their progress. */
final class ProgressProblems {
  private ProgressProblems() {}

  private record Report(Pod pod, ProgressStatus status) {}

  /** Replaces the symptoms of pods by their reports. Those that name the error come first. */
  static Fetched addTo(Fetched fetched, List<Pod> pods, PodAnswers answers) {
    List<PodProblem> reported =
        pods.stream()
            .filter(pod -> !pod.isMarkedForDeletion())
            .filter(pod -> pod.getMetadata().getLabels().containsKey(ObjectLabels.PART))
            .flatMap(pod ->
                answers
                    .current(pod)
                    .flatMap(PodAnswer::progress)
                    .map(status -> new Report(pod, status))
                    .stream())
            .sorted(Comparator.comparing(report -> report.status().cause().isEmpty()))
            .flatMap(report -> problem(report, fetched).stream())
            .toList();
    List<String> explained = reported.stream().map(PodProblem::pod).toList();
    return fetched.withProblems(
        Stream.of(
                reported.stream(),
                fetched.problems().stream().filter(problem -> !explained.contains(problem.pod())),
                stall(pods, answers).stream())
            .flatMap(Function.identity())
            .toList());
  }

  /** The message names no router and no size, so that it changes only with the channels. */
  private static Optional<PodProblem> stall(List<Pod> pods, PodAnswers answers) {
    SortedSet<String> channels = new TreeSet<>();
    SortedSet<String> routers = new TreeSet<>();
    for (Pod pod : pods) {
      List<String> stalled = answers.of(pod).map(PodAnswer::stalledChannels).orElse(List.of());
      if (!stalled.isEmpty()) {
        channels.addAll(stalled);
        routers.add(pod.getMetadata().getName());
      }
    }
    return routers.stream()
        .findFirst()
        .map(router ->
            new PodProblem(
                router, Optional.of(Reason.MessagesStalled), MessageStall.describe(channels)));
  }

  private static Optional<PodProblem> problem(Report report, Fetched fetched) {
    String pod = report.pod().getMetadata().getName();
    if (report.status().state() == ProgressStatus.State.FENCED) {
      return fence(pod, report.status(), fetched);
    }
    Reason reason =
        report.status().state() == ProgressStatus.State.STUCK
            ? Reason.StepStuck
            : Reason.ServiceBlocked;
    return report
        .status()
        .problem()
        .map(
            text -> pod + " " + text + PodProblems.replacementHint(report.pod(), fetched.ownSets()))
        .map(message -> new PodProblem(pod, Optional.of(reason), message));
  }

  /** The nodes of the previous plan stay fenced until they are deleted, which is no problem. */
  private static Optional<PodProblem> fence(String pod, ProgressStatus status, Fetched fetched) {
    PodProblem problem =
        new PodProblem(pod, Optional.of(Reason.NodeFenced), pod + " " + status.message());
    return fetched
        .activePlan()
        .filter(plan -> fetched.setsOf(plan).stream().anyMatch(problem::isOf))
        .map(_ -> problem);
  }
}
