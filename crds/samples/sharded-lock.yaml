# A lock service whose fencing tokens rise for each lock. Raise maxPods to scale it further.
apiVersion: dedalus.dev/v1alpha1
kind: DedalusProtocol
metadata: {name: sharded-lock}
spec:
  program: {library: sharded-lock}
  parameters: {f: 1}
  workload:
    transport: Binary
    requests:
      - {name: acquire, share: 0.4}
      - {name: renew, share: 0.2}
      - {name: release, share: 0.4}
  goals: {maxPods: 13}
