---
apiVersion: "dedalus.dev/v1alpha1"
kind: "DedalusPlan"
metadata:
  annotations:
    dedalus.dev/inputs: "inputs"
  labels:
    app.kubernetes.io/instance: "voting"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "voting"
  name: "voting-20cd68e1bf"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "voting"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  protocol: "voting"
  plan:
    hash: "20cd68e1bf4f385bb6f5336318f3cd3f"
    nodesHash: "ba431b476efa0c2bd9a60dbe2668a7d1"
    program: "ab8cbd5364d9c9a379f8f0f3e1c50f92"
    kept: []
    nodeImage: "example/node:1"
    components:
    - name: "leader"
      component: "leader"
      instances: 1
      partitions: 8
      survives: 0
      key:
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
      loadMicrosPerRequest: 0.702
    - name: "leader_committed"
      component: "leader"
      instances: 1
      partitions: 3
      survives: 0
      key:
        decided:
        - "#1"
        - "#2"
        - "#3"
        leader_committed::decided:
        - "#1"
        - "#2"
        - "#3"
      keeps: []
      loadMicrosPerRequest: 0.695
    - name: "leader_ask"
      component: "leader"
      instances: 1
      partitions: 4
      survives: 0
      key:
        command:
        - "client"
        - "id"
        - "payload"
      keeps: []
      loadMicrosPerRequest: 0.679
    - name: "participant"
      component: "participant"
      instances: 3
      partitions: 2
      survives: 0
      key:
        ask:
        - "client"
        - "id"
        - "payload"
      keeps: []
      loadMicrosPerRequest: 0.742
    routers: 4
    routerLoadMicrosPerRequest: 0.705
    channels:
    - from: "leader"
      to: "leader"
    - from: "leader"
      to: "leader_ask"
    - from: "leader"
      to: "leader_committed"
    - from: "leader_ask"
      to: "leader"
    - from: "leader_ask"
      to: "leader_ask"
    - from: "leader_ask"
      to: "leader_committed"
    - from: "leader_ask"
      to: "participant"
    - from: "leader_committed"
      to: "leader"
    - from: "leader_committed"
      to: "leader_ask"
    - from: "leader_committed"
      to: "leader_committed"
    - from: "leader_committed"
      to: "router"
    - from: "participant"
      to: "leader"
    - from: "participant"
      to: "participant"
    - from: "router"
      to: "leader_ask"
    - from: "router"
      to: "router"
    steps:
    - "mutually-independent-decoupling of leader into leader_ask"
    - "functional-decoupling of leader into leader_committed"
    - "co-hash-partitioning of leader, 8 partitions"
    - "co-hash-partitioning of leader_committed, 3 partitions"
    - "co-hash-partitioning of leader_ask, 4 partitions"
    - "co-hash-partitioning of participant, 2 partitions"
    wouldHelp: []
    predicted:
      throughputPerSecond: 1347899.0
      busiest: "participant"
      addedHops: 1
      pods: 25
    fragileAnswers:
    - request: "command"
      reply: "committed"
      components:
      - "leader"
    objects:
      create: []
      change: []
      delete: []
    certificate: "holds: 6 steps, each derived again"
---
apiVersion: "v1"
kind: "ConfigMap"
metadata:
  labels:
    app.kubernetes.io/instance: "voting"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "voting"
  name: "voting-20cd68e1bf"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "voting"
    uid: "00000000-0000-0000-0000-000000000001"
binaryData:
  plan.json.gz: "packed"
data:
  addresses.json: |
    {
      "leader-0-0" : "voting-leader-0-0.voting-peers:7400",
      "leader-0-1" : "voting-leader-0-1.voting-peers:7400",
      "leader-0-2" : "voting-leader-0-2.voting-peers:7400",
      "leader-0-3" : "voting-leader-0-3.voting-peers:7400",
      "leader-0-4" : "voting-leader-0-4.voting-peers:7400",
      "leader-0-5" : "voting-leader-0-5.voting-peers:7400",
      "leader-0-6" : "voting-leader-0-6.voting-peers:7400",
      "leader-0-7" : "voting-leader-0-7.voting-peers:7400",
      "leader_committed-0-0" : "voting-leader-committed-0-0.voting-peers:7400",
      "leader_committed-0-1" : "voting-leader-committed-0-1.voting-peers:7400",
      "leader_committed-0-2" : "voting-leader-committed-0-2.voting-peers:7400",
      "leader_ask-0-0" : "voting-leader-ask-0-0.voting-peers:7400",
      "leader_ask-0-1" : "voting-leader-ask-0-1.voting-peers:7400",
      "leader_ask-0-2" : "voting-leader-ask-0-2.voting-peers:7400",
      "leader_ask-0-3" : "voting-leader-ask-0-3.voting-peers:7400",
      "participant-0-0" : "voting-participant-0-0.voting-peers:7400",
      "participant-0-1" : "voting-participant-0-1.voting-peers:7400",
      "participant-1-0" : "voting-participant-1-0.voting-peers:7400",
      "participant-1-1" : "voting-participant-1-1.voting-peers:7400",
      "participant-2-0" : "voting-participant-2-0.voting-peers:7400",
      "participant-2-1" : "voting-participant-2-1.voting-peers:7400",
      "router-0" : "voting-router-0.voting-peers:7400",
      "router-1" : "voting-router-1.voting-peers:7400",
      "router-2" : "voting-router-2.voting-peers:7400",
      "router-3" : "voting-router-3.voting-peers:7400",
      "router-4" : "voting-router-4.voting-peers:7400",
      "router-5" : "voting-router-5.voting-peers:7400",
      "router-6" : "voting-router-6.voting-peers:7400",
      "router-7" : "voting-router-7.voting-peers:7400",
      "router-8" : "voting-router-8.voting-peers:7400",
      "router-9" : "voting-router-9.voting-peers:7400",
      "router-10" : "voting-router-10.voting-peers:7400",
      "router-11" : "voting-router-11.voting-peers:7400",
      "router-12" : "voting-router-12.voting-peers:7400",
      "router-13" : "voting-router-13.voting-peers:7400",
      "router-14" : "voting-router-14.voting-peers:7400",
      "router-15" : "voting-router-15.voting-peers:7400",
      "router-16" : "voting-router-16.voting-peers:7400",
      "router-17" : "voting-router-17.voting-peers:7400",
      "router-18" : "voting-router-18.voting-peers:7400",
      "router-19" : "voting-router-19.voting-peers:7400",
      "router-20" : "voting-router-20.voting-peers:7400",
      "router-21" : "voting-router-21.voting-peers:7400",
      "router-22" : "voting-router-22.voting-peers:7400",
      "router-23" : "voting-router-23.voting-peers:7400",
      "router-24" : "voting-router-24.voting-peers:7400",
      "router-25" : "voting-router-25.voting-peers:7400",
      "router-26" : "voting-router-26.voting-peers:7400",
      "router-27" : "voting-router-27.voting-peers:7400",
      "router-28" : "voting-router-28.voting-peers:7400",
      "router-29" : "voting-router-29.voting-peers:7400",
      "router-30" : "voting-router-30.voting-peers:7400",
      "router-31" : "voting-router-31.voting-peers:7400",
      "router-32" : "voting-router-32.voting-peers:7400",
      "router-33" : "voting-router-33.voting-peers:7400",
      "router-34" : "voting-router-34.voting-peers:7400",
      "router-35" : "voting-router-35.voting-peers:7400",
      "router-36" : "voting-router-36.voting-peers:7400",
      "router-37" : "voting-router-37.voting-peers:7400",
      "router-38" : "voting-router-38.voting-peers:7400",
      "router-39" : "voting-router-39.voting-peers:7400",
      "router-40" : "voting-router-40.voting-peers:7400",
      "router-41" : "voting-router-41.voting-peers:7400",
      "router-42" : "voting-router-42.voting-peers:7400",
      "router-43" : "voting-router-43.voting-peers:7400",
      "router-44" : "voting-router-44.voting-peers:7400",
      "router-45" : "voting-router-45.voting-peers:7400",
      "router-46" : "voting-router-46.voting-peers:7400",
      "router-47" : "voting-router-47.voting-peers:7400",
      "router-48" : "voting-router-48.voting-peers:7400",
      "router-49" : "voting-router-49.voting-peers:7400",
      "router-50" : "voting-router-50.voting-peers:7400",
      "router-51" : "voting-router-51.voting-peers:7400",
      "router-52" : "voting-router-52.voting-peers:7400",
      "router-53" : "voting-router-53.voting-peers:7400",
      "router-54" : "voting-router-54.voting-peers:7400",
      "router-55" : "voting-router-55.voting-peers:7400",
      "router-56" : "voting-router-56.voting-peers:7400",
      "router-57" : "voting-router-57.voting-peers:7400",
      "router-58" : "voting-router-58.voting-peers:7400",
      "router-59" : "voting-router-59.voting-peers:7400",
      "router-60" : "voting-router-60.voting-peers:7400",
      "router-61" : "voting-router-61.voting-peers:7400",
      "router-62" : "voting-router-62.voting-peers:7400",
      "router-63" : "voting-router-63.voting-peers:7400",
      "router-64" : "voting-router-64.voting-peers:7400",
      "router-65" : "voting-router-65.voting-peers:7400",
      "router-66" : "voting-router-66.voting-peers:7400",
      "router-67" : "voting-router-67.voting-peers:7400",
      "router-68" : "voting-router-68.voting-peers:7400",
      "router-69" : "voting-router-69.voting-peers:7400",
      "router-70" : "voting-router-70.voting-peers:7400",
      "router-71" : "voting-router-71.voting-peers:7400",
      "router-72" : "voting-router-72.voting-peers:7400",
      "router-73" : "voting-router-73.voting-peers:7400",
      "router-74" : "voting-router-74.voting-peers:7400",
      "router-75" : "voting-router-75.voting-peers:7400",
      "router-76" : "voting-router-76.voting-peers:7400",
      "router-77" : "voting-router-77.voting-peers:7400",
      "router-78" : "voting-router-78.voting-peers:7400",
      "router-79" : "voting-router-79.voting-peers:7400",
      "router-80" : "voting-router-80.voting-peers:7400",
      "router-81" : "voting-router-81.voting-peers:7400",
      "router-82" : "voting-router-82.voting-peers:7400",
      "router-83" : "voting-router-83.voting-peers:7400",
      "router-84" : "voting-router-84.voting-peers:7400",
      "router-85" : "voting-router-85.voting-peers:7400",
      "router-86" : "voting-router-86.voting-peers:7400",
      "router-87" : "voting-router-87.voting-peers:7400",
      "router-88" : "voting-router-88.voting-peers:7400",
      "router-89" : "voting-router-89.voting-peers:7400",
      "router-90" : "voting-router-90.voting-peers:7400",
      "router-91" : "voting-router-91.voting-peers:7400",
      "router-92" : "voting-router-92.voting-peers:7400",
      "router-93" : "voting-router-93.voting-peers:7400",
      "router-94" : "voting-router-94.voting-peers:7400",
      "router-95" : "voting-router-95.voting-peers:7400",
      "router-96" : "voting-router-96.voting-peers:7400",
      "router-97" : "voting-router-97.voting-peers:7400",
      "router-98" : "voting-router-98.voting-peers:7400",
      "router-99" : "voting-router-99.voting-peers:7400"
    }
immutable: true
---
apiVersion: "v1"
kind: "ServiceAccount"
metadata:
  labels:
    app.kubernetes.io/instance: "voting"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "voting"
  name: "voting-node"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "voting"
    uid: "00000000-0000-0000-0000-000000000001"
automountServiceAccountToken: false
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/instance: "voting"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "voting"
  name: "voting-peers"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "voting"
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
    dedalus.dev/protocol: "voting"
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/instance: "voting"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "voting"
  name: "voting"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "voting"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  ports:
  - name: "clients"
    port: 8080
    protocol: "TCP"
    targetPort: "clients"
  selector:
    dedalus.dev/protocol: "voting"
    dedalus.dev/role: "router"
  type: "ClusterIP"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/instance: "voting"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "voting"
  name: "voting-leader-part"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "voting"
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
          dedalus.dev/protocol: "voting"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "leader"
          dedalus.dev/part: "leader_ask"
          dedalus.dev/protocol: "voting"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "leader"
          dedalus.dev/part: "leader_committed"
          dedalus.dev/protocol: "voting"
          dedalus.dev/role: "node"
  ingress:
  - from:
    - podSelector:
        matchLabels:
          dedalus.dev/component: "leader"
          dedalus.dev/part: "leader"
          dedalus.dev/protocol: "voting"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "leader"
          dedalus.dev/part: "leader_ask"
          dedalus.dev/protocol: "voting"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "leader"
          dedalus.dev/part: "leader_committed"
          dedalus.dev/protocol: "voting"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "participant"
          dedalus.dev/part: "participant"
          dedalus.dev/protocol: "voting"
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
      dedalus.dev/protocol: "voting"
      dedalus.dev/role: "node"
  policyTypes:
  - "Ingress"
  - "Egress"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/instance: "voting"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "voting"
  name: "voting-leader-committed-part"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "voting"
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
          dedalus.dev/protocol: "voting"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "leader"
          dedalus.dev/part: "leader_ask"
          dedalus.dev/protocol: "voting"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "leader"
          dedalus.dev/part: "leader_committed"
          dedalus.dev/protocol: "voting"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/protocol: "voting"
          dedalus.dev/role: "router"
  ingress:
  - from:
    - podSelector:
        matchLabels:
          dedalus.dev/component: "leader"
          dedalus.dev/part: "leader"
          dedalus.dev/protocol: "voting"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "leader"
          dedalus.dev/part: "leader_ask"
          dedalus.dev/protocol: "voting"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "leader"
          dedalus.dev/part: "leader_committed"
          dedalus.dev/protocol: "voting"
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
      dedalus.dev/part: "leader_committed"
      dedalus.dev/protocol: "voting"
      dedalus.dev/role: "node"
  policyTypes:
  - "Ingress"
  - "Egress"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/instance: "voting"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "voting"
  name: "voting-leader-ask-part"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "voting"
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
          dedalus.dev/protocol: "voting"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "leader"
          dedalus.dev/part: "leader_ask"
          dedalus.dev/protocol: "voting"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "leader"
          dedalus.dev/part: "leader_committed"
          dedalus.dev/protocol: "voting"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "participant"
          dedalus.dev/part: "participant"
          dedalus.dev/protocol: "voting"
          dedalus.dev/role: "node"
  ingress:
  - from:
    - podSelector:
        matchLabels:
          dedalus.dev/component: "leader"
          dedalus.dev/part: "leader"
          dedalus.dev/protocol: "voting"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "leader"
          dedalus.dev/part: "leader_ask"
          dedalus.dev/protocol: "voting"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "leader"
          dedalus.dev/part: "leader_committed"
          dedalus.dev/protocol: "voting"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/protocol: "voting"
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
      dedalus.dev/part: "leader_ask"
      dedalus.dev/protocol: "voting"
      dedalus.dev/role: "node"
  policyTypes:
  - "Ingress"
  - "Egress"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/instance: "voting"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "voting"
  name: "voting-participant-part"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "voting"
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
          dedalus.dev/protocol: "voting"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "participant"
          dedalus.dev/part: "participant"
          dedalus.dev/protocol: "voting"
          dedalus.dev/role: "node"
  ingress:
  - from:
    - podSelector:
        matchLabels:
          dedalus.dev/component: "leader"
          dedalus.dev/part: "leader_ask"
          dedalus.dev/protocol: "voting"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "participant"
          dedalus.dev/part: "participant"
          dedalus.dev/protocol: "voting"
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
      dedalus.dev/protocol: "voting"
      dedalus.dev/role: "node"
  policyTypes:
  - "Ingress"
  - "Egress"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/instance: "voting"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "voting"
  name: "voting-router"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "voting"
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
          dedalus.dev/part: "leader_ask"
          dedalus.dev/protocol: "voting"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/protocol: "voting"
          dedalus.dev/role: "router"
  ingress:
  - ports:
    - port: 8080
      protocol: "TCP"
  - from:
    - podSelector:
        matchLabels:
          dedalus.dev/component: "leader"
          dedalus.dev/part: "leader_committed"
          dedalus.dev/protocol: "voting"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/protocol: "voting"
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
      dedalus.dev/protocol: "voting"
      dedalus.dev/role: "router"
  policyTypes:
  - "Ingress"
  - "Egress"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  labels:
    app.kubernetes.io/instance: "voting"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "voting"
  name: "voting-router"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "voting"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      dedalus.dev/protocol: "voting"
      dedalus.dev/role: "router"
  unhealthyPodEvictionPolicy: "AlwaysAllow"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  labels:
    app.kubernetes.io/instance: "voting"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "voting"
  name: "voting-leader-nodes"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "voting"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  minAvailable: 14
  selector:
    matchLabels:
      dedalus.dev/component: "leader"
      dedalus.dev/protocol: "voting"
      dedalus.dev/role: "node"
  unhealthyPodEvictionPolicy: "AlwaysAllow"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  labels:
    app.kubernetes.io/instance: "voting"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "voting"
  name: "voting-participant-nodes"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "voting"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  minAvailable: 5
  selector:
    matchLabels:
      dedalus.dev/component: "participant"
      dedalus.dev/protocol: "voting"
      dedalus.dev/role: "node"
  unhealthyPodEvictionPolicy: "AlwaysAllow"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/instance: "voting"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "voting"
    dedalus.dev/plan: "voting-20cd68e1bf"
  name: "voting-leader-0"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "voting"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  podManagementPolicy: "Parallel"
  replicas: 8
  revisionHistoryLimit: 2
  selector:
    matchLabels:
      dedalus.dev/component: "leader"
      dedalus.dev/instance: "0"
      dedalus.dev/part: "leader"
      dedalus.dev/protocol: "voting"
      dedalus.dev/role: "node"
  serviceName: "voting-peers"
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: "voting"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "leader"
        dedalus.dev/instance: "0"
        dedalus.dev/part: "leader"
        dedalus.dev/protocol: "voting"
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
                  dedalus.dev/protocol: "voting"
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
                  dedalus.dev/protocol: "voting"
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
                dedalus.dev/protocol: "voting"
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
      serviceAccountName: "voting-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "voting-20cd68e1bf"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/instance: "voting"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "voting"
    dedalus.dev/plan: "voting-20cd68e1bf"
  name: "voting-leader-committed-0"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "voting"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  podManagementPolicy: "Parallel"
  replicas: 3
  revisionHistoryLimit: 2
  selector:
    matchLabels:
      dedalus.dev/component: "leader"
      dedalus.dev/instance: "0"
      dedalus.dev/part: "leader_committed"
      dedalus.dev/protocol: "voting"
      dedalus.dev/role: "node"
  serviceName: "voting-peers"
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: "voting"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "leader"
        dedalus.dev/instance: "0"
        dedalus.dev/part: "leader_committed"
        dedalus.dev/protocol: "voting"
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
                  dedalus.dev/protocol: "voting"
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
                  dedalus.dev/protocol: "voting"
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
                dedalus.dev/protocol: "voting"
                dedalus.dev/role: "node"
            topologyKey: "kubernetes.io/hostname"
      automountServiceAccountToken: false
      containers:
      - args:
        - "dev.dedalus.node.NodeMain"
        - "--node"
        - "leader_committed-0-"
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
      serviceAccountName: "voting-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "voting-20cd68e1bf"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/instance: "voting"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "voting"
    dedalus.dev/plan: "voting-20cd68e1bf"
  name: "voting-leader-ask-0"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "voting"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  podManagementPolicy: "Parallel"
  replicas: 4
  revisionHistoryLimit: 2
  selector:
    matchLabels:
      dedalus.dev/component: "leader"
      dedalus.dev/instance: "0"
      dedalus.dev/part: "leader_ask"
      dedalus.dev/protocol: "voting"
      dedalus.dev/role: "node"
  serviceName: "voting-peers"
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: "voting"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "leader"
        dedalus.dev/instance: "0"
        dedalus.dev/part: "leader_ask"
        dedalus.dev/protocol: "voting"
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
                  dedalus.dev/protocol: "voting"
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
                  dedalus.dev/protocol: "voting"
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
                dedalus.dev/protocol: "voting"
                dedalus.dev/role: "node"
            topologyKey: "kubernetes.io/hostname"
      automountServiceAccountToken: false
      containers:
      - args:
        - "dev.dedalus.node.NodeMain"
        - "--node"
        - "leader_ask-0-"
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
      serviceAccountName: "voting-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "voting-20cd68e1bf"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/instance: "voting"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "voting"
    dedalus.dev/plan: "voting-20cd68e1bf"
  name: "voting-participant-0"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "voting"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  podManagementPolicy: "Parallel"
  replicas: 2
  revisionHistoryLimit: 2
  selector:
    matchLabels:
      dedalus.dev/component: "participant"
      dedalus.dev/instance: "0"
      dedalus.dev/part: "participant"
      dedalus.dev/protocol: "voting"
      dedalus.dev/role: "node"
  serviceName: "voting-peers"
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: "voting"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "participant"
        dedalus.dev/instance: "0"
        dedalus.dev/part: "participant"
        dedalus.dev/protocol: "voting"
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
                  dedalus.dev/protocol: "voting"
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
                  dedalus.dev/protocol: "voting"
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
                dedalus.dev/protocol: "voting"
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
      serviceAccountName: "voting-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "voting-20cd68e1bf"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/instance: "voting"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "voting"
    dedalus.dev/plan: "voting-20cd68e1bf"
  name: "voting-participant-1"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "voting"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  podManagementPolicy: "Parallel"
  replicas: 2
  revisionHistoryLimit: 2
  selector:
    matchLabels:
      dedalus.dev/component: "participant"
      dedalus.dev/instance: "1"
      dedalus.dev/part: "participant"
      dedalus.dev/protocol: "voting"
      dedalus.dev/role: "node"
  serviceName: "voting-peers"
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: "voting"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "participant"
        dedalus.dev/instance: "1"
        dedalus.dev/part: "participant"
        dedalus.dev/protocol: "voting"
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
                  dedalus.dev/protocol: "voting"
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
                  dedalus.dev/protocol: "voting"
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
                dedalus.dev/protocol: "voting"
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
      serviceAccountName: "voting-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "voting-20cd68e1bf"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/instance: "voting"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "voting"
    dedalus.dev/plan: "voting-20cd68e1bf"
  name: "voting-participant-2"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "voting"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  podManagementPolicy: "Parallel"
  replicas: 2
  revisionHistoryLimit: 2
  selector:
    matchLabels:
      dedalus.dev/component: "participant"
      dedalus.dev/instance: "2"
      dedalus.dev/part: "participant"
      dedalus.dev/protocol: "voting"
      dedalus.dev/role: "node"
  serviceName: "voting-peers"
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: "voting"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "participant"
        dedalus.dev/instance: "2"
        dedalus.dev/part: "participant"
        dedalus.dev/protocol: "voting"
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
                  dedalus.dev/protocol: "voting"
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
                  dedalus.dev/protocol: "voting"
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
                dedalus.dev/protocol: "voting"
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
      serviceAccountName: "voting-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "voting-20cd68e1bf"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/instance: "voting"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "voting"
    dedalus.dev/plan: "voting-20cd68e1bf"
  name: "voting-router"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "voting"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  podManagementPolicy: "Parallel"
  replicas: 4
  revisionHistoryLimit: 2
  selector:
    matchLabels:
      dedalus.dev/protocol: "voting"
      dedalus.dev/role: "router"
  serviceName: "voting-peers"
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: "voting"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/protocol: "voting"
        dedalus.dev/role: "router"
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  dedalus.dev/protocol: "voting"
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
      serviceAccountName: "voting-node"
      terminationGracePeriodSeconds: 20
      volumes:
      - configMap:
          name: "voting-20cd68e1bf"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
