---
apiVersion: "dedalus.dev/v1alpha1"
kind: "DedalusPlan"
metadata:
  annotations:
    dedalus.dev/inputs: "inputs"
  labels:
    app.kubernetes.io/instance: "kv"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "kv"
  name: "kv-a111ec2514"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "kv"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  protocol: "kv"
  plan:
    hash: "a111ec2514e0e01603e35112bc400a01"
    nodesHash: "e02df0afcafd6210309fd1cc8c48a367"
    program: "50cb58611140fda20a116835e537c761"
    kept:
    - name: "acceptor.paxos::accepted"
      declaration: "(slot: int, b: (int, int, node), x: (client, int, int, (int, string,\
        \ string, string))) key (slot) keep max(b)"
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
    - name: "replica.data"
      declaration: "(key: string, at: int, value: string, present: bool) key (key)\
        \ keep max(at)"
    - name: "replica.paxos::answered"
      declaration: "(client: client, id: int, at: int, a: (int, string))"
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
      declaration: "(slot: int, x: (client, int, int, (int, string, string, string)))"
    - name: "replica.paxos::lowered"
      declaration: "(#1: client, #2: int, #3: int)"
    - name: "replica.paxos::newest"
      declaration: "(slot: int) key () keep max(slot)"
    - name: "replica.paxos::pulled"
      declaration: "(at: (int, int)) key () keep max(at)"
    - name: "replica.paxos::pulling"
      declaration: "()"
    - name: "replica.paxos::recorded"
      declaration: "(#1: client, #2: int, #3: int, #4: (int, string))"
    - name: "replica.paxos::session"
      declaration: "(client: client, low: (int, int)) key (client) keep max(low)"
    - name: "replica.paxos::sessions_taken"
      declaration: "(source: node, from: int, to: int, slot: int)"
    - name: "replica.paxos::state_taken"
      declaration: "(from: int, to: int, slot: int)"
    - name: "replica.paxos::turn"
      declaration: "(#1: int)"
    - name: "replica.written"
      declaration: "(#1: string, #2: int, #3: string, #4: bool)"
    nodeImage: "example/node:1"
    components:
    - name: "proposer"
      component: "proposer"
      instances: 2
      partitions: 1
      survives: 1
      key: {}
      keeps: []
      loadMicrosPerRequest: 11.475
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
      loadMicrosPerRequest: 4.019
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
      - "data"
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
      - "written"
      loadMicrosPerRequest: 13.04
      ready: "paxos::joined"
      logs: true
    routers: 1
    routerLoadMicrosPerRequest: 2.898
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
    - "co-hash-partitioning of replica: r177 depends on `incarnation`: it is not partitioned"
    - "any-partitioning of replica: r177 depends on `incarnation`: it is not partitioned"
    - "mutually-independent-decoupling of replica: r177 depends on `incarnation`:\
      \ such rules do not move"
    - "functional-decoupling of replica: r177 depends on `incarnation`: such rules\
      \ do not move"
    - "monotone-decoupling of replica: r177 depends on `incarnation`: such rules do\
      \ not move"
    - "both-monotone-decoupling of replica: r177 depends on `incarnation`: such rules\
      \ do not move"
    - "mutually-independent-decoupling of replica: r180 reads the arrival `paxos::survey`,\
      \ and so does the other half"
    - "functional-decoupling of replica: r180 reads the arrival `paxos::survey`, and\
      \ so does the other half"
    - "monotone-decoupling of replica: r180 reads the arrival `paxos::survey`, and\
      \ so does the other half"
    - "both-monotone-decoupling of replica: r180 reads the arrival `paxos::survey`,\
      \ and so does the other half"
    - "mutually-independent-decoupling of replica: r179 reads the arrival `paxos::survey`,\
      \ and so does the other half"
    - "functional-decoupling of replica: r179 reads the arrival `paxos::survey`, and\
      \ so does the other half"
    - "monotone-decoupling of replica: r179 reads the arrival `paxos::survey`, and\
      \ so does the other half"
    - "both-monotone-decoupling of replica: r179 reads the arrival `paxos::survey`,\
      \ and so does the other half"
    - "mutually-independent-decoupling of replica: r177 reads the arrival `paxos::report`,\
      \ and so does the other half"
    - "functional-decoupling of replica: r177 reads the arrival `paxos::report`, and\
      \ so does the other half"
    - "monotone-decoupling of replica: r177 reads the arrival `paxos::report`, and\
      \ so does the other half"
    - "both-monotone-decoupling of replica: r177 reads the arrival `paxos::report`,\
      \ and so does the other half"
    - "mutually-independent-decoupling of replica: r186 depends on `incarnation`:\
      \ such rules do not move"
    - "functional-decoupling of replica: r186 depends on `incarnation`: such rules\
      \ do not move"
    - "monotone-decoupling of replica: r186 depends on `incarnation`: such rules do\
      \ not move"
    - "both-monotone-decoupling of replica: r186 depends on `incarnation`: such rules\
      \ do not move"
    - "mutually-independent-decoupling of replica: r177 reads the arrival `paxos::report`,\
      \ and so does the other half"
    - "functional-decoupling of replica: r177 reads the arrival `paxos::report`, and\
      \ so does the other half"
    - "monotone-decoupling of replica: r177 reads the arrival `paxos::report`, and\
      \ so does the other half"
    - "both-monotone-decoupling of replica: r177 reads the arrival `paxos::report`,\
      \ and so does the other half"
    - "mutually-independent-decoupling of replica: r177 reads the arrival `paxos::report`,\
      \ and so does the other half"
    - "functional-decoupling of replica: r177 reads the arrival `paxos::report`, and\
      \ so does the other half"
    - "monotone-decoupling of replica: r177 reads the arrival `paxos::report`, and\
      \ so does the other half"
    - "both-monotone-decoupling of replica: r177 reads the arrival `paxos::report`,\
      \ and so does the other half"
    - "mutually-independent-decoupling of replica: r170 reads `paxos::decided`, which\
      \ the other half derives"
    - "functional-decoupling of replica: r170 reads `paxos::decided`, which the other\
      \ half derives"
    - "monotone-decoupling of replica: r170 reads `paxos::decided`, which the other\
      \ half derives"
    - "both-monotone-decoupling of replica: r173 reads the arrival `paxos::pace`,\
      \ and so does the other half"
    - "mutually-independent-decoupling of replica: r173 reads the arrival `paxos::pace`,\
      \ and so does the other half"
    - "functional-decoupling of replica: r173 reads the arrival `paxos::pace`, and\
      \ so does the other half"
    - "monotone-decoupling of replica: r173 reads the arrival `paxos::pace`, and so\
      \ does the other half"
    - "both-monotone-decoupling of replica: r173 reads the arrival `paxos::pace`,\
      \ and so does the other half"
    - "mutually-independent-decoupling of replica: r191 reads the arrival `paxos::behind`,\
      \ and so does the other half"
    - "functional-decoupling of replica: r191 reads the arrival `paxos::behind`, and\
      \ so does the other half"
    - "monotone-decoupling of replica: r191 reads the arrival `paxos::behind`, and\
      \ so does the other half"
    - "both-monotone-decoupling of replica: r191 reads the arrival `paxos::behind`,\
      \ and so does the other half"
    - "mutually-independent-decoupling of replica: r202 reads `paxos::fetch`, which\
      \ the other half derives"
    - "functional-decoupling of replica: r202 reads `paxos::fetch`, which the other\
      \ half derives"
    - "monotone-decoupling of replica: r202 reads `paxos::fetch`, which the other\
      \ half derives"
    - "both-monotone-decoupling of replica: r174 derives for the next tick only"
    - "mutually-independent-decoupling of replica: r242 reads `paxos::result`, which\
      \ the other half derives"
    - "functional-decoupling of replica: several facts of `paxos::result` may give\
      \ one `stored`: the head does not determine all that r242 reads"
    - "monotone-decoupling of replica: r242 reads `paxos::result`, which does not\
      \ persist"
    - "both-monotone-decoupling of replica: r174 derives for the next tick only"
    - "mutually-independent-decoupling of replica: r243 reads `paxos::result`, which\
      \ the other half derives"
    - "mutually-independent-decoupling of replica: r244 reads `paxos::result`, which\
      \ the other half derives"
    - "functional-decoupling of replica: several facts of `paxos::result` may give\
      \ one `absent`: the head does not determine all that r244 reads"
    - "monotone-decoupling of replica: r244 reads `paxos::result`, which does not\
      \ persist"
    - "both-monotone-decoupling of replica: r174 derives for the next tick only"
    - "mutually-independent-decoupling of replica: r245 reads `paxos::result`, which\
      \ the other half derives"
    - "functional-decoupling of replica: several facts of `paxos::result` may give\
      \ one `deleted`: the head does not determine all that r245 reads"
    - "monotone-decoupling of replica: r245 reads `paxos::result`, which does not\
      \ persist"
    - "both-monotone-decoupling of replica: r174 derives for the next tick only"
    - "mutually-independent-decoupling of replica: r246 reads `paxos::result`, which\
      \ the other half derives"
    - "functional-decoupling of replica: several facts of `paxos::result` may give\
      \ one `swapped`: the head does not determine all that r246 reads"
    - "monotone-decoupling of replica: r246 reads `paxos::result`, which does not\
      \ persist"
    - "both-monotone-decoupling of replica: r174 derives for the next tick only"
    - "mutually-independent-decoupling of replica: r247 reads `paxos::result`, which\
      \ the other half derives"
    - "functional-decoupling of replica: several facts of `paxos::result` may give\
      \ one `unchanged`: the head does not determine all that r247 reads"
    - "monotone-decoupling of replica: r247 reads `paxos::result`, which does not\
      \ persist"
    - "both-monotone-decoupling of replica: r174 derives for the next tick only"
    - "mutually-independent-decoupling of replica: channel paxos::sessions 2 reads\
      \ `paxos::sessions`, which the other half derives"
    - "functional-decoupling of replica: channel paxos::sessions 2 reads `paxos::sessions`,\
      \ which the other half derives"
    - "monotone-decoupling of replica: channel paxos::sessions 2 reads `paxos::sessions`,\
      \ which the other half derives"
    - "both-monotone-decoupling of replica: r174 derives for the next tick only"
    - "mutually-independent-decoupling of replica: channel snapshot 2 reads `snapshot`,\
      \ which the other half derives"
    - "functional-decoupling of replica: channel snapshot 2 reads `snapshot`, which\
      \ the other half derives"
    - "monotone-decoupling of replica: channel snapshot 2 reads `snapshot`, which\
      \ the other half derives"
    - "both-monotone-decoupling of replica: r174 derives for the next tick only"
    - "mutually-independent-decoupling of replica: r171 reads `paxos::log`, which\
      \ the other half derives"
    - "functional-decoupling of replica: r171 reads `paxos::log`, which the other\
      \ half derives"
    - "monotone-decoupling of replica: r171 reads `paxos::log`, which the other half\
      \ derives"
    - "both-monotone-decoupling of replica: r172 reads the arrival `paxos::decided`,\
      \ and so does the other half"
    - "mutually-independent-decoupling of replica: r173 reads the arrival `paxos::pace`,\
      \ and so does the other half"
    - "functional-decoupling of replica: r173 reads the arrival `paxos::pace`, and\
      \ so does the other half"
    - "monotone-decoupling of replica: r173 reads the arrival `paxos::pace`, and so\
      \ does the other half"
    - "both-monotone-decoupling of replica: r173 reads the arrival `paxos::pace`,\
      \ and so does the other half"
    - "mutually-independent-decoupling of replica: r203 reads `paxos::taken`, which\
      \ the other half derives"
    - "functional-decoupling of replica: r203 reads `paxos::taken`, which the other\
      \ half derives"
    - "monotone-decoupling of replica: r203 reads `paxos::taken`, which the other\
      \ half derives"
    - "both-monotone-decoupling of replica: channel snapshot 3 reads the arrival `snapshot`,\
      \ and so does the other half"
    - "mutually-independent-decoupling of replica: r177 depends on `incarnation`:\
      \ such rules do not move"
    - "functional-decoupling of replica: r177 depends on `incarnation`: such rules\
      \ do not move"
    - "monotone-decoupling of replica: r177 depends on `incarnation`: such rules do\
      \ not move"
    - "both-monotone-decoupling of replica: r177 depends on `incarnation`: such rules\
      \ do not move"
    - "mutually-independent-decoupling of replica: r177 depends on `incarnation`:\
      \ such rules do not move"
    - "functional-decoupling of replica: r177 depends on `incarnation`: such rules\
      \ do not move"
    - "monotone-decoupling of replica: r177 depends on `incarnation`: such rules do\
      \ not move"
    - "both-monotone-decoupling of replica: r177 depends on `incarnation`: such rules\
      \ do not move"
    - "mutually-independent-decoupling of replica: r178 depends on `incarnation`:\
      \ such rules do not move"
    - "functional-decoupling of replica: r178 depends on `incarnation`: such rules\
      \ do not move"
    - "monotone-decoupling of replica: r178 depends on `incarnation`: such rules do\
      \ not move"
    - "both-monotone-decoupling of replica: r178 depends on `incarnation`: such rules\
      \ do not move"
    - "mutually-independent-decoupling of replica: r171 reads `paxos::log`, which\
      \ the other half derives"
    predicted:
      throughputPerSecond: 76685.0
      busiest: "replica"
      addedHops: 0
      pods: 8
    fragileAnswers:
    - request: "put"
      reply: "stored"
      components:
      - "acceptor"
      - "proposer"
    - request: "get"
      reply: "found"
      components:
      - "acceptor"
      - "proposer"
    - request: "get"
      reply: "absent"
      components:
      - "acceptor"
      - "proposer"
    - request: "delete"
      reply: "deleted"
      components:
      - "acceptor"
      - "proposer"
    - request: "compare"
      reply: "swapped"
      components:
      - "acceptor"
      - "proposer"
    - request: "compare"
      reply: "unchanged"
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
    app.kubernetes.io/instance: "kv"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "kv"
  name: "kv-a111ec2514"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "kv"
    uid: "00000000-0000-0000-0000-000000000001"
binaryData:
  plan.json.gz: "packed"
data:
  addresses.json: |
    {
      "proposer-0-0" : "kv-proposer-0-0.kv-peers:7400",
      "proposer-1-0" : "kv-proposer-1-0.kv-peers:7400",
      "acceptor-0-0" : "kv-acceptor-0-0.kv-peers:7400",
      "acceptor-1-0" : "kv-acceptor-1-0.kv-peers:7400",
      "acceptor-2-0" : "kv-acceptor-2-0.kv-peers:7400",
      "replica-0-0" : "kv-replica-0-0.kv-peers:7400",
      "replica-1-0" : "kv-replica-1-0.kv-peers:7400",
      "router-0" : "kv-router-0.kv-peers:7400",
      "router-1" : "kv-router-1.kv-peers:7400",
      "router-2" : "kv-router-2.kv-peers:7400",
      "router-3" : "kv-router-3.kv-peers:7400",
      "router-4" : "kv-router-4.kv-peers:7400",
      "router-5" : "kv-router-5.kv-peers:7400",
      "router-6" : "kv-router-6.kv-peers:7400",
      "router-7" : "kv-router-7.kv-peers:7400",
      "router-8" : "kv-router-8.kv-peers:7400",
      "router-9" : "kv-router-9.kv-peers:7400",
      "router-10" : "kv-router-10.kv-peers:7400",
      "router-11" : "kv-router-11.kv-peers:7400",
      "router-12" : "kv-router-12.kv-peers:7400",
      "router-13" : "kv-router-13.kv-peers:7400",
      "router-14" : "kv-router-14.kv-peers:7400",
      "router-15" : "kv-router-15.kv-peers:7400",
      "router-16" : "kv-router-16.kv-peers:7400",
      "router-17" : "kv-router-17.kv-peers:7400",
      "router-18" : "kv-router-18.kv-peers:7400",
      "router-19" : "kv-router-19.kv-peers:7400",
      "router-20" : "kv-router-20.kv-peers:7400",
      "router-21" : "kv-router-21.kv-peers:7400",
      "router-22" : "kv-router-22.kv-peers:7400",
      "router-23" : "kv-router-23.kv-peers:7400",
      "router-24" : "kv-router-24.kv-peers:7400",
      "router-25" : "kv-router-25.kv-peers:7400",
      "router-26" : "kv-router-26.kv-peers:7400",
      "router-27" : "kv-router-27.kv-peers:7400",
      "router-28" : "kv-router-28.kv-peers:7400",
      "router-29" : "kv-router-29.kv-peers:7400",
      "router-30" : "kv-router-30.kv-peers:7400",
      "router-31" : "kv-router-31.kv-peers:7400",
      "router-32" : "kv-router-32.kv-peers:7400",
      "router-33" : "kv-router-33.kv-peers:7400",
      "router-34" : "kv-router-34.kv-peers:7400",
      "router-35" : "kv-router-35.kv-peers:7400",
      "router-36" : "kv-router-36.kv-peers:7400",
      "router-37" : "kv-router-37.kv-peers:7400",
      "router-38" : "kv-router-38.kv-peers:7400",
      "router-39" : "kv-router-39.kv-peers:7400",
      "router-40" : "kv-router-40.kv-peers:7400",
      "router-41" : "kv-router-41.kv-peers:7400",
      "router-42" : "kv-router-42.kv-peers:7400",
      "router-43" : "kv-router-43.kv-peers:7400",
      "router-44" : "kv-router-44.kv-peers:7400",
      "router-45" : "kv-router-45.kv-peers:7400",
      "router-46" : "kv-router-46.kv-peers:7400",
      "router-47" : "kv-router-47.kv-peers:7400",
      "router-48" : "kv-router-48.kv-peers:7400",
      "router-49" : "kv-router-49.kv-peers:7400",
      "router-50" : "kv-router-50.kv-peers:7400",
      "router-51" : "kv-router-51.kv-peers:7400",
      "router-52" : "kv-router-52.kv-peers:7400",
      "router-53" : "kv-router-53.kv-peers:7400",
      "router-54" : "kv-router-54.kv-peers:7400",
      "router-55" : "kv-router-55.kv-peers:7400",
      "router-56" : "kv-router-56.kv-peers:7400",
      "router-57" : "kv-router-57.kv-peers:7400",
      "router-58" : "kv-router-58.kv-peers:7400",
      "router-59" : "kv-router-59.kv-peers:7400",
      "router-60" : "kv-router-60.kv-peers:7400",
      "router-61" : "kv-router-61.kv-peers:7400",
      "router-62" : "kv-router-62.kv-peers:7400",
      "router-63" : "kv-router-63.kv-peers:7400",
      "router-64" : "kv-router-64.kv-peers:7400",
      "router-65" : "kv-router-65.kv-peers:7400",
      "router-66" : "kv-router-66.kv-peers:7400",
      "router-67" : "kv-router-67.kv-peers:7400",
      "router-68" : "kv-router-68.kv-peers:7400",
      "router-69" : "kv-router-69.kv-peers:7400",
      "router-70" : "kv-router-70.kv-peers:7400",
      "router-71" : "kv-router-71.kv-peers:7400",
      "router-72" : "kv-router-72.kv-peers:7400",
      "router-73" : "kv-router-73.kv-peers:7400",
      "router-74" : "kv-router-74.kv-peers:7400",
      "router-75" : "kv-router-75.kv-peers:7400",
      "router-76" : "kv-router-76.kv-peers:7400",
      "router-77" : "kv-router-77.kv-peers:7400",
      "router-78" : "kv-router-78.kv-peers:7400",
      "router-79" : "kv-router-79.kv-peers:7400",
      "router-80" : "kv-router-80.kv-peers:7400",
      "router-81" : "kv-router-81.kv-peers:7400",
      "router-82" : "kv-router-82.kv-peers:7400",
      "router-83" : "kv-router-83.kv-peers:7400",
      "router-84" : "kv-router-84.kv-peers:7400",
      "router-85" : "kv-router-85.kv-peers:7400",
      "router-86" : "kv-router-86.kv-peers:7400",
      "router-87" : "kv-router-87.kv-peers:7400",
      "router-88" : "kv-router-88.kv-peers:7400",
      "router-89" : "kv-router-89.kv-peers:7400",
      "router-90" : "kv-router-90.kv-peers:7400",
      "router-91" : "kv-router-91.kv-peers:7400",
      "router-92" : "kv-router-92.kv-peers:7400",
      "router-93" : "kv-router-93.kv-peers:7400",
      "router-94" : "kv-router-94.kv-peers:7400",
      "router-95" : "kv-router-95.kv-peers:7400",
      "router-96" : "kv-router-96.kv-peers:7400",
      "router-97" : "kv-router-97.kv-peers:7400",
      "router-98" : "kv-router-98.kv-peers:7400",
      "router-99" : "kv-router-99.kv-peers:7400"
    }
immutable: true
---
apiVersion: "v1"
kind: "ServiceAccount"
metadata:
  labels:
    app.kubernetes.io/instance: "kv"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "kv"
  name: "kv-node"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "kv"
    uid: "00000000-0000-0000-0000-000000000001"
automountServiceAccountToken: false
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/instance: "kv"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "kv"
  name: "kv-peers"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "kv"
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
    dedalus.dev/protocol: "kv"
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/instance: "kv"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "kv"
  name: "kv"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "kv"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  ports:
  - name: "clients"
    port: 8080
    protocol: "TCP"
    targetPort: "clients"
  selector:
    dedalus.dev/protocol: "kv"
    dedalus.dev/role: "router"
  type: "ClusterIP"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/instance: "kv"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "kv"
  name: "kv-proposer-part"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "kv"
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
          dedalus.dev/protocol: "kv"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "proposer"
          dedalus.dev/part: "proposer"
          dedalus.dev/protocol: "kv"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "replica"
          dedalus.dev/part: "replica"
          dedalus.dev/protocol: "kv"
          dedalus.dev/role: "node"
  ingress:
  - from:
    - podSelector:
        matchLabels:
          dedalus.dev/component: "acceptor"
          dedalus.dev/part: "acceptor"
          dedalus.dev/protocol: "kv"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "proposer"
          dedalus.dev/part: "proposer"
          dedalus.dev/protocol: "kv"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "replica"
          dedalus.dev/part: "replica"
          dedalus.dev/protocol: "kv"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/protocol: "kv"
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
      dedalus.dev/protocol: "kv"
      dedalus.dev/role: "node"
  policyTypes:
  - "Ingress"
  - "Egress"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/instance: "kv"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "kv"
  name: "kv-acceptor-part"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "kv"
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
          dedalus.dev/protocol: "kv"
          dedalus.dev/role: "node"
  ingress:
  - from:
    - podSelector:
        matchLabels:
          dedalus.dev/component: "proposer"
          dedalus.dev/part: "proposer"
          dedalus.dev/protocol: "kv"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "replica"
          dedalus.dev/part: "replica"
          dedalus.dev/protocol: "kv"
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
      dedalus.dev/protocol: "kv"
      dedalus.dev/role: "node"
  policyTypes:
  - "Ingress"
  - "Egress"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/instance: "kv"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "kv"
  name: "kv-replica-part"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "kv"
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
          dedalus.dev/protocol: "kv"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "proposer"
          dedalus.dev/part: "proposer"
          dedalus.dev/protocol: "kv"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "replica"
          dedalus.dev/part: "replica"
          dedalus.dev/protocol: "kv"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/protocol: "kv"
          dedalus.dev/role: "router"
  ingress:
  - from:
    - podSelector:
        matchLabels:
          dedalus.dev/component: "proposer"
          dedalus.dev/part: "proposer"
          dedalus.dev/protocol: "kv"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "replica"
          dedalus.dev/part: "replica"
          dedalus.dev/protocol: "kv"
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
      dedalus.dev/protocol: "kv"
      dedalus.dev/role: "node"
  policyTypes:
  - "Ingress"
  - "Egress"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/instance: "kv"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "kv"
  name: "kv-router"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "kv"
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
          dedalus.dev/protocol: "kv"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/protocol: "kv"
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
          dedalus.dev/protocol: "kv"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/protocol: "kv"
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
      dedalus.dev/protocol: "kv"
      dedalus.dev/role: "router"
  policyTypes:
  - "Ingress"
  - "Egress"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  labels:
    app.kubernetes.io/instance: "kv"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "kv"
  name: "kv-router"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "kv"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      dedalus.dev/protocol: "kv"
      dedalus.dev/role: "router"
  unhealthyPodEvictionPolicy: "AlwaysAllow"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  labels:
    app.kubernetes.io/instance: "kv"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "kv"
  name: "kv-proposer-nodes"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "kv"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  minAvailable: 1
  selector:
    matchLabels:
      dedalus.dev/component: "proposer"
      dedalus.dev/protocol: "kv"
      dedalus.dev/role: "node"
  unhealthyPodEvictionPolicy: "AlwaysAllow"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  labels:
    app.kubernetes.io/instance: "kv"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "kv"
  name: "kv-acceptor-nodes"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "kv"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  minAvailable: 2
  selector:
    matchLabels:
      dedalus.dev/component: "acceptor"
      dedalus.dev/protocol: "kv"
      dedalus.dev/role: "node"
  unhealthyPodEvictionPolicy: "AlwaysAllow"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  labels:
    app.kubernetes.io/instance: "kv"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "kv"
  name: "kv-replica-nodes"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "kv"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  minAvailable: 1
  selector:
    matchLabels:
      dedalus.dev/component: "replica"
      dedalus.dev/protocol: "kv"
      dedalus.dev/role: "node"
  unhealthyPodEvictionPolicy: "AlwaysAllow"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/instance: "kv"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "kv"
    dedalus.dev/plan: "kv-a111ec2514"
  name: "kv-proposer-0"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "kv"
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
      dedalus.dev/protocol: "kv"
      dedalus.dev/role: "node"
  serviceName: "kv-peers"
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: "kv"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "proposer"
        dedalus.dev/instance: "0"
        dedalus.dev/part: "proposer"
        dedalus.dev/protocol: "kv"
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
                  dedalus.dev/protocol: "kv"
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
                  dedalus.dev/protocol: "kv"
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
                dedalus.dev/protocol: "kv"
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
      serviceAccountName: "kv-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "kv-a111ec2514"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/instance: "kv"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "kv"
    dedalus.dev/plan: "kv-a111ec2514"
  name: "kv-proposer-1"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "kv"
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
      dedalus.dev/protocol: "kv"
      dedalus.dev/role: "node"
  serviceName: "kv-peers"
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: "kv"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "proposer"
        dedalus.dev/instance: "1"
        dedalus.dev/part: "proposer"
        dedalus.dev/protocol: "kv"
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
                  dedalus.dev/protocol: "kv"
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
                  dedalus.dev/protocol: "kv"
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
                dedalus.dev/protocol: "kv"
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
      serviceAccountName: "kv-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "kv-a111ec2514"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/instance: "kv"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "kv"
    dedalus.dev/plan: "kv-a111ec2514"
  name: "kv-acceptor-0"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "kv"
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
      dedalus.dev/protocol: "kv"
      dedalus.dev/role: "node"
  serviceName: "kv-peers"
  template:
    metadata:
      annotations:
        dedalus.dev/ready: "paxos::joined"
      labels:
        app.kubernetes.io/instance: "kv"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "acceptor"
        dedalus.dev/instance: "0"
        dedalus.dev/part: "acceptor"
        dedalus.dev/protocol: "kv"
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
                  dedalus.dev/protocol: "kv"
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
                  dedalus.dev/protocol: "kv"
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
                dedalus.dev/protocol: "kv"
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
          name: "data-e02df0afca"
      enableServiceLinks: false
      securityContext:
        fsGroup: 65532
        fsGroupChangePolicy: "OnRootMismatch"
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "kv-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "kv-a111ec2514"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
  volumeClaimTemplates:
  - apiVersion: "v1"
    kind: "PersistentVolumeClaim"
    metadata:
      labels:
        dedalus.dev/protocol: "kv"
      name: "data-e02df0afca"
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
    app.kubernetes.io/instance: "kv"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "kv"
    dedalus.dev/plan: "kv-a111ec2514"
  name: "kv-acceptor-1"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "kv"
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
      dedalus.dev/protocol: "kv"
      dedalus.dev/role: "node"
  serviceName: "kv-peers"
  template:
    metadata:
      annotations:
        dedalus.dev/ready: "paxos::joined"
      labels:
        app.kubernetes.io/instance: "kv"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "acceptor"
        dedalus.dev/instance: "1"
        dedalus.dev/part: "acceptor"
        dedalus.dev/protocol: "kv"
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
                  dedalus.dev/protocol: "kv"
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
                  dedalus.dev/protocol: "kv"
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
                dedalus.dev/protocol: "kv"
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
          name: "data-e02df0afca"
      enableServiceLinks: false
      securityContext:
        fsGroup: 65532
        fsGroupChangePolicy: "OnRootMismatch"
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "kv-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "kv-a111ec2514"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
  volumeClaimTemplates:
  - apiVersion: "v1"
    kind: "PersistentVolumeClaim"
    metadata:
      labels:
        dedalus.dev/protocol: "kv"
      name: "data-e02df0afca"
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
    app.kubernetes.io/instance: "kv"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "kv"
    dedalus.dev/plan: "kv-a111ec2514"
  name: "kv-acceptor-2"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "kv"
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
      dedalus.dev/protocol: "kv"
      dedalus.dev/role: "node"
  serviceName: "kv-peers"
  template:
    metadata:
      annotations:
        dedalus.dev/ready: "paxos::joined"
      labels:
        app.kubernetes.io/instance: "kv"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "acceptor"
        dedalus.dev/instance: "2"
        dedalus.dev/part: "acceptor"
        dedalus.dev/protocol: "kv"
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
                  dedalus.dev/protocol: "kv"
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
                  dedalus.dev/protocol: "kv"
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
                dedalus.dev/protocol: "kv"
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
          name: "data-e02df0afca"
      enableServiceLinks: false
      securityContext:
        fsGroup: 65532
        fsGroupChangePolicy: "OnRootMismatch"
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "kv-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "kv-a111ec2514"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
  volumeClaimTemplates:
  - apiVersion: "v1"
    kind: "PersistentVolumeClaim"
    metadata:
      labels:
        dedalus.dev/protocol: "kv"
      name: "data-e02df0afca"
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
    app.kubernetes.io/instance: "kv"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "kv"
    dedalus.dev/plan: "kv-a111ec2514"
  name: "kv-replica-0"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "kv"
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
      dedalus.dev/protocol: "kv"
      dedalus.dev/role: "node"
  serviceName: "kv-peers"
  template:
    metadata:
      annotations:
        dedalus.dev/ready: "paxos::joined"
      labels:
        app.kubernetes.io/instance: "kv"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "replica"
        dedalus.dev/instance: "0"
        dedalus.dev/part: "replica"
        dedalus.dev/protocol: "kv"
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
                  dedalus.dev/protocol: "kv"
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
                  dedalus.dev/protocol: "kv"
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
                dedalus.dev/protocol: "kv"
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
          name: "data-e02df0afca"
      enableServiceLinks: false
      securityContext:
        fsGroup: 65532
        fsGroupChangePolicy: "OnRootMismatch"
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "kv-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "kv-a111ec2514"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
  volumeClaimTemplates:
  - apiVersion: "v1"
    kind: "PersistentVolumeClaim"
    metadata:
      labels:
        dedalus.dev/protocol: "kv"
      name: "data-e02df0afca"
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
    app.kubernetes.io/instance: "kv"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "kv"
    dedalus.dev/plan: "kv-a111ec2514"
  name: "kv-replica-1"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "kv"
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
      dedalus.dev/protocol: "kv"
      dedalus.dev/role: "node"
  serviceName: "kv-peers"
  template:
    metadata:
      annotations:
        dedalus.dev/ready: "paxos::joined"
      labels:
        app.kubernetes.io/instance: "kv"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "replica"
        dedalus.dev/instance: "1"
        dedalus.dev/part: "replica"
        dedalus.dev/protocol: "kv"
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
                  dedalus.dev/protocol: "kv"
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
                  dedalus.dev/protocol: "kv"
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
                dedalus.dev/protocol: "kv"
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
          name: "data-e02df0afca"
      enableServiceLinks: false
      securityContext:
        fsGroup: 65532
        fsGroupChangePolicy: "OnRootMismatch"
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "kv-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "kv-a111ec2514"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
  volumeClaimTemplates:
  - apiVersion: "v1"
    kind: "PersistentVolumeClaim"
    metadata:
      labels:
        dedalus.dev/protocol: "kv"
      name: "data-e02df0afca"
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
    app.kubernetes.io/instance: "kv"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "kv"
    dedalus.dev/plan: "kv-a111ec2514"
  name: "kv-router"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "kv"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  podManagementPolicy: "Parallel"
  replicas: 1
  revisionHistoryLimit: 2
  selector:
    matchLabels:
      dedalus.dev/protocol: "kv"
      dedalus.dev/role: "router"
  serviceName: "kv-peers"
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: "kv"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/protocol: "kv"
        dedalus.dev/role: "router"
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  dedalus.dev/protocol: "kv"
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
      serviceAccountName: "kv-node"
      terminationGracePeriodSeconds: 20
      volumes:
      - configMap:
          name: "kv-a111ec2514"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
