{{/* A CPU quantity, such as 0.5 or "500m", in millicores. */}}
{{- define "dedalus.millicores" -}}
{{- $text := toString . -}}
{{- if hasSuffix "m" $text }}{{ trimSuffix "m" $text }}{{ else }}{{ mulf $text 1000 }}{{ end -}}
{{- end -}}

{{/* Values may set only a CPU limit, below the default request. Kubernetes rejects a request above the limit. */}}
{{- define "dedalus.resources" -}}
{{- $resources := deepCopy . -}}
{{- if and (.limits).cpu (.requests).cpu -}}
{{- $limit := include "dedalus.millicores" .limits.cpu | float64 -}}
{{- $request := include "dedalus.millicores" .requests.cpu | float64 -}}
{{- if and (gt $limit 0.0) (lt $limit $request) -}}
{{- $_ := set $resources.requests "cpu" .limits.cpu -}}
{{- end -}}
{{- end -}}
{{- toYaml $resources -}}
{{- end -}}
