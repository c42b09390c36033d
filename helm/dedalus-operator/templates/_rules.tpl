{{/*
What the operator does in the namespaces that it watches. It writes with server-side apply: patch, and create
where there is nothing yet.
*/}}
{{- define "dedalus.rules" -}}
- apiGroups: [dedalus.dev]
  resources: [dedalusprotocols]
  verbs: [list, watch]
- apiGroups: [dedalus.dev]
  resources: [dedalusprotocols/status, dedalusplans/status]
  verbs: [patch]
- apiGroups: [dedalus.dev]
  resources: [dedalusplans]
  verbs: [list, watch, create, patch, delete]
- apiGroups: [apps]
  resources: [statefulsets]
  verbs: [get, list, watch, create, patch, delete]
- apiGroups: [policy]
  resources: [poddisruptionbudgets]
  verbs: [get, list, watch, create, patch, delete]
- apiGroups: [networking.k8s.io]
  resources: [networkpolicies]
  verbs: [get, list, watch, create, patch, delete]
# Objects that all plans share are deleted only with their protocol, by the garbage collector. Clusters such as
# OpenShift require `delete` to adopt an object (the admission plugin OwnerReferencesPermissionEnforcement).
- apiGroups: [""]
  resources: [services, serviceaccounts]
  verbs: [get, list, watch, create, patch, delete]
# The operator deletes the records of volumes that no plan uses.
- apiGroups: [""]
  resources: [configmaps]
  verbs: [get, list, watch, create, patch, delete]
# Certificates (docs/operate/tls.md). The operator reads each Secret by name, and cannot list or watch any. It needs
# `delete` only to adopt one.
- apiGroups: [""]
  resources: [secrets]
  verbs: [get, create, update, delete]
# It finds retained volumes, expands them, and deletes claims that were never bound and have the wrong settings.
- apiGroups: [""]
  resources: [persistentvolumeclaims]
  verbs: [list, watch, patch, delete]
# The operator creates pods only in dry runs, which RBAC cannot express, and deletes only routers that are not ready
# (docs/operate/security.md#rbac).
- apiGroups: [""]
  resources: [pods]
  verbs: [list, create, delete]
# Before a pod stops, the operator checks that its successor fits the quotas.
- apiGroups: [""]
  resources: [resourcequotas]
  verbs: [list]
# EndpointSlices give the zone of each pod.
- apiGroups: [discovery.k8s.io]
  resources: [endpointslices]
  verbs: [list, watch]
# Port forwarding carries migrated state and the pods' addresses. API servers differ in the verb that they require.
- apiGroups: [""]
  resources: [pods/portforward]
  verbs: [get, create]
# Backups and restores run in Jobs (docs/operate/backups.md#scheduled-backups). Their Role has a subset of the operator's permissions.
- apiGroups: [batch]
  resources: [cronjobs, jobs]
  verbs: [get, list, watch, create, patch, delete]
- apiGroups: [rbac.authorization.k8s.io]
  resources: [roles, rolebindings]
  verbs: [get, create, patch, delete]
# The operator reads events to explain why pods do not start, and writes the events of a protocol.
- apiGroups: [events.k8s.io]
  resources: [events]
  verbs: [list, create]
{{- end -}}
