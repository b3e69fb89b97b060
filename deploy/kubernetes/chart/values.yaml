# The images are PREFIX/optimizer and PREFIX/controller; the tag defaults to the chart's version.
image:
  prefix: localhost/productify
  tag: ''
  pullSecrets: []

# Required: the address of Prometheus, as pods reach it.
prometheusUrl: ''

# The time zone of your users, such as Europe/Berlin. Without one, daily patterns follow UTC.
timezone: ''

# A Secret with the optimizer's token in the key "token". Without one the chart makes a token, and keeps it in upgrades.
# Name one if the chart is rendered without a cluster, as Argo CD does.
tokenSecret: ''

# Kinds to scale beside Deployments and StatefulSets, for example {apiGroup: argoproj.io, resource: rollouts}.
scaleTargets: []

controller:
  # One is the leader; the other takes over within 15 s.
  replicas: 2
  # See productify-controller --help, for example [--scale-down-stabilization=5m].
  args: []
  resources:
    requests: {cpu: 100m, memory: 256Mi}
    limits: {memory: 256Mi}

optimizer:
  # Further variables as in a container, for example [{name: OPTIMIZER_HISTORY_DAYS, value: '28'}].
  env: []
  # Files that these variables name, such as a calendar or the certificate of Prometheus.
  volumes: []
  volumeMounts: []
  # The decision log, error budgets and learned capacities. Without a size they are lost with the pod, unless
  # OPTIMIZER_DECISIONS_URL names a PostgreSQL.
  storage:
    size: 5Gi
    className: ''
  resources:
    requests: {cpu: 500m, memory: 1Gi}
    limits: {memory: 1Gi}
