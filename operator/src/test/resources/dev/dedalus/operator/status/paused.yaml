# kstatus: InProgress
---
observedGeneration: 2
conditions:
- type: "Ready"
  status: "Unknown"
  observedGeneration: 2
  lastTransitionTime: "2026-01-01T00:01:00Z"
  reason: "PausedBySpec"
  message: "spec.paused is true, so the operator ignores the rest of the spec"
- type: "Reconciling"
  status: "False"
  observedGeneration: 2
  lastTransitionTime: "2026-01-01T00:00:00Z"
  reason: "PausedBySpec"
  message: "spec.paused is true, so the operator ignores the rest of the spec"
- type: "Stalled"
  status: "False"
  observedGeneration: 2
  lastTransitionTime: "2026-01-01T00:00:00Z"
  reason: "NotStalled"
  message: "no problem blocks the operator"
- type: "PlanAccepted"
  status: "Unknown"
  observedGeneration: 2
  lastTransitionTime: "2026-01-01T00:01:00Z"
  reason: "PausedBySpec"
  message: "spec.paused is true, so the operator ignores the rest of the spec"
- type: "Degraded"
  status: "False"
  observedGeneration: 2
  lastTransitionTime: "2026-01-01T00:00:00Z"
  reason: "AsPlanned"
  message: "no field conflict, unschedulable pod or lost pod was found"
- type: "Paused"
  status: "True"
  observedGeneration: 2
  lastTransitionTime: "2026-01-01T00:01:00Z"
  reason: "PausedBySpec"
  message: "spec.paused is true, so the operator changes nothing"
- type: "Open"
  status: "False"
  observedGeneration: 2
  lastTransitionTime: "2026-01-01T00:00:00Z"
  reason: "CallersAuthenticated"
  message: "the routers require credentials"
activePlan: "small-38516aeb34"
pods: "2/2"
components:
- name: "server"
  component: "server"
  instances: 1
  partitions: 1
  ready: 1
  durable: false
predictedThroughput: 422797.0
endpoints:
- "small.test.svc:8080"
waitingFor: "spec.paused to become false"
shards: 1
