---
apiVersion: "dedalus.dev/v1alpha1"
kind: "DedalusPlan"
metadata:
  annotations:
    dedalus.dev/inputs: "inputs"
  labels:
    app.kubernetes.io/instance: "log"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "log"
  name: "log-15635c48a6"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "log"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  protocol: "log"
  plan:
    hash: "15635c48a6f502b3576a8c96f3adb532"
    nodesHash: "0a0e81f45de326ba5aefcafff9ec4211"
    program: "d7bfd03429e7c4dedc474716a954b4cc"
    kept:
    - name: "acceptor.paxos::accepted"
      declaration: "(slot: int, b: (int, int, node), x: (client, int, int, (int, int,\
        \ bytes))) key (slot) keep max(b)"
    - name: "acceptor.paxos::base"
      declaration: "(slot: int) key () keep max(slot)"
    - name: "acceptor.paxos::entered"
      declaration: "(b: (int, int, node))"
    - name: "acceptor.paxos::joined"
      declaration: "()"
    - name: "acceptor.paxos::promised"
      declaration: "(b: (int, int, node)) key () keep max(b)"
    - name: "acceptor.paxos::room"
      declaration: "(slot: int) key () keep max(slot)"
    - name: "acceptor.paxos::since"
      declaration: "(a: node, b: (int, int, node)) key (a) keep max(b)"
    - name: "acceptor.paxos::studies"
      declaration: "(b: (int, int, node)) key () keep max(b)"
    - name: "replica.added"
      declaration: "(#1: int, #2: int, #3: bytes)"
    - name: "replica.end"
      declaration: "(offset: int) key () keep max(offset)"
    - name: "replica.entries"
      declaration: "(offset: int, at: int, entry: bytes)"
    - name: "replica.paxos::answered"
      declaration: "(client: client, id: int, at: int, a: (int, int, bytes))"
    - name: "replica.paxos::asked"
      declaration: "(#1: int, #2: int)"
    - name: "replica.paxos::at"
      declaration: "(slot: int) key () keep max(slot)"
    - name: "replica.paxos::done"
      declaration: "(replica: node, at: (int, int)) key (replica) keep max(at)"
    - name: "replica.paxos::era"
      declaration: "(at: (int, int, int)) key () keep max(at)"
    - name: "replica.paxos::follows_on"
      declaration: "(#1: node, #2: int, #3: int)"
    - name: "replica.paxos::joined"
      declaration: "()"
    - name: "replica.paxos::log"
      declaration: "(slot: int, x: (client, int, int, (int, int, bytes)))"
    - name: "replica.paxos::lowered"
      declaration: "(#1: client, #2: int, #3: int)"
    - name: "replica.paxos::newest"
      declaration: "(slot: int) key () keep max(slot)"
    - name: "replica.paxos::pulled"
      declaration: "(at: (int, int)) key () keep max(at)"
    - name: "replica.paxos::pulling"
      declaration: "()"
    - name: "replica.paxos::recorded"
      declaration: "(#1: client, #2: int, #3: int, #4: (int, int, bytes))"
    - name: "replica.paxos::session"
      declaration: "(client: client, low: (int, int)) key (client) keep max(low)"
    - name: "replica.paxos::sessions_taken"
      declaration: "(source: node, from: int, to: int, slot: int)"
    - name: "replica.paxos::state_taken"
      declaration: "(from: int, to: int, slot: int)"
    - name: "replica.paxos::turn"
      declaration: "(#1: int)"
    - name: "replica.start"
      declaration: "(offset: int) key () keep max(offset)"
    nodeImage: "example/node:1"
    components:
    - name: "proposer"
      component: "proposer"
      instances: 2
      partitions: 1
      survives: 1
      key: {}
      keeps: []
      loadMicrosPerRequest: 11.349
      remembers:
      - "paxos::begin"
      - "paxos::blanks"
      - "paxos::chosen"
      - "paxos::crest"
      - "paxos::end"
      - "paxos::enlisted"
      - "paxos::goes"
      - "paxos::heard"
      - "paxos::held"
      - "paxos::idle"
      - "paxos::learning"
      - "paxos::learns"
      - "paxos::learnt"
      - "paxos::lesson"
      - "paxos::newcomer"
      - "paxos::next"
      - "paxos::open"
      - "paxos::own"
      - "paxos::part"
      - "paxos::passed"
      - "paxos::place"
      - "paxos::promise"
      - "paxos::pupil"
      - "paxos::reached"
      - "paxos::reading"
      - "paxos::recovered"
      - "paxos::standing"
      - "paxos::start"
      - "paxos::told"
      - "paxos::top"
      - "paxos::vote"
      - "paxos::watches"
      - "paxos::won"
    - name: "acceptor"
      component: "acceptor"
      instances: 3
      partitions: 1
      survives: 1
      key: {}
      keeps:
      - "paxos::accepted"
      - "paxos::base"
      - "paxos::entered"
      - "paxos::joined"
      - "paxos::promised"
      - "paxos::room"
      - "paxos::since"
      - "paxos::studies"
      loadMicrosPerRequest: 3.99
      ready: "paxos::joined"
      logs: true
      remembers:
      - "paxos::origin"
    - name: "replica"
      component: "replica"
      instances: 2
      partitions: 1
      survives: 1
      key: {}
      keeps:
      - "added"
      - "end"
      - "entries"
      - "paxos::answered"
      - "paxos::asked"
      - "paxos::at"
      - "paxos::done"
      - "paxos::era"
      - "paxos::follows_on"
      - "paxos::joined"
      - "paxos::log"
      - "paxos::lowered"
      - "paxos::newest"
      - "paxos::pulled"
      - "paxos::pulling"
      - "paxos::recorded"
      - "paxos::session"
      - "paxos::sessions_taken"
      - "paxos::state_taken"
      - "paxos::turn"
      - "start"
      loadMicrosPerRequest: 14.988
      ready: "paxos::joined"
      logs: true
    routers: 1
    routerLoadMicrosPerRequest: 2.953
    channels:
    - from: "acceptor"
      to: "proposer"
    - from: "proposer"
      to: "acceptor"
    - from: "proposer"
      to: "proposer"
    - from: "proposer"
      to: "replica"
    - from: "replica"
      to: "acceptor"
    - from: "replica"
      to: "proposer"
    - from: "replica"
      to: "replica"
    - from: "replica"
      to: "router"
    - from: "router"
      to: "proposer"
    - from: "router"
      to: "router"
    steps: []
    wouldHelp:
    - "co-hash-partitioning of replica: r176 depends on `incarnation`: it is not partitioned"
    - "any-partitioning of replica: r176 depends on `incarnation`: it is not partitioned"
    - "mutually-independent-decoupling of replica: r176 depends on `incarnation`:\
      \ such rules do not move"
    - "functional-decoupling of replica: r176 depends on `incarnation`: such rules\
      \ do not move"
    - "monotone-decoupling of replica: r176 depends on `incarnation`: such rules do\
      \ not move"
    - "both-monotone-decoupling of replica: r176 depends on `incarnation`: such rules\
      \ do not move"
    - "mutually-independent-decoupling of replica: r179 reads the arrival `paxos::survey`,\
      \ and so does the other half"
    - "functional-decoupling of replica: r179 reads the arrival `paxos::survey`, and\
      \ so does the other half"
    - "monotone-decoupling of replica: r179 reads the arrival `paxos::survey`, and\
      \ so does the other half"
    - "both-monotone-decoupling of replica: r179 reads the arrival `paxos::survey`,\
      \ and so does the other half"
    - "mutually-independent-decoupling of replica: r178 reads the arrival `paxos::survey`,\
      \ and so does the other half"
    - "functional-decoupling of replica: r178 reads the arrival `paxos::survey`, and\
      \ so does the other half"
    - "monotone-decoupling of replica: r178 reads the arrival `paxos::survey`, and\
      \ so does the other half"
    - "both-monotone-decoupling of replica: r178 reads the arrival `paxos::survey`,\
      \ and so does the other half"
    - "mutually-independent-decoupling of replica: r176 reads the arrival `paxos::report`,\
      \ and so does the other half"
    - "functional-decoupling of replica: r176 reads the arrival `paxos::report`, and\
      \ so does the other half"
    - "monotone-decoupling of replica: r176 reads the arrival `paxos::report`, and\
      \ so does the other half"
    - "both-monotone-decoupling of replica: r176 reads the arrival `paxos::report`,\
      \ and so does the other half"
    - "mutually-independent-decoupling of replica: r185 depends on `incarnation`:\
      \ such rules do not move"
    - "functional-decoupling of replica: r185 depends on `incarnation`: such rules\
      \ do not move"
    - "monotone-decoupling of replica: r185 depends on `incarnation`: such rules do\
      \ not move"
    - "both-monotone-decoupling of replica: r185 depends on `incarnation`: such rules\
      \ do not move"
    - "mutually-independent-decoupling of replica: r176 reads the arrival `paxos::report`,\
      \ and so does the other half"
    - "functional-decoupling of replica: r176 reads the arrival `paxos::report`, and\
      \ so does the other half"
    - "monotone-decoupling of replica: r176 reads the arrival `paxos::report`, and\
      \ so does the other half"
    - "both-monotone-decoupling of replica: r176 reads the arrival `paxos::report`,\
      \ and so does the other half"
    - "mutually-independent-decoupling of replica: r176 reads the arrival `paxos::report`,\
      \ and so does the other half"
    - "functional-decoupling of replica: r176 reads the arrival `paxos::report`, and\
      \ so does the other half"
    - "monotone-decoupling of replica: r176 reads the arrival `paxos::report`, and\
      \ so does the other half"
    - "both-monotone-decoupling of replica: r176 reads the arrival `paxos::report`,\
      \ and so does the other half"
    - "mutually-independent-decoupling of replica: r169 reads `paxos::decided`, which\
      \ the other half derives"
    - "functional-decoupling of replica: r169 reads `paxos::decided`, which the other\
      \ half derives"
    - "monotone-decoupling of replica: r169 reads `paxos::decided`, which the other\
      \ half derives"
    - "both-monotone-decoupling of replica: r172 reads the arrival `paxos::pace`,\
      \ and so does the other half"
    - "mutually-independent-decoupling of replica: r172 reads the arrival `paxos::pace`,\
      \ and so does the other half"
    - "functional-decoupling of replica: r172 reads the arrival `paxos::pace`, and\
      \ so does the other half"
    - "monotone-decoupling of replica: r172 reads the arrival `paxos::pace`, and so\
      \ does the other half"
    - "both-monotone-decoupling of replica: r172 reads the arrival `paxos::pace`,\
      \ and so does the other half"
    - "mutually-independent-decoupling of replica: r190 reads the arrival `paxos::behind`,\
      \ and so does the other half"
    - "functional-decoupling of replica: r190 reads the arrival `paxos::behind`, and\
      \ so does the other half"
    - "monotone-decoupling of replica: r190 reads the arrival `paxos::behind`, and\
      \ so does the other half"
    - "both-monotone-decoupling of replica: r190 reads the arrival `paxos::behind`,\
      \ and so does the other half"
    - "mutually-independent-decoupling of replica: r201 reads `paxos::fetch`, which\
      \ the other half derives"
    - "functional-decoupling of replica: r201 reads `paxos::fetch`, which the other\
      \ half derives"
    - "monotone-decoupling of replica: r201 reads `paxos::fetch`, which the other\
      \ half derives"
    - "both-monotone-decoupling of replica: r173 derives for the next tick only"
    - "mutually-independent-decoupling of replica: r242 reads `paxos::result`, which\
      \ the other half derives"
    - "functional-decoupling of replica: several facts of `paxos::result` may give\
      \ one `appended`: the head does not determine all that r242 reads"
    - "monotone-decoupling of replica: r242 reads `paxos::result`, which does not\
      \ persist"
    - "both-monotone-decoupling of replica: r173 derives for the next tick only"
    - "mutually-independent-decoupling of replica: r243 reads `paxos::result`, which\
      \ the other half derives"
    - "mutually-independent-decoupling of replica: r244 reads `paxos::result`, which\
      \ the other half derives"
    - "functional-decoupling of replica: several facts of `paxos::result` may give\
      \ one `trimmed`: the head does not determine all that r244 reads"
    - "monotone-decoupling of replica: r244 reads `paxos::result`, which does not\
      \ persist"
    - "both-monotone-decoupling of replica: r173 derives for the next tick only"
    - "mutually-independent-decoupling of replica: r245 reads `paxos::result`, which\
      \ the other half derives"
    - "functional-decoupling of replica: several facts of `paxos::result` may give\
      \ one `beyond`: the head does not determine all that r245 reads"
    - "monotone-decoupling of replica: r245 reads `paxos::result`, which does not\
      \ persist"
    - "both-monotone-decoupling of replica: r173 derives for the next tick only"
    - "mutually-independent-decoupling of replica: r246 reads `paxos::result`, which\
      \ the other half derives"
    - "functional-decoupling of replica: several facts of `paxos::result` may give\
      \ one `starts`: the head does not determine all that r246 reads"
    - "monotone-decoupling of replica: r246 reads `paxos::result`, which does not\
      \ persist"
    - "both-monotone-decoupling of replica: r173 derives for the next tick only"
    - "mutually-independent-decoupling of replica: channel paxos::sessions 2 reads\
      \ `paxos::sessions`, which the other half derives"
    - "functional-decoupling of replica: channel paxos::sessions 2 reads `paxos::sessions`,\
      \ which the other half derives"
    - "monotone-decoupling of replica: channel paxos::sessions 2 reads `paxos::sessions`,\
      \ which the other half derives"
    - "both-monotone-decoupling of replica: r173 derives for the next tick only"
    - "mutually-independent-decoupling of replica: channel snapshot 2 reads `snapshot`,\
      \ which the other half derives"
    - "functional-decoupling of replica: channel snapshot 2 reads `snapshot`, which\
      \ the other half derives"
    - "monotone-decoupling of replica: channel snapshot 2 reads `snapshot`, which\
      \ the other half derives"
    - "both-monotone-decoupling of replica: r173 derives for the next tick only"
    - "mutually-independent-decoupling of replica: r170 reads `paxos::log`, which\
      \ the other half derives"
    - "functional-decoupling of replica: r170 reads `paxos::log`, which the other\
      \ half derives"
    - "monotone-decoupling of replica: r170 reads `paxos::log`, which the other half\
      \ derives"
    - "both-monotone-decoupling of replica: r171 reads the arrival `paxos::decided`,\
      \ and so does the other half"
    - "mutually-independent-decoupling of replica: r172 reads the arrival `paxos::pace`,\
      \ and so does the other half"
    - "functional-decoupling of replica: r172 reads the arrival `paxos::pace`, and\
      \ so does the other half"
    - "monotone-decoupling of replica: r172 reads the arrival `paxos::pace`, and so\
      \ does the other half"
    - "both-monotone-decoupling of replica: r172 reads the arrival `paxos::pace`,\
      \ and so does the other half"
    - "mutually-independent-decoupling of replica: r202 reads `paxos::taken`, which\
      \ the other half derives"
    - "functional-decoupling of replica: r202 reads `paxos::taken`, which the other\
      \ half derives"
    - "monotone-decoupling of replica: r202 reads `paxos::taken`, which the other\
      \ half derives"
    - "both-monotone-decoupling of replica: r250 reads the arrival `snapshot`, and\
      \ so does the other half"
    - "mutually-independent-decoupling of replica: r176 depends on `incarnation`:\
      \ such rules do not move"
    - "functional-decoupling of replica: r176 depends on `incarnation`: such rules\
      \ do not move"
    - "monotone-decoupling of replica: r176 depends on `incarnation`: such rules do\
      \ not move"
    - "both-monotone-decoupling of replica: r176 depends on `incarnation`: such rules\
      \ do not move"
    - "mutually-independent-decoupling of replica: r176 depends on `incarnation`:\
      \ such rules do not move"
    - "functional-decoupling of replica: r176 depends on `incarnation`: such rules\
      \ do not move"
    - "monotone-decoupling of replica: r176 depends on `incarnation`: such rules do\
      \ not move"
    - "both-monotone-decoupling of replica: r176 depends on `incarnation`: such rules\
      \ do not move"
    - "mutually-independent-decoupling of replica: r177 depends on `incarnation`:\
      \ such rules do not move"
    - "functional-decoupling of replica: r177 depends on `incarnation`: such rules\
      \ do not move"
    - "monotone-decoupling of replica: r177 depends on `incarnation`: such rules do\
      \ not move"
    - "both-monotone-decoupling of replica: r177 depends on `incarnation`: such rules\
      \ do not move"
    - "mutually-independent-decoupling of replica: r170 reads `paxos::log`, which\
      \ the other half derives"
    - "functional-decoupling of replica: r170 reads `paxos::log`, which the other\
      \ half derives"
    - "monotone-decoupling of replica: r170 reads `paxos::log`, which the other half\
      \ derives"
    - "both-monotone-decoupling of replica: r171 reads the arrival `paxos::decided`,\
      \ and so does the other half"
    - "mutually-independent-decoupling of replica: r176 depends on `incarnation`:\
      \ such rules do not move"
    predicted:
      throughputPerSecond: 66720.0
      busiest: "replica"
      addedHops: 0
      pods: 8
    fragileAnswers:
    - request: "append"
      reply: "appended"
      components:
      - "acceptor"
      - "proposer"
    - request: "read"
      reply: "entry"
      components:
      - "acceptor"
      - "proposer"
    - request: "read"
      reply: "trimmed"
      components:
      - "acceptor"
      - "proposer"
    - request: "read"
      reply: "beyond"
      components:
      - "acceptor"
      - "proposer"
    - request: "trim"
      reply: "starts"
      components:
      - "acceptor"
      - "proposer"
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
    app.kubernetes.io/instance: "log"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "log"
  name: "log-15635c48a6"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "log"
    uid: "00000000-0000-0000-0000-000000000001"
binaryData:
  plan.json.gz: "packed"
data:
  addresses.json: |
    {
      "proposer-0-0" : "log-proposer-0-0.log-peers:7400",
      "proposer-1-0" : "log-proposer-1-0.log-peers:7400",
      "acceptor-0-0" : "log-acceptor-0-0.log-peers:7400",
      "acceptor-1-0" : "log-acceptor-1-0.log-peers:7400",
      "acceptor-2-0" : "log-acceptor-2-0.log-peers:7400",
      "replica-0-0" : "log-replica-0-0.log-peers:7400",
      "replica-1-0" : "log-replica-1-0.log-peers:7400",
      "router-0" : "log-router-0.log-peers:7400",
      "router-1" : "log-router-1.log-peers:7400",
      "router-2" : "log-router-2.log-peers:7400",
      "router-3" : "log-router-3.log-peers:7400",
      "router-4" : "log-router-4.log-peers:7400",
      "router-5" : "log-router-5.log-peers:7400",
      "router-6" : "log-router-6.log-peers:7400",
      "router-7" : "log-router-7.log-peers:7400",
      "router-8" : "log-router-8.log-peers:7400",
      "router-9" : "log-router-9.log-peers:7400",
      "router-10" : "log-router-10.log-peers:7400",
      "router-11" : "log-router-11.log-peers:7400",
      "router-12" : "log-router-12.log-peers:7400",
      "router-13" : "log-router-13.log-peers:7400",
      "router-14" : "log-router-14.log-peers:7400",
      "router-15" : "log-router-15.log-peers:7400",
      "router-16" : "log-router-16.log-peers:7400",
      "router-17" : "log-router-17.log-peers:7400",
      "router-18" : "log-router-18.log-peers:7400",
      "router-19" : "log-router-19.log-peers:7400",
      "router-20" : "log-router-20.log-peers:7400",
      "router-21" : "log-router-21.log-peers:7400",
      "router-22" : "log-router-22.log-peers:7400",
      "router-23" : "log-router-23.log-peers:7400",
      "router-24" : "log-router-24.log-peers:7400",
      "router-25" : "log-router-25.log-peers:7400",
      "router-26" : "log-router-26.log-peers:7400",
      "router-27" : "log-router-27.log-peers:7400",
      "router-28" : "log-router-28.log-peers:7400",
      "router-29" : "log-router-29.log-peers:7400",
      "router-30" : "log-router-30.log-peers:7400",
      "router-31" : "log-router-31.log-peers:7400",
      "router-32" : "log-router-32.log-peers:7400",
      "router-33" : "log-router-33.log-peers:7400",
      "router-34" : "log-router-34.log-peers:7400",
      "router-35" : "log-router-35.log-peers:7400",
      "router-36" : "log-router-36.log-peers:7400",
      "router-37" : "log-router-37.log-peers:7400",
      "router-38" : "log-router-38.log-peers:7400",
      "router-39" : "log-router-39.log-peers:7400",
      "router-40" : "log-router-40.log-peers:7400",
      "router-41" : "log-router-41.log-peers:7400",
      "router-42" : "log-router-42.log-peers:7400",
      "router-43" : "log-router-43.log-peers:7400",
      "router-44" : "log-router-44.log-peers:7400",
      "router-45" : "log-router-45.log-peers:7400",
      "router-46" : "log-router-46.log-peers:7400",
      "router-47" : "log-router-47.log-peers:7400",
      "router-48" : "log-router-48.log-peers:7400",
      "router-49" : "log-router-49.log-peers:7400",
      "router-50" : "log-router-50.log-peers:7400",
      "router-51" : "log-router-51.log-peers:7400",
      "router-52" : "log-router-52.log-peers:7400",
      "router-53" : "log-router-53.log-peers:7400",
      "router-54" : "log-router-54.log-peers:7400",
      "router-55" : "log-router-55.log-peers:7400",
      "router-56" : "log-router-56.log-peers:7400",
      "router-57" : "log-router-57.log-peers:7400",
      "router-58" : "log-router-58.log-peers:7400",
      "router-59" : "log-router-59.log-peers:7400",
      "router-60" : "log-router-60.log-peers:7400",
      "router-61" : "log-router-61.log-peers:7400",
      "router-62" : "log-router-62.log-peers:7400",
      "router-63" : "log-router-63.log-peers:7400",
      "router-64" : "log-router-64.log-peers:7400",
      "router-65" : "log-router-65.log-peers:7400",
      "router-66" : "log-router-66.log-peers:7400",
      "router-67" : "log-router-67.log-peers:7400",
      "router-68" : "log-router-68.log-peers:7400",
      "router-69" : "log-router-69.log-peers:7400",
      "router-70" : "log-router-70.log-peers:7400",
      "router-71" : "log-router-71.log-peers:7400",
      "router-72" : "log-router-72.log-peers:7400",
      "router-73" : "log-router-73.log-peers:7400",
      "router-74" : "log-router-74.log-peers:7400",
      "router-75" : "log-router-75.log-peers:7400",
      "router-76" : "log-router-76.log-peers:7400",
      "router-77" : "log-router-77.log-peers:7400",
      "router-78" : "log-router-78.log-peers:7400",
      "router-79" : "log-router-79.log-peers:7400",
      "router-80" : "log-router-80.log-peers:7400",
      "router-81" : "log-router-81.log-peers:7400",
      "router-82" : "log-router-82.log-peers:7400",
      "router-83" : "log-router-83.log-peers:7400",
      "router-84" : "log-router-84.log-peers:7400",
      "router-85" : "log-router-85.log-peers:7400",
      "router-86" : "log-router-86.log-peers:7400",
      "router-87" : "log-router-87.log-peers:7400",
      "router-88" : "log-router-88.log-peers:7400",
      "router-89" : "log-router-89.log-peers:7400",
      "router-90" : "log-router-90.log-peers:7400",
      "router-91" : "log-router-91.log-peers:7400",
      "router-92" : "log-router-92.log-peers:7400",
      "router-93" : "log-router-93.log-peers:7400",
      "router-94" : "log-router-94.log-peers:7400",
      "router-95" : "log-router-95.log-peers:7400",
      "router-96" : "log-router-96.log-peers:7400",
      "router-97" : "log-router-97.log-peers:7400",
      "router-98" : "log-router-98.log-peers:7400",
      "router-99" : "log-router-99.log-peers:7400"
    }
immutable: true
---
apiVersion: "v1"
kind: "ServiceAccount"
metadata:
  labels:
    app.kubernetes.io/instance: "log"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "log"
  name: "log-node"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "log"
    uid: "00000000-0000-0000-0000-000000000001"
automountServiceAccountToken: false
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/instance: "log"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "log"
  name: "log-peers"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "log"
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
    dedalus.dev/protocol: "log"
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/instance: "log"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "log"
  name: "log"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "log"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  ports:
  - name: "clients"
    port: 8080
    protocol: "TCP"
    targetPort: "clients"
  selector:
    dedalus.dev/protocol: "log"
    dedalus.dev/role: "router"
  type: "ClusterIP"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/instance: "log"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "log"
  name: "log-proposer-part"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "log"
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
          dedalus.dev/protocol: "log"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "proposer"
          dedalus.dev/part: "proposer"
          dedalus.dev/protocol: "log"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "replica"
          dedalus.dev/part: "replica"
          dedalus.dev/protocol: "log"
          dedalus.dev/role: "node"
  ingress:
  - from:
    - podSelector:
        matchLabels:
          dedalus.dev/component: "acceptor"
          dedalus.dev/part: "acceptor"
          dedalus.dev/protocol: "log"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "proposer"
          dedalus.dev/part: "proposer"
          dedalus.dev/protocol: "log"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "replica"
          dedalus.dev/part: "replica"
          dedalus.dev/protocol: "log"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/protocol: "log"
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
      dedalus.dev/protocol: "log"
      dedalus.dev/role: "node"
  policyTypes:
  - "Ingress"
  - "Egress"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/instance: "log"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "log"
  name: "log-acceptor-part"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "log"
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
          dedalus.dev/protocol: "log"
          dedalus.dev/role: "node"
  ingress:
  - from:
    - podSelector:
        matchLabels:
          dedalus.dev/component: "proposer"
          dedalus.dev/part: "proposer"
          dedalus.dev/protocol: "log"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "replica"
          dedalus.dev/part: "replica"
          dedalus.dev/protocol: "log"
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
      dedalus.dev/protocol: "log"
      dedalus.dev/role: "node"
  policyTypes:
  - "Ingress"
  - "Egress"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/instance: "log"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "log"
  name: "log-replica-part"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "log"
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
          dedalus.dev/protocol: "log"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "proposer"
          dedalus.dev/part: "proposer"
          dedalus.dev/protocol: "log"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "replica"
          dedalus.dev/part: "replica"
          dedalus.dev/protocol: "log"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/protocol: "log"
          dedalus.dev/role: "router"
  ingress:
  - from:
    - podSelector:
        matchLabels:
          dedalus.dev/component: "proposer"
          dedalus.dev/part: "proposer"
          dedalus.dev/protocol: "log"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "replica"
          dedalus.dev/part: "replica"
          dedalus.dev/protocol: "log"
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
      dedalus.dev/protocol: "log"
      dedalus.dev/role: "node"
  policyTypes:
  - "Ingress"
  - "Egress"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/instance: "log"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "log"
  name: "log-router"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "log"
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
          dedalus.dev/protocol: "log"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/protocol: "log"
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
          dedalus.dev/protocol: "log"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/protocol: "log"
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
      dedalus.dev/protocol: "log"
      dedalus.dev/role: "router"
  policyTypes:
  - "Ingress"
  - "Egress"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  labels:
    app.kubernetes.io/instance: "log"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "log"
  name: "log-router"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "log"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      dedalus.dev/protocol: "log"
      dedalus.dev/role: "router"
  unhealthyPodEvictionPolicy: "AlwaysAllow"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  labels:
    app.kubernetes.io/instance: "log"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "log"
  name: "log-proposer-nodes"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "log"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  minAvailable: 1
  selector:
    matchLabels:
      dedalus.dev/component: "proposer"
      dedalus.dev/protocol: "log"
      dedalus.dev/role: "node"
  unhealthyPodEvictionPolicy: "AlwaysAllow"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  labels:
    app.kubernetes.io/instance: "log"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "log"
  name: "log-acceptor-nodes"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "log"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  minAvailable: 2
  selector:
    matchLabels:
      dedalus.dev/component: "acceptor"
      dedalus.dev/protocol: "log"
      dedalus.dev/role: "node"
  unhealthyPodEvictionPolicy: "AlwaysAllow"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  labels:
    app.kubernetes.io/instance: "log"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "log"
  name: "log-replica-nodes"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "log"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  minAvailable: 1
  selector:
    matchLabels:
      dedalus.dev/component: "replica"
      dedalus.dev/protocol: "log"
      dedalus.dev/role: "node"
  unhealthyPodEvictionPolicy: "AlwaysAllow"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/instance: "log"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "log"
    dedalus.dev/plan: "log-15635c48a6"
  name: "log-proposer-0"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "log"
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
      dedalus.dev/protocol: "log"
      dedalus.dev/role: "node"
  serviceName: "log-peers"
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: "log"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "proposer"
        dedalus.dev/instance: "0"
        dedalus.dev/part: "proposer"
        dedalus.dev/protocol: "log"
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
                  dedalus.dev/protocol: "log"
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
                  dedalus.dev/protocol: "log"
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
                dedalus.dev/protocol: "log"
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
      serviceAccountName: "log-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "log-15635c48a6"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/instance: "log"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "log"
    dedalus.dev/plan: "log-15635c48a6"
  name: "log-proposer-1"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "log"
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
      dedalus.dev/protocol: "log"
      dedalus.dev/role: "node"
  serviceName: "log-peers"
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: "log"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "proposer"
        dedalus.dev/instance: "1"
        dedalus.dev/part: "proposer"
        dedalus.dev/protocol: "log"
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
                  dedalus.dev/protocol: "log"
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
                  dedalus.dev/protocol: "log"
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
                dedalus.dev/protocol: "log"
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
      serviceAccountName: "log-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "log-15635c48a6"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/instance: "log"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "log"
    dedalus.dev/plan: "log-15635c48a6"
  name: "log-acceptor-0"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "log"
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
      dedalus.dev/component: "acceptor"
      dedalus.dev/instance: "0"
      dedalus.dev/part: "acceptor"
      dedalus.dev/protocol: "log"
      dedalus.dev/role: "node"
  serviceName: "log-peers"
  template:
    metadata:
      annotations:
        dedalus.dev/ready: "paxos::joined"
      labels:
        app.kubernetes.io/instance: "log"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "acceptor"
        dedalus.dev/instance: "0"
        dedalus.dev/part: "acceptor"
        dedalus.dev/protocol: "log"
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
                  dedalus.dev/protocol: "log"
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
                  dedalus.dev/protocol: "log"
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
                dedalus.dev/protocol: "log"
                dedalus.dev/role: "node"
            topologyKey: "kubernetes.io/hostname"
      automountServiceAccountToken: false
      containers:
      - args:
        - "dev.dedalus.node.NodeMain"
        - "--node"
        - "acceptor-0-"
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
          name: "data-0a0e81f45d"
      enableServiceLinks: false
      securityContext:
        fsGroup: 65532
        fsGroupChangePolicy: "OnRootMismatch"
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "log-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "log-15635c48a6"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
  volumeClaimTemplates:
  - apiVersion: "v1"
    kind: "PersistentVolumeClaim"
    metadata:
      labels:
        dedalus.dev/protocol: "log"
      name: "data-0a0e81f45d"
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
    app.kubernetes.io/instance: "log"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "log"
    dedalus.dev/plan: "log-15635c48a6"
  name: "log-acceptor-1"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "log"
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
      dedalus.dev/component: "acceptor"
      dedalus.dev/instance: "1"
      dedalus.dev/part: "acceptor"
      dedalus.dev/protocol: "log"
      dedalus.dev/role: "node"
  serviceName: "log-peers"
  template:
    metadata:
      annotations:
        dedalus.dev/ready: "paxos::joined"
      labels:
        app.kubernetes.io/instance: "log"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "acceptor"
        dedalus.dev/instance: "1"
        dedalus.dev/part: "acceptor"
        dedalus.dev/protocol: "log"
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
                  dedalus.dev/protocol: "log"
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
                  dedalus.dev/protocol: "log"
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
                dedalus.dev/protocol: "log"
                dedalus.dev/role: "node"
            topologyKey: "kubernetes.io/hostname"
      automountServiceAccountToken: false
      containers:
      - args:
        - "dev.dedalus.node.NodeMain"
        - "--node"
        - "acceptor-1-"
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
          name: "data-0a0e81f45d"
      enableServiceLinks: false
      securityContext:
        fsGroup: 65532
        fsGroupChangePolicy: "OnRootMismatch"
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "log-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "log-15635c48a6"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
  volumeClaimTemplates:
  - apiVersion: "v1"
    kind: "PersistentVolumeClaim"
    metadata:
      labels:
        dedalus.dev/protocol: "log"
      name: "data-0a0e81f45d"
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
    app.kubernetes.io/instance: "log"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "log"
    dedalus.dev/plan: "log-15635c48a6"
  name: "log-acceptor-2"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "log"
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
      dedalus.dev/component: "acceptor"
      dedalus.dev/instance: "2"
      dedalus.dev/part: "acceptor"
      dedalus.dev/protocol: "log"
      dedalus.dev/role: "node"
  serviceName: "log-peers"
  template:
    metadata:
      annotations:
        dedalus.dev/ready: "paxos::joined"
      labels:
        app.kubernetes.io/instance: "log"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "acceptor"
        dedalus.dev/instance: "2"
        dedalus.dev/part: "acceptor"
        dedalus.dev/protocol: "log"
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
                  dedalus.dev/protocol: "log"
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
                  dedalus.dev/protocol: "log"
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
                dedalus.dev/protocol: "log"
                dedalus.dev/role: "node"
            topologyKey: "kubernetes.io/hostname"
      automountServiceAccountToken: false
      containers:
      - args:
        - "dev.dedalus.node.NodeMain"
        - "--node"
        - "acceptor-2-"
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
          name: "data-0a0e81f45d"
      enableServiceLinks: false
      securityContext:
        fsGroup: 65532
        fsGroupChangePolicy: "OnRootMismatch"
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "log-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "log-15635c48a6"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
  volumeClaimTemplates:
  - apiVersion: "v1"
    kind: "PersistentVolumeClaim"
    metadata:
      labels:
        dedalus.dev/protocol: "log"
      name: "data-0a0e81f45d"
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
    app.kubernetes.io/instance: "log"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "log"
    dedalus.dev/plan: "log-15635c48a6"
  name: "log-replica-0"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "log"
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
      dedalus.dev/protocol: "log"
      dedalus.dev/role: "node"
  serviceName: "log-peers"
  template:
    metadata:
      annotations:
        dedalus.dev/ready: "paxos::joined"
      labels:
        app.kubernetes.io/instance: "log"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "replica"
        dedalus.dev/instance: "0"
        dedalus.dev/part: "replica"
        dedalus.dev/protocol: "log"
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
                  dedalus.dev/protocol: "log"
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
                  dedalus.dev/protocol: "log"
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
                dedalus.dev/protocol: "log"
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
          name: "data-0a0e81f45d"
      enableServiceLinks: false
      securityContext:
        fsGroup: 65532
        fsGroupChangePolicy: "OnRootMismatch"
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "log-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "log-15635c48a6"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
  volumeClaimTemplates:
  - apiVersion: "v1"
    kind: "PersistentVolumeClaim"
    metadata:
      labels:
        dedalus.dev/protocol: "log"
      name: "data-0a0e81f45d"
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
    app.kubernetes.io/instance: "log"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "log"
    dedalus.dev/plan: "log-15635c48a6"
  name: "log-replica-1"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "log"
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
      dedalus.dev/protocol: "log"
      dedalus.dev/role: "node"
  serviceName: "log-peers"
  template:
    metadata:
      annotations:
        dedalus.dev/ready: "paxos::joined"
      labels:
        app.kubernetes.io/instance: "log"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "replica"
        dedalus.dev/instance: "1"
        dedalus.dev/part: "replica"
        dedalus.dev/protocol: "log"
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
                  dedalus.dev/protocol: "log"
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
                  dedalus.dev/protocol: "log"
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
                dedalus.dev/protocol: "log"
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
          name: "data-0a0e81f45d"
      enableServiceLinks: false
      securityContext:
        fsGroup: 65532
        fsGroupChangePolicy: "OnRootMismatch"
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "log-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "log-15635c48a6"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
  volumeClaimTemplates:
  - apiVersion: "v1"
    kind: "PersistentVolumeClaim"
    metadata:
      labels:
        dedalus.dev/protocol: "log"
      name: "data-0a0e81f45d"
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
    app.kubernetes.io/instance: "log"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "log"
    dedalus.dev/plan: "log-15635c48a6"
  name: "log-router"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "log"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  podManagementPolicy: "Parallel"
  replicas: 1
  revisionHistoryLimit: 2
  selector:
    matchLabels:
      dedalus.dev/protocol: "log"
      dedalus.dev/role: "router"
  serviceName: "log-peers"
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: "log"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/protocol: "log"
        dedalus.dev/role: "router"
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  dedalus.dev/protocol: "log"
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
      serviceAccountName: "log-node"
      terminationGracePeriodSeconds: 20
      volumes:
      - configMap:
          name: "log-15635c48a6"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
