apiVersion: v2
name: dedalus-operator
description: Runs Dedalus protocols on Kubernetes. Needs the chart dedalus-crds.
type: application
version: 0.7.0
appVersion: 0.7.0
kubeVersion: ">=1.30.0-0"
