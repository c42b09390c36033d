# Several shards on six servers, and a single router. The manifest names the revision of 0.6.0.
apiVersion: dedalus.dev/v1alpha1
kind: DedalusProtocol
metadata: {name: store}
spec:
  program: {library: store, libraryRevision: 6}
  goals: {maxPods: 7}
  access: {routers: {max: 1}}
