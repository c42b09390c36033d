apiVersion: dedalus.dev/v1alpha1
kind: DedalusProtocol
metadata: {name: store}
spec:
  program: {library: store, libraryRevision: 4}
  goals: {maxPods: 8}
