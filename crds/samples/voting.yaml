# Voting with three participants on 26 pods, routers included.
apiVersion: dedalus.dev/v1alpha1
kind: DedalusProtocol
metadata: {name: voting}
spec:
  program: {library: benchmark/voting}
  parameters: {participants: 3}
  workload: {transport: Binary, requests: [{name: command, share: 1.0, payloadBytes: 16}]}
  goals: {maxPods: 26, entry: Routers}
  durability: {mode: Ephemeral}
