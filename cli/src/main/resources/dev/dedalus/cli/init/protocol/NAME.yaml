# The manifest of NAME, for both `dedalus run` and Kubernetes.
# The dedalus command reads the program from NAME.ded, next to this file. On Kubernetes, the
# operator reads the program from a ConfigMap, which kustomization.yaml generates.
apiVersion: dedalus.dev/v1alpha1
kind: DedalusProtocol
metadata: {name: NAME}
spec:
  program: {configMapRef: {name: NAME-program, key: NAME.ded}}
  # The expected requests and their values. The planner uses them to find the bottleneck.
  workload:
    # As with the Java client. Single HTTP calls, the default, would need more routers instead.
    transport: Binary
    requests: [{name: claim, share: 0.5, payloadBytes: 16}, {name: release, share: 0.5, payloadBytes: 16}]
    fields: {claim.name: {unique: true}, release.name: {from: name}}
  # The pod budget, including routers.
  goals: {maxPods: 4}
