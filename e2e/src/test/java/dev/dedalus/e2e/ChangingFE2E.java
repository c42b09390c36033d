package dev.dedalus.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.TestCluster;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The operator raises and lowers {@code f} of a store. Five acceptors need five hosts. */
@Tag("slow-cluster-members")
@NeedsCluster(nodes = 5)
class ChangingFE2E {
  private static final String NAMESPACE = "changing-f";
  private static final String KV =
      "program: {library: kv}\n  parameters: {f: %d}\n  goals: {maxPods: %d}";

  @Test
  void everyKeySurvivesBothChanges(TestCluster cluster) throws Exception {
    new Charts(cluster).prepare(NAMESPACE);
    KeyValues store = new KeyValues(cluster, NAMESPACE);
    try {
      store.run("kv", KV.formatted(1, 9));
      store.fill("kv");

      migrate(store, KV.formatted(2, 14));
      assertEquals("14/14", store.field("ded/kv", "{.status.pods}"));
      store.requireAll("kv");

      migrate(store, KV.formatted(1, 9));
      assertEquals("9/9", store.field("ded/kv", "{.status.pods}"));
      store.requireAll("kv");
      assertEquals("", store.field("ded/kv", "{.status.lastDataLoss}"));
    } finally {
      Namespaces.delete(cluster, NAMESPACE);
    }
  }

  private static void migrate(KeyValues store, String spec) throws IOException {
    String before = store.activePlan("kv");
    store.run("kv", spec);
    assertNotEquals(before, store.activePlan("kv"));
  }
}
