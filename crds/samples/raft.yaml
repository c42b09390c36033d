# A linearizable key-value store on Raft, which survives the failure of one of its three servers.
apiVersion: dedalus.dev/v1alpha1
kind: DedalusProtocol
metadata: {name: raft}
spec:
  program: {library: raft}
  workload:
    transport: Binary
    requests:
      - {name: put, share: 0.5, payloadBytes: 16}
      - {name: get, share: 0.5, payloadBytes: 16}
  # Three servers and two routers. With more pods, the store is sharded.
  goals: {maxPods: 5}
