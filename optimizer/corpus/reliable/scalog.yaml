apiVersion: dedalus.dev/v1alpha1
kind: DedalusProtocol
metadata: {name: scalog}
spec:
  program: {configMapRef: {name: scalog-program, key: scalog.ded}}
  workload: {transport: Binary}
  goals: {maxPods: 40}
  access: {from: [{podSelector: {}}]}
