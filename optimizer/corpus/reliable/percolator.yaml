apiVersion: dedalus.dev/v1alpha1
kind: DedalusProtocol
metadata: {name: percolator}
spec:
  program: {configMapRef: {name: percolator-program, key: percolator.ded}}
  workload: {transport: Binary}
  goals: {maxPods: 40}
  access: {from: [{podSelector: {}}]}
