---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/instance: "small"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "small"
  name: "small-router"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "small"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  egress:
  - ports:
    - port: 53
      protocol: "UDP"
    - port: 53
      protocol: "TCP"
  - ports:
    - port: 7400
      protocol: "TCP"
    to:
    - podSelector:
        matchLabels:
          dedalus.dev/protocol: "small"
          dedalus.dev/role: "router"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "server"
          dedalus.dev/part: "server"
          dedalus.dev/protocol: "small"
          dedalus.dev/role: "node"
  ingress:
  - from:
    - podSelector: {}
    ports:
    - port: 8080
      protocol: "TCP"
  - from:
    - podSelector:
        matchLabels:
          dedalus.dev/protocol: "small"
          dedalus.dev/role: "router"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "server"
          dedalus.dev/part: "server"
          dedalus.dev/protocol: "small"
          dedalus.dev/role: "node"
    ports:
    - port: 7400
      protocol: "TCP"
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: "dedalus"
      podSelector:
        matchLabels:
          dedalus.dev/role: "operator"
    ports:
    - port: 9400
      protocol: "TCP"
  podSelector:
    matchLabels:
      dedalus.dev/protocol: "small"
      dedalus.dev/role: "router"
  policyTypes:
  - "Ingress"
  - "Egress"
