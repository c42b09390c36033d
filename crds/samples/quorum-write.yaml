# A replicated store that survives one failure.
apiVersion: dedalus.dev/v1alpha1
kind: DedalusProtocol
metadata: {name: quorum-write}
spec:
  program: {library: quorum-write}
  parameters: {f: 1}
  workload:
    transport: Binary
    requests:
      - {name: put, share: 0.5, payloadBytes: 16}
      - {name: get, share: 0.5, payloadBytes: 16}
  goals: {maxPods: 8}
