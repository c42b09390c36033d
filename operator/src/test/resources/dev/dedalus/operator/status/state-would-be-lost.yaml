# kstatus: Failed
---
observedGeneration: 2
conditions:
- type: "Ready"
  status: "False"
  observedGeneration: 2
  lastTransitionTime: "2026-01-01T00:01:00Z"
  reason: "StateWouldBeLost"
  message: "DED-0142: a sentence; plan small-38516aeb34 stays active"
- type: "Reconciling"
  status: "False"
  observedGeneration: 2
  lastTransitionTime: "2026-01-01T00:01:00Z"
  reason: "StateWouldBeLost"
  message: "a user must correct the problem"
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
  message: "no field conflict, unschedulable pod or lost pod was found"
- type: "Paused"
  status: "False"
  observedGeneration: 2
  lastTransitionTime: "2026-01-01T00:01:00Z"
  reason: "NotPaused"
  message: "spec.paused is false"
- type: "Open"
  status: "True"
  observedGeneration: 2
  lastTransitionTime: "2026-01-01T00:01:00Z"
  reason: "AnySourceAdmitted"
  message: "every pod in the cluster can send requests without credentials"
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
waitingFor: "a user to correct this: DED-0142: a sentence"
shards: 1
