# Three servers and a single router.
apiVersion: dedalus.dev/v1alpha1
kind: DedalusProtocol
metadata: {name: raft}
spec:
  program: {library: raft}
  goals: {maxPods: 4}
