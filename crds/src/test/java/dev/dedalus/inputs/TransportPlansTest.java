package dev.dedalus.inputs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.cost.ComponentCosts;
import dev.dedalus.cost.CostFactors;
import dev.dedalus.cost.MachineProfile;
import dev.dedalus.cost.ProfileJson;
import dev.dedalus.plan.ClientCalls;
import dev.dedalus.plan.ClientTransport;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.PlanJson;
import dev.dedalus.plan.Prediction;
import dev.dedalus.planner.explain.ExplainedPlan;
import dev.dedalus.planner.explain.ExplanationText;
import dev.dedalus.planner.search.CancellationToken;
import dev.dedalus.syntax.DiagnosticText;
import dev.dedalus.syntax.SourceText;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

/** The planner divides pods between routers and nodes for the clients that the workload names. */
class TransportPlansTest {
  private static final String VOTING =
      "program: {library: benchmark/voting}, durability: {mode: Ephemeral}, goals: {maxPods: 8}";
  private static final String BINARY = VOTING + ", workload: {transport: Binary}";
  private static final String STORE =
      """
      program: {library: store}, workload: {transport: %s,
        requests: [{name: get, share: 0.9}, {name: put, share: 0.1}]}, goals: {%s}\
      """;

  @Test
  void singleCallsGetRoutersInsteadOfRewrites() {
    Plan binary = plan(BINARY);
    Plan http = plan(VOTING + ", workload: {transport: Http}");

    assertEquals(2, binary.routers());
    assertEquals(4, http.routers());
    assertEquals(List.of(), http.steps());
    assertEquals(Prediction.ROUTER, http.predicted().busiest());
  }

  @Test
  void theDefaultIsSingleCallsUnlessTheSessionsAreStated() {
    assertEquals(ClientCalls.DEFAULT, calls(VOTING));
    assertEquals(ClientCalls.BINARY, calls(VOTING + ", workload: {clients: 8}"));
  }

  private static ClientCalls calls(String spec) {
    return read(spec).inputs().orElseThrow().workload().calls();
  }

  @Test
  void fewRequestsInFlightGetNoRewrites() throws Exception {
    Plan few = plan(BINARY.replace("Binary", "Binary, concurrency: 16"));
    String explained = ExplanationText.summary(ExplainedPlan.of(few)).replaceAll("\\s+", " ");
    assertEquals(List.of(), few.steps());
    assertEquals(OptionalInt.of(16), PlanJson.read(PlanJson.write(few)).workload().concurrency());
    assertTrue(explained.contains("for 16 requests in flight. They are too few"), explained);
    assertTrue(explained.contains("too little with the 16 requests in flight"), explained);
    assertEquals(
        plan(BINARY).hash(), plan(BINARY.replace("Binary", "Binary, concurrency: 4000")).hash());
  }

  @Test
  void aGoalBeyondTheRequestsInFlightNamesThem() {
    for (String spec :
        List.of(
            STORE.formatted("Binary, concurrency: 16", "throughput: 50000"),
            BINARY
                .replace("Binary", "Binary, concurrency: 16")
                .replace("maxPods: 8", "throughput: 50000"))) {
      String problems = DiagnosticText.print(search(spec).findings());
      assertTrue(problems.contains("only 16 are in flight"), problems);
      assertTrue(problems.contains("raise workload.concurrency"), problems);
    }
  }

  @Test
  void theProfileOfAnotherProgramIsAnError() {
    MachineProfile profile =
        MachineProfile.SHIPPED.withComponents(
            new ComponentCosts("store", CostFactors.NONE, CostFactors.NONE));
    String problems = problems(VOTING + ", plan: {profile: " + ProfileJson.tree(profile) + "}");
    assertTrue(problems.contains("calibrated for the program store, and not for voting"), problems);
  }

  @Test
  void singleCallsGetRoutersInsteadOfShards() {
    Plan http = plan(STORE.formatted("Http", "maxPods: 7"));

    assertEquals(1, http.placement().shards());
    assertEquals(4, http.routers());
    assertTrue(plan(STORE.formatted("Binary", "maxPods: 7")).placement().shards() > 1);
  }

  @Test
  void singleCallsGetThePodsThatNodesCannotUse() {
    String routers = ", access: {routers: {max: 64}}";
    Plan small = plan(STORE.formatted("Http", "maxPods: 10") + routers);
    Plan large =
        plan(
            STORE.formatted("Http", "maxPods: 60")
                + routers
                + ", plan: {rewrites: {disabled: [sharding]}}");

    assertEquals(7, small.routers());
    assertTrue(large.routers() < 16, large.predicted()::toString);
  }

  @Test
  void aGoalBeyondTheRoutersNamesTheirLimit() {
    String spec = STORE.formatted("Http", "throughput: 200000");

    String problems = DiagnosticText.print(search(spec).findings());
    Plan enough = plan(spec + ", access: {routers: {max: 40}}");

    assertTrue(problems.contains("help: allow " + enough.routers() + " routers"), problems);
    assertTrue(enough.placement().shards() > 1);
    assertTrue(enough.routers() > 4);
    assertTrue(0.7 * enough.predicted().throughputPerSecond() >= 200_000);
  }

  @Test
  void tlsTokensAndKeysEachCostMore() {
    String http = VOTING + ", workload: {transport: Http}";
    double plain = routerMicros(http + ", access: {anonymous: true}");
    double closed = routerMicros(http);

    assertTrue(closed > plain);
    assertEquals(closed, routerMicros(http + ", access: {tls: {}}"));
    assertTrue(
        routerMicros(
                http + ", access: {tls: {}, rules: [{serviceAccounts: [ns/app], requests: ['*']}]}")
            > routerMicros(http + ", access: {tls: {}}"));
    assertTrue(
        routerMicros(http.replace("Http", "Http, requests: [{name: command, keyed: true}]"))
            > closed);
    assertTrue(routerMicros(http.replace("Http", "Batches")) < plain / 4);
  }

  @Test
  void releasedNodesCanReadAPlanForBinaryClients() throws Exception {
    String stated =
        PlanJson.write(plan(VOTING + ", workload: {transport: Binary}, access: {tls: {}}"));

    assertEquals(PlanJson.write(plan(BINARY)), stated);
    assertFalse(stated.contains("transport"), stated);
  }

  @Test
  void aPlanRecordsOtherClients() throws Exception {
    Plan plan =
        plan(
            VOTING
                + ", access: {tls: {}}, workload: {transport: Batches, requests: [{name: command, keyed: true}]}");
    String json = PlanJson.write(plan);

    assertEquals(new ClientCalls(ClientTransport.BATCHES, true, false), plan.workload().calls());
    assertEquals(plan.workload(), PlanJson.read(json).workload());
  }

  @Test
  void contradictionsAreErrors() {
    String keys =
        problems(
            VOTING + ", workload: {transport: Binary, requests: [{name: command, keyed: true}]}");
    String clients = problems(VOTING + ", workload: {transport: Http, clients: 8}");

    assertTrue(keys.contains("the binary protocol has no idempotency keys"), keys);
    assertTrue(clients.contains("remove spec.workload.clients"), clients);
  }

  @Test
  void theExplanationNamesLimitsThatThePredictionLacks() {
    String keyed = STORE.formatted("Http", "maxPods: 5").replace("0.1}", "0.1, keyed: true}");

    String binary = ExplanationText.summary(ExplainedPlan.of(plan(BINARY)));
    String http = ExplanationText.of(ExplainedPlan.of(plan(keyed)));

    assertTrue(binary.contains("HTTP:       With one HTTP call"), binary);
    assertFalse(http.contains("With one HTTP call"), http);
    assertTrue(http.contains("logged   HTTP"), http);
    assertTrue(http.contains("allow at most 8,000"), http);
  }

  private static double routerMicros(String spec) {
    Plan plan = plan(spec);
    return plan.routers()
        * plan.predicted().loadMicrosPerRequest().getOrDefault(Prediction.ROUTER, 0.0);
  }

  @Test
  void aCostFactorMultipliesOnlyItsComponent() {
    String base = BINARY.replace("maxPods: 8", "maxPods: 5");
    Map<String, Double> plain = plan(base).predicted().loadMicrosPerRequest();
    Map<String, Double> corrected =
        plan(base + ", plan: {costFactors: {participant: 20, router: 0.5}}")
            .predicted()
            .loadMicrosPerRequest();

    Map.of("leader", 1.0, "participant", 20.0, "router", 0.5)
        .forEach((part, factor) ->
            assertEquals(
                factor * plain.getOrDefault(part, -1.0),
                corrected.getOrDefault(part, 0.0),
                0.02,
                part));
  }

  @Test
  void aCostFactorGivesItsComponentThePods() {
    assertEquals(
        2,
        plan(BINARY + ", plan: {costFactors: {participant: 20}}")
            .placement()
            .part("participant")
            .partitions());
    String store = STORE.formatted("Binary", "throughput: 40000");
    assertEquals(1, plan(store).placement().shards());
    Plan sharded = plan(store + ", plan: {costFactors: {server: 6}}");
    assertTrue(sharded.placement().shards() > 1);
    assertTrue(sharded.predicted().throughputPerSecond() < 2 * 40_000 / 0.7);
  }

  /** Two shards on three servers would meet this goal, but the planner does not offer that plan. */
  @Test
  void aGoalJustAboveTheUnshardedPlanIsReached() {
    Plan plan = plan(STORE.formatted("Binary", "throughput: 50000"));

    assertEquals(6, plan.placement().nodes().size());
  }

  @Test
  void aCostFactorNeedsAComponentAndAPositiveValue() {
    String problems = problems(VOTING + ", plan: {costFactors: {leadr: 2, router: 0}}");

    assertTrue(problems.contains("the program has no component \"leadr\""), problems);
    assertTrue(problems.contains("it must be from 0.001 to 10000"), problems);
  }

  private static Plan plan(String spec) {
    PlanningOutcome outcome = search(spec);
    assertEquals(List.of(), outcome.findings());
    return outcome.plan().orElseThrow();
  }

  private static PlanningOutcome search(String spec) {
    ReadResult reading = read(spec);
    assertTrue(reading.inputs().isPresent(), () -> problems(spec));
    return PlanningOutcome.search(reading, reading.inputs().orElseThrow(), CancellationToken.NONE);
  }

  private static String problems(String spec) {
    return DiagnosticText.print(read(spec).findings());
  }

  private static ReadResult read(String spec) {
    String manifest =
        "{apiVersion: dedalus.dev/v1alpha1, kind: DedalusProtocol, metadata: {name: p}, spec: {%s}}"
            .formatted(spec);
    return ManifestInputs.read(new SourceText("p.yaml", manifest));
  }
}
