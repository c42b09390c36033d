---
apiVersion: "dedalus.dev/v1alpha1"
kind: "DedalusPlan"
metadata:
  annotations:
    dedalus.dev/inputs: "inputs"
  labels:
    app.kubernetes.io/instance: "quorum-write"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "quorum-write"
  name: "quorum-write-67128ecc1e"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "quorum-write"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  protocol: "quorum-write"
  plan:
    hash: "67128ecc1ee9686907a5a5a094dceb4c"
    nodesHash: "1850ddb30e4c3e1badf57a0387988355"
    program: "fa0420c07c3dbfcc3890a3d238a68932"
    kept:
    - name: "coordinator.getting"
      declaration: "(client: client, id: int, item: string)"
    - name: "coordinator.heard"
      declaration: "(replica: node, client: client, id: int, item: string)"
    - name: "coordinator.offered"
      declaration: "(client: client, id: int, item: string, version: int, content:\
        \ bytes)"
    - name: "coordinator.putting"
      declaration: "(client: client, id: int, item: string, version: int)"
    - name: "coordinator.wrote"
      declaration: "(replica: node, client: client, id: int, item: string)"
    - name: "replica.entries"
      declaration: "(item: string, version: int, content: bytes)"
    nodeImage: "example/node:1"
    components:
    - name: "coordinator"
      component: "coordinator"
      instances: 2
      partitions: 2
      survives: 1
      key:
        answer:
        - "#1"
        - "#2"
        - "#3"
        get:
        - "client"
        - "id"
        - "item"
        get_done:
        - "#1"
        - "#2"
        - "#3"
        get_votes:
        - "#1"
        - "#2"
        - "#3"
        getting:
        - "client"
        - "id"
        - "item"
        heard:
        - "client"
        - "id"
        - "item"
        holds:
        - "client"
        - "id"
        - "item"
        lacks:
        - "client"
        - "id"
        - "item"
        newest:
        - "#1"
        - "#2"
        - "#3"
        offered:
        - "client"
        - "id"
        - "item"
        put:
        - "client"
        - "id"
        - "item"
        put_done:
        - "#1"
        - "#2"
        - "#3"
        put_votes:
        - "#1"
        - "#2"
        - "#3"
        putting:
        - "client"
        - "id"
        - "item"
        written:
        - "client"
        - "id"
        - "item"
        wrote:
        - "client"
        - "id"
        - "item"
      keeps:
      - "getting"
      - "heard"
      - "offered"
      - "putting"
      - "wrote"
      loadMicrosPerRequest: 3.17
      logs: true
    - name: "replica"
      component: "replica"
      instances: 3
      partitions: 1
      survives: 1
      key: {}
      keeps:
      - "entries"
      loadMicrosPerRequest: 3.343
      logs: true
    routers: 1
    routerLoadMicrosPerRequest: 2.663
    channels:
    - from: "coordinator"
      to: "coordinator"
    - from: "coordinator"
      to: "replica"
    - from: "coordinator"
      to: "router"
    - from: "replica"
      to: "coordinator"
    - from: "router"
      to: "coordinator"
    - from: "router"
      to: "router"
    steps:
    - "co-hash-partitioning of coordinator, 2 partitions"
    wouldHelp: []
    predicted:
      throughputPerSecond: 299141.0
      busiest: "replica"
      addedHops: 0
      pods: 8
    fragileAnswers: []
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
    app.kubernetes.io/instance: "quorum-write"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "quorum-write"
  name: "quorum-write-67128ecc1e"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "quorum-write"
    uid: "00000000-0000-0000-0000-000000000001"
binaryData:
  plan.json.gz: "packed"
data:
  addresses.json: |
    {
      "coordinator-0-0" : "quorum-write-coordinator-0-0.quorum-write-peers:7400",
      "coordinator-0-1" : "quorum-write-coordinator-0-1.quorum-write-peers:7400",
      "coordinator-1-0" : "quorum-write-coordinator-1-0.quorum-write-peers:7400",
      "coordinator-1-1" : "quorum-write-coordinator-1-1.quorum-write-peers:7400",
      "replica-0-0" : "quorum-write-replica-0-0.quorum-write-peers:7400",
      "replica-1-0" : "quorum-write-replica-1-0.quorum-write-peers:7400",
      "replica-2-0" : "quorum-write-replica-2-0.quorum-write-peers:7400",
      "router-0" : "quorum-write-router-0.quorum-write-peers:7400",
      "router-1" : "quorum-write-router-1.quorum-write-peers:7400",
      "router-2" : "quorum-write-router-2.quorum-write-peers:7400",
      "router-3" : "quorum-write-router-3.quorum-write-peers:7400",
      "router-4" : "quorum-write-router-4.quorum-write-peers:7400",
      "router-5" : "quorum-write-router-5.quorum-write-peers:7400",
      "router-6" : "quorum-write-router-6.quorum-write-peers:7400",
      "router-7" : "quorum-write-router-7.quorum-write-peers:7400",
      "router-8" : "quorum-write-router-8.quorum-write-peers:7400",
      "router-9" : "quorum-write-router-9.quorum-write-peers:7400",
      "router-10" : "quorum-write-router-10.quorum-write-peers:7400",
      "router-11" : "quorum-write-router-11.quorum-write-peers:7400",
      "router-12" : "quorum-write-router-12.quorum-write-peers:7400",
      "router-13" : "quorum-write-router-13.quorum-write-peers:7400",
      "router-14" : "quorum-write-router-14.quorum-write-peers:7400",
      "router-15" : "quorum-write-router-15.quorum-write-peers:7400",
      "router-16" : "quorum-write-router-16.quorum-write-peers:7400",
      "router-17" : "quorum-write-router-17.quorum-write-peers:7400",
      "router-18" : "quorum-write-router-18.quorum-write-peers:7400",
      "router-19" : "quorum-write-router-19.quorum-write-peers:7400",
      "router-20" : "quorum-write-router-20.quorum-write-peers:7400",
      "router-21" : "quorum-write-router-21.quorum-write-peers:7400",
      "router-22" : "quorum-write-router-22.quorum-write-peers:7400",
      "router-23" : "quorum-write-router-23.quorum-write-peers:7400",
      "router-24" : "quorum-write-router-24.quorum-write-peers:7400",
      "router-25" : "quorum-write-router-25.quorum-write-peers:7400",
      "router-26" : "quorum-write-router-26.quorum-write-peers:7400",
      "router-27" : "quorum-write-router-27.quorum-write-peers:7400",
      "router-28" : "quorum-write-router-28.quorum-write-peers:7400",
      "router-29" : "quorum-write-router-29.quorum-write-peers:7400",
      "router-30" : "quorum-write-router-30.quorum-write-peers:7400",
      "router-31" : "quorum-write-router-31.quorum-write-peers:7400",
      "router-32" : "quorum-write-router-32.quorum-write-peers:7400",
      "router-33" : "quorum-write-router-33.quorum-write-peers:7400",
      "router-34" : "quorum-write-router-34.quorum-write-peers:7400",
      "router-35" : "quorum-write-router-35.quorum-write-peers:7400",
      "router-36" : "quorum-write-router-36.quorum-write-peers:7400",
      "router-37" : "quorum-write-router-37.quorum-write-peers:7400",
      "router-38" : "quorum-write-router-38.quorum-write-peers:7400",
      "router-39" : "quorum-write-router-39.quorum-write-peers:7400",
      "router-40" : "quorum-write-router-40.quorum-write-peers:7400",
      "router-41" : "quorum-write-router-41.quorum-write-peers:7400",
      "router-42" : "quorum-write-router-42.quorum-write-peers:7400",
      "router-43" : "quorum-write-router-43.quorum-write-peers:7400",
      "router-44" : "quorum-write-router-44.quorum-write-peers:7400",
      "router-45" : "quorum-write-router-45.quorum-write-peers:7400",
      "router-46" : "quorum-write-router-46.quorum-write-peers:7400",
      "router-47" : "quorum-write-router-47.quorum-write-peers:7400",
      "router-48" : "quorum-write-router-48.quorum-write-peers:7400",
      "router-49" : "quorum-write-router-49.quorum-write-peers:7400",
      "router-50" : "quorum-write-router-50.quorum-write-peers:7400",
      "router-51" : "quorum-write-router-51.quorum-write-peers:7400",
      "router-52" : "quorum-write-router-52.quorum-write-peers:7400",
      "router-53" : "quorum-write-router-53.quorum-write-peers:7400",
      "router-54" : "quorum-write-router-54.quorum-write-peers:7400",
      "router-55" : "quorum-write-router-55.quorum-write-peers:7400",
      "router-56" : "quorum-write-router-56.quorum-write-peers:7400",
      "router-57" : "quorum-write-router-57.quorum-write-peers:7400",
      "router-58" : "quorum-write-router-58.quorum-write-peers:7400",
      "router-59" : "quorum-write-router-59.quorum-write-peers:7400",
      "router-60" : "quorum-write-router-60.quorum-write-peers:7400",
      "router-61" : "quorum-write-router-61.quorum-write-peers:7400",
      "router-62" : "quorum-write-router-62.quorum-write-peers:7400",
      "router-63" : "quorum-write-router-63.quorum-write-peers:7400",
      "router-64" : "quorum-write-router-64.quorum-write-peers:7400",
      "router-65" : "quorum-write-router-65.quorum-write-peers:7400",
      "router-66" : "quorum-write-router-66.quorum-write-peers:7400",
      "router-67" : "quorum-write-router-67.quorum-write-peers:7400",
      "router-68" : "quorum-write-router-68.quorum-write-peers:7400",
      "router-69" : "quorum-write-router-69.quorum-write-peers:7400",
      "router-70" : "quorum-write-router-70.quorum-write-peers:7400",
      "router-71" : "quorum-write-router-71.quorum-write-peers:7400",
      "router-72" : "quorum-write-router-72.quorum-write-peers:7400",
      "router-73" : "quorum-write-router-73.quorum-write-peers:7400",
      "router-74" : "quorum-write-router-74.quorum-write-peers:7400",
      "router-75" : "quorum-write-router-75.quorum-write-peers:7400",
      "router-76" : "quorum-write-router-76.quorum-write-peers:7400",
      "router-77" : "quorum-write-router-77.quorum-write-peers:7400",
      "router-78" : "quorum-write-router-78.quorum-write-peers:7400",
      "router-79" : "quorum-write-router-79.quorum-write-peers:7400",
      "router-80" : "quorum-write-router-80.quorum-write-peers:7400",
      "router-81" : "quorum-write-router-81.quorum-write-peers:7400",
      "router-82" : "quorum-write-router-82.quorum-write-peers:7400",
      "router-83" : "quorum-write-router-83.quorum-write-peers:7400",
      "router-84" : "quorum-write-router-84.quorum-write-peers:7400",
      "router-85" : "quorum-write-router-85.quorum-write-peers:7400",
      "router-86" : "quorum-write-router-86.quorum-write-peers:7400",
      "router-87" : "quorum-write-router-87.quorum-write-peers:7400",
      "router-88" : "quorum-write-router-88.quorum-write-peers:7400",
      "router-89" : "quorum-write-router-89.quorum-write-peers:7400",
      "router-90" : "quorum-write-router-90.quorum-write-peers:7400",
      "router-91" : "quorum-write-router-91.quorum-write-peers:7400",
      "router-92" : "quorum-write-router-92.quorum-write-peers:7400",
      "router-93" : "quorum-write-router-93.quorum-write-peers:7400",
      "router-94" : "quorum-write-router-94.quorum-write-peers:7400",
      "router-95" : "quorum-write-router-95.quorum-write-peers:7400",
      "router-96" : "quorum-write-router-96.quorum-write-peers:7400",
      "router-97" : "quorum-write-router-97.quorum-write-peers:7400",
      "router-98" : "quorum-write-router-98.quorum-write-peers:7400",
      "router-99" : "quorum-write-router-99.quorum-write-peers:7400"
    }
immutable: true
---
apiVersion: "v1"
kind: "ServiceAccount"
metadata:
  labels:
    app.kubernetes.io/instance: "quorum-write"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "quorum-write"
  name: "quorum-write-node"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "quorum-write"
    uid: "00000000-0000-0000-0000-000000000001"
automountServiceAccountToken: false
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/instance: "quorum-write"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "quorum-write"
  name: "quorum-write-peers"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "quorum-write"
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
    dedalus.dev/protocol: "quorum-write"
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/instance: "quorum-write"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "quorum-write"
  name: "quorum-write"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "quorum-write"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  ports:
  - name: "clients"
    port: 8080
    protocol: "TCP"
    targetPort: "clients"
  selector:
    dedalus.dev/protocol: "quorum-write"
    dedalus.dev/role: "router"
  type: "ClusterIP"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/instance: "quorum-write"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "quorum-write"
  name: "quorum-write-coordinator-part"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "quorum-write"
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
          dedalus.dev/component: "coordinator"
          dedalus.dev/part: "coordinator"
          dedalus.dev/protocol: "quorum-write"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "replica"
          dedalus.dev/part: "replica"
          dedalus.dev/protocol: "quorum-write"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/protocol: "quorum-write"
          dedalus.dev/role: "router"
  ingress:
  - from:
    - podSelector:
        matchLabels:
          dedalus.dev/component: "coordinator"
          dedalus.dev/part: "coordinator"
          dedalus.dev/protocol: "quorum-write"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "replica"
          dedalus.dev/part: "replica"
          dedalus.dev/protocol: "quorum-write"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/protocol: "quorum-write"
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
      dedalus.dev/component: "coordinator"
      dedalus.dev/part: "coordinator"
      dedalus.dev/protocol: "quorum-write"
      dedalus.dev/role: "node"
  policyTypes:
  - "Ingress"
  - "Egress"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/instance: "quorum-write"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "quorum-write"
  name: "quorum-write-replica-part"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "quorum-write"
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
          dedalus.dev/component: "coordinator"
          dedalus.dev/part: "coordinator"
          dedalus.dev/protocol: "quorum-write"
          dedalus.dev/role: "node"
  ingress:
  - from:
    - podSelector:
        matchLabels:
          dedalus.dev/component: "coordinator"
          dedalus.dev/part: "coordinator"
          dedalus.dev/protocol: "quorum-write"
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
      dedalus.dev/component: "replica"
      dedalus.dev/part: "replica"
      dedalus.dev/protocol: "quorum-write"
      dedalus.dev/role: "node"
  policyTypes:
  - "Ingress"
  - "Egress"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/instance: "quorum-write"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "quorum-write"
  name: "quorum-write-router"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "quorum-write"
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
          dedalus.dev/component: "coordinator"
          dedalus.dev/part: "coordinator"
          dedalus.dev/protocol: "quorum-write"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/protocol: "quorum-write"
          dedalus.dev/role: "router"
  ingress:
  - ports:
    - port: 8080
      protocol: "TCP"
  - from:
    - podSelector:
        matchLabels:
          dedalus.dev/component: "coordinator"
          dedalus.dev/part: "coordinator"
          dedalus.dev/protocol: "quorum-write"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/protocol: "quorum-write"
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
      dedalus.dev/protocol: "quorum-write"
      dedalus.dev/role: "router"
  policyTypes:
  - "Ingress"
  - "Egress"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  labels:
    app.kubernetes.io/instance: "quorum-write"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "quorum-write"
  name: "quorum-write-router"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "quorum-write"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      dedalus.dev/protocol: "quorum-write"
      dedalus.dev/role: "router"
  unhealthyPodEvictionPolicy: "AlwaysAllow"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  labels:
    app.kubernetes.io/instance: "quorum-write"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "quorum-write"
  name: "quorum-write-coordinator-nodes"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "quorum-write"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  minAvailable: 3
  selector:
    matchLabels:
      dedalus.dev/component: "coordinator"
      dedalus.dev/protocol: "quorum-write"
      dedalus.dev/role: "node"
  unhealthyPodEvictionPolicy: "AlwaysAllow"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  labels:
    app.kubernetes.io/instance: "quorum-write"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "quorum-write"
  name: "quorum-write-replica-nodes"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "quorum-write"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  minAvailable: 2
  selector:
    matchLabels:
      dedalus.dev/component: "replica"
      dedalus.dev/protocol: "quorum-write"
      dedalus.dev/role: "node"
  unhealthyPodEvictionPolicy: "AlwaysAllow"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/instance: "quorum-write"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "quorum-write"
    dedalus.dev/plan: "quorum-write-67128ecc1e"
  name: "quorum-write-coordinator-0"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "quorum-write"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: "Retain"
    whenScaled: "Retain"
  podManagementPolicy: "Parallel"
  replicas: 2
  revisionHistoryLimit: 2
  selector:
    matchLabels:
      dedalus.dev/component: "coordinator"
      dedalus.dev/instance: "0"
      dedalus.dev/part: "coordinator"
      dedalus.dev/protocol: "quorum-write"
      dedalus.dev/role: "node"
  serviceName: "quorum-write-peers"
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: "quorum-write"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "coordinator"
        dedalus.dev/instance: "0"
        dedalus.dev/part: "coordinator"
        dedalus.dev/protocol: "quorum-write"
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
                  dedalus.dev/component: "coordinator"
                  dedalus.dev/protocol: "quorum-write"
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
                  dedalus.dev/component: "coordinator"
                  dedalus.dev/protocol: "quorum-write"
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
                dedalus.dev/component: "coordinator"
                dedalus.dev/protocol: "quorum-write"
                dedalus.dev/role: "node"
            topologyKey: "kubernetes.io/hostname"
      automountServiceAccountToken: false
      containers:
      - args:
        - "dev.dedalus.node.NodeMain"
        - "--node"
        - "coordinator-0-"
        - "--data"
        - "/var/lib/dedalus"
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
        - mountPath: "/var/lib/dedalus"
          name: "data-1850ddb30e"
      enableServiceLinks: false
      securityContext:
        fsGroup: 65532
        fsGroupChangePolicy: "OnRootMismatch"
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "quorum-write-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "quorum-write-67128ecc1e"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
  volumeClaimTemplates:
  - apiVersion: "v1"
    kind: "PersistentVolumeClaim"
    metadata:
      labels:
        dedalus.dev/protocol: "quorum-write"
      name: "data-1850ddb30e"
    spec:
      accessModes:
      - "ReadWriteOnce"
      resources:
        requests:
          storage: "1Gi"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/instance: "quorum-write"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "quorum-write"
    dedalus.dev/plan: "quorum-write-67128ecc1e"
  name: "quorum-write-coordinator-1"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "quorum-write"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: "Retain"
    whenScaled: "Retain"
  podManagementPolicy: "Parallel"
  replicas: 2
  revisionHistoryLimit: 2
  selector:
    matchLabels:
      dedalus.dev/component: "coordinator"
      dedalus.dev/instance: "1"
      dedalus.dev/part: "coordinator"
      dedalus.dev/protocol: "quorum-write"
      dedalus.dev/role: "node"
  serviceName: "quorum-write-peers"
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: "quorum-write"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "coordinator"
        dedalus.dev/instance: "1"
        dedalus.dev/part: "coordinator"
        dedalus.dev/protocol: "quorum-write"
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
                  dedalus.dev/component: "coordinator"
                  dedalus.dev/protocol: "quorum-write"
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
                  dedalus.dev/component: "coordinator"
                  dedalus.dev/protocol: "quorum-write"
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
                dedalus.dev/component: "coordinator"
                dedalus.dev/protocol: "quorum-write"
                dedalus.dev/role: "node"
            topologyKey: "kubernetes.io/hostname"
      automountServiceAccountToken: false
      containers:
      - args:
        - "dev.dedalus.node.NodeMain"
        - "--node"
        - "coordinator-1-"
        - "--data"
        - "/var/lib/dedalus"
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
        - mountPath: "/var/lib/dedalus"
          name: "data-1850ddb30e"
      enableServiceLinks: false
      securityContext:
        fsGroup: 65532
        fsGroupChangePolicy: "OnRootMismatch"
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "quorum-write-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "quorum-write-67128ecc1e"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
  volumeClaimTemplates:
  - apiVersion: "v1"
    kind: "PersistentVolumeClaim"
    metadata:
      labels:
        dedalus.dev/protocol: "quorum-write"
      name: "data-1850ddb30e"
    spec:
      accessModes:
      - "ReadWriteOnce"
      resources:
        requests:
          storage: "1Gi"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/instance: "quorum-write"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "quorum-write"
    dedalus.dev/plan: "quorum-write-67128ecc1e"
  name: "quorum-write-replica-0"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "quorum-write"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: "Retain"
    whenScaled: "Retain"
  podManagementPolicy: "Parallel"
  replicas: 1
  revisionHistoryLimit: 2
  selector:
    matchLabels:
      dedalus.dev/component: "replica"
      dedalus.dev/instance: "0"
      dedalus.dev/part: "replica"
      dedalus.dev/protocol: "quorum-write"
      dedalus.dev/role: "node"
  serviceName: "quorum-write-peers"
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: "quorum-write"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "replica"
        dedalus.dev/instance: "0"
        dedalus.dev/part: "replica"
        dedalus.dev/protocol: "quorum-write"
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
                  dedalus.dev/component: "replica"
                  dedalus.dev/protocol: "quorum-write"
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
                  dedalus.dev/component: "replica"
                  dedalus.dev/protocol: "quorum-write"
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
                dedalus.dev/component: "replica"
                dedalus.dev/protocol: "quorum-write"
                dedalus.dev/role: "node"
            topologyKey: "kubernetes.io/hostname"
      automountServiceAccountToken: false
      containers:
      - args:
        - "dev.dedalus.node.NodeMain"
        - "--node"
        - "replica-0-"
        - "--data"
        - "/var/lib/dedalus"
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
        - mountPath: "/var/lib/dedalus"
          name: "data-1850ddb30e"
      enableServiceLinks: false
      securityContext:
        fsGroup: 65532
        fsGroupChangePolicy: "OnRootMismatch"
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "quorum-write-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "quorum-write-67128ecc1e"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
  volumeClaimTemplates:
  - apiVersion: "v1"
    kind: "PersistentVolumeClaim"
    metadata:
      labels:
        dedalus.dev/protocol: "quorum-write"
      name: "data-1850ddb30e"
    spec:
      accessModes:
      - "ReadWriteOnce"
      resources:
        requests:
          storage: "1Gi"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/instance: "quorum-write"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "quorum-write"
    dedalus.dev/plan: "quorum-write-67128ecc1e"
  name: "quorum-write-replica-1"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "quorum-write"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: "Retain"
    whenScaled: "Retain"
  podManagementPolicy: "Parallel"
  replicas: 1
  revisionHistoryLimit: 2
  selector:
    matchLabels:
      dedalus.dev/component: "replica"
      dedalus.dev/instance: "1"
      dedalus.dev/part: "replica"
      dedalus.dev/protocol: "quorum-write"
      dedalus.dev/role: "node"
  serviceName: "quorum-write-peers"
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: "quorum-write"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "replica"
        dedalus.dev/instance: "1"
        dedalus.dev/part: "replica"
        dedalus.dev/protocol: "quorum-write"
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
                  dedalus.dev/component: "replica"
                  dedalus.dev/protocol: "quorum-write"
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
                  dedalus.dev/component: "replica"
                  dedalus.dev/protocol: "quorum-write"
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
                dedalus.dev/component: "replica"
                dedalus.dev/protocol: "quorum-write"
                dedalus.dev/role: "node"
            topologyKey: "kubernetes.io/hostname"
      automountServiceAccountToken: false
      containers:
      - args:
        - "dev.dedalus.node.NodeMain"
        - "--node"
        - "replica-1-"
        - "--data"
        - "/var/lib/dedalus"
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
        - mountPath: "/var/lib/dedalus"
          name: "data-1850ddb30e"
      enableServiceLinks: false
      securityContext:
        fsGroup: 65532
        fsGroupChangePolicy: "OnRootMismatch"
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "quorum-write-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "quorum-write-67128ecc1e"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
  volumeClaimTemplates:
  - apiVersion: "v1"
    kind: "PersistentVolumeClaim"
    metadata:
      labels:
        dedalus.dev/protocol: "quorum-write"
      name: "data-1850ddb30e"
    spec:
      accessModes:
      - "ReadWriteOnce"
      resources:
        requests:
          storage: "1Gi"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/instance: "quorum-write"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "quorum-write"
    dedalus.dev/plan: "quorum-write-67128ecc1e"
  name: "quorum-write-replica-2"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "quorum-write"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: "Retain"
    whenScaled: "Retain"
  podManagementPolicy: "Parallel"
  replicas: 1
  revisionHistoryLimit: 2
  selector:
    matchLabels:
      dedalus.dev/component: "replica"
      dedalus.dev/instance: "2"
      dedalus.dev/part: "replica"
      dedalus.dev/protocol: "quorum-write"
      dedalus.dev/role: "node"
  serviceName: "quorum-write-peers"
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: "quorum-write"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "replica"
        dedalus.dev/instance: "2"
        dedalus.dev/part: "replica"
        dedalus.dev/protocol: "quorum-write"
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
                  dedalus.dev/component: "replica"
                  dedalus.dev/protocol: "quorum-write"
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
                  dedalus.dev/component: "replica"
                  dedalus.dev/protocol: "quorum-write"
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
                dedalus.dev/component: "replica"
                dedalus.dev/protocol: "quorum-write"
                dedalus.dev/role: "node"
            topologyKey: "kubernetes.io/hostname"
      automountServiceAccountToken: false
      containers:
      - args:
        - "dev.dedalus.node.NodeMain"
        - "--node"
        - "replica-2-"
        - "--data"
        - "/var/lib/dedalus"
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
        - mountPath: "/var/lib/dedalus"
          name: "data-1850ddb30e"
      enableServiceLinks: false
      securityContext:
        fsGroup: 65532
        fsGroupChangePolicy: "OnRootMismatch"
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "quorum-write-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "quorum-write-67128ecc1e"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
  volumeClaimTemplates:
  - apiVersion: "v1"
    kind: "PersistentVolumeClaim"
    metadata:
      labels:
        dedalus.dev/protocol: "quorum-write"
      name: "data-1850ddb30e"
    spec:
      accessModes:
      - "ReadWriteOnce"
      resources:
        requests:
          storage: "1Gi"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/instance: "quorum-write"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "quorum-write"
    dedalus.dev/plan: "quorum-write-67128ecc1e"
  name: "quorum-write-router"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "quorum-write"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  podManagementPolicy: "Parallel"
  replicas: 1
  revisionHistoryLimit: 2
  selector:
    matchLabels:
      dedalus.dev/protocol: "quorum-write"
      dedalus.dev/role: "router"
  serviceName: "quorum-write-peers"
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: "quorum-write"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/protocol: "quorum-write"
        dedalus.dev/role: "router"
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  dedalus.dev/protocol: "quorum-write"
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
      serviceAccountName: "quorum-write-node"
      terminationGracePeriodSeconds: 20
      volumes:
      - configMap:
          name: "quorum-write-67128ecc1e"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
