apiVersion: dedalus.dev/v1alpha1
kind: DedalusProtocol
metadata: {name: hermes}
spec:
  program: {configMapRef: {name: hermes-program, key: hermes.ded}}
  workload: {transport: Binary}
  goals: {maxPods: 40}
  access: {from: [{podSelector: {}}]}
