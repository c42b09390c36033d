# The operator's image. A digest (sha256:..) takes precedence over a tag. An empty tag means the chart's appVersion.
image:
  repository: dedalus/dedalus-operator
  tag: ""
  digest: ""
  pullPolicy: IfNotPresent

# The image of the nodes and routers of every protocol. It must be of the operator's version.
nodeImage:
  repository: dedalus/dedalus-node
  tag: ""
  digest: ""

# How many protocols may follow an upgrade of the operator at the same time. With 0, each protocol waits until a user
# starts its upgrade.
concurrentUpgrades: 2

# The Secrets for pulling the operator's image, in the release's namespace.
imagePullSecrets: []

# The namespaces that the operator watches. An empty list means all namespaces. Otherwise the operator gets RBAC
# permissions only in the listed namespaces.
watchNamespaces: []

# If true, the operator refuses spec.access.anonymous. Protocols that already serve anonymous clients are not affected.
refuseOpenProtocols: false

# OpenShift uses another DNS port, and assigns user IDs from the namespace's range. auto detects the platform from the
# cluster. Set the platform explicitly if a tool, such as Argo CD, renders the chart without a cluster.
platform: auto

# Object names consist of the release's name and the chart's name. nameOverride replaces the chart's name, and
# fullnameOverride replaces both.
nameOverride: ""
fullnameOverride: ""

# The number of operator pods. The elected leader reconciles, and the others are standbys.
replicas: 1

# With 100m of CPU or less, the operator's first requests to the API server can time out on every start.
# A lower CPU limit also lowers the request.
# The memory limit also sizes the planner's heap: see docs/start/installation.md#operator-memory.
resources:
  requests: {cpu: 250m, memory: 256Mi}
  limits: {memory: 512Mi}

# A Service in front of the operator's /q/metrics.
metrics:
  service: true

# Prometheus and Grafana: see docs/operate/monitoring.md. Each part can be enabled separately.
monitoring:
  # The pods that every protocol's NetworkPolicies admit to the metrics port. Without a namespace, none are admitted.
  # Without podLabels, all pods of the namespace are admitted.
  prometheus:
    namespace: ""
    podLabels: {}
  # The namespaces of your protocols, only for a Prometheus that confines monitors and rules to their own namespace, as
  # OpenShift's does. Each of them gets its own PodMonitor and PrometheusRule.
  isolatedNamespaces: []
  # PodMonitors for the operator and for all nodes and routers. They need the Prometheus Operator's CRDs.
  podMonitor:
    enabled: false
    # The labels by which your Prometheus selects PodMonitors.
    labels: {}
    # The scrape interval, such as 15s. Empty means the default of your Prometheus.
    interval: ""
  # A PrometheusRule with the rules of monitoring/alerts.yaml.
  alerts:
    enabled: false
    # The labels by which your Prometheus selects rules.
    labels: {}
    # The URL of your copy of docs/operate/troubleshooting.md, for the annotation runbook_url.
    troubleshootingUrl: ""
    # The names of alerts to omit.
    disabled: []
    # Fields that replace those of an alert, such as DedalusSlowFsync: {for: 30m, labels: {severity: critical}}.
    overrides: {}
  # A ConfigMap with monitoring/dashboard.json, for Grafana's dashboard sidecar.
  grafanaDashboard:
    enabled: false
    # Empty means the release's namespace.
    namespace: ""
    # Empty means grafana_dashboard: "1".
    labels: {}
    annotations: {}

# The dashboard shows the protocols of all watched namespaces and has no authentication. By default, it is served only
# through kubectl port-forward. With expose, every client that can read the metrics can also read the dashboard.
dashboard:
  expose: false

# A ConfigMap with the health check of protocols for Argo CD, to be merged into its argocd-cm.
argocd:
  health: true

nodeSelector: {}
tolerations: []
affinity: {}
priorityClassName: ""
podAnnotations: {}
