# kstatus: Failed
---
observedGeneration: 2
conditions:
- type: "Ready"
  status: "False"
  observedGeneration: 2
  lastTransitionTime: "2026-01-01T00:01:00Z"
  reason: "NameTaken"
  message: "Service/small is there; plan small-38516aeb34 stays active"
- type: "Reconciling"
  status: "False"
  observedGeneration: 2
  lastTransitionTime: "2026-01-01T00:01:00Z"
  reason: "NameTaken"
  message: "a user must correct the problem"
- type: "Stalled"
  status: "True"
  observedGeneration: 2
  lastTransitionTime: "2026-01-01T00:01:00Z"
  reason: "NameTaken"
  message: "Service/small is there"
- type: "PlanAccepted"
  status: "True"
  observedGeneration: 2
  lastTransitionTime: "2026-01-01T00:01:00Z"
  reason: "Certified"
  message: "plan small-38516aeb34 passed its certificate check"
- type: "Degraded"
  status: "False"
  observedGeneration: 2
  lastTransitionTime: "2026-01-01T00:01:00Z"
  reason: "AsPlanned"
  message: "no field conflict, unschedulable pod or lost pod was found"
- type: "Paused"
  status: "False"
  observedGeneration: 2
  lastTransitionTime: "2026-01-01T00:01:00Z"
  reason: "NotPaused"
  message: "spec.paused is false"
- type: "Open"
  status: "False"
  observedGeneration: 2
  lastTransitionTime: "2026-01-01T00:01:00Z"
  reason: "CallersAuthenticated"
  message: "the routers require credentials"
activePlan: "small-38516aeb34"
components:
- name: "server"
  component: "server"
  instances: 1
  partitions: 1
  ready: 0
  durable: false
predictedThroughput: 422797.0
endpoints:
- "small.test.svc:8080"
waitingFor: "a user to correct this: Service/small is there"
shards: 1
