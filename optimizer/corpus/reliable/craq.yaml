apiVersion: dedalus.dev/v1alpha1
kind: DedalusProtocol
metadata: {name: craq}
spec:
  program: {configMapRef: {name: craq-program, key: craq.ded}}
  workload: {transport: Binary, requests: [{name: write, share: 1}, {name: read, share: 4}]}
  goals: {maxPods: 40}
  access: {from: [{podSelector: {}}]}
