apiVersion: dedalus.dev/v1alpha1
kind: DedalusProtocol
metadata: {name: zab}
spec:
  program: {configMapRef: {name: zab-program, key: zab.ded}}
  workload: {transport: Binary}
  goals: {maxPods: 40}
  access: {from: [{podSelector: {}}]}
