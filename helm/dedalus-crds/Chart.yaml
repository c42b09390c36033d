apiVersion: v2
name: dedalus-crds
description: The CRDs of Dedalus Operator. Uninstalling the release keeps them.
type: application
version: 0.7.0
appVersion: 0.7.0
kubeVersion: ">=1.30.0-0"
