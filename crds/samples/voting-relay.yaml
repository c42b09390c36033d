# The paper's topology: 26 nodes behind one relay, plus the router.
apiVersion: dedalus.dev/v1alpha1
kind: DedalusProtocol
metadata: {name: voting-relay}
spec:
  program: {library: benchmark/voting}
  parameters: {participants: 3}
  workload: {transport: Binary, requests: [{name: command, share: 1.0, payloadBytes: 16}]}
  goals: {maxPods: 27, entry: Relay}
  durability: {mode: Ephemeral}
