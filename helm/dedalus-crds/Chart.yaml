apiVersion: v2
name: dedalus-crds
description: The CRDs of Dedalus Operator. Uninstalling the release keeps them.
type: application
version: 0.1.0
appVersion: 0.1.0-SNAPSHOT
kubeVersion: ">=1.30.0-0"
