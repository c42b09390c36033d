{{- $alerts := (.Values.monitoring).alerts | default dict }}
{{- if $alerts.enabled }}
{{- $group := (.Files.Get "monitoring/alerts.yaml" | fromYaml).groups | first }}
{{- $disabled := $alerts.disabled | default list }}
{{- $overrides := $alerts.overrides | default dict }}
{{- $names := list }}
{{- $rules := list }}
{{- range $group.rules }}
  {{- $names = append $names .alert }}
  {{- if $alerts.troubleshootingUrl }}
    {{- $anchor := splitList "#" .annotations.runbook_url | last }}
    {{- $_ := set .annotations "runbook_url" (printf "%s#%s" $alerts.troubleshootingUrl $anchor) }}
  {{- end }}
  {{- if not (has .alert $disabled) }}
    {{- $rules = append $rules (mergeOverwrite . (get $overrides .alert | default dict)) }}
  {{- end }}
{{- end }}
{{- range concat $disabled (keys $overrides) }}
  {{- if not (has . $names) }}
    {{- fail (printf "monitoring.alerts names the unknown alert %s; the alerts are %s" . (join ", " $names)) }}
  {{- end }}
{{- end }}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ include "dedalus.name" . }}
  namespace: {{ .Release.Namespace }}
  labels: {{- mergeOverwrite (include "dedalus.labels" . | fromYaml) ($alerts.labels | default dict) | toYaml | nindent 4 }}
spec:
  groups:
  - name: {{ $group.name }}
    rules: {{- toYaml $rules | nindent 4 }}
{{- end }}
