apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "dedalus.name" . }}
  namespace: {{ .Release.Namespace }}
  labels: {{- include "dedalus.labels" . | nindent 4 }}
spec:
  replicas: {{ .Values.replicas }}
  revisionHistoryLimit: 2
  selector:
    matchLabels: {{- include "dedalus.selector" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "dedalus.labels" . | nindent 8 }}
        # Network policies use this label to let the operator read the health of a protocol's pods.
        dedalus.dev/role: operator
      {{- /* Without this annotation, the cluster autoscaler does not remove a host with an emptyDir. */}}
      {{- $annotations := dict "cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes" "tmp" }}
      annotations: {{- mergeOverwrite $annotations (.Values.podAnnotations | default dict) | toYaml | nindent 8 }}
    spec:
      serviceAccountName: {{ include "dedalus.name" . }}
      {{- with .Values.imagePullSecrets }}
      imagePullSecrets:
      {{- range . }}
      - name: {{ . }}
      {{- end }}
      {{- end }}
      {{- with .Values.priorityClassName }}
      priorityClassName: {{ . }}
      {{- end }}
      securityContext:
        runAsNonRoot: true
        {{- if not (include "dedalus.openshift" .) }}
        runAsUser: 65532
        runAsGroup: 65532
        {{- end }}
        seccompProfile: {type: RuntimeDefault}
      containers:
      - name: operator
        image: {{ include "dedalus.image" (list .Values.image .) }}
        imagePullPolicy: {{ .Values.image.pullPolicy }}
        env:
        - name: DEDALUS_NODE_IMAGE
          value: {{ include "dedalus.image" (list .Values.nodeImage .) }}
        - name: DEDALUS_OPERATOR_IMAGE
          value: {{ include "dedalus.image" (list .Values.image .) }}
        - name: QUARKUS_OPERATOR_SDK_NAMESPACES
          value: {{ join "," .Values.watchNamespaces | default "JOSDK_ALL_NAMESPACES" }}
        - name: DEDALUS_OPENSHIFT
          value: {{ include "dedalus.openshift" . | default "false" | quote }}
        {{- if (.Values.dashboard).expose }}
        - name: DEDALUS_EXPOSE_DASHBOARD
          value: "true"
        {{- end }}
        {{- if hasKey .Values "concurrentUpgrades" }}
        - name: DEDALUS_CONCURRENT_UPGRADES
          value: {{ int .Values.concurrentUpgrades | quote }}
        {{- end }}
        {{- if .Values.refuseOpenProtocols }}
        - name: DEDALUS_REFUSE_OPEN_PROTOCOLS
          value: "true"
        {{- end }}
        {{- $prometheus := (.Values.monitoring).prometheus | default dict }}
        {{- if $prometheus.namespace }}
        {{- $podLabels := list }}
        {{- range $key, $value := $prometheus.podLabels }}
        {{- $podLabels = append $podLabels (printf "%s=%s" $key $value) }}
        {{- end }}
        - name: DEDALUS_PROMETHEUS_NAMESPACE
          value: {{ quote $prometheus.namespace }}
        {{- with $podLabels }}
        - name: DEDALUS_PROMETHEUS_POD_LABELS
          value: {{ join "," . | quote }}
        {{- end }}
        {{- end }}
        # Only pods of the same release can replace each other.
        - name: DEDALUS_LEASE_NAME
          value: {{ include "dedalus.name" . }}
        - name: POD_NAMESPACE
          valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
        - name: POD_NAME
          valueFrom: {fieldRef: {fieldPath: metadata.name}}
        ports:
        - {name: http, containerPort: 8080}
        # On a busy host, the operator gets only its CPU request, and starts and answers slowly.
        startupProbe:
          httpGet: {path: /q/health/started, port: http}
          periodSeconds: 1
          timeoutSeconds: 5
          failureThreshold: 300
        livenessProbe:
          httpGet: {path: /q/health/live, port: http}
          periodSeconds: 10
          timeoutSeconds: 10
        readinessProbe:
          httpGet: {path: /q/health/ready, port: http}
          periodSeconds: 5
          timeoutSeconds: 5
        {{- with .Values.resources }}
        resources: {{- include "dedalus.resources" . | nindent 10 }}
        {{- end }}
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL]}
        volumeMounts:
        - {name: tmp, mountPath: /tmp}
      volumes:
      - name: tmp
        emptyDir: {sizeLimit: 64Mi}
      {{- with .Values.nodeSelector }}
      nodeSelector: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.affinity }}
      affinity: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.tolerations }}
      tolerations: {{- toYaml . | nindent 8 }}
      {{- end }}
