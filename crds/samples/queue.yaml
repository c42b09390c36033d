# Job queues with delays, visibility timeouts and dead letters. It survives the failure of one of its three servers.
apiVersion: dedalus.dev/v1alpha1
kind: DedalusProtocol
metadata: {name: queue}
spec:
  program: {library: queue}
  parameters: {f: 1}
  workload:
    transport: Batches
    requests:
      - {name: push, share: 0.4, payloadBytes: 16}
      - {name: take, share: 0.3}
      - {name: ack, share: 0.3}
  # Three servers and two routers. With more pods, the queues are divided into shards.
  goals: {maxPods: 5}
