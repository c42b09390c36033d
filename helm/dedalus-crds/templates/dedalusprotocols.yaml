# Generated from the classes in crds/ by CrdYamlTest; do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: dedalusprotocols.dedalus.dev
  annotations:
    helm.sh/resource-policy: keep
spec:
  group: dedalus.dev
  names:
    kind: DedalusProtocol
    plural: dedalusprotocols
    shortNames:
      - ded
    singular: dedalusprotocol
    categories:
      - dedalus
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - jsonPath: ".status.conditions[?(@.type==\"Ready\")].status"
          name: Ready
          priority: 0
          type: string
        - jsonPath: .status.activePlan
          name: Plan
          priority: 0
          type: string
        - jsonPath: .status.pods
          name: Pods
          priority: 0
          type: string
        - jsonPath: .status.goal
          name: Goal
          priority: 0
          type: string
        - jsonPath: .metadata.creationTimestamp
          name: Age
          priority: 0
          type: date
        - jsonPath: .status.waitingFor
          name: Waiting for
          priority: 1
          type: string
        - jsonPath: .status.shards
          name: Shards
          priority: 0
          type: integer
        - jsonPath: ".status.conditions[0].reason"
          name: Reason
          priority: 0
          type: string
      name: v1alpha1
      schema:
        openAPIV3Schema:
          properties:
            spec:
              properties:
                access:
                  description: "How clients reach the protocol: their credentials, the Service, the routers and CORS."
                  properties:
                    allowedOrigins:
                      description: "The origins whose web pages may send requests to the routers (CORS), such as `https://app.example.com`. The single entry `*` allows every origin. The list restricts only browsers."
                      items:
                        maxLength: 253
                        pattern: "^(?:\\*|https?://[^/\\s,]+)$"
                        type: string
                      maxItems: 32
                      type: array
                    anonymous:
                      description: "If true, every client that can connect may read and change the data, without credentials. The binding still works, so clients can move to it one by one. A change restarts no pod."
                      type: boolean
                    audience:
                      description: "The audience that ServiceAccount tokens must have. The default is `dedalus:NAMESPACE/NAME`. Do not use the audience of the API server or of another service, because the routers could then reuse the tokens there."
                      pattern: "^(?:[!-~]{1,253})$"
                      type: string
                    from:
                      description: "The sources that may connect to the routers, in the form of a NetworkPolicy's `from`. If omitted, the pods of the protocol's namespace may connect. An empty list admits no source, so that only your own NetworkPolicies admit clients. A change restarts no pod. The cluster's network plugin must enforce NetworkPolicy."
                      items:
                        properties:
                          ipBlock:
                            description: "Selects a range of IP addresses, for clients outside the cluster. An entry with `ipBlock` cannot have a selector."
                            properties:
                              cidr:
                                description: "The range in CIDR notation, such as `192.0.2.0/24`."
                                type: string
                              except:
                                description: Smaller ranges within `cidr` that are not admitted.
                                items:
                                  type: string
                                maxItems: 32
                                type: array
                            required:
                              - cidr
                            type: object
                          namespaceSelector:
                            description: "Selects namespaces by label, such as `kubernetes.io/metadata.name: shop`. Without `podSelector`, it admits all of their pods. The empty selector `{}` selects all namespaces."
                            properties:
                              matchExpressions:
                                description: Further requirements. An object must meet all of them.
                                items:
                                  properties:
                                    key:
                                      description: The key of the label.
                                      type: string
                                    operator:
                                      description: "The comparison: `In`, `NotIn`, `Exists` or `DoesNotExist`."
                                      enum:
                                        - DoesNotExist
                                        - Exists
                                        - In
                                        - NotIn
                                      type: string
                                    values:
                                      description: "The values to compare with. `In` and `NotIn` need at least one, and the other operators take none."
                                      items:
                                        type: string
                                      type: array
                                  required:
                                    - key
                                    - operator
                                  type: object
                                maxItems: 32
                                type: array
                              matchLabels:
                                additionalProperties:
                                  type: string
                                description: "The labels that an object must have, with these values."
                                type: object
                            type: object
                          podSelector:
                            description: "Selects pods by label. Without `namespaceSelector`, it selects pods in the protocol's namespace. The empty selector `{}` selects all pods."
                            properties:
                              matchExpressions:
                                description: Further requirements. An object must meet all of them.
                                items:
                                  properties:
                                    key:
                                      description: The key of the label.
                                      type: string
                                    operator:
                                      description: "The comparison: `In`, `NotIn`, `Exists` or `DoesNotExist`."
                                      enum:
                                        - DoesNotExist
                                        - Exists
                                        - In
                                        - NotIn
                                      type: string
                                    values:
                                      description: "The values to compare with. `In` and `NotIn` need at least one, and the other operators take none."
                                      items:
                                        type: string
                                      type: array
                                  required:
                                    - key
                                    - operator
                                  type: object
                                maxItems: 32
                                type: array
                              matchLabels:
                                additionalProperties:
                                  type: string
                                description: "The labels that an object must have, with these values."
                                type: object
                            type: object
                        type: object
                      maxItems: 64
                      type: array
                    plaintext:
                      description: "If true, routers also serve clients without TLS, such as a proxy that terminates it. If omitted, they do so only with `anonymous` or `spec.mesh`, and only if `tls` is omitted too. A change restarts no pod."
                      type: boolean
                    routers:
                      description: The number of routers and the settings of their pods. A router forwards client requests to the nodes and has no durable state.
                      properties:
                        max:
                          default: 4
                          description: The maximum number of routers. It must be at least `min`. The planner chooses a number between the two.
                          maximum: 100.0
                          minimum: 1.0
                          type: integer
                        min:
                          default: 1
                          description: The minimum number of routers.
                          maximum: 100.0
                          minimum: 1.0
                          type: integer
                        podTemplate:
                          description: Metadata and scheduling settings of the router pods. The operator combines them with `spec.pods.podTemplate`.
                          properties:
                            affinity:
                              description: Scheduling constraints that apply in addition to the operator's own. Two logical nodes of one component share a host only with `spec.allowSharedHosts`.
                              properties:
                                nodeAffinity:
                                  description: "Selects the hosts that may run the pods, as `pod.spec.affinity.nodeAffinity` does. A value for the routers or for a component replaces the value in `spec.pods`."
                                  x-kubernetes-preserve-unknown-fields: true
                                podAffinity:
                                  description: "Places the pods near other pods, as `pod.spec.affinity.podAffinity` does. The terms are added to the operator's own terms."
                                  x-kubernetes-preserve-unknown-fields: true
                                podAntiAffinity:
                                  description: "Places the pods away from other pods, as `pod.spec.affinity.podAntiAffinity` does. The terms are added to the operator's own terms."
                                  x-kubernetes-preserve-unknown-fields: true
                              type: object
                              default: {}
                            annotations:
                              additionalProperties:
                                type: string
                              description: Annotations to add to the pods.
                              type: object
                            imagePullSecrets:
                              description: The Secrets with the credentials for pulling the node image.
                              items:
                                properties:
                                  name:
                                    description: The name of a Secret in the protocol's namespace.
                                    maxLength: 253
                                    type: string
                                required:
                                  - name
                                type: object
                              maxItems: 16
                              type: array
                            labels:
                              additionalProperties:
                                type: string
                              description: "Labels to add to the pods. Keys that begin with `dedalus.dev/` are reserved for the operator. It also sets `app.kubernetes.io/name` and `app.kubernetes.io/instance`, and warns in `PlanAccepted` of other values."
                              type: object
                            nodeSelector:
                              additionalProperties:
                                type: string
                              description: The labels that a host (a Kubernetes node) must have to run the pods.
                              type: object
                            priorityClassName:
                              description: The name of the pods' PriorityClass.
                              type: string
                            tolerations:
                              description: The taints of hosts that the pods tolerate.
                              items:
                                properties:
                                  effect:
                                    description: "The effect of the taint: `NoSchedule`, `PreferNoSchedule` or `NoExecute`. If omitted, the toleration matches every effect."
                                    enum:
                                      - NoExecute
                                      - NoSchedule
                                      - PreferNoSchedule
                                    type: string
                                  key:
                                    description: "The key of the taint. If omitted, `operator` must be `Exists`, and the toleration matches every key."
                                    type: string
                                  operator:
                                    description: "How the taint's value is compared. `Equal` requires it to equal `value`, and `Exists` matches any value. If omitted, Kubernetes uses `Equal`."
                                    enum:
                                      - Equal
                                      - Exists
                                    type: string
                                  tolerationSeconds:
                                    description: "The number of seconds for which a pod stays on a host after the host gets a matching `NoExecute` taint. If omitted, the pod stays indefinitely."
                                    type: integer
                                  value:
                                    description: The value of the taint. Omit it if `operator` is `Exists`.
                                    type: string
                                type: object
                              maxItems: 64
                              type: array
                          type: object
                          default: {}
                        resources:
                          description: The CPU and memory of each router. These values take precedence over `spec.pods.resources`.
                          properties:
                            limits:
                              additionalProperties:
                                maxLength: 24
                                x-kubernetes-preserve-unknown-fields: true
                                minimum: 0
                                pattern: "^[0-9]+(\\.[0-9]+)?(m|k|Ki|M|Mi|G|Gi|T|Ti)?$"
                              description: "Resource limits by name, such as `cpu: 2` or `memory: 2Gi`. The defaults are 512Mi of memory and no CPU limit. A node holds all of its state in the Java heap, which is 70% of the memory limit."
                              maxProperties: 8
                              type: object
                            requests:
                              additionalProperties:
                                maxLength: 24
                                x-kubernetes-preserve-unknown-fields: true
                                minimum: 0
                                pattern: "^[0-9]+(\\.[0-9]+)?(m|k|Ki|M|Mi|G|Gi|T|Ti)?$"
                              description: "Resource requests by name, such as `cpu: 500m` or `memory: 1Gi`. The defaults are 50m of CPU and 256Mi of memory, but a node with a write-ahead log requests its memory limit. With a throughput goal or a target of the autoscaler, the default CPU request is the pod's predicted load plus 25%, from 50m to one core."
                              maxProperties: 8
                              type: object
                          type: object
                          default: {}
                      type: object
                      x-kubernetes-validations:
                        - message: "max must be at least min: raise max"
                          rule: '!has(self.min) || !has(self.max) || self.max >= self.min'
                      default: {}
                    rules:
                      description: "The callers and the requests that each may send. Rules only allow, and they add up. An empty list denies every caller. Rules replace the token of the binding. A change restarts no pod."
                      items:
                        properties:
                          certificateNames:
                            description: "Callers that present a client certificate, by its exact name: its first URI, or else its first DNS name, or else its common name."
                            items:
                              maxLength: 253
                              type: string
                            maxItems: 64
                            type: array
                          requests:
                            description: The names of the requests that these callers may send. The entry `*` allows all.
                            items:
                              maxLength: 253
                              type: string
                            maxItems: 64
                            type: array
                          serviceAccounts:
                            description: "Callers that send a ServiceAccount token, each as `NAMESPACE/NAME`, or as `NAMESPACE/*` for all ServiceAccounts of a namespace."
                            items:
                              maxLength: 317
                              type: string
                            maxItems: 64
                            type: array
                        required:
                          - requests
                        type: object
                      maxItems: 64
                      type: array
                    service:
                      description: "The Service through which clients reach the routers, on port 8080."
                      properties:
                        annotations:
                          additionalProperties:
                            type: string
                          description: "Annotations to add to the Service, for example to configure a load balancer."
                          type: object
                        handoverSeconds:
                          description: "How long the old routers stay in the Service after the commit of a live migration, and forward requests. Set it to the time that your load balancer needs to register new pods. If omitted, they stop at once. A change restarts no pod."
                          maximum: 3600.0
                          minimum: 0.0
                          type: integer
                        type:
                          default: ClusterIP
                          description: "The type of the Service: `ClusterIP`, `NodePort` or `LoadBalancer`. The last two require `spec.access.from`."
                          enum:
                            - ClusterIP
                            - LoadBalancer
                            - NodePort
                          type: string
                      type: object
                      default: {}
                    tls:
                      description: "The certificate of the client port, and the CAs of client certificates. If omitted, the protocol's CA issues the certificate."
                      properties:
                        caNotice:
                          default: 30d
                          description: How long the binding and the ConfigMap `NAME-ca` contain a new CA before that CA signs certificates. Clients must reload their copy within this time. The operator shortens the period if the old CA would expire first.
                          pattern: "^(?:[0-9]{1,5}(s|m|h|d))$"
                          type: string
                        clientCa:
                          description: The CAs that sign client certificates. The `certificateNames` of `spec.access.rules` require this field.
                          properties:
                            configMapName:
                              description: The name of a ConfigMap in the protocol's namespace.
                              pattern: "^(?:[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?)*)$"
                              type: string
                            key:
                              default: ca.crt
                              description: "The key that holds the CA certificates, in PEM format."
                              pattern: "^(?:[-._a-zA-Z0-9]{1,253})$"
                              type: string
                          required:
                            - configMapName
                          type: object
                        clusterDomain:
                          default: cluster.local
                          description: "The cluster's DNS domain, for the name `NAME.NAMESPACE.svc.DOMAIN` in the certificate that the operator issues."
                          pattern: "^(?:[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?)*)$"
                          type: string
                        extraNames:
                          description: "Further DNS names or IP addresses for the certificate that the operator issues, such as those of a load balancer. The certificate always has the names of the Service, and `localhost` for port forwarding."
                          items:
                            maxLength: 253
                            type: string
                          maxItems: 32
                          type: array
                        secretName:
                          description: "Your own Secret with the routers' certificate, under the keys `tls.crt` and `tls.key`. If omitted, the protocol's CA issues the certificate, and the operator publishes the CA in the binding and in the ConfigMap `NAME-ca`."
                          pattern: "^(?:[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?)*)$"
                          type: string
                      type: object
                    token:
                      description: "The rotation of the token in the Secret `NAME-app`, which allows every request."
                      properties:
                        gracePeriod:
                          default: 1h
                          description: "How long routers accept the previous token after the binding has the new one. Clients must read the binding again within this time. After a leak, set `0s`."
                          pattern: "^(?:[0-9]{1,5}(s|m|h|d))$"
                          type: string
                        revision:
                          default: 0
                          description: Raise this number to replace the token. The binding gets the new token once the routers accept it.
                          minimum: 0.0
                          type: integer
                      type: object
                  type: object
                  default: {}
                allowSharedHosts:
                  description: "If true, logical nodes of one component may share a host, so that the protocol runs on a cluster with a single host. The failure of a host can then stop the protocol and lose its data, so use this only for trials. If omitted, each logical node needs its own host. The operator applies a change as a rolling update."
                  type: boolean
                backup:
                  description: "Scheduled backups to S3-compatible object storage. They require `spec.durability.mode: Log`. A change restarts no pod."
                  properties:
                    destination:
                      description: Where to store the backups. The URL must end with a slash.
                      properties:
                        addressing:
                          default: Path
                          description: "With `Path`, the bucket is part of each request's path. With `Virtual`, it is a subdomain of the endpoint."
                          enum:
                            - Path
                            - Virtual
                          type: string
                        endpoint:
                          description: "The URL of the server, such as `https://s3.eu-west-1.amazonaws.com`. Redirects are not followed."
                          maxLength: 1024
                          pattern: ^(?:https?://.+)$
                          type: string
                        proxy:
                          description: "The HTTP proxy for the requests to the object store and to STS, as `http://HOST:PORT`. If omitted, no proxy is used."
                          maxLength: 1024
                          pattern: ^(?:http://.+)$
                          type: string
                        region:
                          description: "The region with which requests are signed. If omitted, it is `us-east-1`."
                          pattern: "^(?:[A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?)$"
                          type: string
                        secretName:
                          description: "A Secret in the protocol's namespace with the keys `accessKeyId` and `secretAccessKey`. It may also have `sessionToken`, `proxyUsername`, `proxyPassword`, and `ca.crt` with the CAs to trust. With `webIdentity`, the Secret is optional, and its access key is not used."
                          pattern: "^(?:[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?)*)$"
                          type: string
                        url:
                          description: "The directory of the backups, as `s3://BUCKET/PATH/`. The source of a restore may also be one object, without the final slash. The bucket must exist."
                          maxLength: 1024
                          pattern: ^(?:s3://.+)$
                          type: string
                        webIdentity:
                          description: "A role that the Jobs assume with a token of their ServiceAccount `NAME-backup`, instead of using an access key."
                          properties:
                            audience:
                              default: sts.amazonaws.com
                              description: "The audience of the token, which the role's trust policy expects."
                              maxLength: 253
                              pattern: "^(?:[!-~]+)$"
                              type: string
                            roleArn:
                              description: "The role, such as `arn:aws:iam::111122223333:role/backups`."
                              maxLength: 2048
                              pattern: "^(?:[!-~]+)$"
                              type: string
                            stsEndpoint:
                              description: "The URL of STS, such as `https://sts.eu-west-1.amazonaws.com`."
                              maxLength: 1024
                              pattern: ^(?:https?://.+)$
                              type: string
                          required:
                            - roleArn
                            - stsEndpoint
                          type: object
                      required:
                        - endpoint
                        - url
                      type: object
                      x-kubernetes-validations:
                        - message: give secretName or webIdentity
                          rule: has(self.secretName) || has(self.webIdentity)
                    resources:
                      description: The CPU and memory of a backup's pod.
                      properties:
                        limits:
                          additionalProperties:
                            maxLength: 24
                            x-kubernetes-preserve-unknown-fields: true
                            minimum: 0
                            pattern: "^[0-9]+(\\.[0-9]+)?(m|k|Ki|M|Mi|G|Gi|T|Ti)?$"
                          description: "Resource limits by name, such as `cpu: 2` or `memory: 2Gi`. The defaults are 512Mi of memory and no CPU limit. A node holds all of its state in the Java heap, which is 70% of the memory limit."
                          maxProperties: 8
                          type: object
                        requests:
                          additionalProperties:
                            maxLength: 24
                            x-kubernetes-preserve-unknown-fields: true
                            minimum: 0
                            pattern: "^[0-9]+(\\.[0-9]+)?(m|k|Ki|M|Mi|G|Gi|T|Ti)?$"
                          description: "Resource requests by name, such as `cpu: 500m` or `memory: 1Gi`. The defaults are 50m of CPU and 256Mi of memory, but a node with a write-ahead log requests its memory limit. With a throughput goal or a target of the autoscaler, the default CPU request is the pod's predicted load plus 25%, from 50m to one core."
                          maxProperties: 8
                          type: object
                      type: object
                      default: {}
                    retention:
                      description: "Which backups are deleted after each successful backup. Only backups that this protocol's schedule took are deleted, and never the newest."
                      properties:
                        count:
                          description: "The number of backups to keep. If omitted, there is no limit."
                          maximum: 10000.0
                          minimum: 1.0
                          type: integer
                        maxAge:
                          description: "The age at which a backup is deleted, such as `30d`. If omitted, there is no limit."
                          pattern: "^(?:[1-9][0-9]{0,4}(s|m|h|d))$"
                          type: string
                      type: object
                      default: {}
                    schedule:
                      description: "When to take backups, in the syntax of a CronJob, such as `0 3 * * *` or `@hourly`. A schedule that can never fire is invalid."
                      maxLength: 128
                      pattern: "^(?:@[a-z]+|[-*/,?0-9A-Za-z]+( +[-*/,?0-9A-Za-z]+){4})$"
                      type: string
                    suspend:
                      default: false
                      description: "If true, no further backup starts."
                      type: boolean
                    timeZone:
                      default: Etc/UTC
                      description: "The time zone of the schedule, such as `Europe/Berlin`."
                      pattern: "^(?:[-+_/0-9A-Za-z]{1,64})$"
                      type: string
                    timeout:
                      default: 1h
                      description: "The time after which a backup counts as failed, including its retries, such as `30m`."
                      pattern: "^(?:[1-9][0-9]{0,4}(s|m|h|d))$"
                      type: string
                  required:
                    - destination
                    - schedule
                  type: object
                components:
                  additionalProperties:
                    properties:
                      podTemplate:
                        description: Metadata and scheduling settings of the pods. The fields have the same form as in a Kubernetes pod.
                        properties:
                          affinity:
                            description: Scheduling constraints that apply in addition to the operator's own. Two logical nodes of one component share a host only with `spec.allowSharedHosts`.
                            properties:
                              nodeAffinity:
                                description: "Selects the hosts that may run the pods, as `pod.spec.affinity.nodeAffinity` does. A value for the routers or for a component replaces the value in `spec.pods`."
                                x-kubernetes-preserve-unknown-fields: true
                              podAffinity:
                                description: "Places the pods near other pods, as `pod.spec.affinity.podAffinity` does. The terms are added to the operator's own terms."
                                x-kubernetes-preserve-unknown-fields: true
                              podAntiAffinity:
                                description: "Places the pods away from other pods, as `pod.spec.affinity.podAntiAffinity` does. The terms are added to the operator's own terms."
                                x-kubernetes-preserve-unknown-fields: true
                            type: object
                            default: {}
                          annotations:
                            additionalProperties:
                              type: string
                            description: Annotations to add to the pods.
                            type: object
                          imagePullSecrets:
                            description: The Secrets with the credentials for pulling the node image.
                            items:
                              properties:
                                name:
                                  description: The name of a Secret in the protocol's namespace.
                                  maxLength: 253
                                  type: string
                              required:
                                - name
                              type: object
                            maxItems: 16
                            type: array
                          labels:
                            additionalProperties:
                              type: string
                            description: "Labels to add to the pods. Keys that begin with `dedalus.dev/` are reserved for the operator. It also sets `app.kubernetes.io/name` and `app.kubernetes.io/instance`, and warns in `PlanAccepted` of other values."
                            type: object
                          nodeSelector:
                            additionalProperties:
                              type: string
                            description: The labels that a host (a Kubernetes node) must have to run the pods.
                            type: object
                          priorityClassName:
                            description: The name of the pods' PriorityClass.
                            type: string
                          tolerations:
                            description: The taints of hosts that the pods tolerate.
                            items:
                              properties:
                                effect:
                                  description: "The effect of the taint: `NoSchedule`, `PreferNoSchedule` or `NoExecute`. If omitted, the toleration matches every effect."
                                  enum:
                                    - NoExecute
                                    - NoSchedule
                                    - PreferNoSchedule
                                  type: string
                                key:
                                  description: "The key of the taint. If omitted, `operator` must be `Exists`, and the toleration matches every key."
                                  type: string
                                operator:
                                  description: "How the taint's value is compared. `Equal` requires it to equal `value`, and `Exists` matches any value. If omitted, Kubernetes uses `Equal`."
                                  enum:
                                    - Equal
                                    - Exists
                                  type: string
                                tolerationSeconds:
                                  description: "The number of seconds for which a pod stays on a host after the host gets a matching `NoExecute` taint. If omitted, the pod stays indefinitely."
                                  type: integer
                                value:
                                  description: The value of the taint. Omit it if `operator` is `Exists`.
                                  type: string
                              type: object
                            maxItems: 64
                            type: array
                        type: object
                        default: {}
                      resources:
                        description: The CPU and memory of each pod. These values take precedence over the operator's defaults.
                        properties:
                          limits:
                            additionalProperties:
                              maxLength: 24
                              x-kubernetes-preserve-unknown-fields: true
                              minimum: 0
                              pattern: "^[0-9]+(\\.[0-9]+)?(m|k|Ki|M|Mi|G|Gi|T|Ti)?$"
                            description: "Resource limits by name, such as `cpu: 2` or `memory: 2Gi`. The defaults are 512Mi of memory and no CPU limit. A node holds all of its state in the Java heap, which is 70% of the memory limit."
                            maxProperties: 8
                            type: object
                          requests:
                            additionalProperties:
                              maxLength: 24
                              x-kubernetes-preserve-unknown-fields: true
                              minimum: 0
                              pattern: "^[0-9]+(\\.[0-9]+)?(m|k|Ki|M|Mi|G|Gi|T|Ti)?$"
                            description: "Resource requests by name, such as `cpu: 500m` or `memory: 1Gi`. The defaults are 50m of CPU and 256Mi of memory, but a node with a write-ahead log requests its memory limit. With a throughput goal or a target of the autoscaler, the default CPU request is the pod's predicted load plus 25%, from 50m to one core."
                            maxProperties: 8
                            type: object
                        type: object
                        default: {}
                    type: object
                  description: "Pod settings for individual components, by the component's name in the program. They apply to all parts of the component, and the operator combines them with `spec.pods`."
                  maxProperties: 64
                  type: object
                durability:
                  description: The write-ahead log (WAL) and the volumes that hold the durable state.
                  properties:
                    acceptDataLoss:
                      description: "The IDs of losses that you accept, as the status reports them. A node that has lost its disk then starts empty, or the servers skip a command that blocks them. Both can lose acknowledged writes. An ID stands for one loss only, so it can stay in the manifest."
                      items:
                        maxLength: 64
                        pattern: "^(?:[a-z0-9]{1,64})$"
                        type: string
                      maxItems: 64
                      type: array
                    groupCommit:
                      default: 1ms
                      description: "This field is accepted and ignored. The arrivals that a node processes in one step always share one fsync (group commit), and a node never delays an fsync to wait for more."
                      pattern: "^(?:[0-9]+(us|ms|s))$"
                      type: string
                    mode:
                      default: Log
                      description: "Whether state survives a restart. With `Log`, each node that has durable state gets a volume, and fsyncs its write-ahead log (WAL) before it sends any message that depends on a change. With `Ephemeral`, nodes have no volume and start empty after every restart."
                      enum:
                        - Ephemeral
                        - Log
                      type: string
                    size:
                      default: 1Gi
                      description: "The size of each volume, with a unit, such as `10Gi`. Allow four times a node's durable state plus 50 MB. The storage quota rejects writes beyond that. If you raise the size, the operator expands the existing volumes where their StorageClass allows it. Volumes never shrink."
                      pattern: "^(?:0*([1-9][0-9]*(\\.[0-9]+)?|0\\.0*[1-9][0-9]*)(Ki|Mi|Gi|Ti|k|M|G|T)|[1-9][0-9]{6,})$"
                      x-kubernetes-preserve-unknown-fields: true
                      minimum: 1048576
                    storageClassName:
                      description: "The StorageClass of new volumes. If omitted, the cluster's default class applies. After a change, the operator replaces the claims that were never bound. Bound claims keep their class until a migration replaces them."
                      maxLength: 253
                      type: string
                    whenDeleted:
                      default: Retain
                      description: "What happens to the volumes when the protocol is deleted, or when its plan is replaced without a migration. `Retain` keeps the PersistentVolumeClaims, and `Delete` deletes them. A live migration always deletes the old plan's volumes. A protocol that you create again with the same name continues on its retained volumes."
                      enum:
                        - Delete
                        - Retain
                      type: string
                  type: object
                  default: {}
                goals:
                  description: "What the planner optimizes for: a pod budget, a CPU budget, a throughput, or autoscaling. Without goals, the program runs unoptimized, with one pod for each logical node. A change that leads to another plan starts a live migration."
                  properties:
                    autoscale:
                      description: "Enables autoscaling. The operator adds pods where they are saturated and removes idle ones. It changes the nodes by live migration. Autoscaling requires `spec.durability.mode: Log`, and cannot be combined with `throughput` or `maxPods`."
                      properties:
                        maxPods:
                          description: "The maximum number of pods, including routers. It must be at least `minPods`. The autoscaler never exceeds it."
                          maximum: 10000.0
                          minimum: 1.0
                          type: integer
                        maxShards:
                          description: "The largest number of shards into which the autoscaler may split a program that declares `sharded by`. The default is 16, and a value is rounded down to a power of two. The number of shards never falls, so lowering this limit only prevents further splits."
                          maximum: 64.0
                          minimum: 1.0
                          type: integer
                        minPods:
                          description: "The initial pod budget, including routers. The protocol starts with the best plan for this number of pods."
                          maximum: 10000.0
                          minimum: 1.0
                          type: integer
                      required:
                        - maxPods
                        - minPods
                      type: object
                      x-kubernetes-validations:
                        - message: "maxPods must be at least minPods: raise maxPods"
                          rule: self.maxPods >= self.minPods
                    entry:
                      default: Routers
                      description: "How requests enter the protocol. With `Routers`, the routers send each request directly to the parts that read it. With `Relay`, the receiving component forwards requests to its other parts, which adds a hop."
                      enum:
                        - Relay
                        - Routers
                      type: string
                    maxAddedHops:
                      description: "The maximum number of network hops that rewrites may add to the path of a request, compared with the unoptimized program. Use it to bound latency. If omitted, there is no limit."
                      maximum: 1000.0
                      minimum: 0.0
                      type: integer
                    maxCpu:
                      description: "The maximum number of cores that all pods together are predicted to use, such as `8`, `0.5` or `500m`. This is a budget for the planner, and sets no CPU limit on any pod."
                      pattern: "^(?:[0-9]+(\\.[0-9]+)?|[0-9]+m)$"
                      x-kubernetes-preserve-unknown-fields: true
                      minimum: 0
                    maxPods:
                      description: "The maximum number of pods, including routers. Without `throughput`, the planner chooses the plan with the highest predicted throughput within this budget. The planner adds pods only if they raise the throughput. More pods can divide a program that declares `sharded by` into more shards. Shards never merge, even if you lower this value again."
                      maximum: 10000.0
                      minimum: 1.0
                      type: integer
                    throughput:
                      description: "The required throughput, in requests per second. The planner chooses the plan with the fewest pods that it predicts to reach this rate with no node more than 70% busy. If there is no such plan, the protocol stalls with the reason `GoalUnreachable`."
                      exclusiveMinimum: true
                      minimum: 0.0
                      type: number
                  type: object
                  x-kubernetes-validations:
                    - message: "autoscale cannot be combined with throughput or maxPods: remove those fields"
                      rule: '!has(self.autoscale) || (!has(self.throughput) && !has(self.maxPods))'
                  default: {}
                hibernated:
                  description: "If true, the operator stops all pods and backups, and retains the volumes. It ignores the rest of the spec until this field is false or omitted again. A protocol that has state only in memory cannot hibernate. `spec.paused` takes precedence."
                  type: boolean
                logging:
                  description: The level and the format of the logs of nodes and routers. The operator applies a change as a rolling update.
                  properties:
                    format:
                      default: Text
                      description: "With `Text`, log entries are plain text. With `Json`, each entry is a JSON object on one line."
                      enum:
                        - Json
                        - Text
                      type: string
                    level:
                      default: Info
                      description: "The lowest level that is logged: `Info`, `Warn` or `Error`."
                      enum:
                        - Error
                        - Info
                        - Warn
                      type: string
                  type: object
                mesh:
                  description: Extends the NetworkPolicies so that a service mesh can work.
                  properties:
                    namespace:
                      description: "The namespace of the mesh's control plane, such as `istio-system` or `linkerd`. The protocol's pods may connect to every pod in it."
                      pattern: "^(?:[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?)$"
                      type: string
                    tunnelPorts:
                      description: "The ports through which the mesh tunnels traffic between pods, such as 15008 for Istio's ambient mode or 4143 for Linkerd. Every source that may reach one of a pod's ports may also reach these."
                      items:
                        type: integer
                      maxItems: 8
                      type: array
                  required:
                    - namespace
                  type: object
                parameters:
                  additionalProperties:
                    x-kubernetes-preserve-unknown-fields: true
                  description: "The values of the program's parameters, by name. An omitted parameter takes the default that the program declares. A parameter without a default must be set here. For a cryptographic key, write `{secretKeyRef: {name: SECRET, key: KEY}}` in place of the value."
                  type: object
                paused:
                  default: false
                  description: "If true, the operator stops changing the protocol, and the pods keep serving requests. If a migration is in progress, the operator first returns the protocol to service. It still applies `whenDeleted: Retain`, and keeps the disruption budgets current."
                  type: boolean
                plan:
                  description: "How the operator makes and applies plans: approval, allowed rewrites, protection against data loss, and image upgrades."
                  properties:
                    approval:
                      default: Automatic
                      description: "Whether a new plan needs approval. With `Automatic`, the operator applies the plan at once. With `Manual`, the plan waits until a user runs `kubectl dedalus approve`. A change of rules that could make replicas diverge always waits."
                      enum:
                        - Automatic
                        - Manual
                      type: string
                    assumeIndependentKeys:
                      default: false
                      description: "If true, the planner may add shards to your own program although its `sharded by` is not proved. Shards give wrong results if a request uses the state of another key. Services and library programs do not need this field."
                      type: boolean
                    costFactors:
                      additionalProperties:
                        type: number
                      description: "Factors from 0.001 to 10000 for the predicted CPU time of a component's nodes, by the component's name, or of the routers, by the name `router`. The condition `GoalMet` and `explain --analyze` offer measured values. A change that leads to another plan starts a live migration."
                      type: object
                    discard:
                      description: "Durable relations whose rows a migration may delete, each written as `component.relation`. If a new version of the program removes a durable relation or declares it differently, the operator refuses the change until the relation is listed here. An entry `component.table.column` instead allows a new or changed deadline in that column to be due at once, also in a restore. Each entry holds for one migration."
                      items:
                        type: string
                      type: array
                    nodeImage:
                      default: Follow
                      description: "The image that nodes and routers run after an upgrade of the operator. With `Follow`, the operator moves them to its own node image in a rolling update. With `Keep`, running pods stay on their image, unless it is known to lose data, to leak data or to give wrong results, as those before 0.7.0 are."
                      enum:
                        - Follow
                        - Keep
                      type: string
                    profile:
                      additionalProperties:
                        x-kubernetes-preserve-unknown-fields: true
                      description: "The machine profile with which the planner predicts costs: the contents of the file that `dedalus calibrate` writes. If omitted, the planner uses its default profile. A change that leads to another plan starts a live migration."
                      type: object
                    rewrites:
                      description: "Restricts the rewrites that the planner may use. By default, it may use all of them."
                      properties:
                        disabled:
                          description: "The names of rewrites that the planner must not use, such as `partial-partitioning`. An unknown name makes the spec invalid."
                          items:
                            type: string
                          type: array
                      type: object
                      default: {}
                    switch:
                      default: Safe
                      description: "What the operator does if a new plan cannot receive the current state by live migration. With `Safe`, it refuses the change. With `Recreate`, it stops the old pods and starts the new plan on new, empty volumes, which loses all data. In both modes, the operator migrates whenever that is possible, and the autoscaler never causes a loss. `Recreate` holds for one loss."
                      enum:
                        - Recreate
                        - Safe
                      type: string
                  type: object
                  default: {}
                pods:
                  description: "The settings of all pods, including routers. `spec.access.routers` and `spec.components` take precedence over them. The operator applies a change as a rolling update."
                  properties:
                    podTemplate:
                      description: Metadata and scheduling settings of the pods. The fields have the same form as in a Kubernetes pod.
                      properties:
                        affinity:
                          description: Scheduling constraints that apply in addition to the operator's own. Two logical nodes of one component share a host only with `spec.allowSharedHosts`.
                          properties:
                            nodeAffinity:
                              description: "Selects the hosts that may run the pods, as `pod.spec.affinity.nodeAffinity` does. A value for the routers or for a component replaces the value in `spec.pods`."
                              x-kubernetes-preserve-unknown-fields: true
                            podAffinity:
                              description: "Places the pods near other pods, as `pod.spec.affinity.podAffinity` does. The terms are added to the operator's own terms."
                              x-kubernetes-preserve-unknown-fields: true
                            podAntiAffinity:
                              description: "Places the pods away from other pods, as `pod.spec.affinity.podAntiAffinity` does. The terms are added to the operator's own terms."
                              x-kubernetes-preserve-unknown-fields: true
                          type: object
                          default: {}
                        annotations:
                          additionalProperties:
                            type: string
                          description: Annotations to add to the pods.
                          type: object
                        imagePullSecrets:
                          description: The Secrets with the credentials for pulling the node image.
                          items:
                            properties:
                              name:
                                description: The name of a Secret in the protocol's namespace.
                                maxLength: 253
                                type: string
                            required:
                              - name
                            type: object
                          maxItems: 16
                          type: array
                        labels:
                          additionalProperties:
                            type: string
                          description: "Labels to add to the pods. Keys that begin with `dedalus.dev/` are reserved for the operator. It also sets `app.kubernetes.io/name` and `app.kubernetes.io/instance`, and warns in `PlanAccepted` of other values."
                          type: object
                        nodeSelector:
                          additionalProperties:
                            type: string
                          description: The labels that a host (a Kubernetes node) must have to run the pods.
                          type: object
                        priorityClassName:
                          description: The name of the pods' PriorityClass.
                          type: string
                        tolerations:
                          description: The taints of hosts that the pods tolerate.
                          items:
                            properties:
                              effect:
                                description: "The effect of the taint: `NoSchedule`, `PreferNoSchedule` or `NoExecute`. If omitted, the toleration matches every effect."
                                enum:
                                  - NoExecute
                                  - NoSchedule
                                  - PreferNoSchedule
                                type: string
                              key:
                                description: "The key of the taint. If omitted, `operator` must be `Exists`, and the toleration matches every key."
                                type: string
                              operator:
                                description: "How the taint's value is compared. `Equal` requires it to equal `value`, and `Exists` matches any value. If omitted, Kubernetes uses `Equal`."
                                enum:
                                  - Equal
                                  - Exists
                                type: string
                              tolerationSeconds:
                                description: "The number of seconds for which a pod stays on a host after the host gets a matching `NoExecute` taint. If omitted, the pod stays indefinitely."
                                type: integer
                              value:
                                description: The value of the taint. Omit it if `operator` is `Exists`.
                                type: string
                            type: object
                          maxItems: 64
                          type: array
                      type: object
                      default: {}
                    resources:
                      description: The CPU and memory of each pod. These values take precedence over the operator's defaults.
                      properties:
                        limits:
                          additionalProperties:
                            maxLength: 24
                            x-kubernetes-preserve-unknown-fields: true
                            minimum: 0
                            pattern: "^[0-9]+(\\.[0-9]+)?(m|k|Ki|M|Mi|G|Gi|T|Ti)?$"
                          description: "Resource limits by name, such as `cpu: 2` or `memory: 2Gi`. The defaults are 512Mi of memory and no CPU limit. A node holds all of its state in the Java heap, which is 70% of the memory limit."
                          maxProperties: 8
                          type: object
                        requests:
                          additionalProperties:
                            maxLength: 24
                            x-kubernetes-preserve-unknown-fields: true
                            minimum: 0
                            pattern: "^[0-9]+(\\.[0-9]+)?(m|k|Ki|M|Mi|G|Gi|T|Ti)?$"
                          description: "Resource requests by name, such as `cpu: 500m` or `memory: 1Gi`. The defaults are 50m of CPU and 256Mi of memory, but a node with a write-ahead log requests its memory limit. With a throughput goal or a target of the autoscaler, the default CPU request is the pod's predicted load plus 25%, from 50m to one core."
                          maxProperties: 8
                          type: object
                      type: object
                      default: {}
                  type: object
                  default: {}
                program:
                  description: "The Dedalus program to run. Set exactly one of `library`, `inline` and `configMapRef`."
                  properties:
                    configMapRef:
                      description: "A ConfigMap entry that holds the text of the program. The program can include other entries of the same ConfigMap. If the ConfigMap does not exist yet, the protocol waits for it."
                      properties:
                        key:
                          description: The key of the entry that holds the program.
                          type: string
                        name:
                          description: The name of a ConfigMap in the protocol's namespace.
                          type: string
                      required:
                        - key
                        - name
                      type: object
                    inline:
                      description: "The text of the program. For a very long program, use `kubectl apply --server-side`, because client-side apply stores a copy of the manifest in an annotation of limited size."
                      maxLength: 262144
                      type: string
                    library:
                      description: "The name of a program that ships with the operator, such as `kv` or `benchmark/voting`."
                      maxLength: 253
                      type: string
                    libraryRevision:
                      description: "The lowest revision of the library that the program accepts, for `library` and for included `lib/` files. A protocol always follows the operator's revision, so the field only keeps an older operator from running the program."
                      minimum: 1.0
                      type: integer
                  type: object
                  x-kubernetes-validations:
                    - message: "give exactly one of library, inline, configMapRef"
                      rule: "[has(self.library), has(self.inline), has(self.configMapRef)].filter(x, x).size() == 1"
                requestBudget:
                  description: Raises the budget beyond which a request to a replicated service fails. The operator applies a change as a rolling update of the nodes.
                  properties:
                    mebibytes:
                      description: "The size of the values that a request may create, in MiB. If omitted, it is 64. The values must also fit in the memory of the pods."
                      maximum: 1048576.0
                      minimum: 64.0
                      type: integer
                    workMillions:
                      description: "The work that a request may do, in millions of units. If omitted, it is 10. The work limit of a step rises in proportion."
                      maximum: 1000000.0
                      minimum: 10.0
                      type: integer
                  type: object
                restore:
                  description: "Initializes a new protocol from a backup. A Job fetches the backup from object storage, or you send it with `kubectl dedalus restore`. The operator refuses to start on retained volumes that hold other data. A restore requires `spec.durability.mode: Log`."
                  properties:
                    acceptRuleChange:
                      description: Restores the backup although the program changes its rules in a component with several durable instances and no `log position`. Replicas that lagged in the backup can then diverge. See docs/operate/replicas.md.
                      type: boolean
                    arithmetic:
                      description: "The arithmetic of the restored program. `Wrapping` keeps that of a backup from 0.6.0 or earlier, and `Checked` gives it up. Your own program needs the field for such a backup, unless it is a service. Set it when you create the protocol."
                      enum:
                        - Checked
                        - Wrapping
                      type: string
                    backup:
                      description: "The ID of the backup, as `kubectl dedalus backup` prints it, or `latest` for the latest backup in `source`. You cannot change the value later."
                      pattern: "^(?:b[0-9a-f]{11}|latest)$"
                      type: string
                    resources:
                      description: "The CPU, memory and ephemeral storage of the pod that fetches the backup."
                      properties:
                        limits:
                          additionalProperties:
                            maxLength: 24
                            x-kubernetes-preserve-unknown-fields: true
                            minimum: 0
                            pattern: "^[0-9]+(\\.[0-9]+)?(m|k|Ki|M|Mi|G|Gi|T|Ti)?$"
                          description: "Resource limits by name, such as `cpu: 2` or `memory: 2Gi`. The defaults are 512Mi of memory and no CPU limit. A node holds all of its state in the Java heap, which is 70% of the memory limit."
                          maxProperties: 8
                          type: object
                        requests:
                          additionalProperties:
                            maxLength: 24
                            x-kubernetes-preserve-unknown-fields: true
                            minimum: 0
                            pattern: "^[0-9]+(\\.[0-9]+)?(m|k|Ki|M|Mi|G|Gi|T|Ti)?$"
                          description: "Resource requests by name, such as `cpu: 500m` or `memory: 1Gi`. The defaults are 50m of CPU and 256Mi of memory, but a node with a write-ahead log requests its memory limit. With a throughput goal or a target of the autoscaler, the default CPU request is the pod's predicted load plus 25%, from 50m to one core."
                          maxProperties: 8
                          type: object
                      type: object
                    shards:
                      description: "The number of shards of the backup. While the nodes wait for the backup, the operator plans at least this many shards. `kubectl dedalus restore` sets the field if the plan has too few. Set it yourself to avoid that second start of the pods."
                      maximum: 64.0
                      minimum: 1.0
                      type: integer
                    source:
                      description: "The object storage from which a Job fetches the backup. If omitted, the nodes wait until you send the backup with `kubectl dedalus restore`."
                      properties:
                        addressing:
                          default: Path
                          description: "With `Path`, the bucket is part of each request's path. With `Virtual`, it is a subdomain of the endpoint."
                          enum:
                            - Path
                            - Virtual
                          type: string
                        endpoint:
                          description: "The URL of the server, such as `https://s3.eu-west-1.amazonaws.com`. Redirects are not followed."
                          maxLength: 1024
                          pattern: ^(?:https?://.+)$
                          type: string
                        proxy:
                          description: "The HTTP proxy for the requests to the object store and to STS, as `http://HOST:PORT`. If omitted, no proxy is used."
                          maxLength: 1024
                          pattern: ^(?:http://.+)$
                          type: string
                        region:
                          description: "The region with which requests are signed. If omitted, it is `us-east-1`."
                          pattern: "^(?:[A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?)$"
                          type: string
                        secretName:
                          description: "A Secret in the protocol's namespace with the keys `accessKeyId` and `secretAccessKey`. It may also have `sessionToken`, `proxyUsername`, `proxyPassword`, and `ca.crt` with the CAs to trust. With `webIdentity`, the Secret is optional, and its access key is not used."
                          pattern: "^(?:[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?)*)$"
                          type: string
                        url:
                          description: "The directory of the backups, as `s3://BUCKET/PATH/`. The source of a restore may also be one object, without the final slash. The bucket must exist."
                          maxLength: 1024
                          pattern: ^(?:s3://.+)$
                          type: string
                        webIdentity:
                          description: "A role that the Jobs assume with a token of their ServiceAccount `NAME-backup`, instead of using an access key."
                          properties:
                            audience:
                              default: sts.amazonaws.com
                              description: "The audience of the token, which the role's trust policy expects."
                              maxLength: 253
                              pattern: "^(?:[!-~]+)$"
                              type: string
                            roleArn:
                              description: "The role, such as `arn:aws:iam::111122223333:role/backups`."
                              maxLength: 2048
                              pattern: "^(?:[!-~]+)$"
                              type: string
                            stsEndpoint:
                              description: "The URL of STS, such as `https://sts.eu-west-1.amazonaws.com`."
                              maxLength: 1024
                              pattern: ^(?:https?://.+)$
                              type: string
                          required:
                            - roleArn
                            - stsEndpoint
                          type: object
                      required:
                        - endpoint
                        - url
                      type: object
                      x-kubernetes-validations:
                        - message: give secretName or webIdentity
                          rule: has(self.secretName) || has(self.webIdentity)
                  required:
                    - backup
                  type: object
                  x-kubernetes-validations:
                    - message: "backup is immutable: create a new DedalusProtocol to restore another backup"
                      rule: self.backup == oldSelf.backup
                    - message: "backup: latest needs a source"
                      rule: self.backup != 'latest' || has(self.source)
                tls:
                  description: "Mutual TLS between the pods. If omitted, it is enabled, with a CA that the operator creates and renews."
                  properties:
                    caLifetime:
                      default: 1825d
                      description: The lifetime of each new CA that the operator creates. It must be at least `30m` and at least `certificateLifetime`. The operator begins to replace a CA when a third of its lifetime remains.
                      pattern: "^(?:[0-9]{1,5}(s|m|h|d))$"
                      type: string
                    caRevision:
                      default: 0
                      description: "Raise this number to replace the operator's CA and all certificates. After a key has leaked, also set `spec.access.tls.caNotice` to `0s`."
                      minimum: 0.0
                      type: integer
                    certificateLifetime:
                      default: 90d
                      description: "The lifetime of the certificates that the operator issues, such as `24h` or `90d`. The minimum is `2m`. The operator renews a certificate when a third of its lifetime remains. The protocol stops serving if the operator is down for longer than that."
                      pattern: "^(?:[0-9]{1,5}(s|m|h|d))$"
                      type: string
                    peers:
                      default: Enabled
                      description: "With `Enabled`, pods use mutual TLS with each other. Set `Disabled` if a service mesh encrypts and authenticates that traffic. A running protocol switches in either direction with one rolling update."
                      enum:
                        - Disabled
                        - Enabled
                      type: string
                    secretPrefix:
                      description: "Takes the pods' certificates from your own Secrets instead of the operator's CA. The Secrets are named `PREFIX-router` and `PREFIX-COMPONENT-N`, one for each logical node. Each has the keys `tls.crt`, `tls.key` and `ca.crt`, as cert-manager writes them."
                      pattern: "^(?:[a-z0-9]([-a-z0-9]{0,98}[a-z0-9])?)$"
                      type: string
                  type: object
                workload:
                  description: The expected mix and size of client requests. The planner uses the workload to estimate costs. The workload does not restrict what clients may send.
                  properties:
                    clients:
                      description: "The number of sessions that share the load evenly. If it is set, the planner may partition by client, which is faster for clients that pipeline. Omit it for single HTTP calls, which share one session for each router."
                      maximum: 1000000.0
                      minimum: 1.0
                      type: integer
                    concurrency:
                      description: "The number of requests that all clients together have in flight at peak load. The planner then predicts the throughput at this load, and uses a pod budget only for a plan that is faster at it. If omitted, it assumes enough requests to saturate the plan."
                      maximum: 1000000.0
                      minimum: 1.0
                      type: integer
                    fields:
                      additionalProperties:
                        properties:
                          from:
                            description: "The column of an earlier reply whose value the field takes, such as a token. The request's other fields repeat those of the request that got this reply."
                            type: string
                          unique:
                            description: "If true, each request has a new value, as with the id of an order."
                            type: boolean
                          values:
                            description: "The number of distinct values. The default is 10,000 for a string or a shard key, and 1,000 for an integer. Values of type `bytes` do not recur by default."
                            maximum: 1.0E7
                            minimum: 1.0
                            type: integer
                          zipf:
                            description: "The skew of the `values`, as the exponent of a Zipfian distribution, such as 0.99. If omitted, all values are equally frequent."
                            maximum: 4.0
                            minimum: 0.0
                            type: number
                        type: object
                      description: "The values of the requests' fields, by the name of a field in all requests, or by `REQUEST.FIELD`. Set one of `values`, `unique` and `from` for each. The planner and `dedalus bench` generate requests accordingly."
                      maxProperties: 256
                      type: object
                    requests:
                      description: "The request types that clients send, each listed once. If the list is empty, the planner assumes equal shares of all request types in the program."
                      items:
                        properties:
                          keyed:
                            description: "If true, clients send this request with an idempotency key. That needs the transport `Http` or `Batches`."
                            type: boolean
                          name:
                            description: "The name of the request, as the program declares it."
                            type: string
                          payloadBytes:
                            default: 16
                            description: "The expected size, in bytes, of each of the request's fields of type `bytes` or `string`."
                            maximum: 1048576.0
                            minimum: 0.0
                            type: integer
                          share:
                            default: 1.0
                            description: The frequency of this request relative to the other entries. The shares need not add up to 1.
                            exclusiveMinimum: true
                            minimum: 0.0
                            type: number
                        required:
                          - name
                        type: object
                      type: array
                      x-kubernetes-list-type: map
                      x-kubernetes-list-map-keys:
                        - name
                      maxItems: 1000
                    setup:
                      description: "The requests that precede the workload, in order, such as those that fill a table or subscribe to a topic. Only the planner's simulation and `dedalus bench` send them. If omitted, the program's tests determine them."
                      items:
                        properties:
                          count:
                            description: "The number of requests. They take the values of their fields in order, so as many requests as a key has values store each key once."
                            maximum: 1.0E7
                            minimum: 0.0
                            type: integer
                          name:
                            description: "The name of the request, as the program declares it."
                            type: string
                        required:
                          - count
                          - name
                        type: object
                      maxItems: 16
                      type: array
                    transport:
                      description: "How most clients send requests: `Http` for one call each, `Batches` as the clients for Go and Python do, or `Binary` as the Java client does. The planner divides the pods between routers and nodes accordingly, and `dedalus bench` sends such load. Routers accept all three in any case. If omitted, the planner assumes `Http`, which costs most, or `Binary` if `clients` is set."
                      enum:
                        - Batches
                        - Binary
                        - Http
                      type: string
                  type: object
                  default: {}
                zones:
                  description: "Spreads the logical nodes of each component, and the routers, over availability zones. If omitted, logical nodes prefer different zones. The operator applies a change as a rolling update."
                  properties:
                    count:
                      description: "The number of zones to use. Logical nodes whose numbers are equal modulo `count` share a zone. If omitted, each logical node of a component has a zone of its own."
                      minimum: 2.0
                      type: integer
                    spread:
                      description: "With `Required`, a pod stays `Pending` unless it can run in a suitable zone. With `Preferred`, the scheduler may choose any zone."
                      enum:
                        - Preferred
                        - Required
                      type: string
                  required:
                    - spread
                  type: object
              required:
                - program
              type: object
              x-kubernetes-validations:
                - message: "restore needs durability.mode Log, because Ephemeral nodes always start empty"
                  rule: '!has(self.restore) || !has(self.durability) || !has(self.durability.mode) || self.durability.mode != ''Ephemeral'''
                - message: "autoscale needs durability.mode Log, because scaling would discard Ephemeral state"
                  rule: '!has(self.goals) || !has(self.goals.autoscale) || !has(self.durability) || !has(self.durability.mode) || self.durability.mode != ''Ephemeral'''
                - message: "backup needs durability.mode Log, because Ephemeral nodes have no durable state"
                  rule: '!has(self.backup) || !has(self.durability) || !has(self.durability.mode) || self.durability.mode != ''Ephemeral'''
              description: "The desired state of the protocol: its program, its goals, and the settings of its pods and volumes."
            status:
              properties:
                activePlan:
                  description: "The name of the DedalusPlan that is running. In a live migration, the change of this field is the commit."
                  type: string
                backup:
                  description: The results of scheduled backups. The field is absent without `spec.backup`.
                  properties:
                    lastFailure:
                      description: The most recent backup that failed. It remains after later backups succeed.
                      properties:
                        job:
                          description: "The name of the Job, or of the CronJob if it was refused."
                          type: string
                        message:
                          description: "The cause, as a message for people."
                          type: string
                        time:
                          description: "The time at which the Job failed, in RFC 3339 format."
                          type: string
                      type: object
                    lastSuccess:
                      description: The most recent backup that was stored.
                      properties:
                        bytes:
                          description: The size of the object in bytes.
                          type: integer
                        id:
                          description: "The ID of the backup, for `spec.restore.backup`."
                          type: string
                        job:
                          description: The name of the Job.
                          type: string
                        omittedNodes:
                          description: "The logical nodes that the backup omits, because they were unavailable. A restore rebuilds them from their peers."
                          items:
                            type: string
                          type: array
                        time:
                          description: "The time at which the Job completed, in RFC 3339 format."
                          type: string
                        url:
                          description: The URL of the object.
                          type: string
                      type: object
                    nextScheduleTime:
                      description: "The time at which the next backup is due, in RFC 3339 format. The field is absent while the schedule is suspended."
                      type: string
                    waitingFor:
                      description: "Why no backup can start, as a message for people. The field is absent otherwise."
                      type: string
                  type: object
                binding:
                  description: "The Secret with the address and the credentials for clients, in the layout of Service Binding."
                  properties:
                    name:
                      description: The name of the Secret.
                      type: string
                  type: object
                components:
                  description: The parts of the active plan. A part is a subset of a component's rules that runs in its own pods.
                  items:
                    properties:
                      component:
                        description: The program's component to which the part belongs.
                        type: string
                      durable:
                        description: Whether the part's nodes have a write-ahead log (WAL) and recover their durable state after a restart.
                        type: boolean
                      instances:
                        description: The number of logical nodes of the component.
                        type: integer
                      key:
                        additionalProperties:
                          items:
                            type: string
                          type: array
                        description: "The partition key: for each relation, the columns that determine the partition of a fact."
                        type: object
                      name:
                        description: The name of the part.
                        type: string
                      partitions:
                        description: The number of partitions of this part in each logical node. The part has `instances` times `partitions` pods.
                        type: integer
                      ready:
                        description: The number of the part's pods that are ready.
                        type: integer
                    type: object
                  type: array
                conditions:
                  description: "The conditions of the protocol, one of each type. They follow the kstatus conventions: `Reconciling` means in progress, `Stalled` means failed, and otherwise `Ready` decides."
                  items:
                    properties:
                      lastTransitionTime:
                        description: "The time at which `status` last changed, in UTC."
                        type: string
                        format: date-time
                      message:
                        description: An explanation for people. Its wording may change between versions.
                        maxLength: 32768
                        type: string
                      observedGeneration:
                        description: The `metadata.generation` of the protocol for which the operator computed this condition.
                        type: integer
                      reason:
                        description: "The cause of the current status, as one word such as `PodsNotReady`. Reasons are stable, so scripts and alerts can rely on them."
                        maxLength: 1024
                        minLength: 1
                        type: string
                      status:
                        description: "Whether the condition holds: `True`, `False` or `Unknown`."
                        pattern: ^(?:True|False|Unknown)$
                        type: string
                      type:
                        description: "The type of the condition, such as `Ready`, `Reconciling`, `Stalled` or `Degraded`."
                        maxLength: 316
                        type: string
                    required:
                      - lastTransitionTime
                      - message
                      - reason
                      - status
                      - type
                    type: object
                  type: array
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys:
                    - type
                cutover:
                  description: "The latest cutover of a live migration, with its timeline."
                  properties:
                    attempt:
                      description: The number with which the attempt fences the old nodes. It never falls.
                      type: integer
                    pauseMillis:
                      description: "How long the cutover has paused requests, in milliseconds."
                      type: integer
                    relayedBytes:
                      description: The bytes of durable state that have passed through the operator instead of going from pod to pod.
                      type: integer
                    sourcePlan:
                      description: The name of the DedalusPlan that was active before the attempt.
                      type: string
                    stageMillis:
                      additionalProperties:
                        type: integer
                      description: "The duration of each stage of a committed migration, in milliseconds."
                      type: object
                    state:
                      description: "The state of the attempt: `Running`, `Committed` or `Aborted`. The operator lifts the fences of an aborted attempt."
                      type: string
                    targetPlan:
                      description: The name of the DedalusPlan that the attempt makes active.
                      type: string
                  type: object
                deployment:
                  description: "The identity of the deployment, which its pods, volumes and backups record. It is the UID of the protocol that first had the data."
                  type: string
                effective:
                  description: "The values that are in effect, including those that the spec omits."
                  properties:
                    availableLibraryRevision:
                      description: The newer revision of the library to which the protocol has yet to migrate. The condition `UpToDate` says what the migration is waiting for.
                      type: integer
                    costFactors:
                      additionalProperties:
                        type: number
                      description: "The cost factors that the autoscaler has measured at saturation, in addition to `spec.plan.costFactors`. They only relate the components and the routers to each other. A change of the program, the workload or the costs discards them."
                      type: object
                    homeRouters:
                      description: The number of routers over which the autoscaler spreads the idempotency keys. The field is absent unless such keys have saturated a router.
                      type: integer
                    libraryRevision:
                      description: The revision of the library that the active plan runs.
                      type: integer
                    parameters:
                      additionalProperties:
                        x-kubernetes-preserve-unknown-fields: true
                      description: "The values of all of the program's parameters by name, including defaults."
                      type: object
                    routers:
                      description: "The number of routers of the active plan, or `spec.access.routers.min` if no plan is active yet."
                      type: integer
                    routersMin:
                      description: The smallest number of routers with which the plan for the autoscaler's current target starts.
                      type: integer
                    shardsMax:
                      description: The largest number of shards that the autoscaler allows in the plan for its current target.
                      type: integer
                    throughput:
                      description: "The autoscaler's current throughput target, in predicted requests per second. The field is absent until the autoscaler has chosen a target."
                      type: number
                    workload:
                      additionalProperties:
                        type: number
                      description: "The share of each request type that the planner assumes, by the request's name."
                      type: object
                  type: object
                endpoints:
                  description: "The addresses at which clients inside the cluster reach the protocol, as `host:port`."
                  items:
                    type: string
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
                  type: array
                goal:
                  description: "The goals of the spec in short form for `kubectl get`, such as `20000/s`, `8 pods` or `6-12 pods`."
                  type: string
                initializedVolumes:
                  description: "The prefix of the claims on which all nodes have started, such as `data-67128ecc1e`. It keeps the protocol from starting empty if its volume record is deleted."
                  type: string
                lastDataLoss:
                  description: "The most recent plan change that discarded state, as allowed by `spec.plan.switch: Recreate` or `spec.plan.discard`. The message gives the time and the lost relations."
                  type: string
                migration:
                  description: "The live migration that is in progress. The field is absent before the migration starts, and after its commit or rollback."
                  properties:
                    blocked:
                      description: Whether the migration has failed or has waited for pods for more than a minute. `status.waitingFor` gives the cause.
                      type: boolean
                    copiedBytes:
                      description: The bytes of durable state that have been copied so far.
                      type: integer
                    since:
                      description: "The time at which the stage began, in RFC 3339 format."
                      type: string
                    stage:
                      description: "The current stage: `StartingNodes`, `WaitingForOldPods`, `Copying`, `StartingRouters`, `Cutover` or `WaitingToRetry`. Requests wait only during `Cutover`."
                      type: string
                    stageMillis:
                      additionalProperties:
                        type: integer
                      description: "The time spent in each earlier stage, in milliseconds."
                      type: object
                    targetPlan:
                      description: The name of the DedalusPlan to which the protocol migrates.
                      type: string
                    totalBytes:
                      description: The bytes to copy. They grow while clients keep writing.
                      type: integer
                  type: object
                observedGeneration:
                  default: -1
                  description: The `metadata.generation` that this status describes. It is -1 until the operator first processes the spec.
                  type: integer
                pods:
                  description: "The number of ready pods and the number of desired pods, including routers, such as `7/8`."
                  type: string
                predictedThroughput:
                  description: "The throughput that the planner predicts for the active plan, in requests per second. It is an estimate, not a measurement."
                  type: number
                proposedPlan:
                  description: "The name of a DedalusPlan that is not yet allowed to run, for example because it needs approval."
                  type: string
                queuedGeneration:
                  description: The generation of the spec with which the protocol began to wait for an upgrade. No pod restarts for the upgraded operator's sake while that generation is current.
                  type: integer
                restore:
                  description: The progress of a restore from object storage. The field is absent without `spec.restore.source`.
                  properties:
                    alignment:
                      description: "Why the Job first runs the backup's own program: the program has changed, and the backup's replicas are not at one log position. The field is absent otherwise."
                      type: string
                    completed:
                      description: "The time at which all nodes had their data, in RFC 3339 format. The field is absent until then."
                      type: string
                    id:
                      description: "The ID of the backup. It is set once the backup has been found, and never changes."
                      type: string
                    lastFailure:
                      description: The most recent attempt that failed. The operator tries again every minute.
                      properties:
                        job:
                          description: "The name of the Job, or of the CronJob if it was refused."
                          type: string
                        message:
                          description: "The cause, as a message for people."
                          type: string
                        time:
                          description: "The time at which the Job failed, in RFC 3339 format."
                          type: string
                      type: object
                    shards:
                      description: The number of shards of the backup.
                      type: integer
                    waitingFor:
                      description: "Why the restore cannot proceed, as a message for people. The field is absent otherwise."
                      type: string
                  type: object
                shards:
                  description: The number of shards of the active plan. It is 1 unless the program declares `sharded by`. It never falls while the protocol keeps its data.
                  type: integer
                tls:
                  description: "The state of the certificates, and what clients need to connect."
                  properties:
                    audience:
                      description: The audience that callers' ServiceAccount tokens must have. The field is absent without `spec.access.rules`.
                      type: string
                    authentication:
                      description: "The credentials that clients need: `Token`, `Rules`, or `None` for as long as a router serves clients without any."
                      enum:
                        - None
                        - Rules
                        - Token
                      type: string
                    caBundle:
                      description: The ConfigMap whose key `ca.crt` holds the CAs that clients must trust. The field is absent unless the operator issues the routers' certificate.
                      type: string
                    caExpiry:
                      description: The time at which the CA that signs the certificates expires.
                      type: string
                    caReplacement:
                      description: "The phase of a CA replacement: `Trust` while pods and clients receive the new CA, and `Sign` while they receive its certificates. The field is absent otherwise."
                      type: string
                    certificateExpiry:
                      description: "The earliest time at which a certificate expires, among those that the operator has stored and those that the pods serve."
                      type: string
                    peers:
                      description: "The mode that the operator has given the pods: `off`, `accept` (accept TLS, send plaintext), `speak` (send TLS, accept plaintext) or `require`. The condition `TlsReady` says whether the pods have confirmed it."
                      type: string
                    previousTokenExpiry:
                      description: The time until which routers accept the previous token. The field is absent except in the grace period of a rotation.
                      type: string
                    tokenRevision:
                      description: The `spec.access.token.revision` of the token in the binding.
                      type: integer
                  type: object
                usedPermissions:
                  description: "The permissions in `spec.plan` that a change has already used: `Recreate`, and entries of `discard`. They have no effect until you remove them and add them again."
                  items:
                    type: string
                  type: array
                waitingFor:
                  description: "What the protocol is waiting for, as a message for people. The field is absent if the protocol is not waiting."
                  type: string
              type: object
              description: The observed state of the protocol. Only the operator writes it.
              default:
                observedGeneration: -1
          type: object
          required:
            - spec
          description: "A DedalusProtocol runs a distributed protocol that is written in Dedalus. The operator computes a plan that meets the goals in the spec, and runs the nodes and routers of that plan as pods."
          x-kubernetes-validations:
            - rule: "self.metadata.name.matches('^[a-z]([-a-z0-9]{0,38}[a-z0-9])?$')"
              message: "metadata.name must have at most 40 characters of a-z, 0-9 and -, and begin with a letter: objects are named after it"
      served: true
      storage: true
      subresources:
        status: {}
