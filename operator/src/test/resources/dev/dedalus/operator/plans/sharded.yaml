# The largest sharded plan of a store like kv. It has no golden files, because of its many objects.
protocol:
  apiVersion: dedalus.dev/v1alpha1
  kind: DedalusProtocol
  metadata: {name: sharded}
  spec:
    program: {library: unused}
plan:
  hash: 6666666666000000000000000000000d
  nodesHash: 7777777777000000000000000000000d
  sharding: {shards: 64, hash: xxh3-64/4096, keys: {put: "key: string"}}
  nodeImage: example/node:1
  components:
  - {name: proposer, component: proposer, instances: 2, partitions: 64, survives: 1, key: {},
     keeps: [ballots], loadMicrosPerRequest: 1.0, logs: true}
  - {name: acceptor, component: acceptor, instances: 3, partitions: 64, survives: 1, key: {},
     keeps: [votes], loadMicrosPerRequest: 1.0, logs: true}
  - {name: replica, component: replica, instances: 2, partitions: 64, survives: 1, key: {},
     keeps: [data], loadMicrosPerRequest: 1.0, logs: true}
  routers: 2
  routerLoadMicrosPerRequest: 1.0
  channels:
  - {from: router, to: proposer}
  - {from: proposer, to: acceptor}
  - {from: proposer, to: replica}
  - {from: replica, to: router}
  steps: []
  predicted: {throughputPerSecond: 1000000, busiest: router, addedHops: 0, pods: 450}
  wouldHelp: []
  objects: {create: [], change: [], delete: []}
  certificate: holds
