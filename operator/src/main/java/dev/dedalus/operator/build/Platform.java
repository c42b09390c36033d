package dev.dedalus.operator.build;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The properties in which clusters differ.
 *
 * @param openShift whether it is OpenShift. Its policies see the port on which the DNS pods listen,
 *     not that of their Service; and it assigns user IDs from a range for each namespace
 * @param operatorNamespace the namespace from which the operator polls the pods; empty if it runs
 *     outside the cluster
 * @param scraper the pods that may read the metrics of nodes and routers
 */
public record Platform(
    boolean openShift, Optional<String> operatorNamespace, Optional<MetricsScraper> scraper) {
  /** Any cluster other than OpenShift. */
  public static final Platform KUBERNETES = new Platform(false, Optional.empty(), Optional.empty());

  /** OpenShift. */
  public static final Platform OPENSHIFT = new Platform(true, Optional.empty(), Optional.empty());

  private static final int DNS = 53;
  private static final int DNS_PODS = 5353;
  private static final long USER = 65532;

  /** Returns a copy with the operator's namespace. */
  public Platform withOperatorIn(Optional<String> namespace) {
    return new Platform(openShift, namespace, scraper);
  }

  /** Returns a copy with another scraper. */
  public Platform withScraper(Optional<MetricsScraper> other) {
    return new Platform(openShift, operatorNamespace, other);
  }

  /** The ports of the cluster's DNS. */
  List<Integer> dnsPorts() {
    return openShift ? List.of(DNS, DNS_PODS) : List.of(DNS);
  }

  /** The user ID of the pods, or null if the cluster assigns it. */
  @Nullable Long user() {
    return openShift ? null : Long.valueOf(USER);
  }
}
