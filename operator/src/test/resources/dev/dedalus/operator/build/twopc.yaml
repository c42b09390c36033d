---
apiVersion: "dedalus.dev/v1alpha1"
kind: "DedalusPlan"
metadata:
  annotations:
    dedalus.dev/inputs: "inputs"
  labels:
    app.kubernetes.io/instance: "twopc"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "twopc"
  name: "twopc-6a1db2937e"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "twopc"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  protocol: "twopc"
  plan:
    hash: "6a1db2937e4eb746bdd991e0b9039ec3"
    nodesHash: "c354d530356eac4f4c642b2358d99acb"
    program: "47f1f74b941669fa77b6d559fe2ffb61"
    kept:
    - name: "coordinator.answered"
      declaration: "(client: client, id: int, done: bool)"
    - name: "coordinator.lows"
      declaration: "(client: client, low: int) key (client) keep max(low)"
    - name: "coordinator.running"
      declaration: "(client: client, id: int, account: string, at: node)"
    - name: "coordinator.unsettled"
      declaration: "(client: client, id: int, account: string, at: node)"
    - name: "participant.balances"
      declaration: "(account: string, amount: int)"
    - name: "participant.prepared"
      declaration: "(client: client, id: int, account: string, change: int)"
    nodeImage: "example/node:1"
    components:
    - name: "coordinator"
      component: "coordinator"
      instances: 1
      partitions: 4
      survives: 0
      key:
        ack:
        - "client"
        answer:
        - "#1"
        answered:
        - "client"
        ask:
        - "client"
        balance:
        - "client"
        - "id"
        - "account"
        begins:
        - "#1"
        changes:
        - "#1"
        decided:
        - "#1"
        deposit:
        - "client"
        known:
        - "#1"
        late:
        - "c"
        lows:
        - "client"
        lows'best:
        - "client"
        lows'top:
        - "client"
        missing:
        - "#1"
        running:
        - "client"
        sound:
        - "#1"
        transfer:
        - "client"
        unheard:
        - "c"
        unsettled:
        - "client"
        vote:
        - "client"
        yes:
        - "client"
      keeps:
      - "answered"
      - "lows"
      - "running"
      - "unsettled"
      loadMicrosPerRequest: 3.48
      logs: true
    - name: "participant"
      component: "participant"
      instances: 3
      partitions: 1
      survives: 0
      key: {}
      keeps:
      - "balances"
      - "prepared"
      loadMicrosPerRequest: 3.464
      logs: true
    routers: 1
    routerLoadMicrosPerRequest: 2.405
    channels:
    - from: "coordinator"
      to: "coordinator"
    - from: "coordinator"
      to: "participant"
    - from: "coordinator"
      to: "router"
    - from: "participant"
      to: "coordinator"
    - from: "participant"
      to: "router"
    - from: "router"
      to: "coordinator"
    - from: "router"
      to: "router"
    steps:
    - "co-hash-partitioning of coordinator, 4 partitions"
    wouldHelp: []
    predicted:
      throughputPerSecond: 287388.0
      busiest: "coordinator"
      addedHops: 0
      pods: 8
    fragileAnswers:
    - request: "transfer"
      reply: "done"
      components:
      - "coordinator"
    - request: "transfer"
      reply: "refused"
      components:
      - "coordinator"
    - request: "deposit"
      reply: "done"
      components:
      - "coordinator"
    - request: "deposit"
      reply: "refused"
      components:
      - "coordinator"
    - request: "balance"
      reply: "holds"
      components:
      - "coordinator"
    - request: "balance"
      reply: "busy"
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
    app.kubernetes.io/instance: "twopc"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "twopc"
  name: "twopc-6a1db2937e"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "twopc"
    uid: "00000000-0000-0000-0000-000000000001"
binaryData:
  plan.json.gz: "packed"
data:
  addresses.json: |
    {
      "coordinator-0-0" : "twopc-coordinator-0-0.twopc-peers:7400",
      "coordinator-0-1" : "twopc-coordinator-0-1.twopc-peers:7400",
      "coordinator-0-2" : "twopc-coordinator-0-2.twopc-peers:7400",
      "coordinator-0-3" : "twopc-coordinator-0-3.twopc-peers:7400",
      "participant-0-0" : "twopc-participant-0-0.twopc-peers:7400",
      "participant-1-0" : "twopc-participant-1-0.twopc-peers:7400",
      "participant-2-0" : "twopc-participant-2-0.twopc-peers:7400",
      "router-0" : "twopc-router-0.twopc-peers:7400",
      "router-1" : "twopc-router-1.twopc-peers:7400",
      "router-2" : "twopc-router-2.twopc-peers:7400",
      "router-3" : "twopc-router-3.twopc-peers:7400",
      "router-4" : "twopc-router-4.twopc-peers:7400",
      "router-5" : "twopc-router-5.twopc-peers:7400",
      "router-6" : "twopc-router-6.twopc-peers:7400",
      "router-7" : "twopc-router-7.twopc-peers:7400",
      "router-8" : "twopc-router-8.twopc-peers:7400",
      "router-9" : "twopc-router-9.twopc-peers:7400",
      "router-10" : "twopc-router-10.twopc-peers:7400",
      "router-11" : "twopc-router-11.twopc-peers:7400",
      "router-12" : "twopc-router-12.twopc-peers:7400",
      "router-13" : "twopc-router-13.twopc-peers:7400",
      "router-14" : "twopc-router-14.twopc-peers:7400",
      "router-15" : "twopc-router-15.twopc-peers:7400",
      "router-16" : "twopc-router-16.twopc-peers:7400",
      "router-17" : "twopc-router-17.twopc-peers:7400",
      "router-18" : "twopc-router-18.twopc-peers:7400",
      "router-19" : "twopc-router-19.twopc-peers:7400",
      "router-20" : "twopc-router-20.twopc-peers:7400",
      "router-21" : "twopc-router-21.twopc-peers:7400",
      "router-22" : "twopc-router-22.twopc-peers:7400",
      "router-23" : "twopc-router-23.twopc-peers:7400",
      "router-24" : "twopc-router-24.twopc-peers:7400",
      "router-25" : "twopc-router-25.twopc-peers:7400",
      "router-26" : "twopc-router-26.twopc-peers:7400",
      "router-27" : "twopc-router-27.twopc-peers:7400",
      "router-28" : "twopc-router-28.twopc-peers:7400",
      "router-29" : "twopc-router-29.twopc-peers:7400",
      "router-30" : "twopc-router-30.twopc-peers:7400",
      "router-31" : "twopc-router-31.twopc-peers:7400",
      "router-32" : "twopc-router-32.twopc-peers:7400",
      "router-33" : "twopc-router-33.twopc-peers:7400",
      "router-34" : "twopc-router-34.twopc-peers:7400",
      "router-35" : "twopc-router-35.twopc-peers:7400",
      "router-36" : "twopc-router-36.twopc-peers:7400",
      "router-37" : "twopc-router-37.twopc-peers:7400",
      "router-38" : "twopc-router-38.twopc-peers:7400",
      "router-39" : "twopc-router-39.twopc-peers:7400",
      "router-40" : "twopc-router-40.twopc-peers:7400",
      "router-41" : "twopc-router-41.twopc-peers:7400",
      "router-42" : "twopc-router-42.twopc-peers:7400",
      "router-43" : "twopc-router-43.twopc-peers:7400",
      "router-44" : "twopc-router-44.twopc-peers:7400",
      "router-45" : "twopc-router-45.twopc-peers:7400",
      "router-46" : "twopc-router-46.twopc-peers:7400",
      "router-47" : "twopc-router-47.twopc-peers:7400",
      "router-48" : "twopc-router-48.twopc-peers:7400",
      "router-49" : "twopc-router-49.twopc-peers:7400",
      "router-50" : "twopc-router-50.twopc-peers:7400",
      "router-51" : "twopc-router-51.twopc-peers:7400",
      "router-52" : "twopc-router-52.twopc-peers:7400",
      "router-53" : "twopc-router-53.twopc-peers:7400",
      "router-54" : "twopc-router-54.twopc-peers:7400",
      "router-55" : "twopc-router-55.twopc-peers:7400",
      "router-56" : "twopc-router-56.twopc-peers:7400",
      "router-57" : "twopc-router-57.twopc-peers:7400",
      "router-58" : "twopc-router-58.twopc-peers:7400",
      "router-59" : "twopc-router-59.twopc-peers:7400",
      "router-60" : "twopc-router-60.twopc-peers:7400",
      "router-61" : "twopc-router-61.twopc-peers:7400",
      "router-62" : "twopc-router-62.twopc-peers:7400",
      "router-63" : "twopc-router-63.twopc-peers:7400",
      "router-64" : "twopc-router-64.twopc-peers:7400",
      "router-65" : "twopc-router-65.twopc-peers:7400",
      "router-66" : "twopc-router-66.twopc-peers:7400",
      "router-67" : "twopc-router-67.twopc-peers:7400",
      "router-68" : "twopc-router-68.twopc-peers:7400",
      "router-69" : "twopc-router-69.twopc-peers:7400",
      "router-70" : "twopc-router-70.twopc-peers:7400",
      "router-71" : "twopc-router-71.twopc-peers:7400",
      "router-72" : "twopc-router-72.twopc-peers:7400",
      "router-73" : "twopc-router-73.twopc-peers:7400",
      "router-74" : "twopc-router-74.twopc-peers:7400",
      "router-75" : "twopc-router-75.twopc-peers:7400",
      "router-76" : "twopc-router-76.twopc-peers:7400",
      "router-77" : "twopc-router-77.twopc-peers:7400",
      "router-78" : "twopc-router-78.twopc-peers:7400",
      "router-79" : "twopc-router-79.twopc-peers:7400",
      "router-80" : "twopc-router-80.twopc-peers:7400",
      "router-81" : "twopc-router-81.twopc-peers:7400",
      "router-82" : "twopc-router-82.twopc-peers:7400",
      "router-83" : "twopc-router-83.twopc-peers:7400",
      "router-84" : "twopc-router-84.twopc-peers:7400",
      "router-85" : "twopc-router-85.twopc-peers:7400",
      "router-86" : "twopc-router-86.twopc-peers:7400",
      "router-87" : "twopc-router-87.twopc-peers:7400",
      "router-88" : "twopc-router-88.twopc-peers:7400",
      "router-89" : "twopc-router-89.twopc-peers:7400",
      "router-90" : "twopc-router-90.twopc-peers:7400",
      "router-91" : "twopc-router-91.twopc-peers:7400",
      "router-92" : "twopc-router-92.twopc-peers:7400",
      "router-93" : "twopc-router-93.twopc-peers:7400",
      "router-94" : "twopc-router-94.twopc-peers:7400",
      "router-95" : "twopc-router-95.twopc-peers:7400",
      "router-96" : "twopc-router-96.twopc-peers:7400",
      "router-97" : "twopc-router-97.twopc-peers:7400",
      "router-98" : "twopc-router-98.twopc-peers:7400",
      "router-99" : "twopc-router-99.twopc-peers:7400"
    }
immutable: true
---
apiVersion: "v1"
kind: "ServiceAccount"
metadata:
  labels:
    app.kubernetes.io/instance: "twopc"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "twopc"
  name: "twopc-node"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "twopc"
    uid: "00000000-0000-0000-0000-000000000001"
automountServiceAccountToken: false
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/instance: "twopc"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "twopc"
  name: "twopc-peers"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "twopc"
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
    dedalus.dev/protocol: "twopc"
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/instance: "twopc"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "twopc"
  name: "twopc"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "twopc"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  ports:
  - name: "clients"
    port: 8080
    protocol: "TCP"
    targetPort: "clients"
  selector:
    dedalus.dev/protocol: "twopc"
    dedalus.dev/role: "router"
  type: "ClusterIP"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/instance: "twopc"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "twopc"
  name: "twopc-coordinator-part"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "twopc"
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
          dedalus.dev/protocol: "twopc"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "participant"
          dedalus.dev/part: "participant"
          dedalus.dev/protocol: "twopc"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/protocol: "twopc"
          dedalus.dev/role: "router"
  ingress:
  - from:
    - podSelector:
        matchLabels:
          dedalus.dev/component: "coordinator"
          dedalus.dev/part: "coordinator"
          dedalus.dev/protocol: "twopc"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "participant"
          dedalus.dev/part: "participant"
          dedalus.dev/protocol: "twopc"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/protocol: "twopc"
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
      dedalus.dev/protocol: "twopc"
      dedalus.dev/role: "node"
  policyTypes:
  - "Ingress"
  - "Egress"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/instance: "twopc"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "twopc"
  name: "twopc-participant-part"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "twopc"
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
          dedalus.dev/protocol: "twopc"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/protocol: "twopc"
          dedalus.dev/role: "router"
  ingress:
  - from:
    - podSelector:
        matchLabels:
          dedalus.dev/component: "coordinator"
          dedalus.dev/part: "coordinator"
          dedalus.dev/protocol: "twopc"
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
      dedalus.dev/protocol: "twopc"
      dedalus.dev/role: "node"
  policyTypes:
  - "Ingress"
  - "Egress"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/instance: "twopc"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "twopc"
  name: "twopc-router"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "twopc"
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
          dedalus.dev/protocol: "twopc"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/protocol: "twopc"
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
          dedalus.dev/protocol: "twopc"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "participant"
          dedalus.dev/part: "participant"
          dedalus.dev/protocol: "twopc"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/protocol: "twopc"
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
      dedalus.dev/protocol: "twopc"
      dedalus.dev/role: "router"
  policyTypes:
  - "Ingress"
  - "Egress"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  labels:
    app.kubernetes.io/instance: "twopc"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "twopc"
  name: "twopc-router"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "twopc"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      dedalus.dev/protocol: "twopc"
      dedalus.dev/role: "router"
  unhealthyPodEvictionPolicy: "AlwaysAllow"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  labels:
    app.kubernetes.io/instance: "twopc"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "twopc"
  name: "twopc-coordinator-nodes"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "twopc"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  minAvailable: 3
  selector:
    matchLabels:
      dedalus.dev/component: "coordinator"
      dedalus.dev/protocol: "twopc"
      dedalus.dev/role: "node"
  unhealthyPodEvictionPolicy: "AlwaysAllow"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  labels:
    app.kubernetes.io/instance: "twopc"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "twopc"
  name: "twopc-participant-nodes"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "twopc"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  minAvailable: 2
  selector:
    matchLabels:
      dedalus.dev/component: "participant"
      dedalus.dev/protocol: "twopc"
      dedalus.dev/role: "node"
  unhealthyPodEvictionPolicy: "AlwaysAllow"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/instance: "twopc"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "twopc"
    dedalus.dev/plan: "twopc-6a1db2937e"
  name: "twopc-coordinator-0"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "twopc"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: "Retain"
    whenScaled: "Retain"
  podManagementPolicy: "Parallel"
  replicas: 4
  revisionHistoryLimit: 2
  selector:
    matchLabels:
      dedalus.dev/component: "coordinator"
      dedalus.dev/instance: "0"
      dedalus.dev/part: "coordinator"
      dedalus.dev/protocol: "twopc"
      dedalus.dev/role: "node"
  serviceName: "twopc-peers"
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: "twopc"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "coordinator"
        dedalus.dev/instance: "0"
        dedalus.dev/part: "coordinator"
        dedalus.dev/protocol: "twopc"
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
                  dedalus.dev/protocol: "twopc"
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
                  dedalus.dev/protocol: "twopc"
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
                dedalus.dev/protocol: "twopc"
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
          name: "data-c354d53035"
      enableServiceLinks: false
      securityContext:
        fsGroup: 65532
        fsGroupChangePolicy: "OnRootMismatch"
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "twopc-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "twopc-6a1db2937e"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
  volumeClaimTemplates:
  - apiVersion: "v1"
    kind: "PersistentVolumeClaim"
    metadata:
      labels:
        dedalus.dev/protocol: "twopc"
      name: "data-c354d53035"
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
    app.kubernetes.io/instance: "twopc"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "twopc"
    dedalus.dev/plan: "twopc-6a1db2937e"
  name: "twopc-participant-0"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "twopc"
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
      dedalus.dev/component: "participant"
      dedalus.dev/instance: "0"
      dedalus.dev/part: "participant"
      dedalus.dev/protocol: "twopc"
      dedalus.dev/role: "node"
  serviceName: "twopc-peers"
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: "twopc"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "participant"
        dedalus.dev/instance: "0"
        dedalus.dev/part: "participant"
        dedalus.dev/protocol: "twopc"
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
                  dedalus.dev/protocol: "twopc"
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
                  dedalus.dev/protocol: "twopc"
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
                dedalus.dev/protocol: "twopc"
                dedalus.dev/role: "node"
            topologyKey: "kubernetes.io/hostname"
      automountServiceAccountToken: false
      containers:
      - args:
        - "dev.dedalus.node.NodeMain"
        - "--node"
        - "participant-0-"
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
          name: "data-c354d53035"
      enableServiceLinks: false
      securityContext:
        fsGroup: 65532
        fsGroupChangePolicy: "OnRootMismatch"
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "twopc-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "twopc-6a1db2937e"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
  volumeClaimTemplates:
  - apiVersion: "v1"
    kind: "PersistentVolumeClaim"
    metadata:
      labels:
        dedalus.dev/protocol: "twopc"
      name: "data-c354d53035"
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
    app.kubernetes.io/instance: "twopc"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "twopc"
    dedalus.dev/plan: "twopc-6a1db2937e"
  name: "twopc-participant-1"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "twopc"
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
      dedalus.dev/component: "participant"
      dedalus.dev/instance: "1"
      dedalus.dev/part: "participant"
      dedalus.dev/protocol: "twopc"
      dedalus.dev/role: "node"
  serviceName: "twopc-peers"
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: "twopc"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "participant"
        dedalus.dev/instance: "1"
        dedalus.dev/part: "participant"
        dedalus.dev/protocol: "twopc"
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
                  dedalus.dev/protocol: "twopc"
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
                  dedalus.dev/protocol: "twopc"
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
                dedalus.dev/protocol: "twopc"
                dedalus.dev/role: "node"
            topologyKey: "kubernetes.io/hostname"
      automountServiceAccountToken: false
      containers:
      - args:
        - "dev.dedalus.node.NodeMain"
        - "--node"
        - "participant-1-"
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
          name: "data-c354d53035"
      enableServiceLinks: false
      securityContext:
        fsGroup: 65532
        fsGroupChangePolicy: "OnRootMismatch"
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "twopc-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "twopc-6a1db2937e"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
  volumeClaimTemplates:
  - apiVersion: "v1"
    kind: "PersistentVolumeClaim"
    metadata:
      labels:
        dedalus.dev/protocol: "twopc"
      name: "data-c354d53035"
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
    app.kubernetes.io/instance: "twopc"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "twopc"
    dedalus.dev/plan: "twopc-6a1db2937e"
  name: "twopc-participant-2"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "twopc"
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
      dedalus.dev/component: "participant"
      dedalus.dev/instance: "2"
      dedalus.dev/part: "participant"
      dedalus.dev/protocol: "twopc"
      dedalus.dev/role: "node"
  serviceName: "twopc-peers"
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: "twopc"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "participant"
        dedalus.dev/instance: "2"
        dedalus.dev/part: "participant"
        dedalus.dev/protocol: "twopc"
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
                  dedalus.dev/protocol: "twopc"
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
                  dedalus.dev/protocol: "twopc"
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
                dedalus.dev/protocol: "twopc"
                dedalus.dev/role: "node"
            topologyKey: "kubernetes.io/hostname"
      automountServiceAccountToken: false
      containers:
      - args:
        - "dev.dedalus.node.NodeMain"
        - "--node"
        - "participant-2-"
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
          name: "data-c354d53035"
      enableServiceLinks: false
      securityContext:
        fsGroup: 65532
        fsGroupChangePolicy: "OnRootMismatch"
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "twopc-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "twopc-6a1db2937e"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
  volumeClaimTemplates:
  - apiVersion: "v1"
    kind: "PersistentVolumeClaim"
    metadata:
      labels:
        dedalus.dev/protocol: "twopc"
      name: "data-c354d53035"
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
    app.kubernetes.io/instance: "twopc"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "twopc"
    dedalus.dev/plan: "twopc-6a1db2937e"
  name: "twopc-router"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "twopc"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  podManagementPolicy: "Parallel"
  replicas: 1
  revisionHistoryLimit: 2
  selector:
    matchLabels:
      dedalus.dev/protocol: "twopc"
      dedalus.dev/role: "router"
  serviceName: "twopc-peers"
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: "twopc"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/protocol: "twopc"
        dedalus.dev/role: "router"
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  dedalus.dev/protocol: "twopc"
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
      serviceAccountName: "twopc-node"
      terminationGracePeriodSeconds: 20
      volumes:
      - configMap:
          name: "twopc-6a1db2937e"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
