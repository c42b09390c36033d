---
apiVersion: "dedalus.dev/v1alpha1"
kind: "DedalusPlan"
metadata:
  annotations:
    dedalus.dev/inputs: "inputs"
  labels:
    app.kubernetes.io/instance: "lock"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "lock"
  name: "lock-deb4ac3771"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "lock"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  protocol: "lock"
  plan:
    hash: "deb4ac3771be780c17f737404e8ea280"
    nodesHash: "f080adf85fb3c67fc8ee4087b277f88e"
    program: "dd8142017bd7de67d21033a0e17078e8"
    kept:
    - name: "acceptor.paxos::accepted"
      declaration: "(slot: int, b: (int, int, node), x: (client, int, int, (int, string,\
        \ int, int))) key (slot) keep max(b)"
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
    - name: "replica.changed"
      declaration: "(#1: string, #2: int, #3: int, #4: int)"
    - name: "replica.locks"
      declaration: "(lock: string, at: int, token: int, end: int) key (lock) keep\
        \ max(at)"
    - name: "replica.paxos::answered"
      declaration: "(client: client, id: int, at: int, a: (int, int))"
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
      declaration: "(slot: int, x: (client, int, int, (int, string, int, int)))"
    - name: "replica.paxos::lowered"
      declaration: "(#1: client, #2: int, #3: int)"
    - name: "replica.paxos::newest"
      declaration: "(slot: int) key () keep max(slot)"
    - name: "replica.paxos::pulled"
      declaration: "(at: (int, int)) key () keep max(at)"
    - name: "replica.paxos::pulling"
      declaration: "()"
    - name: "replica.paxos::recorded"
      declaration: "(#1: client, #2: int, #3: int, #4: (int, int))"
    - name: "replica.paxos::session"
      declaration: "(client: client, low: (int, int)) key (client) keep max(low)"
    - name: "replica.paxos::sessions_taken"
      declaration: "(source: node, from: int, to: int, slot: int)"
    - name: "replica.paxos::state_taken"
      declaration: "(from: int, to: int, slot: int)"
    - name: "replica.paxos::turn"
      declaration: "(#1: int)"
    - name: "replica.time"
      declaration: "(seconds: int) key () keep max(seconds)"
    nodeImage: "example/node:1"
    components:
    - name: "proposer"
      component: "proposer"
      instances: 2
      partitions: 1
      survives: 1
      key: {}
      keeps: []
      loadMicrosPerRequest: 11.107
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
      loadMicrosPerRequest: 3.932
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
      - "changed"
      - "locks"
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
      - "time"
      loadMicrosPerRequest: 13.013
      ready: "paxos::joined"
      logs: true
    routers: 1
    routerLoadMicrosPerRequest: 2.912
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
    - "mutually-independent-decoupling of replica: r245 reads `paxos::result`, which\
      \ the other half derives"
    - "mutually-independent-decoupling of replica: r246 reads `paxos::result`, which\
      \ the other half derives"
    - "functional-decoupling of replica: several facts of `paxos::result` may give\
      \ one `busy`: the head does not determine all that r246 reads"
    - "monotone-decoupling of replica: r246 reads `paxos::result`, which does not\
      \ persist"
    - "both-monotone-decoupling of replica: r174 derives for the next tick only"
    - "mutually-independent-decoupling of replica: r247 reads `paxos::result`, which\
      \ the other half derives"
    - "functional-decoupling of replica: several facts of `paxos::result` may give\
      \ one `renewed`: the head does not determine all that r247 reads"
    - "monotone-decoupling of replica: r247 reads `paxos::result`, which does not\
      \ persist"
    - "both-monotone-decoupling of replica: r174 derives for the next tick only"
    - "mutually-independent-decoupling of replica: r248 reads `paxos::result`, which\
      \ the other half derives"
    - "functional-decoupling of replica: several facts of `paxos::result` may give\
      \ one `lost`: the head does not determine all that r248 reads"
    - "monotone-decoupling of replica: r248 reads `paxos::result`, which does not\
      \ persist"
    - "both-monotone-decoupling of replica: r174 derives for the next tick only"
    - "mutually-independent-decoupling of replica: r249 reads `paxos::result`, which\
      \ the other half derives"
    - "functional-decoupling of replica: several facts of `paxos::result` may give\
      \ one `released`: the head does not determine all that r249 reads"
    - "monotone-decoupling of replica: r249 reads `paxos::result`, which does not\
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
    - "both-monotone-decoupling of replica: r253 reads the arrival `snapshot`, and\
      \ so does the other half"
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
    - "functional-decoupling of replica: r171 reads `paxos::log`, which the other\
      \ half derives"
    - "monotone-decoupling of replica: r171 reads `paxos::log`, which the other half\
      \ derives"
    - "both-monotone-decoupling of replica: r172 reads the arrival `paxos::decided`,\
      \ and so does the other half"
    - "mutually-independent-decoupling of replica: r177 depends on `incarnation`:\
      \ such rules do not move"
    predicted:
      throughputPerSecond: 76847.0
      busiest: "replica"
      addedHops: 0
      pods: 8
    fragileAnswers:
    - request: "acquire"
      reply: "acquired"
      components:
      - "acceptor"
      - "proposer"
    - request: "acquire"
      reply: "busy"
      components:
      - "acceptor"
      - "proposer"
    - request: "renew"
      reply: "renewed"
      components:
      - "acceptor"
      - "proposer"
    - request: "renew"
      reply: "lost"
      components:
      - "acceptor"
      - "proposer"
    - request: "release"
      reply: "released"
      components:
      - "acceptor"
      - "proposer"
    - request: "release"
      reply: "lost"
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
    app.kubernetes.io/instance: "lock"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "lock"
  name: "lock-deb4ac3771"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "lock"
    uid: "00000000-0000-0000-0000-000000000001"
binaryData:
  plan.json.gz: "packed"
data:
  addresses.json: |
    {
      "proposer-0-0" : "lock-proposer-0-0.lock-peers:7400",
      "proposer-1-0" : "lock-proposer-1-0.lock-peers:7400",
      "acceptor-0-0" : "lock-acceptor-0-0.lock-peers:7400",
      "acceptor-1-0" : "lock-acceptor-1-0.lock-peers:7400",
      "acceptor-2-0" : "lock-acceptor-2-0.lock-peers:7400",
      "replica-0-0" : "lock-replica-0-0.lock-peers:7400",
      "replica-1-0" : "lock-replica-1-0.lock-peers:7400",
      "router-0" : "lock-router-0.lock-peers:7400",
      "router-1" : "lock-router-1.lock-peers:7400",
      "router-2" : "lock-router-2.lock-peers:7400",
      "router-3" : "lock-router-3.lock-peers:7400",
      "router-4" : "lock-router-4.lock-peers:7400",
      "router-5" : "lock-router-5.lock-peers:7400",
      "router-6" : "lock-router-6.lock-peers:7400",
      "router-7" : "lock-router-7.lock-peers:7400",
      "router-8" : "lock-router-8.lock-peers:7400",
      "router-9" : "lock-router-9.lock-peers:7400",
      "router-10" : "lock-router-10.lock-peers:7400",
      "router-11" : "lock-router-11.lock-peers:7400",
      "router-12" : "lock-router-12.lock-peers:7400",
      "router-13" : "lock-router-13.lock-peers:7400",
      "router-14" : "lock-router-14.lock-peers:7400",
      "router-15" : "lock-router-15.lock-peers:7400",
      "router-16" : "lock-router-16.lock-peers:7400",
      "router-17" : "lock-router-17.lock-peers:7400",
      "router-18" : "lock-router-18.lock-peers:7400",
      "router-19" : "lock-router-19.lock-peers:7400",
      "router-20" : "lock-router-20.lock-peers:7400",
      "router-21" : "lock-router-21.lock-peers:7400",
      "router-22" : "lock-router-22.lock-peers:7400",
      "router-23" : "lock-router-23.lock-peers:7400",
      "router-24" : "lock-router-24.lock-peers:7400",
      "router-25" : "lock-router-25.lock-peers:7400",
      "router-26" : "lock-router-26.lock-peers:7400",
      "router-27" : "lock-router-27.lock-peers:7400",
      "router-28" : "lock-router-28.lock-peers:7400",
      "router-29" : "lock-router-29.lock-peers:7400",
      "router-30" : "lock-router-30.lock-peers:7400",
      "router-31" : "lock-router-31.lock-peers:7400",
      "router-32" : "lock-router-32.lock-peers:7400",
      "router-33" : "lock-router-33.lock-peers:7400",
      "router-34" : "lock-router-34.lock-peers:7400",
      "router-35" : "lock-router-35.lock-peers:7400",
      "router-36" : "lock-router-36.lock-peers:7400",
      "router-37" : "lock-router-37.lock-peers:7400",
      "router-38" : "lock-router-38.lock-peers:7400",
      "router-39" : "lock-router-39.lock-peers:7400",
      "router-40" : "lock-router-40.lock-peers:7400",
      "router-41" : "lock-router-41.lock-peers:7400",
      "router-42" : "lock-router-42.lock-peers:7400",
      "router-43" : "lock-router-43.lock-peers:7400",
      "router-44" : "lock-router-44.lock-peers:7400",
      "router-45" : "lock-router-45.lock-peers:7400",
      "router-46" : "lock-router-46.lock-peers:7400",
      "router-47" : "lock-router-47.lock-peers:7400",
      "router-48" : "lock-router-48.lock-peers:7400",
      "router-49" : "lock-router-49.lock-peers:7400",
      "router-50" : "lock-router-50.lock-peers:7400",
      "router-51" : "lock-router-51.lock-peers:7400",
      "router-52" : "lock-router-52.lock-peers:7400",
      "router-53" : "lock-router-53.lock-peers:7400",
      "router-54" : "lock-router-54.lock-peers:7400",
      "router-55" : "lock-router-55.lock-peers:7400",
      "router-56" : "lock-router-56.lock-peers:7400",
      "router-57" : "lock-router-57.lock-peers:7400",
      "router-58" : "lock-router-58.lock-peers:7400",
      "router-59" : "lock-router-59.lock-peers:7400",
      "router-60" : "lock-router-60.lock-peers:7400",
      "router-61" : "lock-router-61.lock-peers:7400",
      "router-62" : "lock-router-62.lock-peers:7400",
      "router-63" : "lock-router-63.lock-peers:7400",
      "router-64" : "lock-router-64.lock-peers:7400",
      "router-65" : "lock-router-65.lock-peers:7400",
      "router-66" : "lock-router-66.lock-peers:7400",
      "router-67" : "lock-router-67.lock-peers:7400",
      "router-68" : "lock-router-68.lock-peers:7400",
      "router-69" : "lock-router-69.lock-peers:7400",
      "router-70" : "lock-router-70.lock-peers:7400",
      "router-71" : "lock-router-71.lock-peers:7400",
      "router-72" : "lock-router-72.lock-peers:7400",
      "router-73" : "lock-router-73.lock-peers:7400",
      "router-74" : "lock-router-74.lock-peers:7400",
      "router-75" : "lock-router-75.lock-peers:7400",
      "router-76" : "lock-router-76.lock-peers:7400",
      "router-77" : "lock-router-77.lock-peers:7400",
      "router-78" : "lock-router-78.lock-peers:7400",
      "router-79" : "lock-router-79.lock-peers:7400",
      "router-80" : "lock-router-80.lock-peers:7400",
      "router-81" : "lock-router-81.lock-peers:7400",
      "router-82" : "lock-router-82.lock-peers:7400",
      "router-83" : "lock-router-83.lock-peers:7400",
      "router-84" : "lock-router-84.lock-peers:7400",
      "router-85" : "lock-router-85.lock-peers:7400",
      "router-86" : "lock-router-86.lock-peers:7400",
      "router-87" : "lock-router-87.lock-peers:7400",
      "router-88" : "lock-router-88.lock-peers:7400",
      "router-89" : "lock-router-89.lock-peers:7400",
      "router-90" : "lock-router-90.lock-peers:7400",
      "router-91" : "lock-router-91.lock-peers:7400",
      "router-92" : "lock-router-92.lock-peers:7400",
      "router-93" : "lock-router-93.lock-peers:7400",
      "router-94" : "lock-router-94.lock-peers:7400",
      "router-95" : "lock-router-95.lock-peers:7400",
      "router-96" : "lock-router-96.lock-peers:7400",
      "router-97" : "lock-router-97.lock-peers:7400",
      "router-98" : "lock-router-98.lock-peers:7400",
      "router-99" : "lock-router-99.lock-peers:7400"
    }
immutable: true
---
apiVersion: "v1"
kind: "ServiceAccount"
metadata:
  labels:
    app.kubernetes.io/instance: "lock"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "lock"
  name: "lock-node"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "lock"
    uid: "00000000-0000-0000-0000-000000000001"
automountServiceAccountToken: false
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/instance: "lock"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "lock"
  name: "lock-peers"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "lock"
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
    dedalus.dev/protocol: "lock"
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/instance: "lock"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "lock"
  name: "lock"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "lock"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  ports:
  - name: "clients"
    port: 8080
    protocol: "TCP"
    targetPort: "clients"
  selector:
    dedalus.dev/protocol: "lock"
    dedalus.dev/role: "router"
  type: "ClusterIP"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/instance: "lock"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "lock"
  name: "lock-proposer-part"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "lock"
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
          dedalus.dev/protocol: "lock"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "proposer"
          dedalus.dev/part: "proposer"
          dedalus.dev/protocol: "lock"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "replica"
          dedalus.dev/part: "replica"
          dedalus.dev/protocol: "lock"
          dedalus.dev/role: "node"
  ingress:
  - from:
    - podSelector:
        matchLabels:
          dedalus.dev/component: "acceptor"
          dedalus.dev/part: "acceptor"
          dedalus.dev/protocol: "lock"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "proposer"
          dedalus.dev/part: "proposer"
          dedalus.dev/protocol: "lock"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "replica"
          dedalus.dev/part: "replica"
          dedalus.dev/protocol: "lock"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/protocol: "lock"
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
      dedalus.dev/protocol: "lock"
      dedalus.dev/role: "node"
  policyTypes:
  - "Ingress"
  - "Egress"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/instance: "lock"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "lock"
  name: "lock-acceptor-part"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "lock"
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
          dedalus.dev/protocol: "lock"
          dedalus.dev/role: "node"
  ingress:
  - from:
    - podSelector:
        matchLabels:
          dedalus.dev/component: "proposer"
          dedalus.dev/part: "proposer"
          dedalus.dev/protocol: "lock"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "replica"
          dedalus.dev/part: "replica"
          dedalus.dev/protocol: "lock"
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
      dedalus.dev/protocol: "lock"
      dedalus.dev/role: "node"
  policyTypes:
  - "Ingress"
  - "Egress"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/instance: "lock"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "lock"
  name: "lock-replica-part"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "lock"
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
          dedalus.dev/protocol: "lock"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "proposer"
          dedalus.dev/part: "proposer"
          dedalus.dev/protocol: "lock"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "replica"
          dedalus.dev/part: "replica"
          dedalus.dev/protocol: "lock"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/protocol: "lock"
          dedalus.dev/role: "router"
  ingress:
  - from:
    - podSelector:
        matchLabels:
          dedalus.dev/component: "proposer"
          dedalus.dev/part: "proposer"
          dedalus.dev/protocol: "lock"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/component: "replica"
          dedalus.dev/part: "replica"
          dedalus.dev/protocol: "lock"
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
      dedalus.dev/protocol: "lock"
      dedalus.dev/role: "node"
  policyTypes:
  - "Ingress"
  - "Egress"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/instance: "lock"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "lock"
  name: "lock-router"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "lock"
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
          dedalus.dev/protocol: "lock"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/protocol: "lock"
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
          dedalus.dev/protocol: "lock"
          dedalus.dev/role: "node"
    - podSelector:
        matchLabels:
          dedalus.dev/protocol: "lock"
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
      dedalus.dev/protocol: "lock"
      dedalus.dev/role: "router"
  policyTypes:
  - "Ingress"
  - "Egress"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  labels:
    app.kubernetes.io/instance: "lock"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "lock"
  name: "lock-router"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "lock"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      dedalus.dev/protocol: "lock"
      dedalus.dev/role: "router"
  unhealthyPodEvictionPolicy: "AlwaysAllow"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  labels:
    app.kubernetes.io/instance: "lock"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "lock"
  name: "lock-proposer-nodes"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "lock"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  minAvailable: 1
  selector:
    matchLabels:
      dedalus.dev/component: "proposer"
      dedalus.dev/protocol: "lock"
      dedalus.dev/role: "node"
  unhealthyPodEvictionPolicy: "AlwaysAllow"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  labels:
    app.kubernetes.io/instance: "lock"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "lock"
  name: "lock-acceptor-nodes"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "lock"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  minAvailable: 2
  selector:
    matchLabels:
      dedalus.dev/component: "acceptor"
      dedalus.dev/protocol: "lock"
      dedalus.dev/role: "node"
  unhealthyPodEvictionPolicy: "AlwaysAllow"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  labels:
    app.kubernetes.io/instance: "lock"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "lock"
  name: "lock-replica-nodes"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "lock"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  minAvailable: 1
  selector:
    matchLabels:
      dedalus.dev/component: "replica"
      dedalus.dev/protocol: "lock"
      dedalus.dev/role: "node"
  unhealthyPodEvictionPolicy: "AlwaysAllow"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/instance: "lock"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "lock"
    dedalus.dev/plan: "lock-deb4ac3771"
  name: "lock-proposer-0"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "lock"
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
      dedalus.dev/protocol: "lock"
      dedalus.dev/role: "node"
  serviceName: "lock-peers"
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: "lock"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "proposer"
        dedalus.dev/instance: "0"
        dedalus.dev/part: "proposer"
        dedalus.dev/protocol: "lock"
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
                  dedalus.dev/protocol: "lock"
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
                  dedalus.dev/protocol: "lock"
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
                dedalus.dev/protocol: "lock"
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
      serviceAccountName: "lock-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "lock-deb4ac3771"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/instance: "lock"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "lock"
    dedalus.dev/plan: "lock-deb4ac3771"
  name: "lock-proposer-1"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "lock"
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
      dedalus.dev/protocol: "lock"
      dedalus.dev/role: "node"
  serviceName: "lock-peers"
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: "lock"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "proposer"
        dedalus.dev/instance: "1"
        dedalus.dev/part: "proposer"
        dedalus.dev/protocol: "lock"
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
                  dedalus.dev/protocol: "lock"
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
                  dedalus.dev/protocol: "lock"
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
                dedalus.dev/protocol: "lock"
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
      serviceAccountName: "lock-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "lock-deb4ac3771"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/instance: "lock"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "lock"
    dedalus.dev/plan: "lock-deb4ac3771"
  name: "lock-acceptor-0"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "lock"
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
      dedalus.dev/protocol: "lock"
      dedalus.dev/role: "node"
  serviceName: "lock-peers"
  template:
    metadata:
      annotations:
        dedalus.dev/ready: "paxos::joined"
      labels:
        app.kubernetes.io/instance: "lock"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "acceptor"
        dedalus.dev/instance: "0"
        dedalus.dev/part: "acceptor"
        dedalus.dev/protocol: "lock"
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
                  dedalus.dev/protocol: "lock"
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
                  dedalus.dev/protocol: "lock"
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
                dedalus.dev/protocol: "lock"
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
          name: "data-f080adf85f"
      enableServiceLinks: false
      securityContext:
        fsGroup: 65532
        fsGroupChangePolicy: "OnRootMismatch"
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "lock-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "lock-deb4ac3771"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
  volumeClaimTemplates:
  - apiVersion: "v1"
    kind: "PersistentVolumeClaim"
    metadata:
      labels:
        dedalus.dev/protocol: "lock"
      name: "data-f080adf85f"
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
    app.kubernetes.io/instance: "lock"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "lock"
    dedalus.dev/plan: "lock-deb4ac3771"
  name: "lock-acceptor-1"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "lock"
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
      dedalus.dev/protocol: "lock"
      dedalus.dev/role: "node"
  serviceName: "lock-peers"
  template:
    metadata:
      annotations:
        dedalus.dev/ready: "paxos::joined"
      labels:
        app.kubernetes.io/instance: "lock"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "acceptor"
        dedalus.dev/instance: "1"
        dedalus.dev/part: "acceptor"
        dedalus.dev/protocol: "lock"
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
                  dedalus.dev/protocol: "lock"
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
                  dedalus.dev/protocol: "lock"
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
                dedalus.dev/protocol: "lock"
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
          name: "data-f080adf85f"
      enableServiceLinks: false
      securityContext:
        fsGroup: 65532
        fsGroupChangePolicy: "OnRootMismatch"
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "lock-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "lock-deb4ac3771"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
  volumeClaimTemplates:
  - apiVersion: "v1"
    kind: "PersistentVolumeClaim"
    metadata:
      labels:
        dedalus.dev/protocol: "lock"
      name: "data-f080adf85f"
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
    app.kubernetes.io/instance: "lock"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "lock"
    dedalus.dev/plan: "lock-deb4ac3771"
  name: "lock-acceptor-2"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "lock"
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
      dedalus.dev/protocol: "lock"
      dedalus.dev/role: "node"
  serviceName: "lock-peers"
  template:
    metadata:
      annotations:
        dedalus.dev/ready: "paxos::joined"
      labels:
        app.kubernetes.io/instance: "lock"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "acceptor"
        dedalus.dev/instance: "2"
        dedalus.dev/part: "acceptor"
        dedalus.dev/protocol: "lock"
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
                  dedalus.dev/protocol: "lock"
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
                  dedalus.dev/protocol: "lock"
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
                dedalus.dev/protocol: "lock"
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
          name: "data-f080adf85f"
      enableServiceLinks: false
      securityContext:
        fsGroup: 65532
        fsGroupChangePolicy: "OnRootMismatch"
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "lock-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "lock-deb4ac3771"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
  volumeClaimTemplates:
  - apiVersion: "v1"
    kind: "PersistentVolumeClaim"
    metadata:
      labels:
        dedalus.dev/protocol: "lock"
      name: "data-f080adf85f"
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
    app.kubernetes.io/instance: "lock"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "lock"
    dedalus.dev/plan: "lock-deb4ac3771"
  name: "lock-replica-0"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "lock"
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
      dedalus.dev/protocol: "lock"
      dedalus.dev/role: "node"
  serviceName: "lock-peers"
  template:
    metadata:
      annotations:
        dedalus.dev/ready: "paxos::joined"
      labels:
        app.kubernetes.io/instance: "lock"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "replica"
        dedalus.dev/instance: "0"
        dedalus.dev/part: "replica"
        dedalus.dev/protocol: "lock"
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
                  dedalus.dev/protocol: "lock"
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
                  dedalus.dev/protocol: "lock"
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
                dedalus.dev/protocol: "lock"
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
          name: "data-f080adf85f"
      enableServiceLinks: false
      securityContext:
        fsGroup: 65532
        fsGroupChangePolicy: "OnRootMismatch"
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "lock-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "lock-deb4ac3771"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
  volumeClaimTemplates:
  - apiVersion: "v1"
    kind: "PersistentVolumeClaim"
    metadata:
      labels:
        dedalus.dev/protocol: "lock"
      name: "data-f080adf85f"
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
    app.kubernetes.io/instance: "lock"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "lock"
    dedalus.dev/plan: "lock-deb4ac3771"
  name: "lock-replica-1"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "lock"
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
      dedalus.dev/protocol: "lock"
      dedalus.dev/role: "node"
  serviceName: "lock-peers"
  template:
    metadata:
      annotations:
        dedalus.dev/ready: "paxos::joined"
      labels:
        app.kubernetes.io/instance: "lock"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/component: "replica"
        dedalus.dev/instance: "1"
        dedalus.dev/part: "replica"
        dedalus.dev/protocol: "lock"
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
                  dedalus.dev/protocol: "lock"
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
                  dedalus.dev/protocol: "lock"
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
                dedalus.dev/protocol: "lock"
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
          name: "data-f080adf85f"
      enableServiceLinks: false
      securityContext:
        fsGroup: 65532
        fsGroupChangePolicy: "OnRootMismatch"
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "lock-node"
      terminationGracePeriodSeconds: 10
      volumes:
      - configMap:
          name: "lock-deb4ac3771"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
  volumeClaimTemplates:
  - apiVersion: "v1"
    kind: "PersistentVolumeClaim"
    metadata:
      labels:
        dedalus.dev/protocol: "lock"
      name: "data-f080adf85f"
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
    app.kubernetes.io/instance: "lock"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "lock"
    dedalus.dev/plan: "lock-deb4ac3771"
  name: "lock-router"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "lock"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  podManagementPolicy: "Parallel"
  replicas: 1
  revisionHistoryLimit: 2
  selector:
    matchLabels:
      dedalus.dev/protocol: "lock"
      dedalus.dev/role: "router"
  serviceName: "lock-peers"
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: "lock"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/protocol: "lock"
        dedalus.dev/role: "router"
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  dedalus.dev/protocol: "lock"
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
      serviceAccountName: "lock-node"
      terminationGracePeriodSeconds: 20
      volumes:
      - configMap:
          name: "lock-deb4ac3771"
        name: "plan"
  updateStrategy:
    type: "RollingUpdate"
