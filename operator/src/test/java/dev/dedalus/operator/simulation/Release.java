package dev.dedalus.operator.simulation;

import dev.dedalus.admin.health.ProgressStatus;
import dev.dedalus.operator.PlanCache;
import dev.dedalus.operator.Samples;
import dev.dedalus.operator.build.Platform;
import dev.dedalus.operator.plan.OperatorSettings;
import dev.dedalus.operator.plan.PlanSearch;
import dev.dedalus.operator.validate.CheckOutcome;
import dev.dedalus.operator.validate.CheckRequest;
import dev.dedalus.operator.validate.ProgramChecks;
import dev.dedalus.operator.validate.ProgramSummary;
import dev.dedalus.operator.validate.Validated;
import io.fabric8.kubernetes.api.model.Pod;
import java.lang.module.ModuleDescriptor.Version;
import java.time.Duration;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * An operator with its node image. An earlier one is this operator with another compiler, and the
 * name of an image says how its pods answer.
 */
record Release(String image, ProgramChecks checks, PlanSearch search, int concurrentUpgrades) {
  static final Release CURRENT = of(Samples.IMAGE);
  static final Release SIXTH = of("node:0.6.0");
  static final Release LATER = of("node:99.0.0");
  static final Release SILENT = of("node:silent");

  /** Its pods never start. */
  static final Release BROKEN = of("node:broken");

  static Release of(String image) {
    return new Release(image, PlanCache.checks(), PlanCache::plan, 2);
  }

  Release withSearch(PlanSearch other) {
    return new Release(image, checks, other, concurrentUpgrades);
  }

  Release withConcurrentUpgrades(int limit) {
    return new Release(image, checks, search, limit);
  }

  /** Returns a release that also accepts programs with this text in them. */
  Release accepting(String text) {
    UnaryOperator<CheckRequest> cleaned =
        request ->
            new CheckRequest(
                request.manifest().replace(text, ""), request.configMap(), request.revision());
    return new Release(
        image,
        (protocol, request) -> checks.ask(protocol, cleaned.apply(request)),
        (valid, nodeImage, routers, cancellation) ->
            search.plan(
                new Validated.Valid(
                    valid.spec(),
                    cleaned.apply(valid.source()),
                    valid.program(),
                    valid.goals(),
                    valid.inputsHash()),
                nodeImage,
                routers,
                cancellation),
        concurrentUpgrades);
  }

  /** Returns a release that admits every program that can run. */
  Release withoutRefusals() {
    return new Release(
        image,
        (protocol, request) -> checks.ask(protocol, request).map(Release::admitted),
        search,
        concurrentUpgrades);
  }

  private static CheckOutcome admitted(CheckOutcome outcome) {
    return outcome instanceof CheckOutcome.Passed(var program, var goals)
        ? new CheckOutcome.Passed(
            new ProgramSummary(
                program.hash(),
                program.wrappingHash(),
                program.includesLibrary(),
                program.parameters(),
                program.requests(),
                program.workload(),
                program.sharded(),
                program.hasUnacceptedKeys(),
                program.clientColumns(),
                program.shardedSchema(),
                Optional.empty(),
                Optional.empty()),
            goals)
        : outcome;
  }

  OperatorSettings settings() {
    return new OperatorSettings(
        image, "operator", Duration.ofMinutes(5), Platform.KUBERNETES, false, concurrentUpgrades);
  }

  boolean runs(Pod pod) {
    return pod.getSpec().getContainers().getFirst().getImage().equals(image);
  }

  /** Returns a status as the image of a pod reports it. */
  static Optional<ProgressStatus> report(Pod pod, ProgressStatus status) {
    Optional<Version> version =
        LATER.runs(pod)
            ? Optional.of(Version.parse("99.0.0"))
            : status.version().filter(_ -> !SIXTH.runs(pod));
    return Optional.of(
            new ProgressStatus(
                status.state(),
                status.message(),
                status.cause(),
                status.lossId(),
                status.unreachable(),
                status.stalledChannels(),
                version))
        .filter(_ -> !SILENT.runs(pod));
  }
}
