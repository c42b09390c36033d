---
apiVersion: "dedalus.dev/v1alpha1"
kind: "DedalusPlan"
metadata:
  annotations:
    dedalus.dev/inputs: "inputs"
  labels:
    app.kubernetes.io/instance: "voting-relay"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "voting-relay"
  name: "voting-relay-e9b933a479"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "voting-relay"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  protocol: "voting-relay"
  plan:
    hash: "e9b933a47952c2aa550f9045a55354c3"
    nodesHash: "70b6603325e432846b5fd2cae627a6fc"
    program: "ab8cbd5364d9c9a379f8f0f3e1c50f92"
    kept: []
    nodeImage: "example/node:1"
    components:
    - name: "leader"
      component: "leader"
      instances: 1
      partitions: 1
      survives: 0
      key: {}
      keeps: []
      loadMicrosPerRequest: 0.976
    - name: "leader_ask"
      component: "leader"
      instances: 1
      partitions: 3
      survives: 0
      key:
        relay::command:
        - "client"
        - "id"
        - "payload"
      keeps: []
      loadMicrosPerRequest: 0.78
    - name: "leader_committed"
      component: "leader"
      instances: 1
      partitions: 6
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
      loadMicrosPerRequest: 0.898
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
      loadMicrosPerRequest: 0.741
    routers: 3
    routerLoadMicrosPerRequest: 0.933
    channels:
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
      to: "leader_committed"
    - from: "participant"
      to: "participant"
    - from: "router"
      to: "leader"
    - from: "router"
      to: "router"
    steps:
    - "relay of leader"
    - "mutually-independent-decoupling of leader into leader_committed"
    - "functional-decoupling of leader into leader_ask"
    - "co-hash-partitioning of leader_ask, 3 partitions"
    - "co-hash-partitioning of leader_committed, 6 partitions"
    - "co-hash-partitioning of participant, 2 partitions"
    wouldHelp: []
    predicted:
      throughputPerSecond: 1024398.0
      busiest: "leader"
      addedHops: 1
      pods: 19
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
    app.kubernetes.io/instance: "voting-relay"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "voting-relay"
  name: "voting-relay-e9b933a479"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "voting-relay"
    uid: "00000000-0000-0000-0000-000000000001"
binaryData:
  plan.json.gz: "packed"
data:
  addresses.json: |
    {
      "leader-0-0" : "voting-relay-leader-0-0.voting-relay-peers:7400",
      "leader_ask-0-0" : "voting-relay-leader-ask-0-0.voting-relay-peers:7400",
      "leader_ask-0-1" : "voting-relay-leader-ask-0-1.voting-relay-peers:7400",
      "leader_ask-0-2" : "voting-relay-leader-ask-0-2.voting-relay-peers:7400",
      "leader_committed-0-0" : "voting-relay-leader-committed-0-0.voting-relay-peers:7400",
      "leader_committed-0-1" : "voting-relay-leader-committed-0-1.voting-relay-peers:7400",
      "leader_committed-0-2" : "voting-relay-leader-committed-0-2.voting-relay-peers:7400",
      "leader_committed-0-3" : "voting-relay-leader-committed-0-3.voting-relay-peers:7400",
      "leader_committed-0-4" : "voting-relay-leader-committed-0-4.voting-relay-peers:7400",
      "leader_committed-0-5" : "voting-relay-leader-committed-0-5.voting-relay-peers:7400",
      "participant-0-0" : "voting-relay-participant-0-0.voting-relay-peers:7400",
      "participant-0-1" : "voting-relay-participant-0-1.voting-relay-peers:7400",
      "participant-1-0" : "voting-relay-participant-1-0.voting-relay-peers:7400",
      "participant-1-1" : "voting-relay-participant-1-1.voting-relay-peers:7400",
      "participant-2-0" : "voting-relay-participant-2-0.voting-relay-peers:7400",
      "participant-2-1" : "voting-relay-participant-2-1.voting-relay-peers:7400",
      "router-0" : "voting-relay-router-0.voting-relay-peers:7400",
      "router-1" : "voting-relay-router-1.voting-relay-peers:7400",
      "router-2" : "voting-relay-router-2.voting-relay-peers:7400",
      "router-3" : "voting-relay-router-3.voting-relay-peers:7400",
      "router-4" : "voting-relay-router-4.voting-relay-peers:7400",
      "router-5" : "voting-relay-router-5.voting-relay-peers:7400",
      "router-6" : "voting-relay-router-6.voting-relay-peers:7400",
      "router-7" : "voting-relay-router-7.voting-relay-peers:7400",
      "router-8" : "voting-relay-router-8.voting-relay-peers:7400",
      "router-9" : "voting-relay-router-9.voting-relay-peers:7400",
      "router-10" : "voting-relay-router-10.voting-relay-peers:7400",
      "router-11" : "voting-relay-router-11.voting-relay-peers:7400",
      "router-12" : "voting-relay-router-12.voting-relay-peers:7400",
      "router-13" : "voting-relay-router-13.voting-relay-peers:7400",
      "router-14" : "voting-relay-router-14.voting-relay-peers:7400",
      "router-15" : "voting-relay-router-15.voting-relay-peers:7400",
      "router-16" : "voting-relay-router-16.voting-relay-peers:7400",
      "router-17" : "voting-relay-router-17.voting-relay-peers:7400",
      "router-18" : "voting-relay-router-18.voting-relay-peers:7400",
      "router-19" : "voting-relay-router-19.voting-relay-peers:7400",
      "router-20" : "voting-relay-router-20.voting-relay-peers:7400",
      "router-21" : "voting-relay-router-21.voting-relay-peers:7400",
      "router-22" : "voting-relay-router-22.voting-relay-peers:7400",
      "router-23" : "voting-relay-router-23.voting-relay-peers:7400",
      "router-24" : "voting-relay-router-24.voting-relay-peers:7400",
      "router-25" : "voting-relay-router-25.voting-relay-peers:7400",
      "router-26" : "voting-relay-router-26.voting-relay-peers:7400",
      "router-27" : "voting-relay-router-27.voting-relay-peers:7400",
      "router-28" : "voting-relay-router-28.voting-relay-peers:7400",
      "router-29" : "voting-relay-router-29.voting-relay-peers:7400",
      "router-30" : "voting-relay-router-30.voting-relay-peers:7400",
      "router-31" : "voting-relay-router-31.voting-relay-peers:7400",
      "router-32" : "voting-relay-router-32.voting-relay-peers:7400",
      "router-33" : "voting-relay-router-33.voting-relay-peers:7400",
      "router-34" : "voting-relay-router-34.voting-relay-peers:7400",
      "router-35" : "voting-relay-router-35.voting-relay-peers:7400",
      "router-36" : "voting-relay-router-36.voting-relay-peers:7400",
      "router-37" : "voting-relay-router-37.voting-relay-peers:7400",
      "router-38" : "voting-relay-router-38.voting-relay-peers:7400",
      "router-39" : "voting-relay-router-39.voting-relay-peers:7400",
      "router-40" : "voting-relay-router-40.voting-relay-peers:7400",
      "router-41" : "voting-relay-router-41.voting-relay-peers:7400",
      "router-42" : "voting-relay-router-42.voting-relay-peers:7400",
      "router-43" : "voting-relay-router-43.voting-relay-peers:7400",
      "router-44" : "voting-relay-router-44.voting-relay-peers:7400",
      "router-45" : "voting-relay-router-45.voting-relay-peers:7400",
      "router-46" : "voting-relay-router-46.voting-relay-peers:7400",
      "router-47" : "voting-relay-router-47.voting-relay-peers:7400",
      "router-48" : "voting-relay-router-48.voting-relay-peers:7400",
      "router-49" : "voting-relay-router-49.voting-relay-peers:7400",
      "router-50" : "voting-relay-router-50.voting-relay-peers:7400",
      "router-51" : "voting-relay-router-51.voting-relay-peers:7400",
      "router-52" : "voting-relay-router-52.voting-relay-peers:7400",
      "router-53" : "voting-relay-router-53.voting-relay-peers:7400",
      "router-54" : "voting-relay-router-54.voting-relay-peers:7400",
      "router-55" : "voting-relay-router-55.voting-relay-peers:7400",
      "router-56" : "voting-relay-router-56.voting-relay-peers:7400",
      "router-57" : "voting-relay-router-57.voting-relay-peers:7400",
      "router-58" : "voting-relay-router-58.voting-relay-peers:7400",
      "router-59" : "voting-relay-router-59.voting-relay-peers:7400",
      "router-60" : "voting-relay-router-60.voting-relay-peers:7400",
      "router-61" : "voting-relay-router-61.voting-relay-peers:7400",
      "router-62" : "voting-relay-router-62.voting-relay-peers:7400",
      "router-63" : "voting-relay-router-63.voting-relay-peers:7400",
      "router-64" : "voting-relay-router-64.voting-relay-peers:7400",
      "router-65" : "voting-relay-router-65.voting-relay-peers:7400",
      "router-66" : "voting-relay-router-66.voting-relay-peers:7400",
      "router-67" : "voting-relay-router-67.voting-relay-peers:7400",
      "router-68" : "voting-relay-router-68.voting-relay-peers:7400",
      "router-69" : "voting-relay-router-69.voting-relay-peers:7400",
      "router-70" : "voting-relay-router-70.voting-relay-peers:7400",
      "router-71" : "voting-relay-router-71.voting-relay-peers:7400",
      "router-72" : "voting-relay-router-72.voting-relay-peers:7400",
      "router-73" : "voting-relay-router-73.voting-relay-peers:7400",
      "router-74" : "voting-relay-router-74.voting-relay-peers:7400",
      "router-75" : "voting-relay-router-75.voting-relay-peers:7400",
      "router-76" : "voting-relay-router-76.voting-relay-peers:7400",
      "router-77" : "voting-relay-router-77.voting-relay-peers:7400",
      "router-78" : "voting-relay-router-78.voting-relay-peers:7400",
      "router-79" : "voting-relay-router-79.voting-relay-peers:7400",
      "router-80" : "voting-relay-router-80.voting-relay-peers:7400",
      "router-81" : "voting-relay-router-81.voting-relay-peers:7400",
      "router-82" : "voting-relay-router-82.voting-relay-peers:7400",
      "router-83" : "voting-relay-router-83.voting-relay-peers:7400",
      "router-84" : "voting-relay-router-84.voting-relay-peers:7400",
      "router-85" : "voting-relay-router-85.voting-relay-peers:7400",
      "router-86" : "voting-relay-router-86.voting-relay-peers:7400",
      "router-87" : "voting-relay-router-87.voting-relay-peers:7400",
      "router-88" : "voting-relay-router-88.voting-relay-peers:7400",
      "router-89" : "voting-relay-router-89.voting-relay-peers:7400",
      "router-90" : "voting-relay-router-90.voting-relay-peers:7400",
      "router-91" : "voting-relay-router-91.voting-relay-peers:7400",
      "router-92" : "voting-relay-router-92.voting-relay-peers:7400",
      "router-93" : "voting-relay-router-93.voting-relay-peers:7400",
      "router-94" : "voting-relay-router-94.voting-relay-peers:7400",
      "router-95" : "voting-relay-router-95.voting-relay-peers:7400",
      "router-96" : "voting-relay-router-96.voting-relay-peers:7400",
      "router-97" : "voting-relay-router-97.voting-relay-peers:7400",
      "router-98" : "voting-relay-router-98.voting-relay-peers:7400",
      "router-99" : "voting-relay-router-99.voting-relay-peers:7400"
    }
immutable: true
---
apiVersion: "v1"
kind: "ServiceAccount"
metadata:
  labels:
    app.kubernetes.io/instance: "voting-relay"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "voting-relay"
  name: "voting-relay-node"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "voting-relay"
    uid: "00000000-0000-0000-0000-000000000001"
automountServiceAccountToken: false
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/instance: "voting-relay"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "voting-relay"
  name: "voting-relay-peers"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "voting-relay"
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
    dedalus.dev/protocol: "voting-relay"
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/instance: "voting-relay"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "voting-relay"
  name: "voting-relay"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "voting-relay"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  ports:
  - name: "clients"
    port: 8080
    protocol: "TCP"
    targetPort: "clients"
  selector:
    dedalus.dev/protocol: "voting-relay"
    dedalus.dev/role: "router"
  type: "ClusterIP"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/instance: "voting-relay"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "voting-relay"
  name: "voting-relay-leader-part"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "voting-relay"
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
          dedalus.dev/protocol: "voting-relay"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "leader"
          dedalus.dev/part: "leader_committed"
          dedalus.dev/protocol: "voting-relay"
          dedalus.dev/role: "node"
  ingress:
  - from:
    - podSelector:
        matchLabels:
          dedalus.dev/component: "leader"
          dedalus.dev/part: "leader_ask"
          dedalus.dev/protocol: "voting-relay"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "leader"
          dedalus.dev/part: "leader_committed"
          dedalus.dev/protocol: "voting-relay"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/protocol: "voting-relay"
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
      dedalus.dev/protocol: "voting-relay"
      dedalus.dev/role: "node"
  policyTypes:
  - "Ingress"
  - "Egress"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/instance: "voting-relay"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "voting-relay"
  name: "voting-relay-leader-ask-part"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "voting-relay"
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
          dedalus.dev/protocol: "voting-relay"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "leader"
          dedalus.dev/part: "leader_ask"
          dedalus.dev/protocol: "voting-relay"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "leader"
          dedalus.dev/part: "leader_committed"
          dedalus.dev/protocol: "voting-relay"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "participant"
          dedalus.dev/part: "participant"
          dedalus.dev/protocol: "voting-relay"
          dedalus.dev/role: "node"
  ingress:
  - from:
    - podSelector:
        matchLabels:
          dedalus.dev/component: "leader"
          dedalus.dev/part: "leader"
          dedalus.dev/protocol: "voting-relay"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "leader"
          dedalus.dev/part: "leader_ask"
          dedalus.dev/protocol: "voting-relay"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "leader"
          dedalus.dev/part: "leader_committed"
          dedalus.dev/protocol: "voting-relay"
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
      dedalus.dev/part: "leader_ask"
      dedalus.dev/protocol: "voting-relay"
      dedalus.dev/role: "node"
  policyTypes:
  - "Ingress"
  - "Egress"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/instance: "voting-relay"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "voting-relay"
  name: "voting-relay-leader-committed-part"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "voting-relay"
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
          dedalus.dev/protocol: "voting-relay"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "leader"
          dedalus.dev/part: "leader_ask"
          dedalus.dev/protocol: "voting-relay"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "leader"
          dedalus.dev/part: "leader_committed"
          dedalus.dev/protocol: "voting-relay"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/protocol: "voting-relay"
          dedalus.dev/role: "router"
  ingress:
  - from:
    - podSelector:
        matchLabels:
          dedalus.dev/component: "leader"
          dedalus.dev/part: "leader"
          dedalus.dev/protocol: "voting-relay"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "leader"
          dedalus.dev/part: "leader_ask"
          dedalus.dev/protocol: "voting-relay"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "leader"
          dedalus.dev/part: "leader_committed"
          dedalus.dev/protocol: "voting-relay"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "participant"
          dedalus.dev/part: "participant"
          dedalus.dev/protocol: "voting-relay"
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
      dedalus.dev/protocol: "voting-relay"
      dedalus.dev/role: "node"
  policyTypes:
  - "Ingress"
  - "Egress"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/instance: "voting-relay"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "voting-relay"
  name: "voting-relay-participant-part"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "voting-relay"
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
          dedalus.dev/part: "leader_committed"
          dedalus.dev/protocol: "voting-relay"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "participant"
          dedalus.dev/part: "participant"
          dedalus.dev/protocol: "voting-relay"
          dedalus.dev/role: "node"
  ingress:
  - from:
    - podSelector:
        matchLabels:
          dedalus.dev/component: "leader"
          dedalus.dev/part: "leader_ask"
          dedalus.dev/protocol: "voting-relay"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "participant"
          dedalus.dev/part: "participant"
          dedalus.dev/protocol: "voting-relay"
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
      dedalus.dev/protocol: "voting-relay"
      dedalus.dev/role: "node"
  policyTypes:
  - "Ingress"
  - "Egress"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/instance: "voting-relay"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "voting-relay"
  name: "voting-relay-router"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "voting-relay"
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
          dedalus.dev/protocol: "voting-relay"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/protocol: "voting-relay"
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
          dedalus.dev/protocol: "voting-relay"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/protocol: "voting-relay"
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
      dedalus.dev/protocol: "voting-relay"
      dedalus.dev/role: "router"
  policyTypes:
  - "Ingress"
  - "Egress"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  labels:
    app.kubernetes.io/instance: "voting-relay"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "voting-relay"
  name: "voting-relay-router"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "voting-relay"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      dedalus.dev/protocol: "voting-relay"
      dedalus.dev/role: "router"
  unhealthyPodEvictionPolicy: "AlwaysAllow"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  labels:
    app.kubernetes.io/instance: "voting-relay"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "voting-relay"
  name: "voting-relay-leader-nodes"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "voting-relay"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  minAvailable: 9
  selector:
    matchLabels:
      dedalus.dev/component: "leader"
      dedalus.dev/protocol: "voting-relay"
      dedalus.dev/role: "node"
  unhealthyPodEvictionPolicy: "AlwaysAllow"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  labels:
    app.kubernetes.io/instance: "voting-relay"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "voting-relay"
  name: "voting-relay-participant-nodes"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "voting-relay"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  minAvailable: 5
  selector:
    matchLabels:
      dedalus.dev/component: "participant"
      dedalus.dev/protocol: "voting-relay"
      dedalus.dev/role: "node"
  unhealthyPodEvictionPolicy: "AlwaysAllow"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/instance: "voting-relay"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "voting-relay"
    dedalus.dev/plan: "voting-relay-e9b933a479"
  name: "voting-relay-leader-0"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "voting-relay"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  podManagementPolicy: "Parallel"
  replicas: 1
  revisionHistoryLimit: 2
  selector:
    matchLabels:
      dedalus.dev/component: "leader"
      dedalus.dev/instance: "0"
      dedalus.dev/part: "leader"
      dedalus.dev/protocol: "voting-relay"
      dedalus.dev/role: "node"
  serviceName: "voting-relay-peers"
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: "voting-relay"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "leader"
        dedalus.dev/instance: "0"
        dedalus.dev/part: "leader"
        dedalus.dev/protocol: "voting-relay"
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
                  dedalus.dev/protocol: "voting-relay"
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
                  dedalus.dev/protocol: "voting-relay"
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
                dedalus.dev/protocol: "voting-relay"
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
      serviceAccountName: "voting-relay-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "voting-relay-e9b933a479"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/instance: "voting-relay"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "voting-relay"
    dedalus.dev/plan: "voting-relay-e9b933a479"
  name: "voting-relay-leader-ask-0"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "voting-relay"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  podManagementPolicy: "Parallel"
  replicas: 3
  revisionHistoryLimit: 2
  selector:
    matchLabels:
      dedalus.dev/component: "leader"
      dedalus.dev/instance: "0"
      dedalus.dev/part: "leader_ask"
      dedalus.dev/protocol: "voting-relay"
      dedalus.dev/role: "node"
  serviceName: "voting-relay-peers"
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: "voting-relay"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "leader"
        dedalus.dev/instance: "0"
        dedalus.dev/part: "leader_ask"
        dedalus.dev/protocol: "voting-relay"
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
                  dedalus.dev/protocol: "voting-relay"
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
                  dedalus.dev/protocol: "voting-relay"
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
                dedalus.dev/protocol: "voting-relay"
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
      serviceAccountName: "voting-relay-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "voting-relay-e9b933a479"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/instance: "voting-relay"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "voting-relay"
    dedalus.dev/plan: "voting-relay-e9b933a479"
  name: "voting-relay-leader-committed-0"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "voting-relay"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  podManagementPolicy: "Parallel"
  replicas: 6
  revisionHistoryLimit: 2
  selector:
    matchLabels:
      dedalus.dev/component: "leader"
      dedalus.dev/instance: "0"
      dedalus.dev/part: "leader_committed"
      dedalus.dev/protocol: "voting-relay"
      dedalus.dev/role: "node"
  serviceName: "voting-relay-peers"
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: "voting-relay"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "leader"
        dedalus.dev/instance: "0"
        dedalus.dev/part: "leader_committed"
        dedalus.dev/protocol: "voting-relay"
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
                  dedalus.dev/protocol: "voting-relay"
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
                  dedalus.dev/protocol: "voting-relay"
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
                dedalus.dev/protocol: "voting-relay"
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
      serviceAccountName: "voting-relay-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "voting-relay-e9b933a479"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/instance: "voting-relay"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "voting-relay"
    dedalus.dev/plan: "voting-relay-e9b933a479"
  name: "voting-relay-participant-0"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "voting-relay"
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
      dedalus.dev/protocol: "voting-relay"
      dedalus.dev/role: "node"
  serviceName: "voting-relay-peers"
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: "voting-relay"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "participant"
        dedalus.dev/instance: "0"
        dedalus.dev/part: "participant"
        dedalus.dev/protocol: "voting-relay"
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
                  dedalus.dev/protocol: "voting-relay"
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
                  dedalus.dev/protocol: "voting-relay"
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
                dedalus.dev/protocol: "voting-relay"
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
      serviceAccountName: "voting-relay-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "voting-relay-e9b933a479"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/instance: "voting-relay"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "voting-relay"
    dedalus.dev/plan: "voting-relay-e9b933a479"
  name: "voting-relay-participant-1"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "voting-relay"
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
      dedalus.dev/protocol: "voting-relay"
      dedalus.dev/role: "node"
  serviceName: "voting-relay-peers"
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: "voting-relay"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "participant"
        dedalus.dev/instance: "1"
        dedalus.dev/part: "participant"
        dedalus.dev/protocol: "voting-relay"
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
                  dedalus.dev/protocol: "voting-relay"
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
                  dedalus.dev/protocol: "voting-relay"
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
                dedalus.dev/protocol: "voting-relay"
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
      serviceAccountName: "voting-relay-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "voting-relay-e9b933a479"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/instance: "voting-relay"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "voting-relay"
    dedalus.dev/plan: "voting-relay-e9b933a479"
  name: "voting-relay-participant-2"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "voting-relay"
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
      dedalus.dev/protocol: "voting-relay"
      dedalus.dev/role: "node"
  serviceName: "voting-relay-peers"
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: "voting-relay"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "participant"
        dedalus.dev/instance: "2"
        dedalus.dev/part: "participant"
        dedalus.dev/protocol: "voting-relay"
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
                  dedalus.dev/protocol: "voting-relay"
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
                  dedalus.dev/protocol: "voting-relay"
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
                dedalus.dev/protocol: "voting-relay"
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
      serviceAccountName: "voting-relay-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "voting-relay-e9b933a479"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/instance: "voting-relay"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "voting-relay"
    dedalus.dev/plan: "voting-relay-e9b933a479"
  name: "voting-relay-router"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "voting-relay"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  podManagementPolicy: "Parallel"
  replicas: 3
  revisionHistoryLimit: 2
  selector:
    matchLabels:
      dedalus.dev/protocol: "voting-relay"
      dedalus.dev/role: "router"
  serviceName: "voting-relay-peers"
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: "voting-relay"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/protocol: "voting-relay"
        dedalus.dev/role: "router"
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  dedalus.dev/protocol: "voting-relay"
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
      serviceAccountName: "voting-relay-node"
      terminationGracePeriodSeconds: 20
      volumes:
      - configMap:
          name: "voting-relay-e9b933a479"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
