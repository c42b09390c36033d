{{/* The chart's name, or that under which another chart includes it. */}}
{{- define "dedalus.chart" -}}
{{- .Values.nameOverride | default .Chart.Name | trunc 50 | trimSuffix "-" -}}
{{- end -}}

{{/* The name of every object of the release in its namespace. */}}
{{- define "dedalus.name" -}}
{{- $chart := include "dedalus.chart" . -}}
{{- if .Values.fullnameOverride -}}
{{- .Values.fullnameOverride | trunc 50 | trimSuffix "-" -}}
{{- else if contains $chart .Release.Name -}}
{{- .Release.Name | trunc 50 | trimSuffix "-" -}}
{{- else -}}
{{- printf "%s-%s" .Release.Name $chart | trunc 50 | trimSuffix "-" -}}
{{- end -}}
{{- end -}}

{{/* The name of what belongs to no namespace: releases of one name may be in several. */}}
{{- define "dedalus.clusterName" -}}
{{ include "dedalus.name" . }}.{{ .Release.Namespace }}
{{- end -}}

{{- define "dedalus.selector" -}}
app.kubernetes.io/name: {{ include "dedalus.chart" . }}
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end -}}

{{/* A version can have build metadata, as in 0.5.0+abc, but a label cannot contain a plus. */}}
{{- define "dedalus.labelValue" -}}
{{ replace "+" "_" . | trunc 63 | trimAll "-_." | quote }}
{{- end -}}

{{- define "dedalus.labels" -}}
{{ include "dedalus.selector" . }}
app.kubernetes.io/version: {{ include "dedalus.labelValue" .Chart.AppVersion }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ printf "%s-%s" .Chart.Name .Chart.Version | include "dedalus.labelValue" }}
{{- end -}}

{{/* "true" on OpenShift, else empty. */}}
{{- define "dedalus.openshift" -}}
{{- $found := .Capabilities.APIVersions.Has "security.openshift.io/v1" -}}
{{- $platform := .Values.platform | default "auto" -}}
{{- if or (eq $platform "openshift") (and (eq $platform "auto") $found) -}}true{{- end -}}
{{- end -}}

{{/* An image by digest if there is one, else by tag: called with a list of the image and the root. */}}
{{- define "dedalus.image" -}}
{{- $image := index . 0 -}}
{{- $root := index . 1 -}}
{{- if $image.digest -}}
{{ $image.repository }}@{{ $image.digest }}
{{- else -}}
{{ $image.repository }}:{{ $image.tag | default $root.Chart.AppVersion }}
{{- end -}}
{{- end -}}
