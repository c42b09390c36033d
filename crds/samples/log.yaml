# A replicated log that survives one failure of each kind.
apiVersion: dedalus.dev/v1alpha1
kind: DedalusProtocol
metadata: {name: log}
spec:
  program: {library: log}
  parameters: {f: 1}
  workload:
    transport: Binary
    requests:
      - {name: append, share: 0.5, payloadBytes: 64}
      - {name: read, share: 0.5}
  goals: {maxPods: 12}
