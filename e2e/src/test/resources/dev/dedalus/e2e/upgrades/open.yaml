# An open store with two routers, so that one serves while the other restarts.
apiVersion: dedalus.dev/v1alpha1
kind: DedalusProtocol
metadata: {name: open}
spec:
  program: {library: raft}
  goals: {maxPods: 5}
  access: {routers: {min: 2, max: 2}}
