apiVersion: dedalus.dev/v1alpha1
kind: DedalusProtocol
metadata: {name: chain}
spec:
  program: {library: chain}
  workload: {transport: Binary}
  goals: {maxPods: 10}
