# kstatus: InProgress
---
observedGeneration: 2
conditions:
- type: "Ready"
  status: "False"
  observedGeneration: 2
  lastTransitionTime: "2026-01-01T00:01:00Z"
  reason: "Replacing"
  message: "waiting for 2 old StatefulSets to be deleted"
- type: "Reconciling"
  status: "True"
  observedGeneration: 2
  lastTransitionTime: "2026-01-01T00:01:00Z"
  reason: "Replacing"
  message: "waiting for 2 old StatefulSets to be deleted"
- type: "Stalled"
  status: "False"
  observedGeneration: 2
  lastTransitionTime: "2026-01-01T00:00:00Z"
  reason: "NotStalled"
  message: "no problem blocks the operator"
- type: "PlanAccepted"
  status: "True"
  observedGeneration: 2
  lastTransitionTime: "2026-01-01T00:00:00Z"
  reason: "Certified"
  message: "plan small-38516aeb34 passed its certificate check"
- type: "Degraded"
  status: "False"
  observedGeneration: 2
  lastTransitionTime: "2026-01-01T00:00:00Z"
  reason: "AsPlanned"
  message: "no field conflict, unschedulable pod or lost pod was found"
- type: "Paused"
  status: "False"
  observedGeneration: 2
  lastTransitionTime: "2026-01-01T00:00:00Z"
  reason: "NotPaused"
  message: "spec.paused is false"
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
waitingFor: "waiting for 2 old StatefulSets to be deleted"
shards: 1
