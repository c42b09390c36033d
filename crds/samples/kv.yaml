# A replicated key-value store, linearizable, that survives one failure of each kind.
apiVersion: dedalus.dev/v1alpha1
kind: DedalusProtocol
metadata: {name: kv}
spec:
  program: {library: kv}
  parameters: {f: 1}
  workload:
    transport: Binary
    requests:
      - {name: put, share: 0.5, payloadBytes: 16}
      - {name: get, share: 0.5, payloadBytes: 16}
  # Eight nodes and two routers. From 12 pods on, the store is sharded (see kv-sharded.yaml).
  goals: {maxPods: 10}
