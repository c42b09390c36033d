# Generated from the classes in crds/ by CrdYamlTest; do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: dedalusplans.dedalus.dev
  annotations:
    helm.sh/resource-policy: keep
spec:
  group: dedalus.dev
  names:
    kind: DedalusPlan
    plural: dedalusplans
    shortNames:
      - dedplan
    singular: dedalusplan
    categories:
      - dedalus
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - jsonPath: .spec.protocol
          name: Protocol
          priority: 0
          type: string
        - jsonPath: .status.state
          name: State
          priority: 0
          type: string
        - jsonPath: .spec.approved
          name: Approved
          priority: 0
          type: string
        - jsonPath: .status.pods
          name: Pods
          priority: 0
          type: integer
        - jsonPath: .status.predictedThroughput
          name: Throughput
          priority: 0
          type: number
        - jsonPath: .metadata.creationTimestamp
          name: Age
          priority: 0
          type: date
        - jsonPath: .status.shards
          name: Shards
          priority: 0
          type: integer
      name: v1alpha1
      schema:
        openAPIV3Schema:
          properties:
            spec:
              properties:
                approved:
                  description: "Whether a user has approved the plan. Approval matters with `spec.plan.approval: Manual`, and for a change of rules that could make replicas diverge. Set this field with `kubectl dedalus approve`. Only a plan in the state `Proposed` can be approved, and an approval cannot be withdrawn."
                  type: boolean
                move:
                  description: "The ID of the live migration that transfers state to this plan, as 12 hexadecimal digits. A plan that replaces another without a migration and starts on new volumes has an ID that begins with `new`. Otherwise the field is absent."
                  maxLength: 12
                  type: string
                plan:
                  description: The plan as the planner made it. The operator builds the protocol's Kubernetes objects from it. This field is immutable.
                  properties:
                    certificate:
                      description: The result of the independent check of every rewrite in the plan. It is unrelated to TLS certificates.
                      maxLength: 256
                      type: string
                    channels:
                      description: The connections that the pods may open to each other. The operator derives NetworkPolicies from them.
                      items:
                        properties:
                          from:
                            description: "The part that opens the connection, or `router` for the routers."
                            maxLength: 256
                            type: string
                          to:
                            description: "The part that accepts the connection, or `router` for the routers."
                            maxLength: 256
                            type: string
                        type: object
                      maxItems: 20000
                      type: array
                    components:
                      description: The parts of the plan. A part is a subset of a component's rules that runs in its own pods.
                      items:
                        properties:
                          component:
                            description: The program's component to which the part belongs.
                            maxLength: 256
                            type: string
                          instances:
                            description: The number of logical nodes of the component.
                            type: integer
                          keeps:
                            description: The durable relations of the part. Their rows survive a restart only if `logs` is true.
                            items:
                              type: string
                            maxItems: 1000
                            type: array
                          key:
                            additionalProperties:
                              items:
                                type: string
                              type: array
                            description: "The partition key: for each relation, the columns that determine the partition of a fact."
                            type: object
                          loadMicrosPerRequest:
                            description: "The predicted CPU time of the part's busiest node, in microseconds per request to the protocol."
                            type: number
                          logs:
                            description: "Whether the part's nodes have a write-ahead log (WAL) on a volume. If absent, they have none."
                            type: boolean
                          name:
                            description: The name of the part.
                            maxLength: 256
                            type: string
                          partitions:
                            description: The number of partitions of this part in each logical node.
                            type: integer
                          ready:
                            description: "The relation with which the program reports that a node is ready. If absent, a node is ready as soon as it runs."
                            maxLength: 256
                            type: string
                          remembers:
                            description: The non-durable relations that a restarted node recovers from its peers. Their rows can be lost if more than `survives` logical nodes are down.
                            items:
                              type: string
                            maxItems: 1000
                            type: array
                          survives:
                            description: "The number of the component's logical nodes that may be down at the same time, as the program declares it."
                            type: integer
                        type: object
                      maxItems: 1000
                      type: array
                    fragileAnswers:
                      description: "The replies that depend on non-durable state. If a node restarts, such a reply may never arrive, or a retry may get a different reply."
                      items:
                        properties:
                          components:
                            description: "The components on whose non-durable state the reply depends, in alphabetical order."
                            items:
                              maxLength: 256
                              type: string
                            maxItems: 64
                            type: array
                          reply:
                            description: The name of the reply's relation.
                            maxLength: 256
                            type: string
                          request:
                            description: The name of the request.
                            maxLength: 256
                            type: string
                        type: object
                      maxItems: 1000
                      type: array
                    hash:
                      description: "The hash that identifies the plan, as 32 hexadecimal digits. Two plans with the same hash behave identically."
                      maxLength: 64
                      type: string
                    keepsPartNames:
                      description: "Whether a pod name that is too long loses the end of the protocol's name instead of the part's name. The field is absent in plans with library revision 1 or 2, whose pods and volumes keep their names."
                      type: boolean
                    kept:
                      description: The durable relations of the program. The operator compares them between plans to detect a change that would lose data. The field is absent in plans from earlier versions of the operator.
                      items:
                        properties:
                          declaration:
                            description: "The relation's columns, key, `keep` clause and former name. A migration retains the rows if the new program only renames the relation or adds columns with defaults. For a table of a service, it also describes `init`, expiry and `converts`."
                            maxLength: 262144
                            type: string
                          name:
                            description: "The name of the relation, as `component.relation`."
                            maxLength: 512
                            type: string
                        type: object
                      maxItems: 2000
                      type: array
                    nodeImage:
                      description: "The container image of the nodes and routers, unless `spec.sizing.nodeImage` overrides it."
                      maxLength: 1024
                      type: string
                    nodesHash:
                      description: The hash of the plan without its routers. Two plans with the same value run the same nodes.
                      maxLength: 64
                      type: string
                    objects:
                      description: "The changes to Kubernetes objects that applying the plan causes, compared with the objects that existed when the plan was made."
                      properties:
                        change:
                          description: "The objects that the operator updates, each as `Kind/name`."
                          items:
                            type: string
                          maxItems: 20000
                          type: array
                        create:
                          description: "The objects that the operator creates, each as `Kind/name`."
                          items:
                            type: string
                          maxItems: 20000
                          type: array
                        delete:
                          description: "The objects that the operator deletes, each as `Kind/name`."
                          items:
                            type: string
                          maxItems: 20000
                          type: array
                      type: object
                    podDefaults:
                      description: "The version of the defaults for pods with which the plan was made. The operator ignores it, and gives all pods the current defaults."
                      type: integer
                    predicted:
                      description: The planner's predictions for the plan.
                      properties:
                        addedHops:
                          description: "The number of network hops that the rewrites add to the path of a request, compared with the unoptimized program."
                          type: integer
                        busiest:
                          description: "The bottleneck: the part whose nodes saturate first, or `router`."
                          maxLength: 256
                          type: string
                        pods:
                          description: "The number of pods, including routers."
                          type: integer
                        throughputPerSecond:
                          description: "The predicted throughput, in requests per second. It is an estimate, not a measurement."
                          type: number
                      type: object
                    program:
                      description: "The hash of the program, its parameters and its durability mode. Two plans with the same value have compatible durable state. The field is absent in plans from earlier versions of the operator."
                      maxLength: 64
                      type: string
                    replication:
                      description: What a change of the program must know about the replicas. The field is absent in plans from earlier versions of the operator.
                      properties:
                        consensus:
                          description: "The tables that the program needs for consensus, as `component.relation`."
                          items:
                            type: string
                          maxItems: 2000
                          type: array
                        unpositioned:
                          additionalProperties:
                            type: string
                          description: A hash of the rules of each component that has several durable instances and declares no log position. A change of these rules needs approval.
                          type: object
                      type: object
                    routerLoadMicrosPerRequest:
                      description: "The predicted CPU time of each router, in microseconds per request to the protocol."
                      type: number
                    routers:
                      description: The number of routers with which the plan starts.
                      type: integer
                    secrets:
                      description: "The Secrets that the nodes mount for the program's parameters, each as `SECRET/KEY`. The field is absent if there are none."
                      items:
                        type: string
                      type: array
                    sharding:
                      description: How the plan divides keys into shards. The field is absent if the plan has one shard.
                      properties:
                        hash:
                          description: The name of the function that maps a key to its shard.
                          maxLength: 64
                          type: string
                        keys:
                          additionalProperties:
                            type: string
                          description: "The `sharded by` column of each request, by name, and of each table, by `component.table`. A later plan for the same data must not change it."
                          type: object
                        shards:
                          description: "The number of shards, a power of two. A later plan for the same data has as many shards or more."
                          type: integer
                      type: object
                    steps:
                      description: "The rewrites that the planner applied, in order."
                      items:
                        type: string
                      maxItems: 1000
                      type: array
                    targetCores:
                      additionalProperties:
                        type: number
                      description: "The predicted CPU use of a pod at the autoscaler's target, in cores, by the name of its part or `router`. It determines the default CPU requests. The field is absent unless the autoscaler asked for the plan."
                      type: object
                    transport:
                      description: "The transport of the clients for which the plan was made. The field is absent for `Binary`, which then also applies to the next plan if the spec states no transport."
                      maxLength: 16
                      type: string
                    wouldHelp:
                      description: "Rewrites that would have improved the plan but could not be applied, each with the reason."
                      items:
                        type: string
                      maxItems: 100
                      type: array
                  required:
                    - hash
                    - nodeImage
                  type: object
                protocol:
                  description: The name of the DedalusProtocol to which the plan belongs. This field is immutable.
                  maxLength: 63
                  type: string
                sizing:
                  description: The values that the operator changes in place while the plan runs. They override the corresponding values in `spec.plan`.
                  properties:
                    loadMicrosPerRequest:
                      additionalProperties:
                        type: number
                      description: "The currently predicted CPU time of the busiest node of each part, by the part's name, in microseconds per request to the protocol."
                      type: object
                    nodeImage:
                      description: "The current container image of the nodes and routers. If absent, `spec.plan.nodeImage` applies."
                      maxLength: 1024
                      type: string
                    predicted:
                      description: The planner's predictions for the current routers and workload.
                      properties:
                        addedHops:
                          description: "The number of network hops that the rewrites add to the path of a request, compared with the unoptimized program."
                          type: integer
                        busiest:
                          description: "The bottleneck: the part whose nodes saturate first, or `router`."
                          maxLength: 256
                          type: string
                        pods:
                          description: "The number of pods, including routers."
                          type: integer
                        throughputPerSecond:
                          description: "The predicted throughput, in requests per second. It is an estimate, not a measurement."
                          type: number
                      type: object
                    routerLoadMicrosPerRequest:
                      description: "The currently predicted CPU time of each router, in microseconds per request to the protocol."
                      type: number
                    routers:
                      description: The current number of routers. It is at least `spec.plan.routers`.
                      type: integer
                    transport:
                      description: The transport of the clients for which the plan is currently sized. The field is absent for `Binary`.
                      maxLength: 16
                      type: string
                  type: object
              required:
                - plan
                - protocol
              type: object
              x-kubernetes-validations:
                - message: "a plan is immutable: change the DedalusProtocol to get a new plan"
                  rule: self.plan == oldSelf.plan && self.protocol == oldSelf.protocol
                - message: "an approval cannot be withdrawn: change or pause the DedalusProtocol"
                  rule: '!(has(oldSelf.approved) && oldSelf.approved) || (has(self.approved) && self.approved)'
              description: "A summary of the plan, and its approval. The operator writes every field except `approved`."
            status:
              properties:
                complete:
                  default: false
                  description: Whether all Kubernetes objects of `inventory` have existed at least once since the plan became active. This does not imply that the pods are ready.
                  type: boolean
                inventory:
                  description: A hash of the names of the objects that the active plan needs under the current spec. The operator uses it to tell a new object from a deleted one.
                  type: string
                message:
                  description: An explanation of the state for people.
                  type: string
                pods:
                  description: "The number of pods, including routers, with `spec.sizing` applied."
                  type: integer
                predictedThroughput:
                  description: "The predicted throughput in requests per second, with `spec.sizing` applied."
                  type: number
                shards:
                  description: The number of shards of the plan.
                  type: integer
                state:
                  description: "The stage of the plan's lifecycle. `Proposed`: the plan is waiting for approval. `Refused`: applying the plan would lose state. `Moving`: a live migration to the plan is in progress. `Active`: the plan is running or starting. `Copied`: a copy of the plan with its own volumes is `Moving` or `Active`. `Finished`: the plan is no longer in use, and is retained as history."
                  type: string
              required:
                - message
                - state
              type: object
              description: The state of the plan. Only the operator writes it.
          type: object
          required:
            - spec
          description: "A DedalusPlan records one plan for a DedalusProtocol, and whether the plan may run. The operator creates it, and stores the full plan in the ConfigMap of the same name. Do not delete the active plan, and do not store plans in Git."
          x-kubernetes-validations:
            - rule: '!(has(self.spec.approved) && self.spec.approved) || (has(oldSelf.spec.approved) && oldSelf.spec.approved) || (has(self.status) && self.status.state == ''Proposed'')'
              message: "this plan does not wait for approval: status.proposedPlan of the DedalusProtocol names the one that does, if any"
      served: true
      storage: true
      subresources:
        status: {}
