---
apiVersion: "dedalus.dev/v1alpha1"
kind: "DedalusPlan"
metadata:
  annotations:
    dedalus.dev/inputs: "inputs"
  labels:
    app.kubernetes.io/instance: "benchmark-pbft"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-pbft"
  name: "benchmark-pbft-54686fa0af"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-pbft"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  protocol: "benchmark-pbft"
  plan:
    hash: "54686fa0afe4a807f14833822ec0e4ff"
    nodesHash: "b61abb820dd46f1e16d30543d55bee5c"
    program: "421af0eb8486ca7d5d69e7d037b99d9a"
    kept: []
    nodeImage: "example/node:1"
    components:
    - name: "primary"
      component: "primary"
      instances: 1
      partitions: 1
      survives: 0
      key: {}
      keeps:
      - "next"
      loadMicrosPerRequest: 5.049
    - name: "replica"
      component: "replica"
      instances: 4
      partitions: 2
      survives: 1
      key:
        accept:
        - "#1"
        accepted:
        - "#1"
        agreeing:
        - "#1"
        commit:
        - "slot"
        commits:
        - "slot"
        committing:
        - "#1"
        digest:
        - "#1"
        ended:
        - "#1"
        known:
        - "#1"
        prepare:
        - "slot"
        prepared:
        - "#1"
        prepares:
        - "slot"
        preprepare:
        - "slot"
        proposed:
        - "#1"
      keeps:
      - "accepted"
      - "commits"
      - "prepares"
      loadMicrosPerRequest: 16.732
    routers: 1
    routerLoadMicrosPerRequest: 3.819
    channels:
    - from: "primary"
      to: "replica"
    - from: "replica"
      to: "replica"
    - from: "replica"
      to: "router"
    - from: "router"
      to: "primary"
    - from: "router"
      to: "router"
    steps:
    - "co-hash-partitioning of replica, 2 partitions"
    wouldHelp: []
    predicted:
      throughputPerSecond: 59766.0
      busiest: "replica"
      addedHops: 0
      pods: 10
    fragileAnswers:
    - request: "order"
      reply: "done"
      components:
      - "primary"
      - "replica"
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
    app.kubernetes.io/instance: "benchmark-pbft"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-pbft"
  name: "benchmark-pbft-54686fa0af"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-pbft"
    uid: "00000000-0000-0000-0000-000000000001"
binaryData:
  plan.json.gz: "packed"
data:
  addresses.json: |
    {
      "primary-0-0" : "benchmark-pbft-primary-0-0.benchmark-pbft-peers:7400",
      "replica-0-0" : "benchmark-pbft-replica-0-0.benchmark-pbft-peers:7400",
      "replica-0-1" : "benchmark-pbft-replica-0-1.benchmark-pbft-peers:7400",
      "replica-1-0" : "benchmark-pbft-replica-1-0.benchmark-pbft-peers:7400",
      "replica-1-1" : "benchmark-pbft-replica-1-1.benchmark-pbft-peers:7400",
      "replica-2-0" : "benchmark-pbft-replica-2-0.benchmark-pbft-peers:7400",
      "replica-2-1" : "benchmark-pbft-replica-2-1.benchmark-pbft-peers:7400",
      "replica-3-0" : "benchmark-pbft-replica-3-0.benchmark-pbft-peers:7400",
      "replica-3-1" : "benchmark-pbft-replica-3-1.benchmark-pbft-peers:7400",
      "router-0" : "benchmark-pbft-router-0.benchmark-pbft-peers:7400",
      "router-1" : "benchmark-pbft-router-1.benchmark-pbft-peers:7400",
      "router-2" : "benchmark-pbft-router-2.benchmark-pbft-peers:7400",
      "router-3" : "benchmark-pbft-router-3.benchmark-pbft-peers:7400",
      "router-4" : "benchmark-pbft-router-4.benchmark-pbft-peers:7400",
      "router-5" : "benchmark-pbft-router-5.benchmark-pbft-peers:7400",
      "router-6" : "benchmark-pbft-router-6.benchmark-pbft-peers:7400",
      "router-7" : "benchmark-pbft-router-7.benchmark-pbft-peers:7400",
      "router-8" : "benchmark-pbft-router-8.benchmark-pbft-peers:7400",
      "router-9" : "benchmark-pbft-router-9.benchmark-pbft-peers:7400",
      "router-10" : "benchmark-pbft-router-10.benchmark-pbft-peers:7400",
      "router-11" : "benchmark-pbft-router-11.benchmark-pbft-peers:7400",
      "router-12" : "benchmark-pbft-router-12.benchmark-pbft-peers:7400",
      "router-13" : "benchmark-pbft-router-13.benchmark-pbft-peers:7400",
      "router-14" : "benchmark-pbft-router-14.benchmark-pbft-peers:7400",
      "router-15" : "benchmark-pbft-router-15.benchmark-pbft-peers:7400",
      "router-16" : "benchmark-pbft-router-16.benchmark-pbft-peers:7400",
      "router-17" : "benchmark-pbft-router-17.benchmark-pbft-peers:7400",
      "router-18" : "benchmark-pbft-router-18.benchmark-pbft-peers:7400",
      "router-19" : "benchmark-pbft-router-19.benchmark-pbft-peers:7400",
      "router-20" : "benchmark-pbft-router-20.benchmark-pbft-peers:7400",
      "router-21" : "benchmark-pbft-router-21.benchmark-pbft-peers:7400",
      "router-22" : "benchmark-pbft-router-22.benchmark-pbft-peers:7400",
      "router-23" : "benchmark-pbft-router-23.benchmark-pbft-peers:7400",
      "router-24" : "benchmark-pbft-router-24.benchmark-pbft-peers:7400",
      "router-25" : "benchmark-pbft-router-25.benchmark-pbft-peers:7400",
      "router-26" : "benchmark-pbft-router-26.benchmark-pbft-peers:7400",
      "router-27" : "benchmark-pbft-router-27.benchmark-pbft-peers:7400",
      "router-28" : "benchmark-pbft-router-28.benchmark-pbft-peers:7400",
      "router-29" : "benchmark-pbft-router-29.benchmark-pbft-peers:7400",
      "router-30" : "benchmark-pbft-router-30.benchmark-pbft-peers:7400",
      "router-31" : "benchmark-pbft-router-31.benchmark-pbft-peers:7400",
      "router-32" : "benchmark-pbft-router-32.benchmark-pbft-peers:7400",
      "router-33" : "benchmark-pbft-router-33.benchmark-pbft-peers:7400",
      "router-34" : "benchmark-pbft-router-34.benchmark-pbft-peers:7400",
      "router-35" : "benchmark-pbft-router-35.benchmark-pbft-peers:7400",
      "router-36" : "benchmark-pbft-router-36.benchmark-pbft-peers:7400",
      "router-37" : "benchmark-pbft-router-37.benchmark-pbft-peers:7400",
      "router-38" : "benchmark-pbft-router-38.benchmark-pbft-peers:7400",
      "router-39" : "benchmark-pbft-router-39.benchmark-pbft-peers:7400",
      "router-40" : "benchmark-pbft-router-40.benchmark-pbft-peers:7400",
      "router-41" : "benchmark-pbft-router-41.benchmark-pbft-peers:7400",
      "router-42" : "benchmark-pbft-router-42.benchmark-pbft-peers:7400",
      "router-43" : "benchmark-pbft-router-43.benchmark-pbft-peers:7400",
      "router-44" : "benchmark-pbft-router-44.benchmark-pbft-peers:7400",
      "router-45" : "benchmark-pbft-router-45.benchmark-pbft-peers:7400",
      "router-46" : "benchmark-pbft-router-46.benchmark-pbft-peers:7400",
      "router-47" : "benchmark-pbft-router-47.benchmark-pbft-peers:7400",
      "router-48" : "benchmark-pbft-router-48.benchmark-pbft-peers:7400",
      "router-49" : "benchmark-pbft-router-49.benchmark-pbft-peers:7400",
      "router-50" : "benchmark-pbft-router-50.benchmark-pbft-peers:7400",
      "router-51" : "benchmark-pbft-router-51.benchmark-pbft-peers:7400",
      "router-52" : "benchmark-pbft-router-52.benchmark-pbft-peers:7400",
      "router-53" : "benchmark-pbft-router-53.benchmark-pbft-peers:7400",
      "router-54" : "benchmark-pbft-router-54.benchmark-pbft-peers:7400",
      "router-55" : "benchmark-pbft-router-55.benchmark-pbft-peers:7400",
      "router-56" : "benchmark-pbft-router-56.benchmark-pbft-peers:7400",
      "router-57" : "benchmark-pbft-router-57.benchmark-pbft-peers:7400",
      "router-58" : "benchmark-pbft-router-58.benchmark-pbft-peers:7400",
      "router-59" : "benchmark-pbft-router-59.benchmark-pbft-peers:7400",
      "router-60" : "benchmark-pbft-router-60.benchmark-pbft-peers:7400",
      "router-61" : "benchmark-pbft-router-61.benchmark-pbft-peers:7400",
      "router-62" : "benchmark-pbft-router-62.benchmark-pbft-peers:7400",
      "router-63" : "benchmark-pbft-router-63.benchmark-pbft-peers:7400",
      "router-64" : "benchmark-pbft-router-64.benchmark-pbft-peers:7400",
      "router-65" : "benchmark-pbft-router-65.benchmark-pbft-peers:7400",
      "router-66" : "benchmark-pbft-router-66.benchmark-pbft-peers:7400",
      "router-67" : "benchmark-pbft-router-67.benchmark-pbft-peers:7400",
      "router-68" : "benchmark-pbft-router-68.benchmark-pbft-peers:7400",
      "router-69" : "benchmark-pbft-router-69.benchmark-pbft-peers:7400",
      "router-70" : "benchmark-pbft-router-70.benchmark-pbft-peers:7400",
      "router-71" : "benchmark-pbft-router-71.benchmark-pbft-peers:7400",
      "router-72" : "benchmark-pbft-router-72.benchmark-pbft-peers:7400",
      "router-73" : "benchmark-pbft-router-73.benchmark-pbft-peers:7400",
      "router-74" : "benchmark-pbft-router-74.benchmark-pbft-peers:7400",
      "router-75" : "benchmark-pbft-router-75.benchmark-pbft-peers:7400",
      "router-76" : "benchmark-pbft-router-76.benchmark-pbft-peers:7400",
      "router-77" : "benchmark-pbft-router-77.benchmark-pbft-peers:7400",
      "router-78" : "benchmark-pbft-router-78.benchmark-pbft-peers:7400",
      "router-79" : "benchmark-pbft-router-79.benchmark-pbft-peers:7400",
      "router-80" : "benchmark-pbft-router-80.benchmark-pbft-peers:7400",
      "router-81" : "benchmark-pbft-router-81.benchmark-pbft-peers:7400",
      "router-82" : "benchmark-pbft-router-82.benchmark-pbft-peers:7400",
      "router-83" : "benchmark-pbft-router-83.benchmark-pbft-peers:7400",
      "router-84" : "benchmark-pbft-router-84.benchmark-pbft-peers:7400",
      "router-85" : "benchmark-pbft-router-85.benchmark-pbft-peers:7400",
      "router-86" : "benchmark-pbft-router-86.benchmark-pbft-peers:7400",
      "router-87" : "benchmark-pbft-router-87.benchmark-pbft-peers:7400",
      "router-88" : "benchmark-pbft-router-88.benchmark-pbft-peers:7400",
      "router-89" : "benchmark-pbft-router-89.benchmark-pbft-peers:7400",
      "router-90" : "benchmark-pbft-router-90.benchmark-pbft-peers:7400",
      "router-91" : "benchmark-pbft-router-91.benchmark-pbft-peers:7400",
      "router-92" : "benchmark-pbft-router-92.benchmark-pbft-peers:7400",
      "router-93" : "benchmark-pbft-router-93.benchmark-pbft-peers:7400",
      "router-94" : "benchmark-pbft-router-94.benchmark-pbft-peers:7400",
      "router-95" : "benchmark-pbft-router-95.benchmark-pbft-peers:7400",
      "router-96" : "benchmark-pbft-router-96.benchmark-pbft-peers:7400",
      "router-97" : "benchmark-pbft-router-97.benchmark-pbft-peers:7400",
      "router-98" : "benchmark-pbft-router-98.benchmark-pbft-peers:7400",
      "router-99" : "benchmark-pbft-router-99.benchmark-pbft-peers:7400"
    }
immutable: true
---
apiVersion: "v1"
kind: "ServiceAccount"
metadata:
  labels:
    app.kubernetes.io/instance: "benchmark-pbft"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-pbft"
  name: "benchmark-pbft-node"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-pbft"
    uid: "00000000-0000-0000-0000-000000000001"
automountServiceAccountToken: false
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/instance: "benchmark-pbft"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-pbft"
  name: "benchmark-pbft-peers"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-pbft"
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
    dedalus.dev/protocol: "benchmark-pbft"
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/instance: "benchmark-pbft"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-pbft"
  name: "benchmark-pbft"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-pbft"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  ports:
  - name: "clients"
    port: 8080
    protocol: "TCP"
    targetPort: "clients"
  selector:
    dedalus.dev/protocol: "benchmark-pbft"
    dedalus.dev/role: "router"
  type: "ClusterIP"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/instance: "benchmark-pbft"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-pbft"
  name: "benchmark-pbft-primary-part"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-pbft"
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
          dedalus.dev/component: "replica"
          dedalus.dev/part: "replica"
          dedalus.dev/protocol: "benchmark-pbft"
          dedalus.dev/role: "node"
  ingress:
  - from:
    - podSelector:
        matchLabels:
          dedalus.dev/protocol: "benchmark-pbft"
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
      dedalus.dev/component: "primary"
      dedalus.dev/part: "primary"
      dedalus.dev/protocol: "benchmark-pbft"
      dedalus.dev/role: "node"
  policyTypes:
  - "Ingress"
  - "Egress"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/instance: "benchmark-pbft"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-pbft"
  name: "benchmark-pbft-replica-part"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-pbft"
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
          dedalus.dev/component: "replica"
          dedalus.dev/part: "replica"
          dedalus.dev/protocol: "benchmark-pbft"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/protocol: "benchmark-pbft"
          dedalus.dev/role: "router"
  ingress:
  - from:
    - podSelector:
        matchLabels:
          dedalus.dev/component: "primary"
          dedalus.dev/part: "primary"
          dedalus.dev/protocol: "benchmark-pbft"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "replica"
          dedalus.dev/part: "replica"
          dedalus.dev/protocol: "benchmark-pbft"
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
      dedalus.dev/protocol: "benchmark-pbft"
      dedalus.dev/role: "node"
  policyTypes:
  - "Ingress"
  - "Egress"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/instance: "benchmark-pbft"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-pbft"
  name: "benchmark-pbft-router"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-pbft"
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
          dedalus.dev/component: "primary"
          dedalus.dev/part: "primary"
          dedalus.dev/protocol: "benchmark-pbft"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/protocol: "benchmark-pbft"
          dedalus.dev/role: "router"
  ingress:
  - ports:
    - port: 8080
      protocol: "TCP"
  - from:
    - podSelector:
        matchLabels:
          dedalus.dev/component: "replica"
          dedalus.dev/part: "replica"
          dedalus.dev/protocol: "benchmark-pbft"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/protocol: "benchmark-pbft"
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
      dedalus.dev/protocol: "benchmark-pbft"
      dedalus.dev/role: "router"
  policyTypes:
  - "Ingress"
  - "Egress"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  labels:
    app.kubernetes.io/instance: "benchmark-pbft"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-pbft"
  name: "benchmark-pbft-router"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-pbft"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      dedalus.dev/protocol: "benchmark-pbft"
      dedalus.dev/role: "router"
  unhealthyPodEvictionPolicy: "AlwaysAllow"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  labels:
    app.kubernetes.io/instance: "benchmark-pbft"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-pbft"
  name: "benchmark-pbft-primary-nodes"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-pbft"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  minAvailable: 0
  selector:
    matchLabels:
      dedalus.dev/component: "primary"
      dedalus.dev/protocol: "benchmark-pbft"
      dedalus.dev/role: "node"
  unhealthyPodEvictionPolicy: "AlwaysAllow"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  labels:
    app.kubernetes.io/instance: "benchmark-pbft"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-pbft"
  name: "benchmark-pbft-replica-nodes"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-pbft"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  minAvailable: 7
  selector:
    matchLabels:
      dedalus.dev/component: "replica"
      dedalus.dev/protocol: "benchmark-pbft"
      dedalus.dev/role: "node"
  unhealthyPodEvictionPolicy: "AlwaysAllow"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/instance: "benchmark-pbft"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-pbft"
    dedalus.dev/plan: "benchmark-pbft-54686fa0af"
  name: "benchmark-pbft-primary-0"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-pbft"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  podManagementPolicy: "Parallel"
  replicas: 1
  revisionHistoryLimit: 2
  selector:
    matchLabels:
      dedalus.dev/component: "primary"
      dedalus.dev/instance: "0"
      dedalus.dev/part: "primary"
      dedalus.dev/protocol: "benchmark-pbft"
      dedalus.dev/role: "node"
  serviceName: "benchmark-pbft-peers"
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: "benchmark-pbft"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "primary"
        dedalus.dev/instance: "0"
        dedalus.dev/part: "primary"
        dedalus.dev/protocol: "benchmark-pbft"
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
                  dedalus.dev/component: "primary"
                  dedalus.dev/protocol: "benchmark-pbft"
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
                  dedalus.dev/component: "primary"
                  dedalus.dev/protocol: "benchmark-pbft"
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
                dedalus.dev/component: "primary"
                dedalus.dev/protocol: "benchmark-pbft"
                dedalus.dev/role: "node"
            topologyKey: "kubernetes.io/hostname"
      automountServiceAccountToken: false
      containers:
      - args:
        - "dev.dedalus.node.NodeMain"
        - "--node"
        - "primary-0-"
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
      serviceAccountName: "benchmark-pbft-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "benchmark-pbft-54686fa0af"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/instance: "benchmark-pbft"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-pbft"
    dedalus.dev/plan: "benchmark-pbft-54686fa0af"
  name: "benchmark-pbft-replica-0"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-pbft"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  podManagementPolicy: "Parallel"
  replicas: 2
  revisionHistoryLimit: 2
  selector:
    matchLabels:
      dedalus.dev/component: "replica"
      dedalus.dev/instance: "0"
      dedalus.dev/part: "replica"
      dedalus.dev/protocol: "benchmark-pbft"
      dedalus.dev/role: "node"
  serviceName: "benchmark-pbft-peers"
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: "benchmark-pbft"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "replica"
        dedalus.dev/instance: "0"
        dedalus.dev/part: "replica"
        dedalus.dev/protocol: "benchmark-pbft"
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
                  dedalus.dev/protocol: "benchmark-pbft"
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
                  dedalus.dev/protocol: "benchmark-pbft"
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
                dedalus.dev/protocol: "benchmark-pbft"
                dedalus.dev/role: "node"
            topologyKey: "kubernetes.io/hostname"
      automountServiceAccountToken: false
      containers:
      - args:
        - "dev.dedalus.node.NodeMain"
        - "--node"
        - "replica-0-"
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
      serviceAccountName: "benchmark-pbft-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "benchmark-pbft-54686fa0af"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/instance: "benchmark-pbft"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-pbft"
    dedalus.dev/plan: "benchmark-pbft-54686fa0af"
  name: "benchmark-pbft-replica-1"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-pbft"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  podManagementPolicy: "Parallel"
  replicas: 2
  revisionHistoryLimit: 2
  selector:
    matchLabels:
      dedalus.dev/component: "replica"
      dedalus.dev/instance: "1"
      dedalus.dev/part: "replica"
      dedalus.dev/protocol: "benchmark-pbft"
      dedalus.dev/role: "node"
  serviceName: "benchmark-pbft-peers"
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: "benchmark-pbft"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "replica"
        dedalus.dev/instance: "1"
        dedalus.dev/part: "replica"
        dedalus.dev/protocol: "benchmark-pbft"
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
                  dedalus.dev/protocol: "benchmark-pbft"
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
                  dedalus.dev/protocol: "benchmark-pbft"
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
                dedalus.dev/protocol: "benchmark-pbft"
                dedalus.dev/role: "node"
            topologyKey: "kubernetes.io/hostname"
      automountServiceAccountToken: false
      containers:
      - args:
        - "dev.dedalus.node.NodeMain"
        - "--node"
        - "replica-1-"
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
      serviceAccountName: "benchmark-pbft-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "benchmark-pbft-54686fa0af"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/instance: "benchmark-pbft"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-pbft"
    dedalus.dev/plan: "benchmark-pbft-54686fa0af"
  name: "benchmark-pbft-replica-2"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-pbft"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  podManagementPolicy: "Parallel"
  replicas: 2
  revisionHistoryLimit: 2
  selector:
    matchLabels:
      dedalus.dev/component: "replica"
      dedalus.dev/instance: "2"
      dedalus.dev/part: "replica"
      dedalus.dev/protocol: "benchmark-pbft"
      dedalus.dev/role: "node"
  serviceName: "benchmark-pbft-peers"
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: "benchmark-pbft"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "replica"
        dedalus.dev/instance: "2"
        dedalus.dev/part: "replica"
        dedalus.dev/protocol: "benchmark-pbft"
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
                  dedalus.dev/protocol: "benchmark-pbft"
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
                  dedalus.dev/protocol: "benchmark-pbft"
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
                dedalus.dev/protocol: "benchmark-pbft"
                dedalus.dev/role: "node"
            topologyKey: "kubernetes.io/hostname"
      automountServiceAccountToken: false
      containers:
      - args:
        - "dev.dedalus.node.NodeMain"
        - "--node"
        - "replica-2-"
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
      serviceAccountName: "benchmark-pbft-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "benchmark-pbft-54686fa0af"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/instance: "benchmark-pbft"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-pbft"
    dedalus.dev/plan: "benchmark-pbft-54686fa0af"
  name: "benchmark-pbft-replica-3"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-pbft"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  podManagementPolicy: "Parallel"
  replicas: 2
  revisionHistoryLimit: 2
  selector:
    matchLabels:
      dedalus.dev/component: "replica"
      dedalus.dev/instance: "3"
      dedalus.dev/part: "replica"
      dedalus.dev/protocol: "benchmark-pbft"
      dedalus.dev/role: "node"
  serviceName: "benchmark-pbft-peers"
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: "benchmark-pbft"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "replica"
        dedalus.dev/instance: "3"
        dedalus.dev/part: "replica"
        dedalus.dev/protocol: "benchmark-pbft"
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
                  - "3"
                matchLabels:
                  dedalus.dev/component: "replica"
                  dedalus.dev/protocol: "benchmark-pbft"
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
                  - "3"
                matchLabels:
                  dedalus.dev/component: "replica"
                  dedalus.dev/protocol: "benchmark-pbft"
                  dedalus.dev/role: "node"
              topologyKey: "topology.kubernetes.io/zone"
            weight: 100
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchExpressions:
              - key: "dedalus.dev/instance"
                operator: "NotIn"
                values:
                - "3"
              matchLabels:
                dedalus.dev/component: "replica"
                dedalus.dev/protocol: "benchmark-pbft"
                dedalus.dev/role: "node"
            topologyKey: "kubernetes.io/hostname"
      automountServiceAccountToken: false
      containers:
      - args:
        - "dev.dedalus.node.NodeMain"
        - "--node"
        - "replica-3-"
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
      serviceAccountName: "benchmark-pbft-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "benchmark-pbft-54686fa0af"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/instance: "benchmark-pbft"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-pbft"
    dedalus.dev/plan: "benchmark-pbft-54686fa0af"
  name: "benchmark-pbft-router"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-pbft"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  podManagementPolicy: "Parallel"
  replicas: 1
  revisionHistoryLimit: 2
  selector:
    matchLabels:
      dedalus.dev/protocol: "benchmark-pbft"
      dedalus.dev/role: "router"
  serviceName: "benchmark-pbft-peers"
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: "benchmark-pbft"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/protocol: "benchmark-pbft"
        dedalus.dev/role: "router"
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  dedalus.dev/protocol: "benchmark-pbft"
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
      serviceAccountName: "benchmark-pbft-node"
      terminationGracePeriodSeconds: 20
      volumes:
      - configMap:
          name: "benchmark-pbft-54686fa0af"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
