# kstatus: Failed
---
observedGeneration: 2
conditions:
- type: "Ready"
  status: "False"
  observedGeneration: 2
  lastTransitionTime: "2026-01-01T00:01:00Z"
  reason: "NameTaken"
  message: "Service/small is there; small-38516aeb34 goes on running"
- type: "Reconciling"
  status: "False"
  observedGeneration: 2
  lastTransitionTime: "2026-01-01T00:01:00Z"
  reason: "NameTaken"
  message: "a person has to change something"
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
  message: "small-38516aeb34 was accepted: its certificate holds"
- type: "Degraded"
  status: "False"
  observedGeneration: 2
  lastTransitionTime: "2026-01-01T00:01:00Z"
  reason: "AsPlanned"
  message: "it runs as planned"
- type: "Paused"
  status: "False"
  observedGeneration: 2
  lastTransitionTime: "2026-01-01T00:01:00Z"
  reason: "NotPaused"
  message: "spec.paused is false"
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
waitingFor: "a person: Service/small is there"
