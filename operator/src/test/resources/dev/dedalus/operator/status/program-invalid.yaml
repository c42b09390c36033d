# kstatus: Failed
---
observedGeneration: 2
conditions:
- type: "Ready"
  status: "False"
  observedGeneration: 2
  lastTransitionTime: "2026-01-01T00:01:00Z"
  reason: "ProgramInvalid"
  message: "DED-0142: a sentence"
- type: "Reconciling"
  status: "False"
  observedGeneration: 2
  lastTransitionTime: "2026-01-01T00:01:00Z"
  reason: "ProgramInvalid"
  message: "a user must correct the problem"
- type: "Stalled"
  status: "True"
  observedGeneration: 2
  lastTransitionTime: "2026-01-01T00:01:00Z"
  reason: "ProgramInvalid"
  message: "DED-0142: a sentence"
- type: "PlanAccepted"
  status: "False"
  observedGeneration: 2
  lastTransitionTime: "2026-01-01T00:01:00Z"
  reason: "ProgramInvalid"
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
  status: "False"
  observedGeneration: 2
  lastTransitionTime: "2026-01-01T00:01:00Z"
  reason: "NotRunning"
  message: "the protocol has no routers yet"
waitingFor: "a user to correct this: DED-0142: a sentence"
