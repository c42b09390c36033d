package dev.dedalus.crds.status;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The page of conditions and events matches their enums. {@code -Daccept=true} rewrites it. */
class ConditionsPageTest {
  private static final Path PAGE = Path.of("../docs/reference/conditions.md");

  @Test
  void theManualHasTheGeneratedReference() throws IOException {
    String generated =
        page(
            Stream.of(ConditionType.values())
                .map(type -> row(type, type.meaning()))
                .collect(joining()),
            Stream.of(ConditionType.values()).map(ConditionsPageTest::section).collect(joining()),
            Stream.of(EventReason.values())
                .map(event -> row(event, typeOf(event), event.meaning))
                .collect(joining()));
    if (Boolean.getBoolean("accept")) {
      Files.writeString(PAGE, generated);
    }
    assertEquals(Files.readString(PAGE), generated);
  }

  private static String section(ConditionType type) {
    String rows =
        Stream.of(Reason.values())
            .filter(reason -> reason.condition == type)
            .map(reason -> row(reason, reason.meaning, reason.action))
            .collect(joining());
    String title = type == ConditionType.Ready ? "Ready and Reconciling" : type.name();
    return rows.isEmpty()
        ? ""
        : "\n## %s\n%s\n| Reason | Meaning | What to do |\n| --- | --- | --- |\n%s"
            .formatted(title, introduction(type), rows);
  }

  private static String introduction(ConditionType type) {
    return switch (type) {
      case Ready,
          Reconciling,
          Stalled,
          PlanAccepted,
          Degraded,
          HostRedundant,
          Paused,
          UpToDate,
          ProgramDiagnostics ->
          "";
      case TlsReady ->
          """

          A protocol has this condition once its first plan is active. `Ready` does not depend on it.
          """;
      case ZoneRedundant ->
          """

          A protocol has this condition if its hosts have [zones](../operate/pods.md), or if it sets
          `spec.zones`. The condition describes where the pods run, whether or not they are ready. It
          keeps its value while a pod restarts.
          """;
      case GoalMet ->
          """

          A protocol has this condition if it sets `goals.throughput` or `goals.autoscale`. See
          [Check a goal](../operate/scaling.md#check-a-goal).
          """;
      case LastBackupSucceeded ->
          """

          A protocol has this condition if it sets `spec.backup`. The condition keeps its value while a
          backup runs.
          """;
      case Hibernated ->
          """

          A protocol has this condition from the start of a hibernation until its pods are ready again.
          """;
      case Open ->
          """

          This condition describes the NetworkPolicy and the routers in force, which differ from the
          spec while the spec is paused or invalid. The operator cannot tell whether the cluster
          enforces the policy, or what your own policies admit.
          """;
    };
  }

  private static String typeOf(EventReason event) {
    return switch (event.type) {
      case NORMAL -> "Normal";
      case WARNING -> "Warning";
      case EITHER -> "Normal or Warning";
    };
  }

  private static String row(Enum<?> name, String... cells) {
    return "| `" + name.name() + "` | " + String.join(" | ", cells) + " |\n";
  }

  private static String page(Object... sections) {
    return """
    # Conditions and events

    <!-- Do not edit. ConditionsPageTest rewrites this page with -Daccept=true. -->

    *This page is generated from the definitions of the conditions, reasons and events in `crds/`.*

    `kubectl get ded` shows the `Ready` condition of each `DedalusProtocol`, and
    `kubectl dedalus status NAME` shows all conditions. Types and reasons are stable, so scripts and
    alerts can rely on them. Messages may change. To diagnose a problem by its symptom, see
    [Troubleshooting](../operate/troubleshooting.md).

    ## Condition types

    | Condition | True when |
    | --- | --- |
    %s
    - `Reconciling` and `Stalled` are never both true.
    - `Degraded` is independent of `Ready`. It is true with all pods ready if a volume has a problem.
      It is false with no pod ready while a new protocol starts, or if its spec has never been valid.
    - While the operator waits for something, `Ready`, `Reconciling` and `PlanAccepted` have the same
      reason.
    - While `Stalled` is true, `Ready` and `PlanAccepted` have its reason too. A plan that was already
      running keeps running, so `Ready=False` does not always mean an outage.

    Each condition has an `observedGeneration`. `status.observedGeneration` is -1 until the operator
    first processes the spec. The status follows the kstatus conventions: `Reconciling` means in
    progress, `Stalled` means failed, and otherwise `Ready` decides. Flux needs no plugin, but Argo CD
    needs the chart's [health check](../operate/gitops.md).
    %s
    ## Events

    `kubectl events --for dedalusprotocol/NAME` lists the events of a protocol.

    | Reason | Type | Emitted when |
    | --- | --- | --- |
    %s\
    | `CertificateProblem`, `QuorumInOneZone` | Warning | A condition has taken this reason. |
    | A reason of `Stalled` or `Degraded` | Warning | That condition has become true, or its reason has \
    changed while it is true. |

    The operator corrects drift at most five times in ten minutes for each object. After that, it
    reports `FieldConflict`. A missing object is no drift if a quota has delayed it, or if a change of the spec or an
    upgrade of the operator has just changed which objects the protocol needs.
    """
        .formatted(sections);
  }
}
