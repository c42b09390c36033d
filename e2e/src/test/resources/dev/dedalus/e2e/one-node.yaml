# A node of the sample plan, alone, as restricted as the operator's pods are. AOTMode=on: it ends at once if the
# image's cache of classes does not fit its Java and its jars.
apiVersion: v1
kind: Pod
metadata:
  name: leader
spec:
  automountServiceAccountToken: false
  securityContext:
    runAsNonRoot: true
    seccompProfile: {type: RuntimeDefault}
  containers:
    - name: node
      image: dedalus/dedalus-node:0.7.0
      args:
        - -XX:AOTMode=on
        - dev.dedalus.node.NodeMain
        - --plan
        - /plan/plan.json
        - --node
        - leader-0-0
        - --addresses
        - /plan/addresses.json
        - --port
        - "7000"
        - --health-port
        - "8081"
      securityContext:
        allowPrivilegeEscalation: false
        readOnlyRootFilesystem: true
        capabilities: {drop: [ALL]}
      startupProbe:
        httpGet: {path: /healthz, port: 8081}
        periodSeconds: 1
        failureThreshold: 60
      resources:
        limits: {memory: 256Mi}
      volumeMounts:
        - {name: plan, mountPath: /plan}
  volumes:
    - name: plan
      configMap: {name: plan}
