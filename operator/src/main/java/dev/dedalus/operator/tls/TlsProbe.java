package dev.dedalus.operator.tls;

import dev.dedalus.admin.health.TlsStatus;
import dev.dedalus.operator.build.Ports;
import io.fabric8.kubernetes.api.model.Pod;
import java.net.InetSocketAddress;

/** Asks pods which TLS configuration is in force. Called from several threads at once. */
@FunctionalInterface
public interface TlsProbe {
  /** Returns the pod's answer. */
  TlsStatus.Answer ask(Pod pod);

  /**
   * Asks at the pod's health port, and waits at most one second. A terminating pod is not asked:
   * its address may already drop packets, and the wait would prolong a migration's cutover.
   */
  static TlsProbe overHttp() {
    int millisMax = 1_000;
    return pod -> {
      String address = pod.getStatus().getPodIP();
      return address == null
              || pod.isMarkedForDeletion()
              || !"Running".equals(pod.getStatus().getPhase())
          ? new TlsStatus.Silent()
          : TlsStatus.ask(new InetSocketAddress(address, Ports.HEALTH), millisMax);
    };
  }
}
