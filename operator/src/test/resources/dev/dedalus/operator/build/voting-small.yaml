---
apiVersion: "dedalus.dev/v1alpha1"
kind: "DedalusPlan"
metadata:
  annotations:
    dedalus.dev/inputs: "inputs"
  labels:
    app.kubernetes.io/instance: "voting-small"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "voting-small"
  name: "voting-small-82afec4b13"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "voting-small"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  protocol: "voting-small"
  plan:
    hash: "82afec4b13590c57478c828c8ae0d0f1"
    nodesHash: "17f8d0ed94ba9326664f998fdb3815df"
    program: "ab8cbd5364d9c9a379f8f0f3e1c50f92"
    kept: []
    nodeImage: "example/node:1"
    components:
    - name: "leader"
      component: "leader"
      instances: 1
      partitions: 3
      survives: 0
      key:
        command:
        - "client"
        - "id"
        - "payload"
        decided:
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
      - "votes"
      loadMicrosPerRequest: 2.04
    - name: "participant"
      component: "participant"
      instances: 3
      partitions: 1
      survives: 0
      key: {}
      keeps: []
      loadMicrosPerRequest: 1.112
    routers: 2
    routerLoadMicrosPerRequest: 1.377
    channels:
    - from: "leader"
      to: "leader"
    - from: "leader"
      to: "participant"
    - from: "leader"
      to: "router"
    - from: "participant"
      to: "leader"
    - from: "router"
      to: "leader"
    - from: "router"
      to: "router"
    steps:
    - "co-hash-partitioning of leader, 3 partitions"
    wouldHelp: []
    predicted:
      throughputPerSecond: 490201.0
      busiest: "leader"
      addedHops: 0
      pods: 8
    fragileAnswers:
    - request: "command"
      reply: "committed"
      components:
      - "leader"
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
    app.kubernetes.io/instance: "voting-small"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "voting-small"
  name: "voting-small-82afec4b13"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "voting-small"
    uid: "00000000-0000-0000-0000-000000000001"
binaryData:
  plan.json.gz: "packed"
data:
  addresses.json: |
    {
      "leader-0-0" : "voting-small-leader-0-0.voting-small-peers:7400",
      "leader-0-1" : "voting-small-leader-0-1.voting-small-peers:7400",
      "leader-0-2" : "voting-small-leader-0-2.voting-small-peers:7400",
      "participant-0-0" : "voting-small-participant-0-0.voting-small-peers:7400",
      "participant-1-0" : "voting-small-participant-1-0.voting-small-peers:7400",
      "participant-2-0" : "voting-small-participant-2-0.voting-small-peers:7400",
      "router-0" : "voting-small-router-0.voting-small-peers:7400",
      "router-1" : "voting-small-router-1.voting-small-peers:7400",
      "router-2" : "voting-small-router-2.voting-small-peers:7400",
      "router-3" : "voting-small-router-3.voting-small-peers:7400",
      "router-4" : "voting-small-router-4.voting-small-peers:7400",
      "router-5" : "voting-small-router-5.voting-small-peers:7400",
      "router-6" : "voting-small-router-6.voting-small-peers:7400",
      "router-7" : "voting-small-router-7.voting-small-peers:7400",
      "router-8" : "voting-small-router-8.voting-small-peers:7400",
      "router-9" : "voting-small-router-9.voting-small-peers:7400",
      "router-10" : "voting-small-router-10.voting-small-peers:7400",
      "router-11" : "voting-small-router-11.voting-small-peers:7400",
      "router-12" : "voting-small-router-12.voting-small-peers:7400",
      "router-13" : "voting-small-router-13.voting-small-peers:7400",
      "router-14" : "voting-small-router-14.voting-small-peers:7400",
      "router-15" : "voting-small-router-15.voting-small-peers:7400",
      "router-16" : "voting-small-router-16.voting-small-peers:7400",
      "router-17" : "voting-small-router-17.voting-small-peers:7400",
      "router-18" : "voting-small-router-18.voting-small-peers:7400",
      "router-19" : "voting-small-router-19.voting-small-peers:7400",
      "router-20" : "voting-small-router-20.voting-small-peers:7400",
      "router-21" : "voting-small-router-21.voting-small-peers:7400",
      "router-22" : "voting-small-router-22.voting-small-peers:7400",
      "router-23" : "voting-small-router-23.voting-small-peers:7400",
      "router-24" : "voting-small-router-24.voting-small-peers:7400",
      "router-25" : "voting-small-router-25.voting-small-peers:7400",
      "router-26" : "voting-small-router-26.voting-small-peers:7400",
      "router-27" : "voting-small-router-27.voting-small-peers:7400",
      "router-28" : "voting-small-router-28.voting-small-peers:7400",
      "router-29" : "voting-small-router-29.voting-small-peers:7400",
      "router-30" : "voting-small-router-30.voting-small-peers:7400",
      "router-31" : "voting-small-router-31.voting-small-peers:7400",
      "router-32" : "voting-small-router-32.voting-small-peers:7400",
      "router-33" : "voting-small-router-33.voting-small-peers:7400",
      "router-34" : "voting-small-router-34.voting-small-peers:7400",
      "router-35" : "voting-small-router-35.voting-small-peers:7400",
      "router-36" : "voting-small-router-36.voting-small-peers:7400",
      "router-37" : "voting-small-router-37.voting-small-peers:7400",
      "router-38" : "voting-small-router-38.voting-small-peers:7400",
      "router-39" : "voting-small-router-39.voting-small-peers:7400",
      "router-40" : "voting-small-router-40.voting-small-peers:7400",
      "router-41" : "voting-small-router-41.voting-small-peers:7400",
      "router-42" : "voting-small-router-42.voting-small-peers:7400",
      "router-43" : "voting-small-router-43.voting-small-peers:7400",
      "router-44" : "voting-small-router-44.voting-small-peers:7400",
      "router-45" : "voting-small-router-45.voting-small-peers:7400",
      "router-46" : "voting-small-router-46.voting-small-peers:7400",
      "router-47" : "voting-small-router-47.voting-small-peers:7400",
      "router-48" : "voting-small-router-48.voting-small-peers:7400",
      "router-49" : "voting-small-router-49.voting-small-peers:7400",
      "router-50" : "voting-small-router-50.voting-small-peers:7400",
      "router-51" : "voting-small-router-51.voting-small-peers:7400",
      "router-52" : "voting-small-router-52.voting-small-peers:7400",
      "router-53" : "voting-small-router-53.voting-small-peers:7400",
      "router-54" : "voting-small-router-54.voting-small-peers:7400",
      "router-55" : "voting-small-router-55.voting-small-peers:7400",
      "router-56" : "voting-small-router-56.voting-small-peers:7400",
      "router-57" : "voting-small-router-57.voting-small-peers:7400",
      "router-58" : "voting-small-router-58.voting-small-peers:7400",
      "router-59" : "voting-small-router-59.voting-small-peers:7400",
      "router-60" : "voting-small-router-60.voting-small-peers:7400",
      "router-61" : "voting-small-router-61.voting-small-peers:7400",
      "router-62" : "voting-small-router-62.voting-small-peers:7400",
      "router-63" : "voting-small-router-63.voting-small-peers:7400",
      "router-64" : "voting-small-router-64.voting-small-peers:7400",
      "router-65" : "voting-small-router-65.voting-small-peers:7400",
      "router-66" : "voting-small-router-66.voting-small-peers:7400",
      "router-67" : "voting-small-router-67.voting-small-peers:7400",
      "router-68" : "voting-small-router-68.voting-small-peers:7400",
      "router-69" : "voting-small-router-69.voting-small-peers:7400",
      "router-70" : "voting-small-router-70.voting-small-peers:7400",
      "router-71" : "voting-small-router-71.voting-small-peers:7400",
      "router-72" : "voting-small-router-72.voting-small-peers:7400",
      "router-73" : "voting-small-router-73.voting-small-peers:7400",
      "router-74" : "voting-small-router-74.voting-small-peers:7400",
      "router-75" : "voting-small-router-75.voting-small-peers:7400",
      "router-76" : "voting-small-router-76.voting-small-peers:7400",
      "router-77" : "voting-small-router-77.voting-small-peers:7400",
      "router-78" : "voting-small-router-78.voting-small-peers:7400",
      "router-79" : "voting-small-router-79.voting-small-peers:7400",
      "router-80" : "voting-small-router-80.voting-small-peers:7400",
      "router-81" : "voting-small-router-81.voting-small-peers:7400",
      "router-82" : "voting-small-router-82.voting-small-peers:7400",
      "router-83" : "voting-small-router-83.voting-small-peers:7400",
      "router-84" : "voting-small-router-84.voting-small-peers:7400",
      "router-85" : "voting-small-router-85.voting-small-peers:7400",
      "router-86" : "voting-small-router-86.voting-small-peers:7400",
      "router-87" : "voting-small-router-87.voting-small-peers:7400",
      "router-88" : "voting-small-router-88.voting-small-peers:7400",
      "router-89" : "voting-small-router-89.voting-small-peers:7400",
      "router-90" : "voting-small-router-90.voting-small-peers:7400",
      "router-91" : "voting-small-router-91.voting-small-peers:7400",
      "router-92" : "voting-small-router-92.voting-small-peers:7400",
      "router-93" : "voting-small-router-93.voting-small-peers:7400",
      "router-94" : "voting-small-router-94.voting-small-peers:7400",
      "router-95" : "voting-small-router-95.voting-small-peers:7400",
      "router-96" : "voting-small-router-96.voting-small-peers:7400",
      "router-97" : "voting-small-router-97.voting-small-peers:7400",
      "router-98" : "voting-small-router-98.voting-small-peers:7400",
      "router-99" : "voting-small-router-99.voting-small-peers:7400"
    }
immutable: true
---
apiVersion: "v1"
kind: "ServiceAccount"
metadata:
  labels:
    app.kubernetes.io/instance: "voting-small"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "voting-small"
  name: "voting-small-node"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "voting-small"
    uid: "00000000-0000-0000-0000-000000000001"
automountServiceAccountToken: false
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/instance: "voting-small"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "voting-small"
  name: "voting-small-peers"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "voting-small"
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
    dedalus.dev/protocol: "voting-small"
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/instance: "voting-small"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "voting-small"
  name: "voting-small"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "voting-small"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  ports:
  - name: "clients"
    port: 8080
    protocol: "TCP"
    targetPort: "clients"
  selector:
    dedalus.dev/protocol: "voting-small"
    dedalus.dev/role: "router"
  type: "ClusterIP"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/instance: "voting-small"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "voting-small"
  name: "voting-small-leader-part"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "voting-small"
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
          dedalus.dev/protocol: "voting-small"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "participant"
          dedalus.dev/part: "participant"
          dedalus.dev/protocol: "voting-small"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/protocol: "voting-small"
          dedalus.dev/role: "router"
  ingress:
  - from:
    - podSelector:
        matchLabels:
          dedalus.dev/component: "leader"
          dedalus.dev/part: "leader"
          dedalus.dev/protocol: "voting-small"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "participant"
          dedalus.dev/part: "participant"
          dedalus.dev/protocol: "voting-small"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/protocol: "voting-small"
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
      dedalus.dev/component: "leader"
      dedalus.dev/part: "leader"
      dedalus.dev/protocol: "voting-small"
      dedalus.dev/role: "node"
  policyTypes:
  - "Ingress"
  - "Egress"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/instance: "voting-small"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "voting-small"
  name: "voting-small-participant-part"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "voting-small"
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
          dedalus.dev/protocol: "voting-small"
          dedalus.dev/role: "node"
  ingress:
  - from:
    - podSelector:
        matchLabels:
          dedalus.dev/component: "leader"
          dedalus.dev/part: "leader"
          dedalus.dev/protocol: "voting-small"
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
      dedalus.dev/protocol: "voting-small"
      dedalus.dev/role: "node"
  policyTypes:
  - "Ingress"
  - "Egress"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/instance: "voting-small"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "voting-small"
  name: "voting-small-router"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "voting-small"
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
          dedalus.dev/protocol: "voting-small"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/protocol: "voting-small"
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
          dedalus.dev/protocol: "voting-small"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/protocol: "voting-small"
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
      dedalus.dev/protocol: "voting-small"
      dedalus.dev/role: "router"
  policyTypes:
  - "Ingress"
  - "Egress"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  labels:
    app.kubernetes.io/instance: "voting-small"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "voting-small"
  name: "voting-small-router"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "voting-small"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      dedalus.dev/protocol: "voting-small"
      dedalus.dev/role: "router"
  unhealthyPodEvictionPolicy: "AlwaysAllow"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  labels:
    app.kubernetes.io/instance: "voting-small"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "voting-small"
  name: "voting-small-leader-nodes"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "voting-small"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  minAvailable: 2
  selector:
    matchLabels:
      dedalus.dev/component: "leader"
      dedalus.dev/protocol: "voting-small"
      dedalus.dev/role: "node"
  unhealthyPodEvictionPolicy: "AlwaysAllow"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  labels:
    app.kubernetes.io/instance: "voting-small"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "voting-small"
  name: "voting-small-participant-nodes"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "voting-small"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  minAvailable: 2
  selector:
    matchLabels:
      dedalus.dev/component: "participant"
      dedalus.dev/protocol: "voting-small"
      dedalus.dev/role: "node"
  unhealthyPodEvictionPolicy: "AlwaysAllow"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/instance: "voting-small"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "voting-small"
    dedalus.dev/plan: "voting-small-82afec4b13"
  name: "voting-small-leader-0"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "voting-small"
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
      dedalus.dev/protocol: "voting-small"
      dedalus.dev/role: "node"
  serviceName: "voting-small-peers"
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: "voting-small"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "leader"
        dedalus.dev/instance: "0"
        dedalus.dev/part: "leader"
        dedalus.dev/protocol: "voting-small"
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
                  dedalus.dev/protocol: "voting-small"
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
                  dedalus.dev/protocol: "voting-small"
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
                dedalus.dev/protocol: "voting-small"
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
      serviceAccountName: "voting-small-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "voting-small-82afec4b13"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/instance: "voting-small"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "voting-small"
    dedalus.dev/plan: "voting-small-82afec4b13"
  name: "voting-small-participant-0"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "voting-small"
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
      dedalus.dev/protocol: "voting-small"
      dedalus.dev/role: "node"
  serviceName: "voting-small-peers"
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: "voting-small"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "participant"
        dedalus.dev/instance: "0"
        dedalus.dev/part: "participant"
        dedalus.dev/protocol: "voting-small"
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
                  dedalus.dev/protocol: "voting-small"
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
                  dedalus.dev/protocol: "voting-small"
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
                dedalus.dev/protocol: "voting-small"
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
      serviceAccountName: "voting-small-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "voting-small-82afec4b13"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/instance: "voting-small"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "voting-small"
    dedalus.dev/plan: "voting-small-82afec4b13"
  name: "voting-small-participant-1"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "voting-small"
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
      dedalus.dev/protocol: "voting-small"
      dedalus.dev/role: "node"
  serviceName: "voting-small-peers"
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: "voting-small"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "participant"
        dedalus.dev/instance: "1"
        dedalus.dev/part: "participant"
        dedalus.dev/protocol: "voting-small"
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
                  dedalus.dev/protocol: "voting-small"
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
                  dedalus.dev/protocol: "voting-small"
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
                dedalus.dev/protocol: "voting-small"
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
      serviceAccountName: "voting-small-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "voting-small-82afec4b13"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/instance: "voting-small"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "voting-small"
    dedalus.dev/plan: "voting-small-82afec4b13"
  name: "voting-small-participant-2"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "voting-small"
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
      dedalus.dev/protocol: "voting-small"
      dedalus.dev/role: "node"
  serviceName: "voting-small-peers"
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: "voting-small"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "participant"
        dedalus.dev/instance: "2"
        dedalus.dev/part: "participant"
        dedalus.dev/protocol: "voting-small"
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
                  dedalus.dev/protocol: "voting-small"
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
                  dedalus.dev/protocol: "voting-small"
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
                dedalus.dev/protocol: "voting-small"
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
      serviceAccountName: "voting-small-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "voting-small-82afec4b13"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/instance: "voting-small"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "voting-small"
    dedalus.dev/plan: "voting-small-82afec4b13"
  name: "voting-small-router"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "voting-small"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  podManagementPolicy: "Parallel"
  replicas: 2
  revisionHistoryLimit: 2
  selector:
    matchLabels:
      dedalus.dev/protocol: "voting-small"
      dedalus.dev/role: "router"
  serviceName: "voting-small-peers"
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: "voting-small"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/protocol: "voting-small"
        dedalus.dev/role: "router"
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  dedalus.dev/protocol: "voting-small"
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
      serviceAccountName: "voting-small-node"
      terminationGracePeriodSeconds: 20
      volumes:
      - configMap:
          name: "voting-small-82afec4b13"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
