# kstatus: Failed
---
observedGeneration: 2
conditions:
- type: "Ready"
  status: "False"
  observedGeneration: 2
  lastTransitionTime: "2026-01-01T00:01:00Z"
  reason: "StateWouldBeLost"
  message: "DED-0142: a sentence; small-38516aeb34 goes on running"
- type: "Reconciling"
  status: "False"
  observedGeneration: 2
  lastTransitionTime: "2026-01-01T00:01:00Z"
  reason: "StateWouldBeLost"
  message: "a person has to change something"
- type: "Stalled"
  status: "True"
  observedGeneration: 2
  lastTransitionTime: "2026-01-01T00:01:00Z"
  reason: "StateWouldBeLost"
  message: "DED-0142: a sentence"
- type: "PlanAccepted"
  status: "False"
  observedGeneration: 2
  lastTransitionTime: "2026-01-01T00:01:00Z"
  reason: "StateWouldBeLost"
  message: "DED-0142: a sentence"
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
waitingFor: "a person: DED-0142: a sentence"
