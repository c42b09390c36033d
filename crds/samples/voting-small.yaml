# Voting with three participants on eight pods, including two routers.
apiVersion: dedalus.dev/v1alpha1
kind: DedalusProtocol
metadata: {name: voting-small}
spec:
  program: {library: benchmark/voting}
  parameters: {participants: 3}
  workload: {transport: Binary, requests: [{name: command, share: 1.0, payloadBytes: 16}]}
  goals: {maxPods: 8}
  durability: {mode: Ephemeral}
