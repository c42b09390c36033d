package dev.dedalus.operator.decide;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.operator.InMemoryProtocol;
import dev.dedalus.operator.ShardedStore;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** What the status says when the program of durable replicas changes. */
class ChangedRulesTest {
  private static final String STORE = ShardedStore.withPods(ShardedStore.SMALL);
  private static final String WARNING = "warning: the rules change in store,";

  private static String statusAfter(String before, UnaryOperator<String> edit) {
    InMemoryProtocol protocol = new InMemoryProtocol(ShardedStore.manifest(before));
    var _ = protocol.deploy();
    protocol.edit(ShardedStore.manifest(edit.apply(before)));
    return protocol.status(protocol.decide()).conditions().toString();
  }

  private static String otherRules(String spec) {
    return spec.replace("stamps(n) :-", "stamps(n + 1) :-");
  }

  @Test
  void otherRulesWaitForAnApprovalAndWarnDuringTheMigration() {
    InMemoryProtocol protocol = new InMemoryProtocol(ShardedStore.manifest(STORE));
    var _ = protocol.deploy();
    protocol.edit(ShardedStore.manifest(otherRules(STORE)));

    var waiting = assertInstanceOf(Verdict.AwaitingApproval.class, protocol.decide().verdict());
    assertTrue(waiting.message().contains(WARNING), waiting.message());

    protocol.approve(waiting.plan());
    var migration = assertInstanceOf(ReconcileAction.Migrate.class, protocol.decide());
    assertTrue(protocol.status(migration).conditions().toString().contains(WARNING));
  }

  @Test
  void aLogPositionEndsTheWarning() {
    String positioned =
        STORE.replace(
            "table stamps(life: int);", "table stamps(life: int) init (0); log position stamps;");
    String status = statusAfter(positioned, ChangedRulesTest::otherRules);
    assertTrue(
        status.contains("passed its certificate check") && !status.contains(WARNING), status);
  }

  @Test
  void neverSuggestsDiscardingConsensusState() {
    UnaryOperator<String> dropStamps = _ -> STORE.replace("survives 1", "survives 1 keeps items");
    assertTrue(statusAfter(STORE, dropStamps).contains("spec.plan.discard: [store.stamps]"));
    String status =
        statusAfter(STORE.replace("table items", "durable stamps; table items"), dropStamps);
    assertTrue(status.contains("the protocol needs them") && !status.contains("discard"), status);
  }
}
