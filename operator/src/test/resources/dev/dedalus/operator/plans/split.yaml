# A rewritten plan: one component decoupled into two parts, one of them partitioned, behind two
# routers. The throughput goal determines the CPU requests.
protocol:
  apiVersion: dedalus.dev/v1alpha1
  kind: DedalusProtocol
  metadata: {name: split}
  spec:
    program: {library: unused}
    workload: {transport: Binary}
    goals: {throughput: 200000}
    durability: {mode: Ephemeral}
plan:
  hash: 2222222222000000000000000000000b
  nodesHash: 3333333333000000000000000000000b
  nodeImage: example/node:1
  components:
  - {name: leader, component: leader, instances: 1, partitions: 1, survives: 0, key: {}, keeps: [],
     loadMicrosPerRequest: 2.0}
  - {name: leader_tally, component: leader, instances: 1, partitions: 3, survives: 0,
     key: {vote: [client, id]}, keeps: [votes], loadMicrosPerRequest: 4.0}
  routers: 2
  routerLoadMicrosPerRequest: 1.0
  channels:
  - {from: leader, to: leader_tally}
  - {from: leader_tally, to: leader}
  - {from: leader_tally, to: leader_tally}
  - {from: leader_tally, to: router}
  - {from: router, to: leader}
  - {from: router, to: router}
  steps: [decoupling of leader into leader_tally, "partitioning of leader_tally, 3 partitions"]
  predicted: {throughputPerSecond: 250000, busiest: leader_tally, addedHops: 1, pods: 6}
  wouldHelp: []
  objects: {create: [], change: [], delete: []}
  certificate: holds
