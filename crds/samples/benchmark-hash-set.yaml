# The hash set of the paper's running example, and a plan for 9 pods.
apiVersion: dedalus.dev/v1alpha1
kind: DedalusProtocol
metadata: {name: benchmark-hash-set}
spec:
  program: {library: benchmark/hash-set}
  # The default signing key is public. For your own, add key: {secretKeyRef: {name: keys, key: signing}}.
  parameters: {nodes: 3}
  workload: {transport: Binary, requests: [{name: put, share: 1.0, payloadBytes: 16}]}
  goals: {maxPods: 9}
  durability: {mode: Ephemeral}
