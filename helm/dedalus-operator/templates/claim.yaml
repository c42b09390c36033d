{{- /*
Two operators would replace the pods of one protocol at the same time. These roles grant nothing.
Every release uses the same name, so Helm refuses a second one, and names the first.
*/}}
{{- $claim := "only-one-dedalus-operator-may-watch-a-namespace" -}}
{{- $labels := include "dedalus.labels" . | nindent 4 -}}
{{- range .Values.watchNamespaces }}
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $claim }}
  namespace: {{ . }}
  labels: {{- $labels }}
---
{{- else }}
{{- range (lookup "rbac.authorization.k8s.io/v1" "Role" "" "").items }}
{{- $annotations := .metadata.annotations | default dict }}
{{- $owner := printf "%s/%s" (get $annotations "meta.helm.sh/release-namespace") (get $annotations "meta.helm.sh/release-name") }}
{{- if and (eq .metadata.name $claim) (ne $owner (printf "%s/%s" $.Release.Namespace $.Release.Name)) }}
{{- fail (printf "the release %s already watches the namespace %s; set watchNamespaces to other namespaces, or uninstall that release" $owner .metadata.namespace) }}
{{- end }}
{{- end }}
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $claim }}
  labels: {{- $labels }}
{{- end }}
