apiVersion: dedalus.dev/v1alpha1
kind: DedalusProtocol
metadata: {name: hermes}
spec:
  program: {configMapRef: {name: hermes-program, key: hermes.ded}}
  goals: {maxPods: 40}
  access: {from: [{podSelector: {}}]}
