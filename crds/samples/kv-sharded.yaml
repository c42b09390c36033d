# The key-value store on 24 pods. The planner divides its keys into shards.
apiVersion: dedalus.dev/v1alpha1
kind: DedalusProtocol
metadata: {name: kv-sharded}
spec:
  program: {library: kv}
  parameters: {f: 1}
  workload:
    transport: Binary
    requests:
      - {name: put, share: 0.5, payloadBytes: 16}
      - {name: get, share: 0.5, payloadBytes: 16}
  goals: {maxPods: 24}
