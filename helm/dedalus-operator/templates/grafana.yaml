{{- $grafana := (.Values.monitoring).grafanaDashboard | default dict }}
{{- if $grafana.enabled }}
{{- $labels := $grafana.labels | default (dict "grafana_dashboard" "1") }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "dedalus.name" . }}-grafana
  namespace: {{ $grafana.namespace | default .Release.Namespace | quote }}
  labels: {{- mergeOverwrite (include "dedalus.labels" . | fromYaml) $labels | toYaml | nindent 4 }}
  {{- with $grafana.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
data:
  dedalus.json: |
    {{- .Files.Get "monitoring/dashboard.json" | nindent 4 }}
{{- end }}
