apiVersion: dedalus.dev/v1alpha1
kind: DedalusProtocol
metadata: {name: ramp}
spec:
  program: {configMapRef: {name: ramp-program, key: ramp.ded}}
  workload: {transport: Binary}
  goals: {maxPods: 40}
  access: {from: [{podSelector: {}}]}
