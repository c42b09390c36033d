---
apiVersion: "dedalus.dev/v1alpha1"
kind: "DedalusPlan"
metadata:
  annotations:
    dedalus.dev/inputs: "inputs"
  labels:
    app.kubernetes.io/instance: "benchmark-paxos"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-paxos"
  name: "benchmark-paxos-c712e51423"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-paxos"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  protocol: "benchmark-paxos"
  plan:
    hash: "c712e51423e539c059a329a272ddb622"
    nodesHash: "815688e8fdede6cbb4747260ef9183c1"
    program: "74a7006bc85259a820e78ba01d0cbfa6"
    kept: []
    nodeImage: "example/node:1"
    components:
    - name: "proposer"
      component: "proposer"
      instances: 2
      partitions: 1
      survives: 1
      key: {}
      keeps: []
      loadMicrosPerRequest: 3.994
      remembers:
      - "asked"
      - "base"
      - "begin"
      - "calls"
      - "filled"
      - "heard"
      - "next"
      - "open"
      - "recovered"
      - "told"
      - "top"
      - "waits"
      - "watches"
      - "won"
    - name: "proposer_committed"
      component: "proposer"
      instances: 2
      partitions: 2
      survives: 1
      key:
        chosen:
        - "slot / 64"
        chosen'new:
        - "slot / 64"
        chosen'seen:
        - "slot / 64"
        decided:
        - "#2"
        higher:
        - "#1 / 64"
        p2b:
        - "slot / 64"
        vote:
        - "slot / 64"
        votes:
        - "#2 / 64"
      keeps: []
      loadMicrosPerRequest: 3.207
      remembers:
      - "chosen"
      - "vote"
    - name: "acceptor"
      component: "acceptor"
      instances: 3
      partitions: 1
      survives: 1
      key: {}
      keeps:
      - "accepted"
      - "base"
      - "promised"
      loadMicrosPerRequest: 2.047
    routers: 1
    routerLoadMicrosPerRequest: 2.27
    channels:
    - from: "acceptor"
      to: "proposer"
    - from: "acceptor"
      to: "proposer_committed"
    - from: "proposer"
      to: "acceptor"
    - from: "proposer"
      to: "proposer"
    - from: "proposer"
      to: "proposer_committed"
    - from: "proposer_committed"
      to: "proposer"
    - from: "proposer_committed"
      to: "proposer_committed"
    - from: "proposer_committed"
      to: "router"
    - from: "router"
      to: "proposer"
    - from: "router"
      to: "router"
    steps:
    - "asymmetric-decoupling of proposer into proposer_committed"
    - "co-hash-partitioning of proposer_committed, 2 partitions"
    wouldHelp:
    - "co-hash-partitioning of proposer: r11 reads a timer, which has no key"
    - "any-partitioning of proposer: r11 reads a timer, which has no key"
    - "mutually-independent-decoupling of proposer: r2 reads `alive`, which the other\
      \ half derives"
    - "functional-decoupling of proposer: r2 reads `alive`, which the other half derives"
    - "monotone-decoupling of proposer: r2 reads `alive`, which the other half derives"
    - "both-monotone-decoupling of proposer: r38 reads the arrival `beat`, and so\
      \ does the other half"
    - "mutually-independent-decoupling of proposer: r12 reads `base`, which the other\
      \ half derives"
    - "functional-decoupling of proposer: r12 joins 3 literals that change; a functional\
      \ rule has one"
    - "monotone-decoupling of proposer: r12 reads `base`, which does not persist"
    - "both-monotone-decoupling of proposer: r10 derives for the next tick only"
    - "mutually-independent-decoupling of proposer: r22 reads `asked`, which the other\
      \ half derives"
    - "mutually-independent-decoupling of proposer: r37 reads `propose`, which the\
      \ other half derives"
    - "functional-decoupling of proposer: r37 reads `propose`, which the other half\
      \ derives"
    - "monotone-decoupling of proposer: r37 reads `propose`, which the other half\
      \ derives"
    - "both-monotone-decoupling of proposer: r10 derives for the next tick only"
    - "mutually-independent-decoupling of proposer: r50 reads `fresh`, which the other\
      \ half derives"
    - "mutually-independent-decoupling of proposer: r10 reads `filled`, which the\
      \ other half derives"
    - "functional-decoupling of proposer: r10 reads `filled`, which the other half\
      \ derives"
    - "monotone-decoupling of proposer: r10 reads `filled`, which the other half derives"
    - "both-monotone-decoupling of proposer: r48 reads the arrival `full`, and so\
      \ does the other half"
    - "mutually-independent-decoupling of proposer: r14 reads `watches`, which the\
      \ other half derives"
    - "functional-decoupling of proposer: r14 reads `watches`, which the other half\
      \ derives"
    - "monotone-decoupling of proposer: r14 reads `watches`, which the other half\
      \ derives"
    - "both-monotone-decoupling of proposer: r18 reads the arrival `watch`, and so\
      \ does the other half"
    - "mutually-independent-decoupling of proposer: r18 depends on `incarnation`:\
      \ such rules do not move"
    - "functional-decoupling of proposer: r18 depends on `incarnation`: such rules\
      \ do not move"
    - "monotone-decoupling of proposer: r18 depends on `incarnation`: such rules do\
      \ not move"
    - "both-monotone-decoupling of proposer: r18 depends on `incarnation`: such rules\
      \ do not move"
    - "mutually-independent-decoupling of proposer: r18 depends on `incarnation`:\
      \ such rules do not move"
    - "functional-decoupling of proposer: r18 depends on `incarnation`: such rules\
      \ do not move"
    - "monotone-decoupling of proposer: r18 depends on `incarnation`: such rules do\
      \ not move"
    - "both-monotone-decoupling of proposer: r18 depends on `incarnation`: such rules\
      \ do not move"
    - "mutually-independent-decoupling of proposer: r2 reads the arrival `alive`,\
      \ and so does the other half"
    - "functional-decoupling of proposer: r2 reads the arrival `alive`, and so does\
      \ the other half"
    - "monotone-decoupling of proposer: r2 reads the arrival `alive`, and so does\
      \ the other half"
    - "both-monotone-decoupling of proposer: r2 reads the arrival `alive`, and so\
      \ does the other half"
    - "mutually-independent-decoupling of proposer: r2 reads `alive`, which the other\
      \ half derives"
    - "functional-decoupling of proposer: r2 reads `alive`, which the other half derives"
    - "monotone-decoupling of proposer: r2 reads `alive`, which the other half derives"
    - "both-monotone-decoupling of proposer: r9 reads the arrival `full`, and so does\
      \ the other half"
    - "mutually-independent-decoupling of proposer: r18 depends on `incarnation`:\
      \ such rules do not move"
    - "functional-decoupling of proposer: r18 depends on `incarnation`: such rules\
      \ do not move"
    - "monotone-decoupling of proposer: r18 depends on `incarnation`: such rules do\
      \ not move"
    - "both-monotone-decoupling of proposer: r18 depends on `incarnation`: such rules\
      \ do not move"
    - "mutually-independent-decoupling of proposer: r9 reads the arrival `full`, and\
      \ so does the other half"
    - "functional-decoupling of proposer: r9 reads the arrival `full`, and so does\
      \ the other half"
    - "monotone-decoupling of proposer: r9 reads the arrival `full`, and so does the\
      \ other half"
    - "both-monotone-decoupling of proposer: r9 reads the arrival `full`, and so does\
      \ the other half"
    - "mutually-independent-decoupling of proposer: r9 reads the arrival `full`, and\
      \ so does the other half"
    - "functional-decoupling of proposer: r9 reads the arrival `full`, and so does\
      \ the other half"
    - "monotone-decoupling of proposer: r9 reads the arrival `full`, and so does the\
      \ other half"
    - "both-monotone-decoupling of proposer: r9 reads the arrival `full`, and so does\
      \ the other half"
    - "mutually-independent-decoupling of proposer: r9 reads the arrival `full`, and\
      \ so does the other half"
    - "functional-decoupling of proposer: r9 reads the arrival `full`, and so does\
      \ the other half"
    - "monotone-decoupling of proposer: r9 reads the arrival `full`, and so does the\
      \ other half"
    - "both-monotone-decoupling of proposer: r9 reads the arrival `full`, and so does\
      \ the other half"
    - "factoring of proposer: r42 sends to whom a literal that changes says"
    - "asymmetric-decoupling of proposer: r11 reads `leads`, which the other half\
      \ derives"
    - "state-machine-decoupling of proposer: r2 reads `alive`, which the other half\
      \ derives"
    - "asymmetric-decoupling of proposer: r12 reads `base`, which the other half derives"
    - "asymmetric-decoupling of proposer: r22 reads `asked`, which the other half\
      \ derives"
    - "asymmetric-decoupling of proposer: r42 reads `arrives`, which the other half\
      \ derives"
    - "state-machine-decoupling of proposer: r37 reads `propose`, which the other\
      \ half derives"
    - "asymmetric-decoupling of proposer: r50 reads `fresh`, which the other half\
      \ derives"
    - "asymmetric-decoupling of proposer: r9 reads `full`, which the other half derives"
    - "state-machine-decoupling of proposer: r10 reads `filled`, which the other half\
      \ derives"
    - "asymmetric-decoupling of proposer: `watch` is of what moves, and a timer is\
      \ of one half: its rows, and who reads it"
    - "state-machine-decoupling of proposer: r14 reads `watches`, which the other\
      \ half derives"
    - "asymmetric-decoupling of proposer: r18 depends on `incarnation`: such rules\
      \ do not move"
    - "state-machine-decoupling of proposer: r18 depends on `incarnation`: such rules\
      \ do not move"
    - "asymmetric-decoupling of proposer: r18 depends on `incarnation`: such rules\
      \ do not move"
    - "state-machine-decoupling of proposer: r18 depends on `incarnation`: such rules\
      \ do not move"
    - "asymmetric-decoupling of proposer: r7 reads `alive`, which the other half derives"
    - "state-machine-decoupling of proposer: r11 reads `base`, which the other half\
      \ derives"
    - "asymmetric-decoupling of proposer: r11 reads `leads`, which the other half\
      \ derives"
    - "state-machine-decoupling of proposer: r2 reads `alive`, which the other half\
      \ derives"
    - "asymmetric-decoupling of proposer: r18 depends on `incarnation`: such rules\
      \ do not move"
    - "state-machine-decoupling of proposer: r18 depends on `incarnation`: such rules\
      \ do not move"
    - "asymmetric-decoupling of proposer: r31 reads `won`, which the other half derives"
    - "asymmetric-decoupling of proposer: r24 reads `calls`, which the other half\
      \ derives"
    - "asymmetric-decoupling of proposer: r32 reads `won`, which the other half derives"
    - "partial-partitioning of proposer: r4 derives from what every partition has\
      \ what only one is to have"
    - "state-machine-decoupling of proposer: part \"proposer\" is at a gate: it is\
      \ not changed any more, so do that last"
    - "state-machine-decoupling of proposer: part \"proposer\" is at a gate: it is\
      \ not changed any more, so do that last"
    - "state-machine-decoupling of proposer: part \"proposer\" is at a gate: it is\
      \ not changed any more, so do that last"
    - "asymmetric-decoupling of proposer: part \"proposer\" is at a gate: it is not\
      \ changed any more, so do that last"
    - "state-machine-decoupling of proposer: part \"proposer\" is at a gate: it is\
      \ not changed any more, so do that last"
    - "asymmetric-decoupling of proposer: part \"proposer\" is at a gate: it is not\
      \ changed any more, so do that last"
    - "state-machine-decoupling of proposer: part \"proposer\" is at a gate: it is\
      \ not changed any more, so do that last"
    - "state-machine-decoupling of proposer: part \"proposer\" is at a gate: it is\
      \ not changed any more, so do that last"
    - "state-machine-decoupling of proposer: part \"proposer\" is at a gate: it is\
      \ not changed any more, so do that last"
    - "asymmetric-decoupling of proposer: part \"proposer\" is at a gate: it is not\
      \ changed any more, so do that last"
    - "state-machine-decoupling of proposer: part \"proposer\" is at a gate: it is\
      \ not changed any more, so do that last"
    - "state-machine-decoupling of proposer: part \"proposer\" is at a gate: it is\
      \ not changed any more, so do that last"
    - "asymmetric-decoupling of proposer: part \"proposer\" is at a gate: it is not\
      \ changed any more, so do that last"
    - "state-machine-decoupling of proposer: part \"proposer\" is at a gate: it is\
      \ not changed any more, so do that last"
    - "asymmetric-decoupling of proposer: part \"proposer\" is at a gate: it is not\
      \ changed any more, so do that last"
    - "state-machine-decoupling of proposer: part \"proposer\" is at a gate: it is\
      \ not changed any more, so do that last"
    - "asymmetric-decoupling of proposer: part \"proposer\" is at a gate: it is not\
      \ changed any more, so do that last"
    - "state-machine-decoupling of proposer: part \"proposer\" is at a gate: it is\
      \ not changed any more, so do that last"
    predicted:
      throughputPerSecond: 250348.0
      busiest: "proposer"
      addedHops: 1
      pods: 10
    fragileAnswers:
    - request: "order"
      reply: "committed"
      components:
      - "acceptor"
      - "proposer"
    objects:
      create: []
      change: []
      delete: []
    certificate: "holds: 2 steps, each derived again"
---
apiVersion: "v1"
kind: "ConfigMap"
metadata:
  labels:
    app.kubernetes.io/instance: "benchmark-paxos"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-paxos"
  name: "benchmark-paxos-c712e51423"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-paxos"
    uid: "00000000-0000-0000-0000-000000000001"
binaryData:
  plan.json.gz: "packed"
data:
  addresses.json: |
    {
      "proposer-0-0" : "benchmark-paxos-proposer-0-0.benchmark-paxos-peers:7400",
      "proposer-1-0" : "benchmark-paxos-proposer-1-0.benchmark-paxos-peers:7400",
      "proposer_committed-0-0" : "benchmark-paxos-proposer-committed-0-0.benchmark-paxos-peers:7400",
      "proposer_committed-0-1" : "benchmark-paxos-proposer-committed-0-1.benchmark-paxos-peers:7400",
      "proposer_committed-1-0" : "benchmark-paxos-proposer-committed-1-0.benchmark-paxos-peers:7400",
      "proposer_committed-1-1" : "benchmark-paxos-proposer-committed-1-1.benchmark-paxos-peers:7400",
      "acceptor-0-0" : "benchmark-paxos-acceptor-0-0.benchmark-paxos-peers:7400",
      "acceptor-1-0" : "benchmark-paxos-acceptor-1-0.benchmark-paxos-peers:7400",
      "acceptor-2-0" : "benchmark-paxos-acceptor-2-0.benchmark-paxos-peers:7400",
      "router-0" : "benchmark-paxos-router-0.benchmark-paxos-peers:7400",
      "router-1" : "benchmark-paxos-router-1.benchmark-paxos-peers:7400",
      "router-2" : "benchmark-paxos-router-2.benchmark-paxos-peers:7400",
      "router-3" : "benchmark-paxos-router-3.benchmark-paxos-peers:7400",
      "router-4" : "benchmark-paxos-router-4.benchmark-paxos-peers:7400",
      "router-5" : "benchmark-paxos-router-5.benchmark-paxos-peers:7400",
      "router-6" : "benchmark-paxos-router-6.benchmark-paxos-peers:7400",
      "router-7" : "benchmark-paxos-router-7.benchmark-paxos-peers:7400",
      "router-8" : "benchmark-paxos-router-8.benchmark-paxos-peers:7400",
      "router-9" : "benchmark-paxos-router-9.benchmark-paxos-peers:7400",
      "router-10" : "benchmark-paxos-router-10.benchmark-paxos-peers:7400",
      "router-11" : "benchmark-paxos-router-11.benchmark-paxos-peers:7400",
      "router-12" : "benchmark-paxos-router-12.benchmark-paxos-peers:7400",
      "router-13" : "benchmark-paxos-router-13.benchmark-paxos-peers:7400",
      "router-14" : "benchmark-paxos-router-14.benchmark-paxos-peers:7400",
      "router-15" : "benchmark-paxos-router-15.benchmark-paxos-peers:7400",
      "router-16" : "benchmark-paxos-router-16.benchmark-paxos-peers:7400",
      "router-17" : "benchmark-paxos-router-17.benchmark-paxos-peers:7400",
      "router-18" : "benchmark-paxos-router-18.benchmark-paxos-peers:7400",
      "router-19" : "benchmark-paxos-router-19.benchmark-paxos-peers:7400",
      "router-20" : "benchmark-paxos-router-20.benchmark-paxos-peers:7400",
      "router-21" : "benchmark-paxos-router-21.benchmark-paxos-peers:7400",
      "router-22" : "benchmark-paxos-router-22.benchmark-paxos-peers:7400",
      "router-23" : "benchmark-paxos-router-23.benchmark-paxos-peers:7400",
      "router-24" : "benchmark-paxos-router-24.benchmark-paxos-peers:7400",
      "router-25" : "benchmark-paxos-router-25.benchmark-paxos-peers:7400",
      "router-26" : "benchmark-paxos-router-26.benchmark-paxos-peers:7400",
      "router-27" : "benchmark-paxos-router-27.benchmark-paxos-peers:7400",
      "router-28" : "benchmark-paxos-router-28.benchmark-paxos-peers:7400",
      "router-29" : "benchmark-paxos-router-29.benchmark-paxos-peers:7400",
      "router-30" : "benchmark-paxos-router-30.benchmark-paxos-peers:7400",
      "router-31" : "benchmark-paxos-router-31.benchmark-paxos-peers:7400",
      "router-32" : "benchmark-paxos-router-32.benchmark-paxos-peers:7400",
      "router-33" : "benchmark-paxos-router-33.benchmark-paxos-peers:7400",
      "router-34" : "benchmark-paxos-router-34.benchmark-paxos-peers:7400",
      "router-35" : "benchmark-paxos-router-35.benchmark-paxos-peers:7400",
      "router-36" : "benchmark-paxos-router-36.benchmark-paxos-peers:7400",
      "router-37" : "benchmark-paxos-router-37.benchmark-paxos-peers:7400",
      "router-38" : "benchmark-paxos-router-38.benchmark-paxos-peers:7400",
      "router-39" : "benchmark-paxos-router-39.benchmark-paxos-peers:7400",
      "router-40" : "benchmark-paxos-router-40.benchmark-paxos-peers:7400",
      "router-41" : "benchmark-paxos-router-41.benchmark-paxos-peers:7400",
      "router-42" : "benchmark-paxos-router-42.benchmark-paxos-peers:7400",
      "router-43" : "benchmark-paxos-router-43.benchmark-paxos-peers:7400",
      "router-44" : "benchmark-paxos-router-44.benchmark-paxos-peers:7400",
      "router-45" : "benchmark-paxos-router-45.benchmark-paxos-peers:7400",
      "router-46" : "benchmark-paxos-router-46.benchmark-paxos-peers:7400",
      "router-47" : "benchmark-paxos-router-47.benchmark-paxos-peers:7400",
      "router-48" : "benchmark-paxos-router-48.benchmark-paxos-peers:7400",
      "router-49" : "benchmark-paxos-router-49.benchmark-paxos-peers:7400",
      "router-50" : "benchmark-paxos-router-50.benchmark-paxos-peers:7400",
      "router-51" : "benchmark-paxos-router-51.benchmark-paxos-peers:7400",
      "router-52" : "benchmark-paxos-router-52.benchmark-paxos-peers:7400",
      "router-53" : "benchmark-paxos-router-53.benchmark-paxos-peers:7400",
      "router-54" : "benchmark-paxos-router-54.benchmark-paxos-peers:7400",
      "router-55" : "benchmark-paxos-router-55.benchmark-paxos-peers:7400",
      "router-56" : "benchmark-paxos-router-56.benchmark-paxos-peers:7400",
      "router-57" : "benchmark-paxos-router-57.benchmark-paxos-peers:7400",
      "router-58" : "benchmark-paxos-router-58.benchmark-paxos-peers:7400",
      "router-59" : "benchmark-paxos-router-59.benchmark-paxos-peers:7400",
      "router-60" : "benchmark-paxos-router-60.benchmark-paxos-peers:7400",
      "router-61" : "benchmark-paxos-router-61.benchmark-paxos-peers:7400",
      "router-62" : "benchmark-paxos-router-62.benchmark-paxos-peers:7400",
      "router-63" : "benchmark-paxos-router-63.benchmark-paxos-peers:7400",
      "router-64" : "benchmark-paxos-router-64.benchmark-paxos-peers:7400",
      "router-65" : "benchmark-paxos-router-65.benchmark-paxos-peers:7400",
      "router-66" : "benchmark-paxos-router-66.benchmark-paxos-peers:7400",
      "router-67" : "benchmark-paxos-router-67.benchmark-paxos-peers:7400",
      "router-68" : "benchmark-paxos-router-68.benchmark-paxos-peers:7400",
      "router-69" : "benchmark-paxos-router-69.benchmark-paxos-peers:7400",
      "router-70" : "benchmark-paxos-router-70.benchmark-paxos-peers:7400",
      "router-71" : "benchmark-paxos-router-71.benchmark-paxos-peers:7400",
      "router-72" : "benchmark-paxos-router-72.benchmark-paxos-peers:7400",
      "router-73" : "benchmark-paxos-router-73.benchmark-paxos-peers:7400",
      "router-74" : "benchmark-paxos-router-74.benchmark-paxos-peers:7400",
      "router-75" : "benchmark-paxos-router-75.benchmark-paxos-peers:7400",
      "router-76" : "benchmark-paxos-router-76.benchmark-paxos-peers:7400",
      "router-77" : "benchmark-paxos-router-77.benchmark-paxos-peers:7400",
      "router-78" : "benchmark-paxos-router-78.benchmark-paxos-peers:7400",
      "router-79" : "benchmark-paxos-router-79.benchmark-paxos-peers:7400",
      "router-80" : "benchmark-paxos-router-80.benchmark-paxos-peers:7400",
      "router-81" : "benchmark-paxos-router-81.benchmark-paxos-peers:7400",
      "router-82" : "benchmark-paxos-router-82.benchmark-paxos-peers:7400",
      "router-83" : "benchmark-paxos-router-83.benchmark-paxos-peers:7400",
      "router-84" : "benchmark-paxos-router-84.benchmark-paxos-peers:7400",
      "router-85" : "benchmark-paxos-router-85.benchmark-paxos-peers:7400",
      "router-86" : "benchmark-paxos-router-86.benchmark-paxos-peers:7400",
      "router-87" : "benchmark-paxos-router-87.benchmark-paxos-peers:7400",
      "router-88" : "benchmark-paxos-router-88.benchmark-paxos-peers:7400",
      "router-89" : "benchmark-paxos-router-89.benchmark-paxos-peers:7400",
      "router-90" : "benchmark-paxos-router-90.benchmark-paxos-peers:7400",
      "router-91" : "benchmark-paxos-router-91.benchmark-paxos-peers:7400",
      "router-92" : "benchmark-paxos-router-92.benchmark-paxos-peers:7400",
      "router-93" : "benchmark-paxos-router-93.benchmark-paxos-peers:7400",
      "router-94" : "benchmark-paxos-router-94.benchmark-paxos-peers:7400",
      "router-95" : "benchmark-paxos-router-95.benchmark-paxos-peers:7400",
      "router-96" : "benchmark-paxos-router-96.benchmark-paxos-peers:7400",
      "router-97" : "benchmark-paxos-router-97.benchmark-paxos-peers:7400",
      "router-98" : "benchmark-paxos-router-98.benchmark-paxos-peers:7400",
      "router-99" : "benchmark-paxos-router-99.benchmark-paxos-peers:7400"
    }
immutable: true
---
apiVersion: "v1"
kind: "ServiceAccount"
metadata:
  labels:
    app.kubernetes.io/instance: "benchmark-paxos"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-paxos"
  name: "benchmark-paxos-node"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-paxos"
    uid: "00000000-0000-0000-0000-000000000001"
automountServiceAccountToken: false
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/instance: "benchmark-paxos"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-paxos"
  name: "benchmark-paxos-peers"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-paxos"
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
    dedalus.dev/protocol: "benchmark-paxos"
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/instance: "benchmark-paxos"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-paxos"
  name: "benchmark-paxos"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-paxos"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  ports:
  - name: "clients"
    port: 8080
    protocol: "TCP"
    targetPort: "clients"
  selector:
    dedalus.dev/protocol: "benchmark-paxos"
    dedalus.dev/role: "router"
  type: "ClusterIP"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/instance: "benchmark-paxos"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-paxos"
  name: "benchmark-paxos-proposer-part"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-paxos"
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
          dedalus.dev/component: "acceptor"
          dedalus.dev/part: "acceptor"
          dedalus.dev/protocol: "benchmark-paxos"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "proposer"
          dedalus.dev/part: "proposer"
          dedalus.dev/protocol: "benchmark-paxos"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "proposer"
          dedalus.dev/part: "proposer_committed"
          dedalus.dev/protocol: "benchmark-paxos"
          dedalus.dev/role: "node"
  ingress:
  - from:
    - podSelector:
        matchLabels:
          dedalus.dev/component: "acceptor"
          dedalus.dev/part: "acceptor"
          dedalus.dev/protocol: "benchmark-paxos"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "proposer"
          dedalus.dev/part: "proposer"
          dedalus.dev/protocol: "benchmark-paxos"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "proposer"
          dedalus.dev/part: "proposer_committed"
          dedalus.dev/protocol: "benchmark-paxos"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/protocol: "benchmark-paxos"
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
      dedalus.dev/component: "proposer"
      dedalus.dev/part: "proposer"
      dedalus.dev/protocol: "benchmark-paxos"
      dedalus.dev/role: "node"
  policyTypes:
  - "Ingress"
  - "Egress"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/instance: "benchmark-paxos"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-paxos"
  name: "benchmark-paxos-proposer-committed-part"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-paxos"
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
          dedalus.dev/component: "proposer"
          dedalus.dev/part: "proposer"
          dedalus.dev/protocol: "benchmark-paxos"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "proposer"
          dedalus.dev/part: "proposer_committed"
          dedalus.dev/protocol: "benchmark-paxos"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/protocol: "benchmark-paxos"
          dedalus.dev/role: "router"
  ingress:
  - from:
    - podSelector:
        matchLabels:
          dedalus.dev/component: "acceptor"
          dedalus.dev/part: "acceptor"
          dedalus.dev/protocol: "benchmark-paxos"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "proposer"
          dedalus.dev/part: "proposer"
          dedalus.dev/protocol: "benchmark-paxos"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "proposer"
          dedalus.dev/part: "proposer_committed"
          dedalus.dev/protocol: "benchmark-paxos"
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
      dedalus.dev/component: "proposer"
      dedalus.dev/part: "proposer_committed"
      dedalus.dev/protocol: "benchmark-paxos"
      dedalus.dev/role: "node"
  policyTypes:
  - "Ingress"
  - "Egress"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/instance: "benchmark-paxos"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-paxos"
  name: "benchmark-paxos-acceptor-part"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-paxos"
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
          dedalus.dev/component: "proposer"
          dedalus.dev/part: "proposer"
          dedalus.dev/protocol: "benchmark-paxos"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "proposer"
          dedalus.dev/part: "proposer_committed"
          dedalus.dev/protocol: "benchmark-paxos"
          dedalus.dev/role: "node"
  ingress:
  - from:
    - podSelector:
        matchLabels:
          dedalus.dev/component: "proposer"
          dedalus.dev/part: "proposer"
          dedalus.dev/protocol: "benchmark-paxos"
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
      dedalus.dev/component: "acceptor"
      dedalus.dev/part: "acceptor"
      dedalus.dev/protocol: "benchmark-paxos"
      dedalus.dev/role: "node"
  policyTypes:
  - "Ingress"
  - "Egress"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/instance: "benchmark-paxos"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-paxos"
  name: "benchmark-paxos-router"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-paxos"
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
          dedalus.dev/component: "proposer"
          dedalus.dev/part: "proposer"
          dedalus.dev/protocol: "benchmark-paxos"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/protocol: "benchmark-paxos"
          dedalus.dev/role: "router"
  ingress:
  - ports:
    - port: 8080
      protocol: "TCP"
  - from:
    - podSelector:
        matchLabels:
          dedalus.dev/component: "proposer"
          dedalus.dev/part: "proposer_committed"
          dedalus.dev/protocol: "benchmark-paxos"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/protocol: "benchmark-paxos"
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
      dedalus.dev/protocol: "benchmark-paxos"
      dedalus.dev/role: "router"
  policyTypes:
  - "Ingress"
  - "Egress"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  labels:
    app.kubernetes.io/instance: "benchmark-paxos"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-paxos"
  name: "benchmark-paxos-router"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-paxos"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      dedalus.dev/protocol: "benchmark-paxos"
      dedalus.dev/role: "router"
  unhealthyPodEvictionPolicy: "AlwaysAllow"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  labels:
    app.kubernetes.io/instance: "benchmark-paxos"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-paxos"
  name: "benchmark-paxos-proposer-nodes"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-paxos"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  minAvailable: 5
  selector:
    matchLabels:
      dedalus.dev/component: "proposer"
      dedalus.dev/protocol: "benchmark-paxos"
      dedalus.dev/role: "node"
  unhealthyPodEvictionPolicy: "AlwaysAllow"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  labels:
    app.kubernetes.io/instance: "benchmark-paxos"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-paxos"
  name: "benchmark-paxos-acceptor-nodes"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-paxos"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  minAvailable: 2
  selector:
    matchLabels:
      dedalus.dev/component: "acceptor"
      dedalus.dev/protocol: "benchmark-paxos"
      dedalus.dev/role: "node"
  unhealthyPodEvictionPolicy: "AlwaysAllow"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/instance: "benchmark-paxos"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-paxos"
    dedalus.dev/plan: "benchmark-paxos-c712e51423"
  name: "benchmark-paxos-proposer-0"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-paxos"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  podManagementPolicy: "Parallel"
  replicas: 1
  revisionHistoryLimit: 2
  selector:
    matchLabels:
      dedalus.dev/component: "proposer"
      dedalus.dev/instance: "0"
      dedalus.dev/part: "proposer"
      dedalus.dev/protocol: "benchmark-paxos"
      dedalus.dev/role: "node"
  serviceName: "benchmark-paxos-peers"
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: "benchmark-paxos"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "proposer"
        dedalus.dev/instance: "0"
        dedalus.dev/part: "proposer"
        dedalus.dev/protocol: "benchmark-paxos"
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
                  dedalus.dev/component: "proposer"
                  dedalus.dev/protocol: "benchmark-paxos"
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
                  dedalus.dev/component: "proposer"
                  dedalus.dev/protocol: "benchmark-paxos"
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
                dedalus.dev/component: "proposer"
                dedalus.dev/protocol: "benchmark-paxos"
                dedalus.dev/role: "node"
            topologyKey: "kubernetes.io/hostname"
      automountServiceAccountToken: false
      containers:
      - args:
        - "dev.dedalus.node.NodeMain"
        - "--node"
        - "proposer-0-"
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
      serviceAccountName: "benchmark-paxos-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "benchmark-paxos-c712e51423"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/instance: "benchmark-paxos"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-paxos"
    dedalus.dev/plan: "benchmark-paxos-c712e51423"
  name: "benchmark-paxos-proposer-1"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-paxos"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  podManagementPolicy: "Parallel"
  replicas: 1
  revisionHistoryLimit: 2
  selector:
    matchLabels:
      dedalus.dev/component: "proposer"
      dedalus.dev/instance: "1"
      dedalus.dev/part: "proposer"
      dedalus.dev/protocol: "benchmark-paxos"
      dedalus.dev/role: "node"
  serviceName: "benchmark-paxos-peers"
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: "benchmark-paxos"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "proposer"
        dedalus.dev/instance: "1"
        dedalus.dev/part: "proposer"
        dedalus.dev/protocol: "benchmark-paxos"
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
                  dedalus.dev/component: "proposer"
                  dedalus.dev/protocol: "benchmark-paxos"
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
                  dedalus.dev/component: "proposer"
                  dedalus.dev/protocol: "benchmark-paxos"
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
                dedalus.dev/component: "proposer"
                dedalus.dev/protocol: "benchmark-paxos"
                dedalus.dev/role: "node"
            topologyKey: "kubernetes.io/hostname"
      automountServiceAccountToken: false
      containers:
      - args:
        - "dev.dedalus.node.NodeMain"
        - "--node"
        - "proposer-1-"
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
      serviceAccountName: "benchmark-paxos-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "benchmark-paxos-c712e51423"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/instance: "benchmark-paxos"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-paxos"
    dedalus.dev/plan: "benchmark-paxos-c712e51423"
  name: "benchmark-paxos-proposer-committed-0"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-paxos"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  podManagementPolicy: "Parallel"
  replicas: 2
  revisionHistoryLimit: 2
  selector:
    matchLabels:
      dedalus.dev/component: "proposer"
      dedalus.dev/instance: "0"
      dedalus.dev/part: "proposer_committed"
      dedalus.dev/protocol: "benchmark-paxos"
      dedalus.dev/role: "node"
  serviceName: "benchmark-paxos-peers"
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: "benchmark-paxos"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "proposer"
        dedalus.dev/instance: "0"
        dedalus.dev/part: "proposer_committed"
        dedalus.dev/protocol: "benchmark-paxos"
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
                  dedalus.dev/component: "proposer"
                  dedalus.dev/protocol: "benchmark-paxos"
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
                  dedalus.dev/component: "proposer"
                  dedalus.dev/protocol: "benchmark-paxos"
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
                dedalus.dev/component: "proposer"
                dedalus.dev/protocol: "benchmark-paxos"
                dedalus.dev/role: "node"
            topologyKey: "kubernetes.io/hostname"
      automountServiceAccountToken: false
      containers:
      - args:
        - "dev.dedalus.node.NodeMain"
        - "--node"
        - "proposer_committed-0-"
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
      serviceAccountName: "benchmark-paxos-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "benchmark-paxos-c712e51423"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/instance: "benchmark-paxos"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-paxos"
    dedalus.dev/plan: "benchmark-paxos-c712e51423"
  name: "benchmark-paxos-proposer-committed-1"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-paxos"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  podManagementPolicy: "Parallel"
  replicas: 2
  revisionHistoryLimit: 2
  selector:
    matchLabels:
      dedalus.dev/component: "proposer"
      dedalus.dev/instance: "1"
      dedalus.dev/part: "proposer_committed"
      dedalus.dev/protocol: "benchmark-paxos"
      dedalus.dev/role: "node"
  serviceName: "benchmark-paxos-peers"
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: "benchmark-paxos"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "proposer"
        dedalus.dev/instance: "1"
        dedalus.dev/part: "proposer_committed"
        dedalus.dev/protocol: "benchmark-paxos"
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
                  dedalus.dev/component: "proposer"
                  dedalus.dev/protocol: "benchmark-paxos"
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
                  dedalus.dev/component: "proposer"
                  dedalus.dev/protocol: "benchmark-paxos"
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
                dedalus.dev/component: "proposer"
                dedalus.dev/protocol: "benchmark-paxos"
                dedalus.dev/role: "node"
            topologyKey: "kubernetes.io/hostname"
      automountServiceAccountToken: false
      containers:
      - args:
        - "dev.dedalus.node.NodeMain"
        - "--node"
        - "proposer_committed-1-"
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
      serviceAccountName: "benchmark-paxos-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "benchmark-paxos-c712e51423"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/instance: "benchmark-paxos"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-paxos"
    dedalus.dev/plan: "benchmark-paxos-c712e51423"
  name: "benchmark-paxos-acceptor-0"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-paxos"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  podManagementPolicy: "Parallel"
  replicas: 1
  revisionHistoryLimit: 2
  selector:
    matchLabels:
      dedalus.dev/component: "acceptor"
      dedalus.dev/instance: "0"
      dedalus.dev/part: "acceptor"
      dedalus.dev/protocol: "benchmark-paxos"
      dedalus.dev/role: "node"
  serviceName: "benchmark-paxos-peers"
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: "benchmark-paxos"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "acceptor"
        dedalus.dev/instance: "0"
        dedalus.dev/part: "acceptor"
        dedalus.dev/protocol: "benchmark-paxos"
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
                  dedalus.dev/component: "acceptor"
                  dedalus.dev/protocol: "benchmark-paxos"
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
                  dedalus.dev/component: "acceptor"
                  dedalus.dev/protocol: "benchmark-paxos"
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
                dedalus.dev/component: "acceptor"
                dedalus.dev/protocol: "benchmark-paxos"
                dedalus.dev/role: "node"
            topologyKey: "kubernetes.io/hostname"
      automountServiceAccountToken: false
      containers:
      - args:
        - "dev.dedalus.node.NodeMain"
        - "--node"
        - "acceptor-0-"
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
      serviceAccountName: "benchmark-paxos-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "benchmark-paxos-c712e51423"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/instance: "benchmark-paxos"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-paxos"
    dedalus.dev/plan: "benchmark-paxos-c712e51423"
  name: "benchmark-paxos-acceptor-1"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-paxos"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  podManagementPolicy: "Parallel"
  replicas: 1
  revisionHistoryLimit: 2
  selector:
    matchLabels:
      dedalus.dev/component: "acceptor"
      dedalus.dev/instance: "1"
      dedalus.dev/part: "acceptor"
      dedalus.dev/protocol: "benchmark-paxos"
      dedalus.dev/role: "node"
  serviceName: "benchmark-paxos-peers"
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: "benchmark-paxos"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "acceptor"
        dedalus.dev/instance: "1"
        dedalus.dev/part: "acceptor"
        dedalus.dev/protocol: "benchmark-paxos"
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
                  dedalus.dev/component: "acceptor"
                  dedalus.dev/protocol: "benchmark-paxos"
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
                  dedalus.dev/component: "acceptor"
                  dedalus.dev/protocol: "benchmark-paxos"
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
                dedalus.dev/component: "acceptor"
                dedalus.dev/protocol: "benchmark-paxos"
                dedalus.dev/role: "node"
            topologyKey: "kubernetes.io/hostname"
      automountServiceAccountToken: false
      containers:
      - args:
        - "dev.dedalus.node.NodeMain"
        - "--node"
        - "acceptor-1-"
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
      serviceAccountName: "benchmark-paxos-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "benchmark-paxos-c712e51423"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/instance: "benchmark-paxos"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-paxos"
    dedalus.dev/plan: "benchmark-paxos-c712e51423"
  name: "benchmark-paxos-acceptor-2"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-paxos"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  podManagementPolicy: "Parallel"
  replicas: 1
  revisionHistoryLimit: 2
  selector:
    matchLabels:
      dedalus.dev/component: "acceptor"
      dedalus.dev/instance: "2"
      dedalus.dev/part: "acceptor"
      dedalus.dev/protocol: "benchmark-paxos"
      dedalus.dev/role: "node"
  serviceName: "benchmark-paxos-peers"
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: "benchmark-paxos"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "acceptor"
        dedalus.dev/instance: "2"
        dedalus.dev/part: "acceptor"
        dedalus.dev/protocol: "benchmark-paxos"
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
                  dedalus.dev/component: "acceptor"
                  dedalus.dev/protocol: "benchmark-paxos"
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
                  dedalus.dev/component: "acceptor"
                  dedalus.dev/protocol: "benchmark-paxos"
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
                dedalus.dev/component: "acceptor"
                dedalus.dev/protocol: "benchmark-paxos"
                dedalus.dev/role: "node"
            topologyKey: "kubernetes.io/hostname"
      automountServiceAccountToken: false
      containers:
      - args:
        - "dev.dedalus.node.NodeMain"
        - "--node"
        - "acceptor-2-"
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
      serviceAccountName: "benchmark-paxos-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "benchmark-paxos-c712e51423"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/instance: "benchmark-paxos"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "benchmark-paxos"
    dedalus.dev/plan: "benchmark-paxos-c712e51423"
  name: "benchmark-paxos-router"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "benchmark-paxos"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  podManagementPolicy: "Parallel"
  replicas: 1
  revisionHistoryLimit: 2
  selector:
    matchLabels:
      dedalus.dev/protocol: "benchmark-paxos"
      dedalus.dev/role: "router"
  serviceName: "benchmark-paxos-peers"
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: "benchmark-paxos"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/protocol: "benchmark-paxos"
        dedalus.dev/role: "router"
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  dedalus.dev/protocol: "benchmark-paxos"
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
      serviceAccountName: "benchmark-paxos-node"
      terminationGracePeriodSeconds: 20
      volumes:
      - configMap:
          name: "benchmark-paxos-c712e51423"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
