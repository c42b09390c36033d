# Paxos as papers usually measure it: with a stable leader, and without a state machine.
apiVersion: dedalus.dev/v1alpha1
kind: DedalusProtocol
metadata: {name: benchmark-paxos}
spec:
  program: {library: benchmark/paxos}
  parameters: {f: 1}
  workload: {transport: Binary, requests: [{name: order, share: 1.0, payloadBytes: 16}]}
  goals: {maxPods: 10}
  durability: {mode: Ephemeral}
