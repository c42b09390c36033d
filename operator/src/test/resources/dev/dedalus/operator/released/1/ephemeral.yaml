apiVersion: dedalus.dev/v1alpha1
kind: DedalusProtocol
metadata: {name: store}
spec:
  program: {library: quorum-write}
  goals: {maxPods: 6}
  durability: {mode: Ephemeral}
