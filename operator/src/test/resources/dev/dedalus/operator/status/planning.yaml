# kstatus: InProgress
---
observedGeneration: 2
conditions:
- type: "Ready"
  status: "False"
  observedGeneration: 2
  lastTransitionTime: "2026-01-01T00:01:00Z"
  reason: "Planning"
  message: "the planner is computing a plan"
- type: "Reconciling"
  status: "True"
  observedGeneration: 2
  lastTransitionTime: "2026-01-01T00:01:00Z"
  reason: "Planning"
  message: "the planner is computing a plan"
- type: "Stalled"
  status: "False"
  observedGeneration: 2
  lastTransitionTime: "2026-01-01T00:01:00Z"
  reason: "NotStalled"
  message: "no problem blocks the operator"
- type: "PlanAccepted"
  status: "False"
  observedGeneration: 2
  lastTransitionTime: "2026-01-01T00:01:00Z"
  reason: "Planning"
  message: "the planner is computing a plan"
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
waitingFor: "the planner is computing a plan"
