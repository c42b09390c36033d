# The sample with a second router, so that a client can turn to another while one is gone.
apiVersion: dedalus.dev/v1alpha1
kind: DedalusProtocol
metadata:
  name: store
spec:
  program: {library: quorum-write}
  parameters: {f: 1}
  workload:
    transport: Binary
    requests:
      - {name: put, share: 0.5, payloadBytes: 16}
      - {name: get, share: 0.5, payloadBytes: 16}
  goals: {maxPods: 8}
  access:
    # The clients are on the hosts.
    anonymous: true
    from: [{ipBlock: {cidr: 0.0.0.0/0}}]
    routers: {min: 2, max: 2}
  durability: {mode: Ephemeral}
