package dev.dedalus.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.operator.build.Blueprint;
import dev.dedalus.operator.build.ObjectLabels;
import dev.dedalus.operator.migrate.Fencing;
import dev.dedalus.operator.migrate.StateTransfer;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A state transfer without pods. It checks the cluster's state at each call, and fails at one stage
 * of one protocol's migration, which is where the test restarts the operator.
 */
final class FailingStateTransfer implements StateTransfer {
  /** What has to be over before the operator ends. */
  enum Stage {
    /** Pods of the next plan have been made. */
    STARTED,
    /** They get ready. */
    PREPARING,
    /** The last rows are being handed over. */
    HANDING,
    /** The next plan has come to run, and its nodes have not been told. */
    COMMITTED
  }

  final List<String> calls = new CopyOnWriteArrayList<>();
  final CountDownLatch reached = new CountDownLatch(1);
  final CountDownLatch released = new CountDownLatch(1);
  private final OperatorFixture fixture;
  private final String watched;
  private final Stage end;
  private final AtomicInteger failures;
  private final Map<String, String> prepared = new ConcurrentHashMap<>();

  FailingStateTransfer(OperatorFixture fixture, String protocol, Stage end, int failures) {
    this.fixture = fixture;
    this.watched = protocol;
    this.end = end;
    this.failures = new AtomicInteger(failures);
  }

  @Override
  public void prepare(KubernetesClient client, Blueprint from, Blueprint to, String processes)
      throws IOException {
    assertEquals(from.planName(), active(fixture, from.protocol()));
    pass(to, Stage.PREPARING, "prepare");
    prepared.put(to.protocol(), processes);
  }

  @Override
  public boolean isPrepared(Blueprint to, String processes) {
    return processes.equals(prepared.get(to.protocol()));
  }

  @Override
  public void abandon(ResourceID protocol) {
    prepared.remove(protocol.getName());
  }

  @Override
  public Fencing fencing() {
    return new SimulatedFencing(this::copyLastChanges);
  }

  private void copyLastChanges(Blueprint to) throws IOException {
    assertNotEquals(to.planName(), active(fixture, to.protocol()));
    assertTrue(
        service(to.protocol()).containsKey(ObjectLabels.REVISION), "only the old routers serve");
    pass(to, Stage.HANDING, "hand");
  }

  @Override
  public void release(KubernetesClient client, Blueprint to) throws IOException {
    assertEquals(to.planName(), active(fixture, to.protocol()));
    pass(to, Stage.COMMITTED, "release");
    FakeKubelet.release(fixture, String.valueOf(to.move()));
    if (to.protocol().equals(watched)) {
      released.countDown();
    }
  }

  private void pass(Blueprint to, Stage stage, String call) throws IOException {
    if (!to.protocol().equals(watched)) {
      return;
    }
    if (stage == end && failures.getAndDecrement() > 0) {
      reached.countDown();
      throw new IOException("the operator ends");
    }
    calls.add(call);
  }

  /** Which plan runs. */
  static String active(OperatorFixture fixture, String protocol) {
    return String.valueOf(fixture.protocol(protocol).getStatus().activePlan());
  }

  /** By which labels the Service finds its routers. */
  private Map<String, String> service(String protocol) {
    return fixture
        .client
        .services()
        .inNamespace(fixture.namespace)
        .withName(protocol)
        .get()
        .getSpec()
        .getSelector();
  }
}
