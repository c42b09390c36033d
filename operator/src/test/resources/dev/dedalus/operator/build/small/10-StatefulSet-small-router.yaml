---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/instance: "small"
    app.kubernetes.io/managed-by: "dedalus-operator"
    app.kubernetes.io/name: "dedalus"
    dedalus.dev/protocol: "small"
    dedalus.dev/plan: "small-38516aeb34"
  name: "small-router"
  namespace: "test"
  ownerReferences:
  - apiVersion: "dedalus.dev/v1alpha1"
    kind: "DedalusProtocol"
    controller: true
    name: "small"
    uid: "00000000-0000-0000-0000-000000000001"
spec:
  podManagementPolicy: "Parallel"
  replicas: 1
  revisionHistoryLimit: 2
  selector:
    matchLabels:
      dedalus.dev/protocol: "small"
      dedalus.dev/role: "router"
  serviceName: "small-peers"
  template:
    metadata:
      annotations:
        dedalus.dev/access-format: "2"
      labels:
        app.kubernetes.io/instance: "small"
        app.kubernetes.io/name: "dedalus"
        dedalus.dev/protocol: "small"
        dedalus.dev/role: "router"
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  dedalus.dev/protocol: "small"
                  dedalus.dev/role: "router"
              topologyKey: "kubernetes.io/hostname"
            weight: 100
      automountServiceAccountToken: false
      containers:
      - args:
        - "dev.dedalus.router.RouterMain"
        - "--node"
        - "router-"
        - "--client-port"
        - "8080"
        - "--drain-seconds"
        - "10"
        - "--plan"
        - "/etc/dedalus/plan.json.gz"
        - "--addresses"
        - "/etc/dedalus/addresses.json"
        - "--port"
        - "7400"
        - "--health-port"
        - "9400"
        env:
        - name: "DEDALUS_PEER_TLS_DIR"
          value: "/etc/dedalus-peer-tls"
        - name: "DEDALUS_PEER_TLS_DOMAIN"
          value: "small.test.dedalus.internal"
        - name: "DEDALUS_CLIENT_TLS_DIR"
          value: "/etc/dedalus-client-tls"
        - name: "DEDALUS_ACCESS_FILE"
          value: "/etc/dedalus-access/access.json"
        image: "example/node:1"
        lifecycle:
          preStop:
            sleep:
              seconds: 3
        livenessProbe:
          failureThreshold: 3
          httpGet:
            path: "/healthz"
            port: "health"
          periodSeconds: 10
          timeoutSeconds: 2
        name: "node"
        ports:
        - containerPort: 7400
          name: "peers"
          protocol: "TCP"
        - containerPort: 9400
          name: "health"
          protocol: "TCP"
        - containerPort: 8080
          name: "clients"
          protocol: "TCP"
        readinessProbe:
          failureThreshold: 2
          httpGet:
            path: "/readyz"
            port: "health"
          periodSeconds: 2
          timeoutSeconds: 2
        resources:
          limits:
            memory: "512Mi"
          requests:
            cpu: "50m"
            memory: "256Mi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 120
          httpGet:
            path: "/tls"
            port: "health"
          periodSeconds: 1
          timeoutSeconds: 2
        volumeMounts:
        - mountPath: "/etc/dedalus"
          name: "plan"
          readOnly: true
        - mountPath: "/etc/dedalus-peer-tls"
          name: "peer-tls"
          readOnly: true
        - mountPath: "/etc/dedalus-client-tls"
          name: "client-tls"
          readOnly: true
        - mountPath: "/etc/dedalus-access"
          name: "access"
          readOnly: true
      enableServiceLinks: false
      securityContext:
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: "RuntimeDefault"
      serviceAccountName: "small-node"
      terminationGracePeriodSeconds: 20
      volumes:
      - configMap:
          name: "small-38516aeb34"
        name: "plan"
      - name: "peer-tls"
        projected:
          sources:
          - secret:
              items:
              - key: "tls.crt"
                path: "tls.crt"
              - key: "tls.key"
                path: "tls.key"
              - key: "ca.crt"
                path: "ca.crt"
              - key: "mode"
                path: "mode"
              name: "small-tls-router"
      - name: "client-tls"
        projected:
          sources:
          - secret:
              items:
              - key: "tls.crt"
                path: "tls.crt"
              - key: "tls.key"
                path: "tls.key"
              name: "small-tls-clients"
      - name: "access"
        projected:
          sources:
          - configMap:
              items:
              - key: "access.json"
                path: "access.json"
              name: "small-access"
  updateStrategy:
    rollingUpdate:
      partition: 0
    type: "RollingUpdate"
