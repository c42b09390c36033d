# Keys in buckets, with versions, expiry, counters and batches. It survives the failure of one of its three servers.
apiVersion: dedalus.dev/v1alpha1
kind: DedalusProtocol
metadata: {name: store}
spec:
  program: {library: store}
  parameters: {f: 1}
  workload:
    transport: Binary
    requests:
      - {name: put, share: 0.5, payloadBytes: 16}
      - {name: get, share: 0.5, payloadBytes: 16}
  # Three servers and two routers. With more pods, the buckets are divided into shards.
  goals: {maxPods: 5}
