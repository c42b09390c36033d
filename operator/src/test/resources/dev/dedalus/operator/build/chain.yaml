---
apiVersion: "dedalus.dev/v1alpha1"
kind: "DedalusPlan"
metadata:
  annotations:
    dedalus.dev/inputs: "inputs"
  labels:
    app.kubernetes.io/instance: "chain"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "chain"
  name: "chain-d1eb9c3788"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "chain"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  protocol: "chain"
  plan:
    hash: "d1eb9c37881706df5efcd4fb7770e177"
    nodesHash: "005fee6569c7890fdb1258c845b06d91"
    program: "c211dff34b63780be2a3e4bb5df15a23"
    kept:
    - name: "replica.data"
      declaration: "(key: string, p: (int, int), value: string) key (key) keep max(p)"
    - name: "replica.heard"
      declaration: "(r: node)"
    - name: "replica.known"
      declaration: "(#1: client, #2: int, #3: (int, int))"
    - name: "replica.last"
      declaration: "(n: int) key () keep max(n)"
    - name: "replica.life"
      declaration: "(b: int) key () keep max(b)"
    - name: "replica.lows"
      declaration: "(client: client, low: int) key (client) keep max(low)"
    - name: "replica.open"
      declaration: "(p: (int, int), client: client, id: int, low: int, key: string,\
        \ value: string)"
    - name: "replica.written"
      declaration: "(client: client, id: int, p: (int, int))"
    nodeImage: "example/node:1"
    components:
    - name: "replica"
      component: "replica"
      instances: 3
      partitions: 1
      survives: 0
      key: {}
      keeps:
      - "data"
      - "heard"
      - "known"
      - "last"
      - "life"
      - "lows"
      - "open"
      - "written"
      loadMicrosPerRequest: 5.334
      ready: "ready"
      logs: true
    routers: 1
    routerLoadMicrosPerRequest: 2.626
    channels:
    - from: "replica"
      to: "replica"
    - from: "replica"
      to: "router"
    - from: "router"
      to: "replica"
    - from: "router"
      to: "router"
    steps: []
    wouldHelp:
    - "co-hash-partitioning of replica: r12 depends on `incarnation`: it is not partitioned"
    - "any-partitioning of replica: r12 depends on `incarnation`: it is not partitioned"
    - "mutually-independent-decoupling of replica: r7 reads `update`, which the other\
      \ half derives"
    - "functional-decoupling of replica: r7 reads `update`, which the other half derives"
    - "monotone-decoupling of replica: r7 reads `update`, which the other half derives"
    - "both-monotone-decoupling of replica: r6 derives for the next tick only"
    - "mutually-independent-decoupling of replica: r7 reads `update`, which the other\
      \ half derives"
    - "functional-decoupling of replica: r7 reads `update`, which the other half derives"
    - "monotone-decoupling of replica: r7 reads `update`, which the other half derives"
    - "both-monotone-decoupling of replica: r6 derives for the next tick only"
    - "mutually-independent-decoupling of replica: r25 reads `query`, which the other\
      \ half derives"
    - "functional-decoupling of replica: r25 reads `query`, which the other half derives"
    - "monotone-decoupling of replica: r25 reads `query`, which the other half derives"
    - "both-monotone-decoupling of replica: r6 derives for the next tick only"
    - "mutually-independent-decoupling of replica: r12 depends on `incarnation`: such\
      \ rules do not move"
    - "functional-decoupling of replica: r12 depends on `incarnation`: such rules\
      \ do not move"
    - "monotone-decoupling of replica: r12 depends on `incarnation`: such rules do\
      \ not move"
    - "both-monotone-decoupling of replica: r12 depends on `incarnation`: such rules\
      \ do not move"
    - "mutually-independent-decoupling of replica: r18 reads `pass`, which the other\
      \ half derives"
    - "functional-decoupling of replica: r18 reads `pass`, which the other half derives"
    - "monotone-decoupling of replica: r18 reads `pass`, which the other half derives"
    - "both-monotone-decoupling of replica: r6 derives for the next tick only"
    - "mutually-independent-decoupling of replica: r23 reads `sent`, which the other\
      \ half derives"
    - "functional-decoupling of replica: several facts of `sent` may give one `stored`:\
      \ the head does not determine all that r23 reads"
    - "monotone-decoupling of replica: r23 reads `sent`, which does not persist"
    - "both-monotone-decoupling of replica: r6 derives for the next tick only"
    - "mutually-independent-decoupling of replica: table open reads `passed`, which\
      \ the other half derives"
    - "functional-decoupling of replica: table open reads `passed`, which the other\
      \ half derives"
    - "monotone-decoupling of replica: table open reads `passed`, which the other\
      \ half derives"
    - "both-monotone-decoupling of replica: r6 derives for the next tick only"
    - "mutually-independent-decoupling of replica: r26 reads the arrival `query`,\
      \ and so does the other half"
    - "functional-decoupling of replica: r26 reads the arrival `query`, and so does\
      \ the other half"
    - "monotone-decoupling of replica: r26 reads the arrival `query`, and so does\
      \ the other half"
    - "both-monotone-decoupling of replica: r26 reads the arrival `query`, and so\
      \ does the other half"
    - "mutually-independent-decoupling of replica: r25 reads the arrival `query`,\
      \ and so does the other half"
    - "functional-decoupling of replica: r25 reads the arrival `query`, and so does\
      \ the other half"
    - "monotone-decoupling of replica: r25 reads the arrival `query`, and so does\
      \ the other half"
    - "both-monotone-decoupling of replica: r25 reads the arrival `query`, and so\
      \ does the other half"
    - "mutually-independent-decoupling of replica: r30 depends on `incarnation`: such\
      \ rules do not move"
    - "functional-decoupling of replica: r30 depends on `incarnation`: such rules\
      \ do not move"
    - "monotone-decoupling of replica: r30 depends on `incarnation`: such rules do\
      \ not move"
    - "both-monotone-decoupling of replica: r30 depends on `incarnation`: such rules\
      \ do not move"
    - "mutually-independent-decoupling of replica: r30 reads the arrival `again`,\
      \ and so does the other half"
    - "functional-decoupling of replica: r30 reads the arrival `again`, and so does\
      \ the other half"
    - "monotone-decoupling of replica: r30 reads the arrival `again`, and so does\
      \ the other half"
    - "both-monotone-decoupling of replica: r30 reads the arrival `again`, and so\
      \ does the other half"
    - "mutually-independent-decoupling of replica: r32 reads the arrival `lacks`,\
      \ and so does the other half"
    - "functional-decoupling of replica: r32 reads the arrival `lacks`, and so does\
      \ the other half"
    - "monotone-decoupling of replica: r32 reads the arrival `lacks`, and so does\
      \ the other half"
    - "both-monotone-decoupling of replica: r32 reads the arrival `lacks`, and so\
      \ does the other half"
    - "mutually-independent-decoupling of replica: r8 reads `ready`, which the other\
      \ half derives"
    - "functional-decoupling of replica: r8 reads `ready`, which the other half derives"
    - "monotone-decoupling of replica: r8 reads `ready`, which the other half derives"
    - "both-monotone-decoupling of replica: r33 reads the arrival `has`, and so does\
      \ the other half"
    - "mutually-independent-decoupling of replica: r12 depends on `incarnation`: such\
      \ rules do not move"
    - "functional-decoupling of replica: r12 depends on `incarnation`: such rules\
      \ do not move"
    - "monotone-decoupling of replica: r12 depends on `incarnation`: such rules do\
      \ not move"
    - "both-monotone-decoupling of replica: r12 depends on `incarnation`: such rules\
      \ do not move"
    - "mutually-independent-decoupling of replica: r12 depends on `incarnation`: such\
      \ rules do not move"
    - "functional-decoupling of replica: r12 depends on `incarnation`: such rules\
      \ do not move"
    - "monotone-decoupling of replica: r12 depends on `incarnation`: such rules do\
      \ not move"
    - "both-monotone-decoupling of replica: r12 depends on `incarnation`: such rules\
      \ do not move"
    - "mutually-independent-decoupling of replica: r8 reads `ready`, which the other\
      \ half derives"
    - "functional-decoupling of replica: r8 reads `ready`, which the other half derives"
    - "monotone-decoupling of replica: r8 reads `ready`, which the other half derives"
    - "both-monotone-decoupling of replica: r33 reads the arrival `has`, and so does\
      \ the other half"
    - "mutually-independent-decoupling of replica: r12 depends on `incarnation`: such\
      \ rules do not move"
    - "functional-decoupling of replica: r12 depends on `incarnation`: such rules\
      \ do not move"
    - "monotone-decoupling of replica: r12 depends on `incarnation`: such rules do\
      \ not move"
    - "both-monotone-decoupling of replica: r12 depends on `incarnation`: such rules\
      \ do not move"
    - "mutually-independent-decoupling of replica: r18 reads `life`, which the other\
      \ half derives"
    - "functional-decoupling of replica: r18 reads `life`, which the other half derives"
    - "monotone-decoupling of replica: r18 reads `life`, which the other half derives"
    - "both-monotone-decoupling of replica: r34 reads the arrival `lacks`, and so\
      \ does the other half"
    - "mutually-independent-decoupling of replica: r25 reads `query`, which the other\
      \ half derives"
    - "functional-decoupling of replica: r25 joins 3 literals that change; a functional\
      \ rule has one"
    - "monotone-decoupling of replica: r25 does more with the arrival `query` than\
      \ put it into a table"
    - "both-monotone-decoupling of replica: r6 derives for the next tick only"
    - "mutually-independent-decoupling of replica: r32 reads the arrival `lacks`,\
      \ and so does the other half"
    - "functional-decoupling of replica: r32 reads the arrival `lacks`, and so does\
      \ the other half"
    - "monotone-decoupling of replica: r32 reads the arrival `lacks`, and so does\
      \ the other half"
    - "both-monotone-decoupling of replica: r32 reads the arrival `lacks`, and so\
      \ does the other half"
    - "mutually-independent-decoupling of replica: r12 depends on `incarnation`: such\
      \ rules do not move"
    - "functional-decoupling of replica: r12 depends on `incarnation`: such rules\
      \ do not move"
    - "monotone-decoupling of replica: r12 depends on `incarnation`: such rules do\
      \ not move"
    - "both-monotone-decoupling of replica: r12 depends on `incarnation`: such rules\
      \ do not move"
    - "mutually-independent-decoupling of replica: r12 depends on `incarnation`: such\
      \ rules do not move"
    - "functional-decoupling of replica: r12 depends on `incarnation`: such rules\
      \ do not move"
    - "monotone-decoupling of replica: r12 depends on `incarnation`: such rules do\
      \ not move"
    - "both-monotone-decoupling of replica: r12 depends on `incarnation`: such rules\
      \ do not move"
    - "mutually-independent-decoupling of replica: r27 reads `heard`, which the other\
      \ half derives"
    - "functional-decoupling of replica: r27 reads `heard`, which the other half derives"
    - "monotone-decoupling of replica: r27 reads `heard`, which the other half derives"
    - "both-monotone-decoupling of replica: r33 reads the arrival `has`, and so does\
      \ the other half"
    - "mutually-independent-decoupling of replica: r12 depends on `incarnation`: such\
      \ rules do not move"
    - "functional-decoupling of replica: r12 depends on `incarnation`: such rules\
      \ do not move"
    - "monotone-decoupling of replica: r12 depends on `incarnation`: such rules do\
      \ not move"
    - "both-monotone-decoupling of replica: r12 depends on `incarnation`: such rules\
      \ do not move"
    - "mutually-independent-decoupling of replica: r28 reads `heards`, which the other\
      \ half derives"
    - "functional-decoupling of replica: r28 reads `heards`, which the other half\
      \ derives"
    predicted:
      throughputPerSecond: 187475.0
      busiest: "replica"
      addedHops: 0
      pods: 4
    fragileAnswers: []
    objects:
      create: []
      change: []
      delete: []
    certificate: "holds: 0 steps, each derived again"
---
apiVersion: "v1"
kind: "ConfigMap"
metadata:
  labels:
    app.kubernetes.io/instance: "chain"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "chain"
  name: "chain-d1eb9c3788"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "chain"
    uid: "00000000-0000-0000-0000-000000000001"
binaryData:
  plan.json.gz: "packed"
data:
  addresses.json: |
    {
      "replica-0-0" : "chain-replica-0-0.chain-peers:7400",
      "replica-1-0" : "chain-replica-1-0.chain-peers:7400",
      "replica-2-0" : "chain-replica-2-0.chain-peers:7400",
      "router-0" : "chain-router-0.chain-peers:7400",
      "router-1" : "chain-router-1.chain-peers:7400",
      "router-2" : "chain-router-2.chain-peers:7400",
      "router-3" : "chain-router-3.chain-peers:7400",
      "router-4" : "chain-router-4.chain-peers:7400",
      "router-5" : "chain-router-5.chain-peers:7400",
      "router-6" : "chain-router-6.chain-peers:7400",
      "router-7" : "chain-router-7.chain-peers:7400",
      "router-8" : "chain-router-8.chain-peers:7400",
      "router-9" : "chain-router-9.chain-peers:7400",
      "router-10" : "chain-router-10.chain-peers:7400",
      "router-11" : "chain-router-11.chain-peers:7400",
      "router-12" : "chain-router-12.chain-peers:7400",
      "router-13" : "chain-router-13.chain-peers:7400",
      "router-14" : "chain-router-14.chain-peers:7400",
      "router-15" : "chain-router-15.chain-peers:7400",
      "router-16" : "chain-router-16.chain-peers:7400",
      "router-17" : "chain-router-17.chain-peers:7400",
      "router-18" : "chain-router-18.chain-peers:7400",
      "router-19" : "chain-router-19.chain-peers:7400",
      "router-20" : "chain-router-20.chain-peers:7400",
      "router-21" : "chain-router-21.chain-peers:7400",
      "router-22" : "chain-router-22.chain-peers:7400",
      "router-23" : "chain-router-23.chain-peers:7400",
      "router-24" : "chain-router-24.chain-peers:7400",
      "router-25" : "chain-router-25.chain-peers:7400",
      "router-26" : "chain-router-26.chain-peers:7400",
      "router-27" : "chain-router-27.chain-peers:7400",
      "router-28" : "chain-router-28.chain-peers:7400",
      "router-29" : "chain-router-29.chain-peers:7400",
      "router-30" : "chain-router-30.chain-peers:7400",
      "router-31" : "chain-router-31.chain-peers:7400",
      "router-32" : "chain-router-32.chain-peers:7400",
      "router-33" : "chain-router-33.chain-peers:7400",
      "router-34" : "chain-router-34.chain-peers:7400",
      "router-35" : "chain-router-35.chain-peers:7400",
      "router-36" : "chain-router-36.chain-peers:7400",
      "router-37" : "chain-router-37.chain-peers:7400",
      "router-38" : "chain-router-38.chain-peers:7400",
      "router-39" : "chain-router-39.chain-peers:7400",
      "router-40" : "chain-router-40.chain-peers:7400",
      "router-41" : "chain-router-41.chain-peers:7400",
      "router-42" : "chain-router-42.chain-peers:7400",
      "router-43" : "chain-router-43.chain-peers:7400",
      "router-44" : "chain-router-44.chain-peers:7400",
      "router-45" : "chain-router-45.chain-peers:7400",
      "router-46" : "chain-router-46.chain-peers:7400",
      "router-47" : "chain-router-47.chain-peers:7400",
      "router-48" : "chain-router-48.chain-peers:7400",
      "router-49" : "chain-router-49.chain-peers:7400",
      "router-50" : "chain-router-50.chain-peers:7400",
      "router-51" : "chain-router-51.chain-peers:7400",
      "router-52" : "chain-router-52.chain-peers:7400",
      "router-53" : "chain-router-53.chain-peers:7400",
      "router-54" : "chain-router-54.chain-peers:7400",
      "router-55" : "chain-router-55.chain-peers:7400",
      "router-56" : "chain-router-56.chain-peers:7400",
      "router-57" : "chain-router-57.chain-peers:7400",
      "router-58" : "chain-router-58.chain-peers:7400",
      "router-59" : "chain-router-59.chain-peers:7400",
      "router-60" : "chain-router-60.chain-peers:7400",
      "router-61" : "chain-router-61.chain-peers:7400",
      "router-62" : "chain-router-62.chain-peers:7400",
      "router-63" : "chain-router-63.chain-peers:7400",
      "router-64" : "chain-router-64.chain-peers:7400",
      "router-65" : "chain-router-65.chain-peers:7400",
      "router-66" : "chain-router-66.chain-peers:7400",
      "router-67" : "chain-router-67.chain-peers:7400",
      "router-68" : "chain-router-68.chain-peers:7400",
      "router-69" : "chain-router-69.chain-peers:7400",
      "router-70" : "chain-router-70.chain-peers:7400",
      "router-71" : "chain-router-71.chain-peers:7400",
      "router-72" : "chain-router-72.chain-peers:7400",
      "router-73" : "chain-router-73.chain-peers:7400",
      "router-74" : "chain-router-74.chain-peers:7400",
      "router-75" : "chain-router-75.chain-peers:7400",
      "router-76" : "chain-router-76.chain-peers:7400",
      "router-77" : "chain-router-77.chain-peers:7400",
      "router-78" : "chain-router-78.chain-peers:7400",
      "router-79" : "chain-router-79.chain-peers:7400",
      "router-80" : "chain-router-80.chain-peers:7400",
      "router-81" : "chain-router-81.chain-peers:7400",
      "router-82" : "chain-router-82.chain-peers:7400",
      "router-83" : "chain-router-83.chain-peers:7400",
      "router-84" : "chain-router-84.chain-peers:7400",
      "router-85" : "chain-router-85.chain-peers:7400",
      "router-86" : "chain-router-86.chain-peers:7400",
      "router-87" : "chain-router-87.chain-peers:7400",
      "router-88" : "chain-router-88.chain-peers:7400",
      "router-89" : "chain-router-89.chain-peers:7400",
      "router-90" : "chain-router-90.chain-peers:7400",
      "router-91" : "chain-router-91.chain-peers:7400",
      "router-92" : "chain-router-92.chain-peers:7400",
      "router-93" : "chain-router-93.chain-peers:7400",
      "router-94" : "chain-router-94.chain-peers:7400",
      "router-95" : "chain-router-95.chain-peers:7400",
      "router-96" : "chain-router-96.chain-peers:7400",
      "router-97" : "chain-router-97.chain-peers:7400",
      "router-98" : "chain-router-98.chain-peers:7400",
      "router-99" : "chain-router-99.chain-peers:7400"
    }
immutable: true
---
apiVersion: "v1"
kind: "ServiceAccount"
metadata:
  labels:
    app.kubernetes.io/instance: "chain"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "chain"
  name: "chain-node"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "chain"
    uid: "00000000-0000-0000-0000-000000000001"
automountServiceAccountToken: false
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/instance: "chain"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "chain"
  name: "chain-peers"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "chain"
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
    dedalus.dev/protocol: "chain"
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/instance: "chain"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "chain"
  name: "chain"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "chain"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  ports:
  - name: "clients"
    port: 8080
    protocol: "TCP"
    targetPort: "clients"
  selector:
    dedalus.dev/protocol: "chain"
    dedalus.dev/role: "router"
  type: "ClusterIP"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/instance: "chain"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "chain"
  name: "chain-replica-part"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "chain"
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
          dedalus.dev/protocol: "chain"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/protocol: "chain"
          dedalus.dev/role: "router"
  ingress:
  - from:
    - podSelector:
        matchLabels:
          dedalus.dev/component: "replica"
          dedalus.dev/part: "replica"
          dedalus.dev/protocol: "chain"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/protocol: "chain"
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
      dedalus.dev/component: "replica"
      dedalus.dev/part: "replica"
      dedalus.dev/protocol: "chain"
      dedalus.dev/role: "node"
  policyTypes:
  - "Ingress"
  - "Egress"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/instance: "chain"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "chain"
  name: "chain-router"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "chain"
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
          dedalus.dev/protocol: "chain"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/protocol: "chain"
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
          dedalus.dev/protocol: "chain"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/protocol: "chain"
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
      dedalus.dev/protocol: "chain"
      dedalus.dev/role: "router"
  policyTypes:
  - "Ingress"
  - "Egress"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  labels:
    app.kubernetes.io/instance: "chain"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "chain"
  name: "chain-router"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "chain"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      dedalus.dev/protocol: "chain"
      dedalus.dev/role: "router"
  unhealthyPodEvictionPolicy: "AlwaysAllow"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  labels:
    app.kubernetes.io/instance: "chain"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "chain"
  name: "chain-replica-nodes"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "chain"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  minAvailable: 2
  selector:
    matchLabels:
      dedalus.dev/component: "replica"
      dedalus.dev/protocol: "chain"
      dedalus.dev/role: "node"
  unhealthyPodEvictionPolicy: "AlwaysAllow"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/instance: "chain"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "chain"
    dedalus.dev/plan: "chain-d1eb9c3788"
  name: "chain-replica-0"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "chain"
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
      dedalus.dev/protocol: "chain"
      dedalus.dev/role: "node"
  serviceName: "chain-peers"
  template:
    metadata:
      annotations:
        dedalus.dev/ready: "ready"
      labels:
        app.kubernetes.io/instance: "chain"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "replica"
        dedalus.dev/instance: "0"
        dedalus.dev/part: "replica"
        dedalus.dev/protocol: "chain"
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
                  dedalus.dev/protocol: "chain"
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
                  dedalus.dev/protocol: "chain"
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
                dedalus.dev/protocol: "chain"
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
          failureThreshold: 1
          httpGet:
            path: "/readyz"
            port: "health"
          periodSeconds: 1
          timeoutSeconds: 30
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
          name: "data-005fee6569"
      enableServiceLinks: false
      securityContext:
        fsGroup: 65532
        fsGroupChangePolicy: "OnRootMismatch"
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "chain-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "chain-d1eb9c3788"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
  volumeClaimTemplates:
  - apiVersion: "v1"
    kind: "PersistentVolumeClaim"
    metadata:
      labels:
        dedalus.dev/protocol: "chain"
      name: "data-005fee6569"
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
    app.kubernetes.io/instance: "chain"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "chain"
    dedalus.dev/plan: "chain-d1eb9c3788"
  name: "chain-replica-1"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "chain"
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
      dedalus.dev/protocol: "chain"
      dedalus.dev/role: "node"
  serviceName: "chain-peers"
  template:
    metadata:
      annotations:
        dedalus.dev/ready: "ready"
      labels:
        app.kubernetes.io/instance: "chain"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "replica"
        dedalus.dev/instance: "1"
        dedalus.dev/part: "replica"
        dedalus.dev/protocol: "chain"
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
                  dedalus.dev/protocol: "chain"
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
                  dedalus.dev/protocol: "chain"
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
                dedalus.dev/protocol: "chain"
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
          failureThreshold: 1
          httpGet:
            path: "/readyz"
            port: "health"
          periodSeconds: 1
          timeoutSeconds: 30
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
          name: "data-005fee6569"
      enableServiceLinks: false
      securityContext:
        fsGroup: 65532
        fsGroupChangePolicy: "OnRootMismatch"
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "chain-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "chain-d1eb9c3788"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
  volumeClaimTemplates:
  - apiVersion: "v1"
    kind: "PersistentVolumeClaim"
    metadata:
      labels:
        dedalus.dev/protocol: "chain"
      name: "data-005fee6569"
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
    app.kubernetes.io/instance: "chain"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "chain"
    dedalus.dev/plan: "chain-d1eb9c3788"
  name: "chain-replica-2"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "chain"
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
      dedalus.dev/protocol: "chain"
      dedalus.dev/role: "node"
  serviceName: "chain-peers"
  template:
    metadata:
      annotations:
        dedalus.dev/ready: "ready"
      labels:
        app.kubernetes.io/instance: "chain"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "replica"
        dedalus.dev/instance: "2"
        dedalus.dev/part: "replica"
        dedalus.dev/protocol: "chain"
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
                  dedalus.dev/protocol: "chain"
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
                  dedalus.dev/protocol: "chain"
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
                dedalus.dev/protocol: "chain"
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
          failureThreshold: 1
          httpGet:
            path: "/readyz"
            port: "health"
          periodSeconds: 1
          timeoutSeconds: 30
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
          name: "data-005fee6569"
      enableServiceLinks: false
      securityContext:
        fsGroup: 65532
        fsGroupChangePolicy: "OnRootMismatch"
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "chain-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "chain-d1eb9c3788"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
  volumeClaimTemplates:
  - apiVersion: "v1"
    kind: "PersistentVolumeClaim"
    metadata:
      labels:
        dedalus.dev/protocol: "chain"
      name: "data-005fee6569"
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
    app.kubernetes.io/instance: "chain"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "chain"
    dedalus.dev/plan: "chain-d1eb9c3788"
  name: "chain-router"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "chain"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  podManagementPolicy: "Parallel"
  replicas: 1
  revisionHistoryLimit: 2
  selector:
    matchLabels:
      dedalus.dev/protocol: "chain"
      dedalus.dev/role: "router"
  serviceName: "chain-peers"
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: "chain"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/protocol: "chain"
        dedalus.dev/role: "router"
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  dedalus.dev/protocol: "chain"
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
      serviceAccountName: "chain-node"
      terminationGracePeriodSeconds: 20
      volumes:
      - configMap:
          name: "chain-d1eb9c3788"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
