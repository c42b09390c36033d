# A lock service with fencing tokens that survives one failure of each kind.
apiVersion: dedalus.dev/v1alpha1
kind: DedalusProtocol
metadata: {name: lock}
spec:
  program: {library: lock}
  parameters: {f: 1}
  workload:
    transport: Binary
    requests:
      - {name: acquire, share: 0.4}
      - {name: renew, share: 0.2}
      - {name: release, share: 0.4}
  goals: {maxPods: 12}
