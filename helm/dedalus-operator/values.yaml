# The operator's image. A digest (sha256:..) takes precedence over a tag. An empty tag means the chart's appVersion.
image:
  repository: dedalus/dedalus-operator
  tag: ""
  digest: ""
  pullPolicy: IfNotPresent

# The image of the nodes and routers of every protocol.
nodeImage:
  repository: dedalus/dedalus-node
  tag: ""
  digest: ""

# The Secrets for pulling the operator's image, in the release's namespace.
imagePullSecrets: []

# The namespaces that the operator watches. An empty list means all namespaces. Otherwise the operator gets RBAC
# permissions only in the listed namespaces.
watchNamespaces: []

# If true, the operator starts no protocol that admits every pod of the cluster, and applies no change that would open a
# protocol. Protocols that already run open are not affected.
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

resources:
  requests: {cpu: 100m, memory: 256Mi}
  limits: {memory: 512Mi}

# A Service in front of the operator's /q/metrics.
metrics:
  service: true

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
