---
apiVersion: "dedalus.dev/v1alpha1"
kind: "DedalusPlan"
metadata:
  annotations:
    dedalus.dev/inputs: "inputs"
  labels:
    app.kubernetes.io/instance: "benchmark-twopc"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-twopc"
  name: "benchmark-twopc-689b591f35"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-twopc"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  protocol: "benchmark-twopc"
  plan:
    hash: "689b591f35ee2afeac89366ccbfda2d6"
    nodesHash: "89a4ae7d48aaa65d7455724171543d9d"
    program: "79cc4c539e819c957b6ce8fbea4c38b7"
    kept: []
    nodeImage: "example/node:1"
    components:
    - name: "coordinator"
      component: "coordinator"
      instances: 1
      partitions: 6
      survives: 0
      key:
        ack:
        - "client"
        - "id"
        acked:
        - "#1"
        - "#2"
        acks:
        - "#2"
        - "#3"
        begin:
        - "client"
        - "id"
        - "payload"
        decided:
        - "#1"
        - "#2"
        ended:
        - "#1"
        - "#2"
        tally:
        - "#1"
        - "#2"
        vote:
        - "client"
        - "id"
        votes:
        - "#2"
        - "#3"
      keeps:
      - "acks"
      - "votes"
      loadMicrosPerRequest: 1.82
    - name: "participant"
      component: "participant"
      instances: 3
      partitions: 1
      survives: 0
      key: {}
      keeps: []
      loadMicrosPerRequest: 1.934
    routers: 2
    routerLoadMicrosPerRequest: 1.444
    channels:
    - from: "coordinator"
      to: "coordinator"
    - from: "coordinator"
      to: "participant"
    - from: "coordinator"
      to: "router"
    - from: "participant"
      to: "coordinator"
    - from: "router"
      to: "coordinator"
    - from: "router"
      to: "router"
    steps:
    - "co-hash-partitioning of coordinator, 6 partitions"
    wouldHelp: []
    predicted:
      throughputPerSecond: 517037.0
      busiest: "participant"
      addedHops: 0
      pods: 11
    fragileAnswers:
    - request: "begin"
      reply: "committed"
      components:
      - "coordinator"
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
    app.kubernetes.io/instance: "benchmark-twopc"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-twopc"
  name: "benchmark-twopc-689b591f35"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-twopc"
    uid: "00000000-0000-0000-0000-000000000001"
binaryData:
  plan.json.gz: "packed"
data:
  addresses.json: |
    {
      "coordinator-0-0" : "benchmark-twopc-coordinator-0-0.benchmark-twopc-peers:7400",
      "coordinator-0-1" : "benchmark-twopc-coordinator-0-1.benchmark-twopc-peers:7400",
      "coordinator-0-2" : "benchmark-twopc-coordinator-0-2.benchmark-twopc-peers:7400",
      "coordinator-0-3" : "benchmark-twopc-coordinator-0-3.benchmark-twopc-peers:7400",
      "coordinator-0-4" : "benchmark-twopc-coordinator-0-4.benchmark-twopc-peers:7400",
      "coordinator-0-5" : "benchmark-twopc-coordinator-0-5.benchmark-twopc-peers:7400",
      "participant-0-0" : "benchmark-twopc-participant-0-0.benchmark-twopc-peers:7400",
      "participant-1-0" : "benchmark-twopc-participant-1-0.benchmark-twopc-peers:7400",
      "participant-2-0" : "benchmark-twopc-participant-2-0.benchmark-twopc-peers:7400",
      "router-0" : "benchmark-twopc-router-0.benchmark-twopc-peers:7400",
      "router-1" : "benchmark-twopc-router-1.benchmark-twopc-peers:7400",
      "router-2" : "benchmark-twopc-router-2.benchmark-twopc-peers:7400",
      "router-3" : "benchmark-twopc-router-3.benchmark-twopc-peers:7400",
      "router-4" : "benchmark-twopc-router-4.benchmark-twopc-peers:7400",
      "router-5" : "benchmark-twopc-router-5.benchmark-twopc-peers:7400",
      "router-6" : "benchmark-twopc-router-6.benchmark-twopc-peers:7400",
      "router-7" : "benchmark-twopc-router-7.benchmark-twopc-peers:7400",
      "router-8" : "benchmark-twopc-router-8.benchmark-twopc-peers:7400",
      "router-9" : "benchmark-twopc-router-9.benchmark-twopc-peers:7400",
      "router-10" : "benchmark-twopc-router-10.benchmark-twopc-peers:7400",
      "router-11" : "benchmark-twopc-router-11.benchmark-twopc-peers:7400",
      "router-12" : "benchmark-twopc-router-12.benchmark-twopc-peers:7400",
      "router-13" : "benchmark-twopc-router-13.benchmark-twopc-peers:7400",
      "router-14" : "benchmark-twopc-router-14.benchmark-twopc-peers:7400",
      "router-15" : "benchmark-twopc-router-15.benchmark-twopc-peers:7400",
      "router-16" : "benchmark-twopc-router-16.benchmark-twopc-peers:7400",
      "router-17" : "benchmark-twopc-router-17.benchmark-twopc-peers:7400",
      "router-18" : "benchmark-twopc-router-18.benchmark-twopc-peers:7400",
      "router-19" : "benchmark-twopc-router-19.benchmark-twopc-peers:7400",
      "router-20" : "benchmark-twopc-router-20.benchmark-twopc-peers:7400",
      "router-21" : "benchmark-twopc-router-21.benchmark-twopc-peers:7400",
      "router-22" : "benchmark-twopc-router-22.benchmark-twopc-peers:7400",
      "router-23" : "benchmark-twopc-router-23.benchmark-twopc-peers:7400",
      "router-24" : "benchmark-twopc-router-24.benchmark-twopc-peers:7400",
      "router-25" : "benchmark-twopc-router-25.benchmark-twopc-peers:7400",
      "router-26" : "benchmark-twopc-router-26.benchmark-twopc-peers:7400",
      "router-27" : "benchmark-twopc-router-27.benchmark-twopc-peers:7400",
      "router-28" : "benchmark-twopc-router-28.benchmark-twopc-peers:7400",
      "router-29" : "benchmark-twopc-router-29.benchmark-twopc-peers:7400",
      "router-30" : "benchmark-twopc-router-30.benchmark-twopc-peers:7400",
      "router-31" : "benchmark-twopc-router-31.benchmark-twopc-peers:7400",
      "router-32" : "benchmark-twopc-router-32.benchmark-twopc-peers:7400",
      "router-33" : "benchmark-twopc-router-33.benchmark-twopc-peers:7400",
      "router-34" : "benchmark-twopc-router-34.benchmark-twopc-peers:7400",
      "router-35" : "benchmark-twopc-router-35.benchmark-twopc-peers:7400",
      "router-36" : "benchmark-twopc-router-36.benchmark-twopc-peers:7400",
      "router-37" : "benchmark-twopc-router-37.benchmark-twopc-peers:7400",
      "router-38" : "benchmark-twopc-router-38.benchmark-twopc-peers:7400",
      "router-39" : "benchmark-twopc-router-39.benchmark-twopc-peers:7400",
      "router-40" : "benchmark-twopc-router-40.benchmark-twopc-peers:7400",
      "router-41" : "benchmark-twopc-router-41.benchmark-twopc-peers:7400",
      "router-42" : "benchmark-twopc-router-42.benchmark-twopc-peers:7400",
      "router-43" : "benchmark-twopc-router-43.benchmark-twopc-peers:7400",
      "router-44" : "benchmark-twopc-router-44.benchmark-twopc-peers:7400",
      "router-45" : "benchmark-twopc-router-45.benchmark-twopc-peers:7400",
      "router-46" : "benchmark-twopc-router-46.benchmark-twopc-peers:7400",
      "router-47" : "benchmark-twopc-router-47.benchmark-twopc-peers:7400",
      "router-48" : "benchmark-twopc-router-48.benchmark-twopc-peers:7400",
      "router-49" : "benchmark-twopc-router-49.benchmark-twopc-peers:7400",
      "router-50" : "benchmark-twopc-router-50.benchmark-twopc-peers:7400",
      "router-51" : "benchmark-twopc-router-51.benchmark-twopc-peers:7400",
      "router-52" : "benchmark-twopc-router-52.benchmark-twopc-peers:7400",
      "router-53" : "benchmark-twopc-router-53.benchmark-twopc-peers:7400",
      "router-54" : "benchmark-twopc-router-54.benchmark-twopc-peers:7400",
      "router-55" : "benchmark-twopc-router-55.benchmark-twopc-peers:7400",
      "router-56" : "benchmark-twopc-router-56.benchmark-twopc-peers:7400",
      "router-57" : "benchmark-twopc-router-57.benchmark-twopc-peers:7400",
      "router-58" : "benchmark-twopc-router-58.benchmark-twopc-peers:7400",
      "router-59" : "benchmark-twopc-router-59.benchmark-twopc-peers:7400",
      "router-60" : "benchmark-twopc-router-60.benchmark-twopc-peers:7400",
      "router-61" : "benchmark-twopc-router-61.benchmark-twopc-peers:7400",
      "router-62" : "benchmark-twopc-router-62.benchmark-twopc-peers:7400",
      "router-63" : "benchmark-twopc-router-63.benchmark-twopc-peers:7400",
      "router-64" : "benchmark-twopc-router-64.benchmark-twopc-peers:7400",
      "router-65" : "benchmark-twopc-router-65.benchmark-twopc-peers:7400",
      "router-66" : "benchmark-twopc-router-66.benchmark-twopc-peers:7400",
      "router-67" : "benchmark-twopc-router-67.benchmark-twopc-peers:7400",
      "router-68" : "benchmark-twopc-router-68.benchmark-twopc-peers:7400",
      "router-69" : "benchmark-twopc-router-69.benchmark-twopc-peers:7400",
      "router-70" : "benchmark-twopc-router-70.benchmark-twopc-peers:7400",
      "router-71" : "benchmark-twopc-router-71.benchmark-twopc-peers:7400",
      "router-72" : "benchmark-twopc-router-72.benchmark-twopc-peers:7400",
      "router-73" : "benchmark-twopc-router-73.benchmark-twopc-peers:7400",
      "router-74" : "benchmark-twopc-router-74.benchmark-twopc-peers:7400",
      "router-75" : "benchmark-twopc-router-75.benchmark-twopc-peers:7400",
      "router-76" : "benchmark-twopc-router-76.benchmark-twopc-peers:7400",
      "router-77" : "benchmark-twopc-router-77.benchmark-twopc-peers:7400",
      "router-78" : "benchmark-twopc-router-78.benchmark-twopc-peers:7400",
      "router-79" : "benchmark-twopc-router-79.benchmark-twopc-peers:7400",
      "router-80" : "benchmark-twopc-router-80.benchmark-twopc-peers:7400",
      "router-81" : "benchmark-twopc-router-81.benchmark-twopc-peers:7400",
      "router-82" : "benchmark-twopc-router-82.benchmark-twopc-peers:7400",
      "router-83" : "benchmark-twopc-router-83.benchmark-twopc-peers:7400",
      "router-84" : "benchmark-twopc-router-84.benchmark-twopc-peers:7400",
      "router-85" : "benchmark-twopc-router-85.benchmark-twopc-peers:7400",
      "router-86" : "benchmark-twopc-router-86.benchmark-twopc-peers:7400",
      "router-87" : "benchmark-twopc-router-87.benchmark-twopc-peers:7400",
      "router-88" : "benchmark-twopc-router-88.benchmark-twopc-peers:7400",
      "router-89" : "benchmark-twopc-router-89.benchmark-twopc-peers:7400",
      "router-90" : "benchmark-twopc-router-90.benchmark-twopc-peers:7400",
      "router-91" : "benchmark-twopc-router-91.benchmark-twopc-peers:7400",
      "router-92" : "benchmark-twopc-router-92.benchmark-twopc-peers:7400",
      "router-93" : "benchmark-twopc-router-93.benchmark-twopc-peers:7400",
      "router-94" : "benchmark-twopc-router-94.benchmark-twopc-peers:7400",
      "router-95" : "benchmark-twopc-router-95.benchmark-twopc-peers:7400",
      "router-96" : "benchmark-twopc-router-96.benchmark-twopc-peers:7400",
      "router-97" : "benchmark-twopc-router-97.benchmark-twopc-peers:7400",
      "router-98" : "benchmark-twopc-router-98.benchmark-twopc-peers:7400",
      "router-99" : "benchmark-twopc-router-99.benchmark-twopc-peers:7400"
    }
immutable: true
---
apiVersion: "v1"
kind: "ServiceAccount"
metadata:
  labels:
    app.kubernetes.io/instance: "benchmark-twopc"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-twopc"
  name: "benchmark-twopc-node"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-twopc"
    uid: "00000000-0000-0000-0000-000000000001"
automountServiceAccountToken: false
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/instance: "benchmark-twopc"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-twopc"
  name: "benchmark-twopc-peers"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-twopc"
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
    dedalus.dev/protocol: "benchmark-twopc"
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/instance: "benchmark-twopc"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-twopc"
  name: "benchmark-twopc"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-twopc"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  ports:
  - name: "clients"
    port: 8080
    protocol: "TCP"
    targetPort: "clients"
  selector:
    dedalus.dev/protocol: "benchmark-twopc"
    dedalus.dev/role: "router"
  type: "ClusterIP"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/instance: "benchmark-twopc"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-twopc"
  name: "benchmark-twopc-coordinator-part"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-twopc"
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
          dedalus.dev/protocol: "benchmark-twopc"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "participant"
          dedalus.dev/part: "participant"
          dedalus.dev/protocol: "benchmark-twopc"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/protocol: "benchmark-twopc"
          dedalus.dev/role: "router"
  ingress:
  - from:
    - podSelector:
        matchLabels:
          dedalus.dev/component: "coordinator"
          dedalus.dev/part: "coordinator"
          dedalus.dev/protocol: "benchmark-twopc"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "participant"
          dedalus.dev/part: "participant"
          dedalus.dev/protocol: "benchmark-twopc"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/protocol: "benchmark-twopc"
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
      dedalus.dev/protocol: "benchmark-twopc"
      dedalus.dev/role: "node"
  policyTypes:
  - "Ingress"
  - "Egress"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/instance: "benchmark-twopc"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-twopc"
  name: "benchmark-twopc-participant-part"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-twopc"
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
          dedalus.dev/protocol: "benchmark-twopc"
          dedalus.dev/role: "node"
  ingress:
  - from:
    - podSelector:
        matchLabels:
          dedalus.dev/component: "coordinator"
          dedalus.dev/part: "coordinator"
          dedalus.dev/protocol: "benchmark-twopc"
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
      dedalus.dev/component: "participant"
      dedalus.dev/part: "participant"
      dedalus.dev/protocol: "benchmark-twopc"
      dedalus.dev/role: "node"
  policyTypes:
  - "Ingress"
  - "Egress"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/instance: "benchmark-twopc"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-twopc"
  name: "benchmark-twopc-router"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-twopc"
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
          dedalus.dev/protocol: "benchmark-twopc"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/protocol: "benchmark-twopc"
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
          dedalus.dev/protocol: "benchmark-twopc"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/protocol: "benchmark-twopc"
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
      dedalus.dev/protocol: "benchmark-twopc"
      dedalus.dev/role: "router"
  policyTypes:
  - "Ingress"
  - "Egress"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  labels:
    app.kubernetes.io/instance: "benchmark-twopc"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-twopc"
  name: "benchmark-twopc-router"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-twopc"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      dedalus.dev/protocol: "benchmark-twopc"
      dedalus.dev/role: "router"
  unhealthyPodEvictionPolicy: "AlwaysAllow"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  labels:
    app.kubernetes.io/instance: "benchmark-twopc"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-twopc"
  name: "benchmark-twopc-coordinator-nodes"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-twopc"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  minAvailable: 5
  selector:
    matchLabels:
      dedalus.dev/component: "coordinator"
      dedalus.dev/protocol: "benchmark-twopc"
      dedalus.dev/role: "node"
  unhealthyPodEvictionPolicy: "AlwaysAllow"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  labels:
    app.kubernetes.io/instance: "benchmark-twopc"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-twopc"
  name: "benchmark-twopc-participant-nodes"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-twopc"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  minAvailable: 2
  selector:
    matchLabels:
      dedalus.dev/component: "participant"
      dedalus.dev/protocol: "benchmark-twopc"
      dedalus.dev/role: "node"
  unhealthyPodEvictionPolicy: "AlwaysAllow"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/instance: "benchmark-twopc"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-twopc"
    dedalus.dev/plan: "benchmark-twopc-689b591f35"
  name: "benchmark-twopc-coordinator-0"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-twopc"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  podManagementPolicy: "Parallel"
  replicas: 6
  revisionHistoryLimit: 2
  selector:
    matchLabels:
      dedalus.dev/component: "coordinator"
      dedalus.dev/instance: "0"
      dedalus.dev/part: "coordinator"
      dedalus.dev/protocol: "benchmark-twopc"
      dedalus.dev/role: "node"
  serviceName: "benchmark-twopc-peers"
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: "benchmark-twopc"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "coordinator"
        dedalus.dev/instance: "0"
        dedalus.dev/part: "coordinator"
        dedalus.dev/protocol: "benchmark-twopc"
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
                  dedalus.dev/protocol: "benchmark-twopc"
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
                  dedalus.dev/protocol: "benchmark-twopc"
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
                dedalus.dev/protocol: "benchmark-twopc"
                dedalus.dev/role: "node"
            topologyKey: "kubernetes.io/hostname"
      automountServiceAccountToken: false
      containers:
      - args:
        - "dev.dedalus.node.NodeMain"
        - "--node"
        - "coordinator-0-"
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
      serviceAccountName: "benchmark-twopc-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "benchmark-twopc-689b591f35"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/instance: "benchmark-twopc"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-twopc"
    dedalus.dev/plan: "benchmark-twopc-689b591f35"
  name: "benchmark-twopc-participant-0"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-twopc"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  podManagementPolicy: "Parallel"
  replicas: 1
  revisionHistoryLimit: 2
  selector:
    matchLabels:
      dedalus.dev/component: "participant"
      dedalus.dev/instance: "0"
      dedalus.dev/part: "participant"
      dedalus.dev/protocol: "benchmark-twopc"
      dedalus.dev/role: "node"
  serviceName: "benchmark-twopc-peers"
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: "benchmark-twopc"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "participant"
        dedalus.dev/instance: "0"
        dedalus.dev/part: "participant"
        dedalus.dev/protocol: "benchmark-twopc"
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
                  dedalus.dev/component: "participant"
                  dedalus.dev/protocol: "benchmark-twopc"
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
                  dedalus.dev/component: "participant"
                  dedalus.dev/protocol: "benchmark-twopc"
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
                dedalus.dev/component: "participant"
                dedalus.dev/protocol: "benchmark-twopc"
                dedalus.dev/role: "node"
            topologyKey: "kubernetes.io/hostname"
      automountServiceAccountToken: false
      containers:
      - args:
        - "dev.dedalus.node.NodeMain"
        - "--node"
        - "participant-0-"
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
      serviceAccountName: "benchmark-twopc-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "benchmark-twopc-689b591f35"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/instance: "benchmark-twopc"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-twopc"
    dedalus.dev/plan: "benchmark-twopc-689b591f35"
  name: "benchmark-twopc-participant-1"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-twopc"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  podManagementPolicy: "Parallel"
  replicas: 1
  revisionHistoryLimit: 2
  selector:
    matchLabels:
      dedalus.dev/component: "participant"
      dedalus.dev/instance: "1"
      dedalus.dev/part: "participant"
      dedalus.dev/protocol: "benchmark-twopc"
      dedalus.dev/role: "node"
  serviceName: "benchmark-twopc-peers"
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: "benchmark-twopc"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "participant"
        dedalus.dev/instance: "1"
        dedalus.dev/part: "participant"
        dedalus.dev/protocol: "benchmark-twopc"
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
                  dedalus.dev/component: "participant"
                  dedalus.dev/protocol: "benchmark-twopc"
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
                  dedalus.dev/component: "participant"
                  dedalus.dev/protocol: "benchmark-twopc"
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
                dedalus.dev/component: "participant"
                dedalus.dev/protocol: "benchmark-twopc"
                dedalus.dev/role: "node"
            topologyKey: "kubernetes.io/hostname"
      automountServiceAccountToken: false
      containers:
      - args:
        - "dev.dedalus.node.NodeMain"
        - "--node"
        - "participant-1-"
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
      serviceAccountName: "benchmark-twopc-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "benchmark-twopc-689b591f35"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/instance: "benchmark-twopc"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-twopc"
    dedalus.dev/plan: "benchmark-twopc-689b591f35"
  name: "benchmark-twopc-participant-2"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-twopc"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  podManagementPolicy: "Parallel"
  replicas: 1
  revisionHistoryLimit: 2
  selector:
    matchLabels:
      dedalus.dev/component: "participant"
      dedalus.dev/instance: "2"
      dedalus.dev/part: "participant"
      dedalus.dev/protocol: "benchmark-twopc"
      dedalus.dev/role: "node"
  serviceName: "benchmark-twopc-peers"
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: "benchmark-twopc"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "participant"
        dedalus.dev/instance: "2"
        dedalus.dev/part: "participant"
        dedalus.dev/protocol: "benchmark-twopc"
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
                  dedalus.dev/component: "participant"
                  dedalus.dev/protocol: "benchmark-twopc"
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
                  dedalus.dev/component: "participant"
                  dedalus.dev/protocol: "benchmark-twopc"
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
                dedalus.dev/component: "participant"
                dedalus.dev/protocol: "benchmark-twopc"
                dedalus.dev/role: "node"
            topologyKey: "kubernetes.io/hostname"
      automountServiceAccountToken: false
      containers:
      - args:
        - "dev.dedalus.node.NodeMain"
        - "--node"
        - "participant-2-"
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
      serviceAccountName: "benchmark-twopc-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "benchmark-twopc-689b591f35"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/instance: "benchmark-twopc"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-twopc"
    dedalus.dev/plan: "benchmark-twopc-689b591f35"
  name: "benchmark-twopc-router"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-twopc"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  podManagementPolicy: "Parallel"
  replicas: 2
  revisionHistoryLimit: 2
  selector:
    matchLabels:
      dedalus.dev/protocol: "benchmark-twopc"
      dedalus.dev/role: "router"
  serviceName: "benchmark-twopc-peers"
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: "benchmark-twopc"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/protocol: "benchmark-twopc"
        dedalus.dev/role: "router"
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  dedalus.dev/protocol: "benchmark-twopc"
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
      serviceAccountName: "benchmark-twopc-node"
      terminationGracePeriodSeconds: 20
      volumes:
      - configMap:
          name: "benchmark-twopc-689b591f35"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
