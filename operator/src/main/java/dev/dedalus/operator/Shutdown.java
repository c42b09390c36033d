package dev.dedalus.operator;

import dev.dedalus.operator.apply.ApiErrors;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.quarkus.runtime.ShutdownEvent;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Duration;
import org.jboss.logging.Logger;

/**
 * Stops the operator in order: running reconciles finish, including a cutover; the Operator SDK
 * stops; and the lease is released, so that the next operator need not wait until it expires.
 */
@Singleton
final class Shutdown {

  private static final Logger LOG = Logger.getLogger(Shutdown.class);

  /** Less than the 30 seconds after which the kubelet kills the process. */
  private static final Duration DRAIN_MAX = Duration.ofSeconds(25);

  private static final int BEFORE_THE_SDK = 1;
  private static final int AFTER_THE_SDK = 10_000;

  private final ProtocolReconciler reconciler;
  private final Leadership leadership;
  private final KubernetesClient client;
  private final OperatorConfig config;

  Shutdown(
      ProtocolReconciler reconciler,
      Leadership leadership,
      KubernetesClient client,
      OperatorConfig config) {
    this.reconciler = reconciler;
    this.leadership = leadership;
    this.client = client;
    this.config = config;
  }

  void finishReconciles(@Observes @Priority(BEFORE_THE_SDK) ShutdownEvent event) {
    if (!reconciler.drain(DRAIN_MAX)) {
      LOG.errorf(
          "a reconcile has not finished in %d s; exiting, and the next operator continues it",
          DRAIN_MAX.toSeconds());
      Runtime.getRuntime().halt(1);
    }
    leadership.resign();
  }

  void releaseLease(@Observes @Priority(AFTER_THE_SDK) ShutdownEvent event) {
    if (!leadership.wasElected() || config.podName().isEmpty()) {
      return;
    }
    String ifStillHeld =
        """
        [{"op": "test", "path": "/spec/holderIdentity", "value": "%s"},
         {"op": "replace", "path": "/spec/holderIdentity", "value": ""}]
        """
            .formatted(config.podName().get());
    try {
      client
          .leases()
          .inNamespace(config.podNamespace().orElseGet(client::getNamespace))
          .withName(config.leaseName())
          .patch(PatchContext.of(PatchType.JSON), ifStillHeld);
    } catch (KubernetesClientException refusal) {
      LOG.warnf("cannot release the lease, so it will expire: %s", ApiErrors.text(refusal));
    }
  }
}
