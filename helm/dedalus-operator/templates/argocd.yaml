{{- /* Values that an upgrade reuses may be of a chart that did not have this one. */}}
{{- if dig "health" true (.Values.argocd | default dict) }}
# Argo CD reads its own argocd-cm only: docs/operate/gitops.md says how this entry gets there.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "dedalus.name" . }}-argocd
  namespace: {{ .Release.Namespace }}
  labels: {{- include "dedalus.labels" . | nindent 4 }}
data:
  resource.customizations.health.dedalus.dev_DedalusProtocol: |
    {{- .Files.Get "argocd-health.lua" | nindent 4 }}
{{- end }}
