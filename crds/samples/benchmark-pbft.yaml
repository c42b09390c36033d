# The critical path of PBFT, as papers usually measure it.
apiVersion: dedalus.dev/v1alpha1
kind: DedalusProtocol
metadata: {name: benchmark-pbft}
spec:
  program: {library: benchmark/pbft}
  # The default signing key is public. For your own, add key: {secretKeyRef: {name: keys, key: signing}}.
  parameters: {f: 1}
  workload: {transport: Binary, requests: [{name: order, share: 1.0, payloadBytes: 16}]}
  goals: {maxPods: 10}
  durability: {mode: Ephemeral}
