apiVersion: dedalus.dev/v1alpha1
kind: DedalusProtocol
metadata: {name: store}
spec:
  program: {library: kv, libraryRevision: 2}
  goals: {maxPods: 16}
