# Two-phase commit as papers usually measure it, and a plan for up to 14 pods.
apiVersion: dedalus.dev/v1alpha1
kind: DedalusProtocol
metadata: {name: benchmark-twopc}
spec:
  program: {library: benchmark/twopc}
  parameters: {participants: 3}
  workload: {transport: Binary, requests: [{name: begin, share: 1.0, payloadBytes: 16}]}
  goals: {maxPods: 14}
  durability: {mode: Ephemeral}
