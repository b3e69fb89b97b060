# Alert rules. docs/runbook.md explains each alert. To check the rules and run their tests:
#   promtool check rules deploy/prometheus/alerts.yml
#   promtool test rules deploy/prometheus/alerts_test.yml
#
# severity: page needs somebody now, ticket can wait for working hours.
# An alert asks an operator to do something. What the optimizer corrects by itself is on the dashboard.

groups:
  - name: productify-optimizer
    rules:
      # Pods that are gone have no series up, so it looks back for a day.
      - alert: ProductifyOptimizerDown
        expr: |
          up{job=~"(productify-)?optimizer"} == 0
          or (max by (job) (last_over_time(up{job=~"(productify-)?optimizer"}[1d])) unless on () up{job=~"(productify-)?optimizer"})
        for: 2m
        labels:
          severity: page
        annotations:
          summary: 'the optimizer {{ or $labels.instance $labels.job }} cannot be scraped; if it is down, replica counts are kept, not planned'
          runbook: docs/runbook.md#productifyoptimizerdown

      # Ends after six hours, because a workload may have gone unreported. It looks back, because an
      # optimizer that restarts forgets the application, and is quiet while no optimizer is up.
      - alert: ProductifyNotEvaluated
        expr: |
          time() - max by (group, app) (last_over_time(pfy_optimizer_request_due_timestamp_seconds[6h])) > 0 < 6 * 3600
          and on () pfy_optimizer_queue_depth
          unless on (group, app) pfy_optimizer_forgotten_info
          unless on (group, app) (
            max by (group, app) (last_over_time(pfy_optimizer_removed_timestamp_seconds[7h]))
              >= max by (group, app) (last_over_time(pfy_optimizer_request_due_timestamp_seconds[6h]))
          )
        for: 1m
        labels:
          severity: page
        annotations:
          summary: 'nobody asks for plans for {{ $labels.app }} any more: it is not scaled'
          runbook: docs/runbook.md#productifynotevaluated

      - alert: ProductifyScaleUpRefused
        expr: |
          max by (group, app) (
            pfy_optimizer_refused_replicas > 0 and pfy_optimizer_request_due_timestamp_seconds > time()
          )
        for: 5m
        labels:
          severity: page
        annotations:
          summary: '{{ $labels.app }} needs {{ $value }} more replicas, and the orchestrator does not start them'
          runbook: docs/runbook.md#productifyscaleuprefused

      # The window is shorter than the wait, or the first minute of a new job would page.
      - alert: ProductifyPolicyRefused
        expr: |
          max by (group, app, policy, reason) (pfy_optimizer_policy_due_timestamp_seconds{error="validation_failed"}) > time()
        for: 2m
        labels:
          severity: page
        annotations:
          summary: '{{ $labels.policy }} gets no plan: {{ $labels.reason }}'
          runbook: docs/runbook.md#productifypolicyrefused

      # It looks back, so that a plan between two failures does not end it.
      - alert: ProductifyMetricsUnavailable
        expr: |
          max by (group, app, policy) (last_over_time(pfy_optimizer_policy_due_timestamp_seconds{error="metrics_unavailable"}[2m])) > time()
        for: 5m
        labels:
          severity: page
        annotations:
          summary: '{{ $labels.policy }} gets no plan, because Prometheus does not respond or a required series is empty'
          runbook: docs/runbook.md#productifymetricsunavailable

      # One round of more replicas ends sooner. A share of the time counts, because each round has a pause.
      # The first minutes of a new series are no share of five.
      - alert: ProductifyReplicasLookFull
        expr: |
          max by (group, app) (avg_over_time(pfy_replicas_look_full[5m])) > 0.6
          and max by (group, app) (last_over_time(pfy_replicas_look_full[1h] offset 3m))
        for: 1m
        labels:
          severity: page
        annotations:
          summary: 'the replicas of {{ $labels.app }} look full: clients may wait or give up, which its own counters do not show'
          runbook: docs/runbook.md#productifyreplicaslookfull

      - alert: ProductifyRetryStorm
        expr: max by (group, app) (avg_over_time(pfy_optimizer_retry_storm[3m])) > 0.6
        for: 1m
        labels:
          severity: page
        annotations:
          summary: 'retries seem to keep {{ $labels.app }} overloaded on its most replicas: scaling cannot end this, so shed load or pause the retries'
          runbook: docs/runbook.md#productifyretrystorm

      - alert: ProductifyStoreDown
        expr: max by (instance) (pfy_decisions_store_up) == 0
        for: 10m
        labels:
          severity: ticket
        annotations:
          summary: '{{ $labels.instance }} cannot write to its database: decisions and learned state are not saved'
          runbook: docs/runbook.md#productifystoredown

      - alert: ProductifyStoreTooSmall
        expr: sum(increase(pfy_decisions_evicted_total{kind="oldest"}[6h])) > 0
        labels:
          severity: ticket
        annotations:
          summary: 'the decision log is at its size limit, and deletes changes before their retention ends'
          runbook: docs/runbook.md#productifystoretoosmall

      - alert: ProductifyPolicyFileRefused
        expr: max(pfy_policy_file_refused) > 0
        for: 5m
        labels:
          severity: ticket
        annotations:
          summary: 'the policy file is empty, cut off or invalid, so its previous version stays in use'
          runbook: docs/runbook.md#productifypolicyfilerefused

      - alert: ProductifyLoadInDoubt
        expr: sum(rate(pfy_safety_corrections_total{kind="doubt"}[5m])) > 0
        for: 15m
        labels:
          severity: ticket
        annotations:
          summary: 'replica counts do not fall, because Prometheus returns partial data, a gauge is negative, or the decision log is down'
          runbook: docs/runbook.md#productifyloadindoubt

      - alert: ProductifyFallbacks
        expr: |
          sum(rate(pfy_optimizer_requests_total{outcome="fallback"}[10m]))
            / sum(rate(pfy_optimizer_requests_total{outcome=~"planned|fallback"}[10m])) > 0.1
        for: 10m
        labels:
          severity: page
        annotations:
          summary: '{{ $value | humanizePercentage }} of the responses are fallbacks, not plans'
          runbook: docs/runbook.md#productifyfallbacks

      - alert: ProductifyOverloaded
        expr: sum(rate(pfy_optimizer_requests_total{outcome="overloaded"}[3m])) > 0
        for: 5m
        labels:
          severity: page
        annotations:
          summary: 'planning requests are refused, because too many are in progress'
          runbook: docs/runbook.md#productifyoverloaded

      - alert: ProductifyQueueDepth
        expr: pfy_optimizer_queue_depth > 50
        for: 5m
        labels:
          severity: ticket
        annotations:
          summary: '{{ $value }} planning requests wait for a thread on {{ $labels.instance }}'
          runbook: docs/runbook.md#productifyqueuedepth

      - alert: ProductifyPlanAtMax
        expr: |
          sum by (group, app) (rate(pfy_optimizer_plans_limited_total{limit="max"}[15m]))
            / sum by (group, app) (rate(pfy_optimizer_plans_total[15m])) > 0.5
        for: 10m
        labels:
          severity: ticket
        annotations:
          summary: 'max limits {{ $value | humanizePercentage }} of the plans for {{ $labels.app }}'
          runbook: docs/runbook.md#productifyplanatmax

      - alert: ProductifyDecisionsDropped
        expr: increase(pfy_decisions_dropped_total[10m]) > 0
        labels:
          severity: ticket
        annotations:
          summary: 'decisions are lost, because their database is down or too slow'
          runbook: docs/runbook.md#productifydecisionsdropped

  # Burn rate: the share of the load that was not served, divided by the share that the promise allows.
  # The second, short window ends an alert soon after its cause.
  # Fewer than ten requests are a large share only of a new or nearly idle application.
  - name: productify-service-level
    rules:
      - alert: ProductifyErrorBudgetFastBurn
        expr: |
          (
            sum by (group, app) (rate(pfy_unserved_requests_total[1h]))
              / sum by (group, app) (rate(pfy_load_requests_total[1h]))
              > 14.4 * (1 - max by (group, app) (pfy_service_level_ratio))
          )
          and
          (
            sum by (group, app) (rate(pfy_unserved_requests_total[5m]))
              / sum by (group, app) (rate(pfy_load_requests_total[5m]))
              > 14.4 * (1 - max by (group, app) (pfy_service_level_ratio))
          )
          and sum by (group, app) (increase(pfy_unserved_requests_total[1h])) >= 10
        labels:
          severity: page
        annotations:
          summary: '{{ $value | humanizePercentage }} of the load of {{ $labels.app }} was not served in the last hour: its error budget burns 14.4 times too fast'
          runbook: docs/runbook.md#productifyerrorbudgetfastburn

      - alert: ProductifyErrorBudgetSlowBurn
        expr: |
          (
            sum by (group, app) (rate(pfy_unserved_requests_total[6h]))
              / sum by (group, app) (rate(pfy_load_requests_total[6h]))
              > 6 * (1 - max by (group, app) (pfy_service_level_ratio))
          )
          and
          (
            sum by (group, app) (rate(pfy_unserved_requests_total[30m]))
              / sum by (group, app) (rate(pfy_load_requests_total[30m]))
              > 6 * (1 - max by (group, app) (pfy_service_level_ratio))
          )
          and sum by (group, app) (increase(pfy_unserved_requests_total[6h])) >= 10
        labels:
          severity: ticket
        annotations:
          summary: '{{ $value | humanizePercentage }} of the load of {{ $labels.app }} was not served in the last 6 hours: its error budget burns 6 times too fast'
          runbook: docs/runbook.md#productifyerrorbudgetslowburn

      - alert: ProductifyScaleDownTestLostRequests
        expr: |
          sum by (group, app) (rate(pfy_scale_down_test_lost_requests_total[1h]))
            / sum by (group, app) (rate(pfy_load_requests_total[1h]))
            > 1 - max by (group, app) (pfy_service_level_ratio)
        labels:
          severity: ticket
        annotations:
          summary: '{{ $value | humanizePercentage }} of the requests of {{ $labels.app }} in the last hour were lost after a scale-down test: its stated limit is too high'
          runbook: docs/runbook.md#productifyscaledowntestlostrequests

      - alert: ProductifyReplicaCapacityLost
        expr: min by (group, app) (pfy_optimizer_capacity_kept_ratio) < 0.8
        for: 30m
        labels:
          severity: ticket
        annotations:
          summary: 'a replica of {{ $labels.app }} serves only {{ $value | humanizePercentage }} of what it did, so more replicas run: look at its last release'
          runbook: docs/runbook.md#productifyreplicacapacitylost

  - name: productify-plugin
    rules:
      # A refused policy has an alert of its own, with its name.
      - alert: ProductifyPluginFallbacks
        expr: |
          sum by (instance) (rate(pfy_plugin_fallbacks_total{reason!="refused"}[10m]))
            / sum by (instance) (rate(pfy_plugin_evaluations_total[10m])) > 0.1
        for: 10m
        labels:
          severity: page
        annotations:
          summary: '{{ $value | humanizePercentage }} of the evaluations on {{ $labels.instance }} have no plan'
          runbook: docs/runbook.md#productifypluginfallbacks

  - name: productify-hosts
    rules:
      - alert: ProductifyHostCapacityWanted
        expr: max by (pool) (pfy_host_capacity_wanted) == 1
        for: 15m
        labels:
          severity: page
        annotations:
          summary: 'for 15 minutes, applications have wanted replicas that do not fit on node pool {{ $labels.pool }}'
          runbook: docs/runbook.md#productifyhostcapacitywanted

  - name: productify-swarm
    rules:
      - alert: ProductifySwarmctlDown
        expr: min by (instance) (up{job="swarmctl"}) == 0 or min by (instance) (swarmctl_docker_up) == 0
        for: 5m
        labels:
          severity: page
        annotations:
          summary: 'swarmctl on {{ $labels.instance }} is down or cannot read Docker: no service is scaled'
          runbook: docs/runbook.md#productifyswarmctldown

      - alert: ProductifySwarmServiceHeld
        expr: max by (service) (swarmctl_held == 1 and swarmctl_wanted_replicas > 0)
        for: 30m
        labels:
          severity: ticket
        annotations:
          summary: '{{ $labels.service }} has had no decision for 30 minutes'
          runbook: docs/runbook.md#productifyswarmserviceheld

      - alert: ProductifySwarmMoveStuck
        expr: max(swarmctl_moves) > 0
        for: 30m
        labels:
          severity: ticket
        annotations:
          summary: 'a drain or rebalance has kept counts raised for 30 minutes'
          runbook: docs/runbook.md#productifyswarmmovestuck

  - name: productify-kubernetes
    rules:
      # It looks back for a day, because absent() would also alert where there is no Kubernetes.
      - alert: ProductifyControllerDown
        expr: max(last_over_time(up{job="productify-controller"}[1d])) unless max(up{job="productify-controller"}) == 1
        for: 5m
        labels:
          severity: page
        annotations:
          summary: 'no controller responds: no workload is scaled'
          runbook: docs/runbook.md#productifycontrollerdown

      - alert: ProductifyResourcesNotReady
        expr: max(pfy_controller_resources{ready="false"}) > 0
        for: 30m
        labels:
          severity: ticket
        annotations:
          summary: 'for 30 minutes some resources have not been ready, now {{ $value }}: their counts stay'
          runbook: docs/runbook.md#productifyresourcesnotready
