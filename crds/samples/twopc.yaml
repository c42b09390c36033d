# Atomic transfers between accounts on three participants, with two-phase commit.
apiVersion: dedalus.dev/v1alpha1
kind: DedalusProtocol
metadata: {name: twopc}
spec:
  program: {library: twopc}
  parameters: {participants: 3}
  workload:
    transport: Binary
    # The coordinator can be partitioned only by session, which needs many binary clients.
    clients: 48
    requests:
      - {name: deposit, share: 0.4, payloadBytes: 8}
      - {name: transfer, share: 0.4, payloadBytes: 8}
      - {name: balance, share: 0.2, payloadBytes: 8}
  goals: {maxPods: 10}
