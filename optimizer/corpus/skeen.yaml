apiVersion: dedalus.dev/v1alpha1
kind: DedalusProtocol
metadata: {name: skeen}
spec:
  program: {configMapRef: {name: skeen-program, key: skeen.ded}}
  workload: {transport: Binary}
  goals: {maxPods: 40}
  access: {from: [{podSelector: {}}]}
