apiVersion: dedalus.dev/v1alpha1
kind: DedalusProtocol
metadata: {name: impossible}
spec:
  program: {library: benchmark/voting}
  goals:
    throughput: 100000000
    maxPods: 9
  workload: {transport: Binary}
  durability: {mode: Ephemeral}
