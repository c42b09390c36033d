# The manifest of NAME, for both `dedalus run` and Kubernetes.
# The dedalus command reads the program from NAME.ded, next to this file. On Kubernetes, the
# operator reads the program from a ConfigMap, which kustomization.yaml generates.
apiVersion: dedalus.dev/v1alpha1
kind: DedalusProtocol
metadata: {name: NAME}
spec:
  program: {configMapRef: {name: NAME-program, key: NAME.ded}}
  # The expected share and size of each request. The planner uses them to find the bottleneck.
  workload:
    requests:
      - {name: claim, share: 0.3, payloadBytes: 16}
      - {name: lookup, share: 0.5, payloadBytes: 16}
      - {name: release, share: 0.2, payloadBytes: 16}
  # The pod budget: three servers and a router. With more pods, the planner adds shards.
  goals: {maxPods: 4}
