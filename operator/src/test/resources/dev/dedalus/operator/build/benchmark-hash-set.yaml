---
apiVersion: "dedalus.dev/v1alpha1"
kind: "DedalusPlan"
metadata:
  annotations:
    dedalus.dev/inputs: "inputs"
  labels:
    app.kubernetes.io/instance: "benchmark-hash-set"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-hash-set"
  name: "benchmark-hash-set-61db57b81a"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-hash-set"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  protocol: "benchmark-hash-set"
  plan:
    hash: "61db57b81a18cc05a285ae8d025970fb"
    nodesHash: "fb0bfaa300af6987479b9078d334c13a"
    program: "b108f8bfef9fe2b817206ec50bce6787"
    kept: []
    nodeImage: "example/node:1"
    components:
    - name: "leader"
      component: "leader"
      instances: 1
      partitions: 3
      survives: 0
      key:
        certificate:
        - "#1"
        - "#2"
        - "#3"
        certified:
        - "#1"
        - "#2"
        - "#3"
        kept:
        - "client"
        - "id"
        - "item"
        put:
        - "client"
        - "id"
        - "item"
        signed:
        - "#2"
        - "#3"
        - "#4"
        signers:
        - "#1"
        - "#2"
        - "#3"
      keeps:
      - "signed"
      loadMicrosPerRequest: 3.893
    - name: "storage"
      component: "storage"
      instances: 3
      partitions: 1
      survives: 0
      key: {}
      keeps:
      - "items"
      loadMicrosPerRequest: 5.331
    routers: 1
    routerLoadMicrosPerRequest: 2.641
    channels:
    - from: "leader"
      to: "leader"
    - from: "leader"
      to: "router"
    - from: "leader"
      to: "storage"
    - from: "router"
      to: "leader"
    - from: "router"
      to: "router"
    - from: "storage"
      to: "leader"
    steps:
    - "co-hash-partitioning of leader, 3 partitions"
    wouldHelp: []
    predicted:
      throughputPerSecond: 187595.0
      busiest: "storage"
      addedHops: 0
      pods: 7
    fragileAnswers:
    - request: "put"
      reply: "stored"
      components:
      - "leader"
      - "storage"
    objects:
      create: []
      change: []
      delete: []
    certificate: "holds: 1 steps, each derived again"
---
apiVersion: "v1"
kind: "ConfigMap"
metadata:
  labels:
    app.kubernetes.io/instance: "benchmark-hash-set"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-hash-set"
  name: "benchmark-hash-set-61db57b81a"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-hash-set"
    uid: "00000000-0000-0000-0000-000000000001"
binaryData:
  plan.json.gz: "packed"
data:
  addresses.json: |
    {
      "leader-0-0" : "benchmark-hash-set-leader-0-0.benchmark-hash-set-peers:7400",
      "leader-0-1" : "benchmark-hash-set-leader-0-1.benchmark-hash-set-peers:7400",
      "leader-0-2" : "benchmark-hash-set-leader-0-2.benchmark-hash-set-peers:7400",
      "storage-0-0" : "benchmark-hash-set-storage-0-0.benchmark-hash-set-peers:7400",
      "storage-1-0" : "benchmark-hash-set-storage-1-0.benchmark-hash-set-peers:7400",
      "storage-2-0" : "benchmark-hash-set-storage-2-0.benchmark-hash-set-peers:7400",
      "router-0" : "benchmark-hash-set-router-0.benchmark-hash-set-peers:7400",
      "router-1" : "benchmark-hash-set-router-1.benchmark-hash-set-peers:7400",
      "router-2" : "benchmark-hash-set-router-2.benchmark-hash-set-peers:7400",
      "router-3" : "benchmark-hash-set-router-3.benchmark-hash-set-peers:7400",
      "router-4" : "benchmark-hash-set-router-4.benchmark-hash-set-peers:7400",
      "router-5" : "benchmark-hash-set-router-5.benchmark-hash-set-peers:7400",
      "router-6" : "benchmark-hash-set-router-6.benchmark-hash-set-peers:7400",
      "router-7" : "benchmark-hash-set-router-7.benchmark-hash-set-peers:7400",
      "router-8" : "benchmark-hash-set-router-8.benchmark-hash-set-peers:7400",
      "router-9" : "benchmark-hash-set-router-9.benchmark-hash-set-peers:7400",
      "router-10" : "benchmark-hash-set-router-10.benchmark-hash-set-peers:7400",
      "router-11" : "benchmark-hash-set-router-11.benchmark-hash-set-peers:7400",
      "router-12" : "benchmark-hash-set-router-12.benchmark-hash-set-peers:7400",
      "router-13" : "benchmark-hash-set-router-13.benchmark-hash-set-peers:7400",
      "router-14" : "benchmark-hash-set-router-14.benchmark-hash-set-peers:7400",
      "router-15" : "benchmark-hash-set-router-15.benchmark-hash-set-peers:7400",
      "router-16" : "benchmark-hash-set-router-16.benchmark-hash-set-peers:7400",
      "router-17" : "benchmark-hash-set-router-17.benchmark-hash-set-peers:7400",
      "router-18" : "benchmark-hash-set-router-18.benchmark-hash-set-peers:7400",
      "router-19" : "benchmark-hash-set-router-19.benchmark-hash-set-peers:7400",
      "router-20" : "benchmark-hash-set-router-20.benchmark-hash-set-peers:7400",
      "router-21" : "benchmark-hash-set-router-21.benchmark-hash-set-peers:7400",
      "router-22" : "benchmark-hash-set-router-22.benchmark-hash-set-peers:7400",
      "router-23" : "benchmark-hash-set-router-23.benchmark-hash-set-peers:7400",
      "router-24" : "benchmark-hash-set-router-24.benchmark-hash-set-peers:7400",
      "router-25" : "benchmark-hash-set-router-25.benchmark-hash-set-peers:7400",
      "router-26" : "benchmark-hash-set-router-26.benchmark-hash-set-peers:7400",
      "router-27" : "benchmark-hash-set-router-27.benchmark-hash-set-peers:7400",
      "router-28" : "benchmark-hash-set-router-28.benchmark-hash-set-peers:7400",
      "router-29" : "benchmark-hash-set-router-29.benchmark-hash-set-peers:7400",
      "router-30" : "benchmark-hash-set-router-30.benchmark-hash-set-peers:7400",
      "router-31" : "benchmark-hash-set-router-31.benchmark-hash-set-peers:7400",
      "router-32" : "benchmark-hash-set-router-32.benchmark-hash-set-peers:7400",
      "router-33" : "benchmark-hash-set-router-33.benchmark-hash-set-peers:7400",
      "router-34" : "benchmark-hash-set-router-34.benchmark-hash-set-peers:7400",
      "router-35" : "benchmark-hash-set-router-35.benchmark-hash-set-peers:7400",
      "router-36" : "benchmark-hash-set-router-36.benchmark-hash-set-peers:7400",
      "router-37" : "benchmark-hash-set-router-37.benchmark-hash-set-peers:7400",
      "router-38" : "benchmark-hash-set-router-38.benchmark-hash-set-peers:7400",
      "router-39" : "benchmark-hash-set-router-39.benchmark-hash-set-peers:7400",
      "router-40" : "benchmark-hash-set-router-40.benchmark-hash-set-peers:7400",
      "router-41" : "benchmark-hash-set-router-41.benchmark-hash-set-peers:7400",
      "router-42" : "benchmark-hash-set-router-42.benchmark-hash-set-peers:7400",
      "router-43" : "benchmark-hash-set-router-43.benchmark-hash-set-peers:7400",
      "router-44" : "benchmark-hash-set-router-44.benchmark-hash-set-peers:7400",
      "router-45" : "benchmark-hash-set-router-45.benchmark-hash-set-peers:7400",
      "router-46" : "benchmark-hash-set-router-46.benchmark-hash-set-peers:7400",
      "router-47" : "benchmark-hash-set-router-47.benchmark-hash-set-peers:7400",
      "router-48" : "benchmark-hash-set-router-48.benchmark-hash-set-peers:7400",
      "router-49" : "benchmark-hash-set-router-49.benchmark-hash-set-peers:7400",
      "router-50" : "benchmark-hash-set-router-50.benchmark-hash-set-peers:7400",
      "router-51" : "benchmark-hash-set-router-51.benchmark-hash-set-peers:7400",
      "router-52" : "benchmark-hash-set-router-52.benchmark-hash-set-peers:7400",
      "router-53" : "benchmark-hash-set-router-53.benchmark-hash-set-peers:7400",
      "router-54" : "benchmark-hash-set-router-54.benchmark-hash-set-peers:7400",
      "router-55" : "benchmark-hash-set-router-55.benchmark-hash-set-peers:7400",
      "router-56" : "benchmark-hash-set-router-56.benchmark-hash-set-peers:7400",
      "router-57" : "benchmark-hash-set-router-57.benchmark-hash-set-peers:7400",
      "router-58" : "benchmark-hash-set-router-58.benchmark-hash-set-peers:7400",
      "router-59" : "benchmark-hash-set-router-59.benchmark-hash-set-peers:7400",
      "router-60" : "benchmark-hash-set-router-60.benchmark-hash-set-peers:7400",
      "router-61" : "benchmark-hash-set-router-61.benchmark-hash-set-peers:7400",
      "router-62" : "benchmark-hash-set-router-62.benchmark-hash-set-peers:7400",
      "router-63" : "benchmark-hash-set-router-63.benchmark-hash-set-peers:7400",
      "router-64" : "benchmark-hash-set-router-64.benchmark-hash-set-peers:7400",
      "router-65" : "benchmark-hash-set-router-65.benchmark-hash-set-peers:7400",
      "router-66" : "benchmark-hash-set-router-66.benchmark-hash-set-peers:7400",
      "router-67" : "benchmark-hash-set-router-67.benchmark-hash-set-peers:7400",
      "router-68" : "benchmark-hash-set-router-68.benchmark-hash-set-peers:7400",
      "router-69" : "benchmark-hash-set-router-69.benchmark-hash-set-peers:7400",
      "router-70" : "benchmark-hash-set-router-70.benchmark-hash-set-peers:7400",
      "router-71" : "benchmark-hash-set-router-71.benchmark-hash-set-peers:7400",
      "router-72" : "benchmark-hash-set-router-72.benchmark-hash-set-peers:7400",
      "router-73" : "benchmark-hash-set-router-73.benchmark-hash-set-peers:7400",
      "router-74" : "benchmark-hash-set-router-74.benchmark-hash-set-peers:7400",
      "router-75" : "benchmark-hash-set-router-75.benchmark-hash-set-peers:7400",
      "router-76" : "benchmark-hash-set-router-76.benchmark-hash-set-peers:7400",
      "router-77" : "benchmark-hash-set-router-77.benchmark-hash-set-peers:7400",
      "router-78" : "benchmark-hash-set-router-78.benchmark-hash-set-peers:7400",
      "router-79" : "benchmark-hash-set-router-79.benchmark-hash-set-peers:7400",
      "router-80" : "benchmark-hash-set-router-80.benchmark-hash-set-peers:7400",
      "router-81" : "benchmark-hash-set-router-81.benchmark-hash-set-peers:7400",
      "router-82" : "benchmark-hash-set-router-82.benchmark-hash-set-peers:7400",
      "router-83" : "benchmark-hash-set-router-83.benchmark-hash-set-peers:7400",
      "router-84" : "benchmark-hash-set-router-84.benchmark-hash-set-peers:7400",
      "router-85" : "benchmark-hash-set-router-85.benchmark-hash-set-peers:7400",
      "router-86" : "benchmark-hash-set-router-86.benchmark-hash-set-peers:7400",
      "router-87" : "benchmark-hash-set-router-87.benchmark-hash-set-peers:7400",
      "router-88" : "benchmark-hash-set-router-88.benchmark-hash-set-peers:7400",
      "router-89" : "benchmark-hash-set-router-89.benchmark-hash-set-peers:7400",
      "router-90" : "benchmark-hash-set-router-90.benchmark-hash-set-peers:7400",
      "router-91" : "benchmark-hash-set-router-91.benchmark-hash-set-peers:7400",
      "router-92" : "benchmark-hash-set-router-92.benchmark-hash-set-peers:7400",
      "router-93" : "benchmark-hash-set-router-93.benchmark-hash-set-peers:7400",
      "router-94" : "benchmark-hash-set-router-94.benchmark-hash-set-peers:7400",
      "router-95" : "benchmark-hash-set-router-95.benchmark-hash-set-peers:7400",
      "router-96" : "benchmark-hash-set-router-96.benchmark-hash-set-peers:7400",
      "router-97" : "benchmark-hash-set-router-97.benchmark-hash-set-peers:7400",
      "router-98" : "benchmark-hash-set-router-98.benchmark-hash-set-peers:7400",
      "router-99" : "benchmark-hash-set-router-99.benchmark-hash-set-peers:7400"
    }
immutable: true
---
apiVersion: "v1"
kind: "ServiceAccount"
metadata:
  labels:
    app.kubernetes.io/instance: "benchmark-hash-set"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-hash-set"
  name: "benchmark-hash-set-node"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-hash-set"
    uid: "00000000-0000-0000-0000-000000000001"
automountServiceAccountToken: false
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/instance: "benchmark-hash-set"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-hash-set"
  name: "benchmark-hash-set-peers"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-hash-set"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  clusterIP: "None"
  ports:
  - name: "peers"
    port: 7400
    protocol: "TCP"
    targetPort: "peers"
  publishNotReadyAddresses: true
  selector:
    dedalus.dev/protocol: "benchmark-hash-set"
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/instance: "benchmark-hash-set"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-hash-set"
  name: "benchmark-hash-set"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-hash-set"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  ports:
  - name: "clients"
    port: 8080
    protocol: "TCP"
    targetPort: "clients"
  selector:
    dedalus.dev/protocol: "benchmark-hash-set"
    dedalus.dev/role: "router"
  type: "ClusterIP"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/instance: "benchmark-hash-set"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-hash-set"
  name: "benchmark-hash-set-leader-part"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-hash-set"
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
          dedalus.dev/component: "leader"
          dedalus.dev/part: "leader"
          dedalus.dev/protocol: "benchmark-hash-set"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/protocol: "benchmark-hash-set"
          dedalus.dev/role: "router"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "storage"
          dedalus.dev/part: "storage"
          dedalus.dev/protocol: "benchmark-hash-set"
          dedalus.dev/role: "node"
  ingress:
  - from:
    - podSelector:
        matchLabels:
          dedalus.dev/component: "leader"
          dedalus.dev/part: "leader"
          dedalus.dev/protocol: "benchmark-hash-set"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/protocol: "benchmark-hash-set"
          dedalus.dev/role: "router"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "storage"
          dedalus.dev/part: "storage"
          dedalus.dev/protocol: "benchmark-hash-set"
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
      dedalus.dev/component: "leader"
      dedalus.dev/part: "leader"
      dedalus.dev/protocol: "benchmark-hash-set"
      dedalus.dev/role: "node"
  policyTypes:
  - "Ingress"
  - "Egress"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/instance: "benchmark-hash-set"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-hash-set"
  name: "benchmark-hash-set-storage-part"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-hash-set"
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
          dedalus.dev/component: "leader"
          dedalus.dev/part: "leader"
          dedalus.dev/protocol: "benchmark-hash-set"
          dedalus.dev/role: "node"
  ingress:
  - from:
    - podSelector:
        matchLabels:
          dedalus.dev/component: "leader"
          dedalus.dev/part: "leader"
          dedalus.dev/protocol: "benchmark-hash-set"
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
      dedalus.dev/component: "storage"
      dedalus.dev/part: "storage"
      dedalus.dev/protocol: "benchmark-hash-set"
      dedalus.dev/role: "node"
  policyTypes:
  - "Ingress"
  - "Egress"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/instance: "benchmark-hash-set"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-hash-set"
  name: "benchmark-hash-set-router"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-hash-set"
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
          dedalus.dev/component: "leader"
          dedalus.dev/part: "leader"
          dedalus.dev/protocol: "benchmark-hash-set"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/protocol: "benchmark-hash-set"
          dedalus.dev/role: "router"
  ingress:
  - ports:
    - port: 8080
      protocol: "TCP"
  - from:
    - podSelector:
        matchLabels:
          dedalus.dev/component: "leader"
          dedalus.dev/part: "leader"
          dedalus.dev/protocol: "benchmark-hash-set"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/protocol: "benchmark-hash-set"
          dedalus.dev/role: "router"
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
      dedalus.dev/protocol: "benchmark-hash-set"
      dedalus.dev/role: "router"
  policyTypes:
  - "Ingress"
  - "Egress"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  labels:
    app.kubernetes.io/instance: "benchmark-hash-set"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-hash-set"
  name: "benchmark-hash-set-router"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-hash-set"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      dedalus.dev/protocol: "benchmark-hash-set"
      dedalus.dev/role: "router"
  unhealthyPodEvictionPolicy: "AlwaysAllow"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  labels:
    app.kubernetes.io/instance: "benchmark-hash-set"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-hash-set"
  name: "benchmark-hash-set-leader-nodes"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-hash-set"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  minAvailable: 2
  selector:
    matchLabels:
      dedalus.dev/component: "leader"
      dedalus.dev/protocol: "benchmark-hash-set"
      dedalus.dev/role: "node"
  unhealthyPodEvictionPolicy: "AlwaysAllow"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  labels:
    app.kubernetes.io/instance: "benchmark-hash-set"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-hash-set"
  name: "benchmark-hash-set-storage-nodes"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-hash-set"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  minAvailable: 2
  selector:
    matchLabels:
      dedalus.dev/component: "storage"
      dedalus.dev/protocol: "benchmark-hash-set"
      dedalus.dev/role: "node"
  unhealthyPodEvictionPolicy: "AlwaysAllow"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/instance: "benchmark-hash-set"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-hash-set"
    dedalus.dev/plan: "benchmark-hash-set-61db57b81a"
  name: "benchmark-hash-set-leader-0"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-hash-set"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  podManagementPolicy: "Parallel"
  replicas: 3
  revisionHistoryLimit: 2
  selector:
    matchLabels:
      dedalus.dev/component: "leader"
      dedalus.dev/instance: "0"
      dedalus.dev/part: "leader"
      dedalus.dev/protocol: "benchmark-hash-set"
      dedalus.dev/role: "node"
  serviceName: "benchmark-hash-set-peers"
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: "benchmark-hash-set"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "leader"
        dedalus.dev/instance: "0"
        dedalus.dev/part: "leader"
        dedalus.dev/protocol: "benchmark-hash-set"
        dedalus.dev/role: "node"
    spec:
      affinity:
        podAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchExpressions:
                - key: "dedalus.dev/instance"
                  operator: "In"
                  values:
                  - "0"
                matchLabels:
                  dedalus.dev/component: "leader"
                  dedalus.dev/protocol: "benchmark-hash-set"
                  dedalus.dev/role: "node"
              topologyKey: "topology.kubernetes.io/zone"
            weight: 50
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchExpressions:
                - key: "dedalus.dev/instance"
                  operator: "NotIn"
                  values:
                  - "0"
                matchLabels:
                  dedalus.dev/component: "leader"
                  dedalus.dev/protocol: "benchmark-hash-set"
                  dedalus.dev/role: "node"
              topologyKey: "topology.kubernetes.io/zone"
            weight: 100
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchExpressions:
              - key: "dedalus.dev/instance"
                operator: "NotIn"
                values:
                - "0"
              matchLabels:
                dedalus.dev/component: "leader"
                dedalus.dev/protocol: "benchmark-hash-set"
                dedalus.dev/role: "node"
            topologyKey: "kubernetes.io/hostname"
      automountServiceAccountToken: false
      containers:
      - args:
        - "dev.dedalus.node.NodeMain"
        - "--node"
        - "leader-0-"
        - "--plan"
        - "/etc/dedalus/plan.json.gz"
        - "--addresses"
        - "/etc/dedalus/addresses.json"
        - "--port"
        - "7400"
        - "--health-port"
        - "9400"
        image: "example/node:1"
        livenessProbe:
          failureThreshold: 3
          httpGet:
            path: "/healthz"
            port: "health"
          periodSeconds: 10
          timeoutSeconds: 2
        name: "node"
        ports:
        - containerPort: 7400
          name: "peers"
          protocol: "TCP"
        - containerPort: 9400
          name: "health"
          protocol: "TCP"
        readinessProbe:
          failureThreshold: 2
          httpGet:
            path: "/readyz"
            port: "health"
          periodSeconds: 2
          timeoutSeconds: 2
        resources:
          limits:
            memory: "512Mi"
          requests:
            cpu: "50m"
            memory: "128Mi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 120
          httpGet:
            path: "/healthz"
            port: "health"
          periodSeconds: 1
          timeoutSeconds: 2
        volumeMounts:
        - mountPath: "/etc/dedalus"
          name: "plan"
          readOnly: true
      enableServiceLinks: false
      securityContext:
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "benchmark-hash-set-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "benchmark-hash-set-61db57b81a"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/instance: "benchmark-hash-set"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-hash-set"
    dedalus.dev/plan: "benchmark-hash-set-61db57b81a"
  name: "benchmark-hash-set-storage-0"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-hash-set"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  podManagementPolicy: "Parallel"
  replicas: 1
  revisionHistoryLimit: 2
  selector:
    matchLabels:
      dedalus.dev/component: "storage"
      dedalus.dev/instance: "0"
      dedalus.dev/part: "storage"
      dedalus.dev/protocol: "benchmark-hash-set"
      dedalus.dev/role: "node"
  serviceName: "benchmark-hash-set-peers"
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: "benchmark-hash-set"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "storage"
        dedalus.dev/instance: "0"
        dedalus.dev/part: "storage"
        dedalus.dev/protocol: "benchmark-hash-set"
        dedalus.dev/role: "node"
    spec:
      affinity:
        podAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchExpressions:
                - key: "dedalus.dev/instance"
                  operator: "In"
                  values:
                  - "0"
                matchLabels:
                  dedalus.dev/component: "storage"
                  dedalus.dev/protocol: "benchmark-hash-set"
                  dedalus.dev/role: "node"
              topologyKey: "topology.kubernetes.io/zone"
            weight: 50
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchExpressions:
                - key: "dedalus.dev/instance"
                  operator: "NotIn"
                  values:
                  - "0"
                matchLabels:
                  dedalus.dev/component: "storage"
                  dedalus.dev/protocol: "benchmark-hash-set"
                  dedalus.dev/role: "node"
              topologyKey: "topology.kubernetes.io/zone"
            weight: 100
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchExpressions:
              - key: "dedalus.dev/instance"
                operator: "NotIn"
                values:
                - "0"
              matchLabels:
                dedalus.dev/component: "storage"
                dedalus.dev/protocol: "benchmark-hash-set"
                dedalus.dev/role: "node"
            topologyKey: "kubernetes.io/hostname"
      automountServiceAccountToken: false
      containers:
      - args:
        - "dev.dedalus.node.NodeMain"
        - "--node"
        - "storage-0-"
        - "--plan"
        - "/etc/dedalus/plan.json.gz"
        - "--addresses"
        - "/etc/dedalus/addresses.json"
        - "--port"
        - "7400"
        - "--health-port"
        - "9400"
        image: "example/node:1"
        livenessProbe:
          failureThreshold: 3
          httpGet:
            path: "/healthz"
            port: "health"
          periodSeconds: 10
          timeoutSeconds: 2
        name: "node"
        ports:
        - containerPort: 7400
          name: "peers"
          protocol: "TCP"
        - containerPort: 9400
          name: "health"
          protocol: "TCP"
        readinessProbe:
          failureThreshold: 2
          httpGet:
            path: "/readyz"
            port: "health"
          periodSeconds: 2
          timeoutSeconds: 2
        resources:
          limits:
            memory: "512Mi"
          requests:
            cpu: "50m"
            memory: "128Mi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 120
          httpGet:
            path: "/healthz"
            port: "health"
          periodSeconds: 1
          timeoutSeconds: 2
        volumeMounts:
        - mountPath: "/etc/dedalus"
          name: "plan"
          readOnly: true
      enableServiceLinks: false
      securityContext:
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "benchmark-hash-set-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "benchmark-hash-set-61db57b81a"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/instance: "benchmark-hash-set"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-hash-set"
    dedalus.dev/plan: "benchmark-hash-set-61db57b81a"
  name: "benchmark-hash-set-storage-1"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-hash-set"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  podManagementPolicy: "Parallel"
  replicas: 1
  revisionHistoryLimit: 2
  selector:
    matchLabels:
      dedalus.dev/component: "storage"
      dedalus.dev/instance: "1"
      dedalus.dev/part: "storage"
      dedalus.dev/protocol: "benchmark-hash-set"
      dedalus.dev/role: "node"
  serviceName: "benchmark-hash-set-peers"
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: "benchmark-hash-set"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "storage"
        dedalus.dev/instance: "1"
        dedalus.dev/part: "storage"
        dedalus.dev/protocol: "benchmark-hash-set"
        dedalus.dev/role: "node"
    spec:
      affinity:
        podAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchExpressions:
                - key: "dedalus.dev/instance"
                  operator: "In"
                  values:
                  - "1"
                matchLabels:
                  dedalus.dev/component: "storage"
                  dedalus.dev/protocol: "benchmark-hash-set"
                  dedalus.dev/role: "node"
              topologyKey: "topology.kubernetes.io/zone"
            weight: 50
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchExpressions:
                - key: "dedalus.dev/instance"
                  operator: "NotIn"
                  values:
                  - "1"
                matchLabels:
                  dedalus.dev/component: "storage"
                  dedalus.dev/protocol: "benchmark-hash-set"
                  dedalus.dev/role: "node"
              topologyKey: "topology.kubernetes.io/zone"
            weight: 100
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchExpressions:
              - key: "dedalus.dev/instance"
                operator: "NotIn"
                values:
                - "1"
              matchLabels:
                dedalus.dev/component: "storage"
                dedalus.dev/protocol: "benchmark-hash-set"
                dedalus.dev/role: "node"
            topologyKey: "kubernetes.io/hostname"
      automountServiceAccountToken: false
      containers:
      - args:
        - "dev.dedalus.node.NodeMain"
        - "--node"
        - "storage-1-"
        - "--plan"
        - "/etc/dedalus/plan.json.gz"
        - "--addresses"
        - "/etc/dedalus/addresses.json"
        - "--port"
        - "7400"
        - "--health-port"
        - "9400"
        image: "example/node:1"
        livenessProbe:
          failureThreshold: 3
          httpGet:
            path: "/healthz"
            port: "health"
          periodSeconds: 10
          timeoutSeconds: 2
        name: "node"
        ports:
        - containerPort: 7400
          name: "peers"
          protocol: "TCP"
        - containerPort: 9400
          name: "health"
          protocol: "TCP"
        readinessProbe:
          failureThreshold: 2
          httpGet:
            path: "/readyz"
            port: "health"
          periodSeconds: 2
          timeoutSeconds: 2
        resources:
          limits:
            memory: "512Mi"
          requests:
            cpu: "50m"
            memory: "128Mi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 120
          httpGet:
            path: "/healthz"
            port: "health"
          periodSeconds: 1
          timeoutSeconds: 2
        volumeMounts:
        - mountPath: "/etc/dedalus"
          name: "plan"
          readOnly: true
      enableServiceLinks: false
      securityContext:
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "benchmark-hash-set-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "benchmark-hash-set-61db57b81a"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/instance: "benchmark-hash-set"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-hash-set"
    dedalus.dev/plan: "benchmark-hash-set-61db57b81a"
  name: "benchmark-hash-set-storage-2"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-hash-set"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  podManagementPolicy: "Parallel"
  replicas: 1
  revisionHistoryLimit: 2
  selector:
    matchLabels:
      dedalus.dev/component: "storage"
      dedalus.dev/instance: "2"
      dedalus.dev/part: "storage"
      dedalus.dev/protocol: "benchmark-hash-set"
      dedalus.dev/role: "node"
  serviceName: "benchmark-hash-set-peers"
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: "benchmark-hash-set"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "storage"
        dedalus.dev/instance: "2"
        dedalus.dev/part: "storage"
        dedalus.dev/protocol: "benchmark-hash-set"
        dedalus.dev/role: "node"
    spec:
      affinity:
        podAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchExpressions:
                - key: "dedalus.dev/instance"
                  operator: "In"
                  values:
                  - "2"
                matchLabels:
                  dedalus.dev/component: "storage"
                  dedalus.dev/protocol: "benchmark-hash-set"
                  dedalus.dev/role: "node"
              topologyKey: "topology.kubernetes.io/zone"
            weight: 50
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchExpressions:
                - key: "dedalus.dev/instance"
                  operator: "NotIn"
                  values:
                  - "2"
                matchLabels:
                  dedalus.dev/component: "storage"
                  dedalus.dev/protocol: "benchmark-hash-set"
                  dedalus.dev/role: "node"
              topologyKey: "topology.kubernetes.io/zone"
            weight: 100
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchExpressions:
              - key: "dedalus.dev/instance"
                operator: "NotIn"
                values:
                - "2"
              matchLabels:
                dedalus.dev/component: "storage"
                dedalus.dev/protocol: "benchmark-hash-set"
                dedalus.dev/role: "node"
            topologyKey: "kubernetes.io/hostname"
      automountServiceAccountToken: false
      containers:
      - args:
        - "dev.dedalus.node.NodeMain"
        - "--node"
        - "storage-2-"
        - "--plan"
        - "/etc/dedalus/plan.json.gz"
        - "--addresses"
        - "/etc/dedalus/addresses.json"
        - "--port"
        - "7400"
        - "--health-port"
        - "9400"
        image: "example/node:1"
        livenessProbe:
          failureThreshold: 3
          httpGet:
            path: "/healthz"
            port: "health"
          periodSeconds: 10
          timeoutSeconds: 2
        name: "node"
        ports:
        - containerPort: 7400
          name: "peers"
          protocol: "TCP"
        - containerPort: 9400
          name: "health"
          protocol: "TCP"
        readinessProbe:
          failureThreshold: 2
          httpGet:
            path: "/readyz"
            port: "health"
          periodSeconds: 2
          timeoutSeconds: 2
        resources:
          limits:
            memory: "512Mi"
          requests:
            cpu: "50m"
            memory: "128Mi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 120
          httpGet:
            path: "/healthz"
            port: "health"
          periodSeconds: 1
          timeoutSeconds: 2
        volumeMounts:
        - mountPath: "/etc/dedalus"
          name: "plan"
          readOnly: true
      enableServiceLinks: false
      securityContext:
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "benchmark-hash-set-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "benchmark-hash-set-61db57b81a"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/instance: "benchmark-hash-set"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-hash-set"
    dedalus.dev/plan: "benchmark-hash-set-61db57b81a"
  name: "benchmark-hash-set-router"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-hash-set"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  podManagementPolicy: "Parallel"
  replicas: 1
  revisionHistoryLimit: 2
  selector:
    matchLabels:
      dedalus.dev/protocol: "benchmark-hash-set"
      dedalus.dev/role: "router"
  serviceName: "benchmark-hash-set-peers"
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: "benchmark-hash-set"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/protocol: "benchmark-hash-set"
        dedalus.dev/role: "router"
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  dedalus.dev/protocol: "benchmark-hash-set"
                  dedalus.dev/role: "router"
              topologyKey: "kubernetes.io/hostname"
            weight: 100
      automountServiceAccountToken: false
      containers:
      - args:
        - "dev.dedalus.router.RouterMain"
        - "--node"
        - "router-"
        - "--client-port"
        - "8080"
        - "--drain-seconds"
        - "10"
        - "--plan"
        - "/etc/dedalus/plan.json.gz"
        - "--addresses"
        - "/etc/dedalus/addresses.json"
        - "--port"
        - "7400"
        - "--health-port"
        - "9400"
        image: "example/node:1"
        lifecycle:
          preStop:
            sleep:
              seconds: 3
        livenessProbe:
          failureThreshold: 3
          httpGet:
            path: "/healthz"
            port: "health"
          periodSeconds: 10
          timeoutSeconds: 2
        name: "node"
        ports:
        - containerPort: 7400
          name: "peers"
          protocol: "TCP"
        - containerPort: 9400
          name: "health"
          protocol: "TCP"
        - containerPort: 8080
          name: "clients"
          protocol: "TCP"
        readinessProbe:
          failureThreshold: 2
          httpGet:
            path: "/readyz"
            port: "health"
          periodSeconds: 2
          timeoutSeconds: 2
        resources:
          limits:
            memory: "512Mi"
          requests:
            cpu: "50m"
            memory: "128Mi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 120
          httpGet:
            path: "/healthz"
            port: "health"
          periodSeconds: 1
          timeoutSeconds: 2
        volumeMounts:
        - mountPath: "/etc/dedalus"
          name: "plan"
          readOnly: true
      enableServiceLinks: false
      securityContext:
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "benchmark-hash-set-node"
      terminationGracePeriodSeconds: 20
      volumes:
      - configMap:
          name: "benchmark-hash-set-61db57b81a"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
