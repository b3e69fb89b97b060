# It is a template, because Helm does not upgrade the files in crds/.
# Keep it plain YAML: optimizer validate reads it too.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: productifyautoscalers.productify.io
  annotations: {helm.sh/resource-policy: keep, argocd.argoproj.io/sync-options: 'Delete=false,Prune=false'}
spec:
  group: productify.io
  scope: Namespaced
  names:
    kind: ProductifyAutoscaler
    plural: productifyautoscalers
    singular: productifyautoscaler
    shortNames: [pfy]
  versions:
    - name: v1alpha1
      served: true
      storage: true
      subresources:
        status: {}
      additionalPrinterColumns:
        - {name: Target, type: string, jsonPath: .spec.scaleTargetRef.name}
        - {name: Load, type: number, jsonPath: .status.requestsPerSecond}
        - {name: Replicas, type: integer, jsonPath: .status.currentReplicas}
        - {name: Desired, type: integer, jsonPath: .status.desiredReplicas}
        - {name: Served, type: number, jsonPath: .status.servedPercent}
        - {name: Measured, type: boolean, jsonPath: .status.measured}
        - {name: Budget, type: number, jsonPath: .status.errorBudgetLeftPercent}
        - {name: Status, type: string, jsonPath: '.status.conditions[?(@.type=="Ready")].reason'}
        - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
        - {name: Heartbeat, type: date, jsonPath: .status.lastHeartbeatTime}
        - {name: Limited, type: string, jsonPath: '.status.conditions[?(@.type=="ScalingLimited")].reason'}
        - {name: Recommended, type: integer, jsonPath: .status.recommendedReplicas}
        - {name: Hours, type: number, jsonPath: .status.observation.replicaHours}
        - {name: Recommended-Hours, type: number, jsonPath: .status.observation.recommendedReplicaHours}
        - {name: Held-By, type: string, jsonPath: .status.assist.heldBy}
        - {name: Cores, type: number, jsonPath: .status.cpuCores, priority: 1}
        - {name: CPU, type: integer, jsonPath: .status.cpuPercent, priority: 1}
        - {name: Why, type: string, jsonPath: .status.shortReason, priority: 1}
        - {name: Reason, type: string, jsonPath: .status.reason, priority: 1}
      schema:
        openAPIV3Schema:
          description: Scales a workload by its load and a service level, by a share of the nodes, or to a static count.
          type: object
          required: [spec]
          properties:
            spec:
              type: object
              required: [scaleTargetRef]
              x-kubernetes-validations:
                - rule: '[has(self.load), has(self.nodeShare), has(self.static)].exists_one(given, given)'
                  message: set exactly one of load, nodeShare and static
                - rule: '!has(self.load) || has(self.maxReplicas)'
                  message: a load needs maxReplicas
                - rule: '!has(self.minReplicas) || !has(self.maxReplicas) || self.minReplicas <= self.maxReplicas'
                  message: minReplicas must not exceed maxReplicas
                - rule: >-
                    !has(self.static) || ((!has(self.minReplicas) || self.static.numServers >= self.minReplicas)
                    && (!has(self.maxReplicas) || self.static.numServers <= self.maxReplicas))
                  message: static.numServers must be within minReplicas and maxReplicas
                - rule: '!has(self.static) || !has(self.behavior)'
                  message: 'a static count is applied at once: remove behavior'
                - rule: >-
                    !has(self.nodeShare) || !has(self.nodeShare.minServers) || !has(self.maxReplicas)
                    || self.nodeShare.minServers <= self.maxReplicas
                  message: nodeShare.minServers must not exceed maxReplicas
                - rule: '!has(self.nodeShare) || !has(self.nodeShare.minServers) || !has(self.minReplicas) || self.minReplicas == 0'
                  message: 'below nodeShare.minServers no replica runs: remove minReplicas'
              properties:
                mode:
                  description: With observe it plans beside an HPA or KEDA, and changes nothing. With assist it writes the plan as their minimum. By default serve.
                  type: string
                  enum: [serve, observe, assist]
                scaleTargetRef:
                  description: A workload in this namespace that has the subresource scale.
                  type: object
                  required: [apiVersion, kind, name]
                  x-kubernetes-validations:
                    - rule: self == oldSelf
                      message: 'the target cannot be changed: make another resource'
                  properties:
                    apiVersion: {type: string, maxLength: 253, pattern: '^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[a-z][-a-z0-9]*$'}
                    kind: {type: string, maxLength: 63, pattern: '^[A-Za-z][-A-Za-z0-9]*$'}
                    name: {type: string, maxLength: 253, pattern: '^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$'}
                minReplicas:
                  description: Lowest count. By default 1 with a load, else 0. Most loads are not counted at 0, so nothing would start a pod again.
                  type: integer
                  minimum: 0
                  maximum: 10000
                maxReplicas:
                  description: Highest count. Required with a load.
                  type: integer
                  minimum: 1
                  maximum: 10000
                load:
                  description: Plans the fewest replicas that keep a service level.
                  type: object
                  x-kubernetes-validations:
                    - rule: has(self.serviceLevel) || (has(self.name) && self.name == 'cpu')
                      fieldPath: .serviceLevel
                      reason: FieldValueRequired
                      message: only the load cpu has a default
                    - rule: "!has(self.maxCpuUtilization) || (has(self.name) && !has(self.maxWait))"
                      message: 'maxCpuUtilization needs the name of a load of requests, or cpu: remove it beside a query or a queue'
                    - rule: has(self.name) != has(self.query)
                      message: set exactly one of name and query
                    - rule: '!has(self.query) || !has(self.matchers)'
                      message: 'matchers cannot narrow a query: write them into it'
                  properties:
                    name:
                      description: Where the requests are counted, as SOURCE:NAME; or cpu. optimizer doctor lists the loads in Prometheus.
                      type: string
                      maxLength: 512
                      pattern: '^(cpu|[a-z0-9_-]+:.+)$'
                    matchers:
                      description: Label matchers that narrow the load, with commas.
                      type: string
                      maxLength: 1024
                    query:
                      description: The load in PromQL, as requests per second. The controller needs --allow-queries.
                      type: string
                      minLength: 1
                      maxLength: 2048
                    serviceLevel:
                      description: Percent of the requests that must be good, of the items that must be done within maxWait, of the first tokens of a model that must be on time, or of the work that must stay below the CPU ceiling.
                      type: number
                      minimum: 1
                      # The message of maximum would round this limit.
                      x-kubernetes-validations:
                        - {rule: self <= 99.999, message: should be less than or equal to 99.999}
                    maxWait:
                      description: For a queue, the time within which an item must be done, such as 2m.
                      type: string
                      maxLength: 32
                    maxCpuUtilization:
                      description: For the load cpu or a load of requests, the percentage of its CPU request that a pod should not exceed. By default what pods have run at.
                      type: number
                      minimum: 1
                      maximum: 10000
                    parameters:
                      description: Planning parameters, such as concurrency_per_replica, latency_ms, startup_delay or schedule.
                      type: object
                      maxProperties: 50
                      additionalProperties:
                        x-kubernetes-preserve-unknown-fields: true
                nodeShare:
                  description: Runs replicas for a share of the schedulable nodes whose taints its pods tolerate, and at least one.
                  type: object
                  required: [percentageOfNodesToUse]
                  properties:
                    percentageOfNodesToUse: {type: integer, minimum: 1, maximum: 100}
                    nodeSelector:
                      description: Only nodes with all these labels count.
                      type: object
                      additionalProperties: {type: string}
                    minServers:
                      description: If the share gives fewer replicas than this, none runs.
                      type: integer
                      minimum: 1
                      maximum: 499
                static:
                  description: Keeps one count.
                  type: object
                  required: [numServers]
                  properties:
                    numServers: {type: integer, minimum: 0, maximum: 10000}
                behavior:
                  description: Ignores small and short changes. A share of the nodes has the controller's defaults, a load none.
                  type: object
                  properties:
                    scaleUp:
                      type: object
                      properties:
                        stabilizationWindowSeconds: {type: integer, minimum: 0, maximum: 86400}
                        tolerancePercent: {type: integer, minimum: 0, maximum: 100}
                    scaleDown:
                      type: object
                      properties:
                        stabilizationWindowSeconds: {type: integer, minimum: 0, maximum: 86400}
                        tolerancePercent: {type: integer, minimum: 0, maximum: 100}
            status:
              type: object
              properties:
                observedGeneration: {type: integer, format: int64}
                currentReplicas: {type: integer, description: Ready pods.}
                desiredReplicas: {type: integer, description: The count that the controller would restore.}
                shortReason: {type: string, description: The decision and its one deciding cause.}
                reason: {type: string, description: All that the optimizer's count follows from.}
                details: {type: array, items: {type: string}, description: The parts of the reason as labelled lines.}
                loadReason: {type: string, description: Why the label has chosen this load.}
                requestsPerSecond: {type: number, description: 'The load in requests or items, within a tenth.'}
                backlog: {type: integer, description: The items of a queue that are not done.}
                waitSeconds: {type: integer, description: The age of the oldest of them.}
                cpuCores: {type: number, description: 'For the load cpu, the use of the pods that serve, within a tenth.'}
                cpuPercent: {type: integer, description: 'That of a warm pod, in percent of its request.'}
                servedPercent: {type: number, description: Good requests in the window of the service level.}
                measured: {type: boolean, description: False if servedPercent is an estimate.}
                countedInside: {type: boolean, description: "True if servedPercent is counted inside the replicas, which see no request that waits or is dropped."}
                errorBudgetLeftPercent: {type: number, description: Below 0 if it is overspent.}
                lastHeartbeatTime: {type: string, format: date-time, description: A controller that runs renews it every five minutes.}
                recommendedReplicas: {type: integer, description: 'In observe mode the count that it would run, and in assist mode the one that the load needs.'}
                observation:
                  description: In observe mode, the cost of the real and of the recommended count while there was a plan.
                  type: object
                  properties:
                    since: {type: string, format: date-time}
                    replicaHours: {type: number}
                    recommendedReplicaHours: {type: number}
                assist:
                  description: In assist mode, who holds the count, and what that costs.
                  type: object
                  properties:
                    autoscaler: {type: string}
                    minReplicas: {type: integer, description: Its minimum in force.}
                    ownMinReplicas: {type: integer, description: 'Your minimum, which comes back when the mode ends.'}
                    heldBy: {type: string, enum: [plan, minimum, target]}
                    message: {type: string}
                    surplus:
                      description: The settings that have kept replicas beyond the plan.
                      type: array
                      items:
                        type: object
                        properties:
                          setting: {type: string}
                          value: {type: number}
                          advised: {type: number, description: The value that would free them. Missing if no safe one would.}
                          replicaHours: {type: number}
                          since: {type: string, format: date-time}
                scaling:
                  description: The state of the stabilization. Missing for a static count.
                  type: object
                  properties:
                    targetServers: {type: integer, description: The count once nothing holds it. Missing after an error.}
                    stabilizationEnds: {type: string, format: date-time}
                    message: {type: string}
                conditions:
                  type: array
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [type]
                  items:
                    type: object
                    required: [type, status]
                    properties:
                      type: {type: string}
                      status: {type: string, enum: ['True', 'False', Unknown]}
                      reason: {type: string}
                      message: {type: string}
                      observedGeneration: {type: integer, format: int64}
                      lastTransitionTime: {type: string, format: date-time}
