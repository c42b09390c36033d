# A key-value store with chain replication. Each of the three replicas stores all keys.
apiVersion: dedalus.dev/v1alpha1
kind: DedalusProtocol
metadata: {name: chain}
spec:
  program: {library: chain}
  parameters: {replicas: 3}
  workload:
    transport: Binary
    requests:
      - {name: put, share: 0.3, payloadBytes: 16}
      - {name: get, share: 0.7, payloadBytes: 16}
  goals: {maxPods: 4}
