package dev.dedalus.operator;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The operator's configuration, as properties {@code dedalus.*} or variables {@code DEDALUS_*}. */
@ConfigMapping(prefix = "dedalus")
interface OperatorConfig {
  /** The image of nodes and routers. */
  String nodeImage();

  /** The operator's own image, in which backups and restores run. */
  String operatorImage();

  /** How long a plan may take. */
  @WithDefault("60s")
  Duration planningBudget();

  /** The memory of the operator and its planner process; by default, the container's limit. */
  Optional<Long> memoryMebibytes();

  /** Whether the cluster is OpenShift. */
  @WithDefault("false")
  boolean openshift();

  /** Whether the dashboard is served to other pods, and not only through a port-forward. */
  @WithDefault("false")
  boolean exposeDashboard();

  /** Whether no protocol may start open to every pod, or become so. */
  @WithDefault("false")
  boolean refuseOpenProtocols();

  /** How many protocols may upgrade at the same time. With 0, each waits until a user asks. */
  @WithDefault("2")
  int concurrentUpgrades();

  /** The namespace from which Prometheus may scrape nodes and routers. */
  Optional<String> prometheusNamespace();

  /** The labels of the admitted pods in that namespace, as {@code KEY=VALUE}. */
  Optional<List<String>> prometheusPodLabels();

  /** The namespaces whose protocols it runs, as the Operator SDK is told them. */
  List<String> namespaces();

  /** The namespace of the operator's pod, where its lease is. */
  Optional<String> podNamespace();

  /** The name of the operator's pod, which tells leaders apart. */
  Optional<String> podName();

  /** The name of the lease: operators of one lease stand in for each other. */
  @WithDefault("dedalus-operator")
  String leaseName();
}
