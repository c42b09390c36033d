package dev.dedalus.operator.build;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What differs between clusters.
 *
 * @param openShift whether it is OpenShift. Its policies see the port on which the DNS pods listen,
 *     not that of their Service; and each namespace has a range of user ids, of which pods that
 *     name none get one
 * @param operatorNamespace where the operator runs, which asks pods how they do; empty if it runs
 *     outside
 * @param scraper the pods that may read the metrics of nodes and routers
 */
public record Platform(
    boolean openShift, Optional<String> operatorNamespace, Optional<MetricsScraper> scraper) {
  /** Any other than OpenShift. */
  public static final Platform KUBERNETES = new Platform(false, Optional.empty(), Optional.empty());

  /** OpenShift. */
  public static final Platform OPENSHIFT = new Platform(true, Optional.empty(), Optional.empty());

  private static final int DNS = 53;
  private static final int DNS_PODS = 5353;
  private static final long USER = 65532;

  /** The same with the operator in a namespace. */
  public Platform withOperatorIn(Optional<String> namespace) {
    return new Platform(openShift, namespace, scraper);
  }

  /** Returns a copy with another scraper. */
  public Platform withScraper(Optional<MetricsScraper> other) {
    return new Platform(openShift, operatorNamespace, other);
  }

  /** Where names are looked up. */
  List<Integer> dnsPorts() {
    return openShift ? List.of(DNS, DNS_PODS) : List.of(DNS);
  }

  /** Whom pods run as; null: whom the cluster says. */
  @Nullable Long user() {
    return openShift ? null : Long.valueOf(USER);
  }
}
