apiVersion: dedalus.dev/v1alpha1
kind: DedalusProtocol
metadata: {name: sinfonia}
spec:
  program: {configMapRef: {name: sinfonia-program, key: sinfonia.ded}}
  workload: {transport: Binary}
  goals: {maxPods: 40}
  access: {from: [{podSelector: {}}]}
