apiVersion: dedalus.dev/v1alpha1
kind: DedalusProtocol
metadata: {name: store}
spec:
  program: {library: store, libraryRevision: 6}
  goals: {maxPods: 8}
