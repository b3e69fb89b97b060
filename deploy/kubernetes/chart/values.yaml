# The images are PREFIX/optimizer and PREFIX/controller; the tag defaults to the chart's version.
image:
  prefix: localhost/productify
  tag: ''
  pullPolicy: ''
  pullSecrets: []

# Labels for the pods, and for all objects but those of RBAC and the resource's definition.
commonLabels: {}

# Required: the address of Prometheus, as pods reach it.
prometheusUrl: ''

# The time zone of your users, such as Europe/Berlin. Without one, daily patterns follow UTC.
timezone: ''

# A Secret with the optimizer's token in the key "token". Without one the controller makes a random token at its
# first start, which stays in upgrades. With controller.replicas=0, Helm makes the token.
tokenSecret: ''

# Kinds to scale beside Deployments and StatefulSets, for example {apiGroup: argoproj.io, resource: rollouts}.
scaleTargets: []

# Gives the controller the right to patch all HPAs and ScaledObjects, which the mode assist needs.
# It also adds a Job that restores their minimums before an uninstall.
assist:
  enabled: false

# Lets the least busy pods of a Deployment go first at a scale-down. It gives the controller the right to patch all pods.
podDeletionCost:
  enabled: false

# Lets the controller read Services and routes, by which the label finds the load of a workload. Otherwise it goes by names.
readRoutes:
  enabled: true

controller:
  # One is the leader; the other takes over within 15 s.
  replicas: 2
  # See productify-controller --help, for example [--ready-without-plan].
  args: []
  resources:
    requests: {cpu: 100m, memory: 256Mi}
    limits: {memory: 256Mi}
  annotations: {}
  podAnnotations: {}
  podLabels: {}
  nodeSelector: {}
  tolerations: []
  topologySpreadConstraints: []
  priorityClassName: ''
  # By default the pods prefer different nodes.
  affinity: {}
  # Both add to contexts that meet the standard "restricted". The pods have user, group and fsGroup 10001, but not on
  # OpenShift, and not if podSecurityContext is set: name fsGroup then, unless the cluster assigns one.
  podSecurityContext: {}
  securityContext: {}

optimizer:
  # Several need PostgreSQL. One of them plans, and another takes over when it fails.
  replicas: 1
  postgresql:
    # For example jdbc:postgresql://db.example.org/optimizer. It replaces the volume, whose content is not copied.
    url: ''
    user: ''
    # A Secret with the key "password".
    passwordSecret: ''
  # Further variables as in a container, for example [{name: OPTIMIZER_HISTORY_DAYS, value: '28'}].
  env: []
  # Files that these variables name, such as a calendar or the certificate of Prometheus.
  volumes: []
  volumeMounts: []
  # The identity with which it reads Prometheus. The name is productify-optimizer if the chart creates the account.
  serviceAccount:
    create: false
    name: ''
    annotations: {}
    # Mounts its token at /var/run/secrets/kubernetes.io/serviceaccount/token.
    automountToken: false
  # Further containers of its pod, such as a proxy that signs the queries.
  sidecars: []
  # The decision log, error budgets and learned capacities, unless PostgreSQL has them. Without a size they are lost with the pod.
  storage:
    size: 5Gi
    className: ''
  resources:
    requests: {cpu: 500m, memory: 1Gi}
    limits: {memory: 1Gi}
  # As for the controller.
  annotations: {}
  podAnnotations: {}
  podLabels: {}
  nodeSelector: {}
  tolerations: []
  topologySpreadConstraints: []
  priorityClassName: ''
  affinity: {}
  podSecurityContext: {}
  securityContext: {}

# For the Prometheus Operator. kube-prometheus-stack selects both kinds by the labels {release: ITS-RELEASE}.
serviceMonitor:
  enabled: false
  labels: {}
  interval: ''
prometheusRule:
  enabled: false
  labels: {}

# A ConfigMap for Grafana's sidecar, by default with the labels {grafana_dashboard: '1'}.
dashboard:
  enabled: false
  labels: {}
  datasourceUid: prometheus

# A drain takes one pod of each component at a time.
podDisruptionBudget:
  enabled: false

# Only the controller reaches the pods, and those named here.
networkPolicy:
  enabled: false
  # For example [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: monitoring}}}].
  from: []
  # Rules that allow DNS, the API server, Prometheus and PostgreSQL. Without any, all egress is allowed.
  egress: []
