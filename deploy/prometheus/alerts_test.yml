# Each alert just below its threshold (quiet), and just above it (firing).
rule_files:
  - alerts.yml

evaluation_interval: 1m

tests:
  - name: one missed scrape does not alert, two minutes do
    interval: 1m
    input_series:
      - series: 'up{job="optimizer", instance="gone:8080"}'
        values: '1 0x10'
      - series: 'up{job="optimizer", instance="blinking:8080"}'
        values: '1 0 1 0 1 0 1 0 1 0 1'
    alert_rule_test:
      - eval_time: 2m
        alertname: ProductifyOptimizerDown
        exp_alerts: []
      - eval_time: 3m
        alertname: ProductifyOptimizerDown
        exp_alerts:
          - exp_labels: {severity: page, job: optimizer, instance: 'gone:8080'}
            exp_annotations:
              summary: 'the optimizer gone:8080 cannot be scraped; if it is down, replica counts are kept, not planned'
              runbook: docs/runbook.md#productifyoptimizerdown

  - name: an application whose request is overdue alerts, also after a restart, and for six hours
    interval: 1m
    input_series:
      - series: 'pfy_optimizer_queue_depth'
        values: '0x400'
      - series: 'pfy_optimizer_request_due_timestamp_seconds{group="web", app="dropped"}'
        values: '130x5 stale'
      - series: 'pfy_optimizer_request_due_timestamp_seconds{group="web", app="moved", instance="a"}'
        values: '130x400'
      - series: 'pfy_optimizer_request_due_timestamp_seconds{group="web", app="moved", instance="b"}'
        values: '130+60x400'
      - series: 'pfy_optimizer_request_due_timestamp_seconds{group="web", app="forgotten"}'
        values: '130x2 stale'
      - series: 'pfy_optimizer_forgotten_info{group="web", app="forgotten"}'
        values: '_x3 1x400'
    alert_rule_test:
      - eval_time: 3m
        alertname: ProductifyNotEvaluated
        exp_alerts: []
      - eval_time: 4m
        alertname: ProductifyNotEvaluated
        exp_alerts:
          - exp_labels: {severity: page, group: web, app: dropped}
            exp_annotations:
              summary: 'nobody asks for plans for dropped any more: it is not scaled'
              runbook: docs/runbook.md#productifynotevaluated
      - eval_time: 1h
        alertname: ProductifyNotEvaluated
        exp_alerts:
          - exp_labels: {severity: page, group: web, app: dropped}
            exp_annotations:
              summary: 'nobody asks for plans for dropped any more: it is not scaled'
              runbook: docs/runbook.md#productifynotevaluated
      - eval_time: 6h3m
        alertname: ProductifyNotEvaluated
        exp_alerts: []

  - name: a removed job pages nobody, also after a restart, until it has come back and falls silent
    interval: 1m
    input_series:
      - series: 'pfy_optimizer_queue_depth'
        values: '0x400'
      - series: 'pfy_optimizer_request_due_timestamp_seconds{app="gone"}'
        values: '130 stale'
      - series: 'pfy_optimizer_removed_timestamp_seconds{app="gone"}'
        values: '_ 130 stale'
      - series: 'pfy_optimizer_request_due_timestamp_seconds{app="back"}'
        values: '130 stale _x8 730x400'
      - series: 'pfy_optimizer_removed_timestamp_seconds{app="back"}'
        values: '_ 130x8 stale'
    alert_rule_test:
      - eval_time: 9m
        alertname: ProductifyNotEvaluated
        exp_alerts: []
      - eval_time: 5h59m
        alertname: ProductifyNotEvaluated
        exp_alerts:
          - exp_labels: {severity: page, app: back}
            exp_annotations:
              summary: 'nobody asks for plans for back any more: it is not scaled'
              runbook: docs/runbook.md#productifynotevaluated

  - name: a refused policy alerts with its job and its mistake, for as long as it is asked for
    interval: 1m
    input_series:
      - series: 'pfy_optimizer_policy_due_timestamp_seconds{app="shop", policy="prod/shop/web", error="validation_failed", reason="a typo"}'
        values: '120+60x5 420x10'
    alert_rule_test:
      - eval_time: 3m
        alertname: ProductifyPolicyRefused
        exp_alerts:
          - exp_labels: {severity: page, app: shop, policy: prod/shop/web, reason: a typo}
            exp_annotations:
              summary: 'prod/shop/web gets no plan: a typo'
              runbook: docs/runbook.md#productifypolicyrefused
      - eval_time: 8m
        alertname: ProductifyPolicyRefused
        exp_alerts: []
      - eval_time: 6m
        alertname: ProductifyMetricsUnavailable
        exp_alerts: []

  - name: requests that fail without metrics alert after five minutes, with their job
    interval: 1m
    input_series:
      - series: 'pfy_optimizer_policy_due_timestamp_seconds{app="shop", policy="prod/shop/web", error="metrics_unavailable"}'
        values: '120+60x20'
      - series: 'pfy_optimizer_policy_due_timestamp_seconds{app="fine", policy="prod/fine/web"}'
        values: '120+60x20'
    alert_rule_test:
      - eval_time: 4m
        alertname: ProductifyMetricsUnavailable
        exp_alerts: []
      - eval_time: 8m
        alertname: ProductifyMetricsUnavailable
        exp_alerts:
          - exp_labels: {severity: page, app: shop, policy: prod/shop/web}
            exp_annotations:
              summary: 'prod/shop/web gets no plan, because Prometheus does not respond or a required series is empty'
              runbook: docs/runbook.md#productifymetricsunavailable

  - name: partial data alerts after 15 minutes
    interval: 1m
    input_series:
      - series: 'pfy_safety_corrections_total{kind="doubt"}'
        values: '0 0+1x30'
      - series: 'pfy_safety_corrections_total{kind="ramp"}'
        values: '0+1x30'
    alert_rule_test:
      - eval_time: 15m
        alertname: ProductifyLoadInDoubt
        exp_alerts: []
      - eval_time: 18m
        alertname: ProductifyLoadInDoubt
        exp_alerts:
          - exp_labels: {severity: ticket}
            exp_annotations:
              summary: 'replica counts do not fall, because Prometheus returns partial data, a gauge is negative, or the decision log is down'
              runbook: docs/runbook.md#productifyloadindoubt

  - name: 10 % fallbacks do not alert
    interval: 1m
    input_series:
      - series: 'pfy_optimizer_requests_total{outcome="planned"}'
        values: '0+9x40'
      - series: 'pfy_optimizer_requests_total{outcome="fallback"}'
        values: '0+1x40'
    alert_rule_test:
      - eval_time: 40m
        alertname: ProductifyFallbacks
        exp_alerts: []

  - name: 12.5 % fallbacks alert
    interval: 1m
    input_series:
      - series: 'pfy_optimizer_requests_total{outcome="planned"}'
        values: '0+7x40'
      - series: 'pfy_optimizer_requests_total{outcome="fallback"}'
        values: '0+1x40'
    alert_rule_test:
      - eval_time: 9m
        alertname: ProductifyFallbacks
        exp_alerts: []
      - eval_time: 30m
        alertname: ProductifyFallbacks
        exp_alerts:
          - exp_labels: {severity: page}
            exp_annotations:
              summary: '12.5% of the responses are fallbacks, not plans'
              runbook: docs/runbook.md#productifyfallbacks

  - name: refused requests alert after five minutes, a short burst does not
    interval: 1m
    input_series:
      - series: 'pfy_optimizer_requests_total{outcome="overloaded"}'
        values: '0 5 5x14 6+1x20'
    alert_rule_test:
      - eval_time: 14m
        alertname: ProductifyOverloaded
        exp_alerts: []
      - eval_time: 30m
        alertname: ProductifyOverloaded
        exp_alerts:
          - exp_labels: {severity: page}
            exp_annotations:
              summary: 'planning requests are refused, because too many are in progress'
              runbook: docs/runbook.md#productifyoverloaded

  - name: 51 waiting requests alert, 50 do not
    interval: 1m
    input_series:
      - series: 'pfy_optimizer_queue_depth{instance="full:8080"}'
        values: '51x20'
      - series: 'pfy_optimizer_queue_depth{instance="busy:8080"}'
        values: '50x20'
    alert_rule_test:
      - eval_time: 10m
        alertname: ProductifyQueueDepth
        exp_alerts:
          - exp_labels: {severity: ticket, instance: 'full:8080'}
            exp_annotations:
              summary: '51 planning requests wait for a thread on full:8080'
              runbook: docs/runbook.md#productifyqueuedepth

  # The load has no series for two minutes, the first plans are refused, the first count is too low
  # for two minutes and loses three requests, and the first forecasts are poor.
  - name: the start of a healthy installation fires no alert, and leaves none pending
    interval: 1m
    input_series:
      - series: 'pfy_optimizer_policy_due_timestamp_seconds{app="shop", error="metrics_unavailable"}'
        values: '120 180 240 stale'
      - series: 'pfy_optimizer_requests_total{outcome="overloaded"}'
        values: '0 3 4x118'
      - series: 'pfy_optimizer_requests_total{outcome="planned"}'
        values: '0 0 0+6x118'
      - series: 'pfy_optimizer_requests_total{outcome="fallback"}'
        values: '0x120'
      - series: 'pfy_replicas_look_full{app="shop", group="web"}'
        values: '_ _ 1 1 0x116'
      - series: 'pfy_service_level_ratio{app="shop", group="web"}'
        values: '_ _ 0.999x118'
      - series: 'pfy_load_requests_total{app="shop", group="web"}'
        values: '_ _ 0+120x118'
      - series: 'pfy_unserved_requests_total{app="shop", group="web"}'
        values: '_ _ 0 3x117'
      - series: 'pfy_optimizer_drift_score{app="shop", group="web"}'
        values: '_ _ 0.6x118'
      - series: 'pfy_optimizer_band_coverage_ratio{app="shop", group="web", horizon="1"}'
        values: '_ _ 0.7x118'
    promql_expr_test:
      - expr: last_over_time(ALERTS{alertstate="firing"}[2h])
        eval_time: 2h
        exp_samples: []
      - expr: last_over_time(ALERTS[114m])
        eval_time: 2h
        exp_samples: []

  - name: a lost decision alerts at once
    interval: 1m
    input_series:
      - series: 'pfy_decisions_dropped_total{instance="a:8080"}'
        values: '0x5 3x20'
      - series: 'pfy_decisions_dropped_total{instance="b:8080"}'
        values: '0x25'
    alert_rule_test:
      - eval_time: 4m
        alertname: ProductifyDecisionsDropped
        exp_alerts: []
      - eval_time: 7m
        alertname: ProductifyDecisionsDropped
        exp_alerts:
          - exp_labels: {severity: ticket, instance: 'a:8080'}
            exp_annotations:
              summary: 'decisions are lost, because their database is down or too slow'
              runbook: docs/runbook.md#productifydecisionsdropped

  - name: plans limited by max alert above 50 %, other limits do not
    interval: 1m
    input_series:
      - series: 'pfy_optimizer_plans_total{app="shop", group="web", instance="a:8080"}'
        values: '0+4x60'
      - series: 'pfy_optimizer_plans_limited_total{app="shop", group="web", limit="max", instance="a:8080"}'
        values: '0+3x60'
      - series: 'pfy_optimizer_plans_total{app="shop", group="web", instance="b:8080"}'
        values: '0+4x60'
      - series: 'pfy_optimizer_plans_limited_total{app="shop", group="web", limit="max", instance="b:8080"}'
        values: '0+3x60'
      - series: 'pfy_optimizer_plans_total{app="half", group="web", instance="a:8080"}'
        values: '0+4x60'
      - series: 'pfy_optimizer_plans_limited_total{app="half", group="web", limit="max", instance="a:8080"}'
        values: '0+2x60'
      - series: 'pfy_optimizer_plans_total{app="idle", group="web", instance="a:8080"}'
        values: '0+4x60'
      - series: 'pfy_optimizer_plans_limited_total{app="idle", group="web", limit="min", instance="a:8080"}'
        values: '0+4x60'
      - series: 'pfy_optimizer_plans_limited_total{app="idle", group="web", limit="max", instance="a:8080"}'
        values: '0x60'
    alert_rule_test:
      - eval_time: 9m
        alertname: ProductifyPlanAtMax
        exp_alerts: []
      - eval_time: 30m
        alertname: ProductifyPlanAtMax
        exp_alerts:
          - exp_labels: {severity: ticket, app: shop, group: web}
            exp_annotations:
              summary: 'max limits 75% of the plans for shop'
              runbook: docs/runbook.md#productifyplanatmax

  - name: the alert ends when an application is no longer planned
    interval: 1m
    input_series:
      - series: 'pfy_optimizer_plans_total{app="gone", group="web", instance="a:8080"}'
        values: '0+4x30 120x60'
      - series: 'pfy_optimizer_plans_limited_total{app="gone", group="web", limit="max", instance="a:8080"}'
        values: '0+4x30 120x60'
    alert_rule_test:
      - eval_time: 30m
        alertname: ProductifyPlanAtMax
        exp_alerts:
          - exp_labels: {severity: ticket, app: gone, group: web}
            exp_annotations:
              summary: 'max limits 100% of the plans for gone'
              runbook: docs/runbook.md#productifyplanatmax
      - eval_time: 50m
        alertname: ProductifyPlanAtMax
        exp_alerts: []

  # A promise of 99.9 % allows 0.1 %, so 14.4 times too fast is 1.44 %.
  - name: 1.5 % that are not served alert at once, 1.4 % do not; nor does any share without a promise
    interval: 1m
    input_series:
      - series: 'pfy_service_level_ratio{app="shop", group="web", instance="a:8080"}'
        values: '0.999x20'
      - series: 'pfy_load_requests_total{app="shop", group="web", instance="a:8080"}'
        values: '0+1000x20'
      - series: 'pfy_unserved_requests_total{app="shop", group="web", instance="a:8080"}'
        values: '0+15x20'
      - series: 'pfy_service_level_ratio{app="fine", group="web", instance="a:8080"}'
        values: '0.999x20'
      - series: 'pfy_load_requests_total{app="fine", group="web", instance="a:8080"}'
        values: '0+1000x20'
      - series: 'pfy_unserved_requests_total{app="fine", group="web", instance="a:8080"}'
        values: '0+14x20'
      - series: 'pfy_service_level_ratio{app="priced", group="web", instance="a:8080"}'
        values: 'NaN NaN NaN NaN'
      - series: 'pfy_load_requests_total{app="priced", group="web", instance="a:8080"}'
        values: '0+1000x20'
      - series: 'pfy_unserved_requests_total{app="priced", group="web", instance="a:8080"}'
        values: '0+500x20'
    alert_rule_test:
      - eval_time: 3m
        alertname: ProductifyErrorBudgetFastBurn
        exp_alerts:
          - exp_labels: {severity: page, app: shop, group: web}
            exp_annotations:
              summary: '1.5% of the load of shop was not served in the last hour: its error budget burns 14.4 times too fast'
              runbook: docs/runbook.md#productifyerrorbudgetfastburn

  - name: the fast alert ends five minutes after its cause
    interval: 1m
    input_series:
      - series: 'pfy_service_level_ratio{app="shop", group="web", instance="a:8080"}'
        values: '0.999x60'
      - series: 'pfy_load_requests_total{app="shop", group="web", instance="a:8080"}'
        values: '0+1000x60'
      - series: 'pfy_unserved_requests_total{app="shop", group="web", instance="a:8080"}'
        values: '0+100x20 2000x40'
    alert_rule_test:
      - eval_time: 20m
        alertname: ProductifyErrorBudgetFastBurn
        exp_alerts:
          - exp_labels: {severity: page, app: shop, group: web}
            exp_annotations:
              summary: '10% of the load of shop was not served in the last hour: its error budget burns 14.4 times too fast'
              runbook: docs/runbook.md#productifyerrorbudgetfastburn
      - eval_time: 27m
        alertname: ProductifyErrorBudgetFastBurn
        exp_alerts: []

  # 6 times too fast is 0.6 %.
  - name: 0.7 % that are not served are a ticket, 0.5 % are not
    interval: 1m
    input_series:
      - series: 'pfy_service_level_ratio{app="shop", group="web", instance="a:8080"}'
        values: '0.999x60'
      - series: 'pfy_load_requests_total{app="shop", group="web", instance="a:8080"}'
        values: '0+1000x60'
      - series: 'pfy_unserved_requests_total{app="shop", group="web", instance="a:8080"}'
        values: '0+7x60'
      - series: 'pfy_service_level_ratio{app="fine", group="web", instance="a:8080"}'
        values: '0.999x60'
      - series: 'pfy_load_requests_total{app="fine", group="web", instance="a:8080"}'
        values: '0+1000x60'
      - series: 'pfy_unserved_requests_total{app="fine", group="web", instance="a:8080"}'
        values: '0+5x60'
    alert_rule_test:
      - eval_time: 40m
        alertname: ProductifyErrorBudgetSlowBurn
        exp_alerts:
          - exp_labels: {severity: ticket, app: shop, group: web}
            exp_annotations:
              summary: '0.7% of the load of shop was not served in the last 6 hours: its error budget burns 6 times too fast'
              runbook: docs/runbook.md#productifyerrorbudgetslowburn
      - eval_time: 40m
        alertname: ProductifyErrorBudgetFastBurn
        exp_alerts: []

  # The error budget of an hour is 60 requests.
  - name: a scale-down test that loses more than the error budget of an hour is a ticket for that hour
    interval: 1m
    input_series:
      - series: 'pfy_service_level_ratio{app="shop", group="web", instance="a:8080"}'
        values: '0.999x130'
      - series: 'pfy_load_requests_total{app="shop", group="web", instance="a:8080"}'
        values: '0+1000x130'
      - series: 'pfy_scale_down_test_lost_requests_total{app="shop", group="web", instance="a:8080"}'
        values: '0x60 600x70'
      - series: 'pfy_service_level_ratio{app="fine", group="web", instance="a:8080"}'
        values: '0.999x130'
      - series: 'pfy_load_requests_total{app="fine", group="web", instance="a:8080"}'
        values: '0+1000x130'
      - series: 'pfy_scale_down_test_lost_requests_total{app="fine", group="web", instance="a:8080"}'
        values: '0x60 50x70'
    alert_rule_test:
      - eval_time: 59m
        alertname: ProductifyScaleDownTestLostRequests
        exp_alerts: []
      - eval_time: 65m
        alertname: ProductifyScaleDownTestLostRequests
        exp_alerts:
          - exp_labels: {severity: ticket, app: shop, group: web}
            exp_annotations:
              summary: '1% of the requests of shop in the last hour were lost after a scale-down test: its stated limit is too high'
              runbook: docs/runbook.md#productifyscaledowntestlostrequests
      - eval_time: 125m
        alertname: ProductifyScaleDownTestLostRequests
        exp_alerts: []

  - name: a lasting loss of a fifth of the capacity is a ticket
    interval: 1m
    input_series:
      - series: 'pfy_optimizer_capacity_kept_ratio{app="shop", group="web"}'
        values: '0.7+0x40'
      - series: 'pfy_optimizer_capacity_kept_ratio{app="cart", group="web"}'
        values: '0.7+0x10 0.85+0x30'
    alert_rule_test:
      - eval_time: 35m
        alertname: ProductifyReplicaCapacityLost
        exp_alerts:
          - exp_labels: {severity: ticket, app: shop, group: web}
            exp_annotations:
              summary: 'a replica of shop serves only 70% of what it did, so more replicas run: look at its last release'
              runbook: docs/runbook.md#productifyreplicacapacitylost

  - name: evaluations without a plan alert above 10 %
    interval: 1m
    input_series:
      - series: 'pfy_plugin_evaluations_total{instance="agent:9106", source="cached", direction="none"}'
        values: '0+3x40'
      - series: 'pfy_plugin_evaluations_total{instance="agent:9106", source="fallback", direction="none"}'
        values: '0+1x40'
      - series: 'pfy_plugin_fallbacks_total{instance="agent:9106", reason="unreachable"}'
        values: '0+1x40'
      - series: 'pfy_plugin_fallbacks_total{instance="fine:9106", reason="refused"}'
        values: '0+5x40'
      - series: 'pfy_plugin_evaluations_total{instance="fine:9106", source="cached", direction="up"}'
        values: '0+9x40'
      - series: 'pfy_plugin_evaluations_total{instance="fine:9106", source="fallback", direction="none"}'
        values: '0+1x40'
    alert_rule_test:
      - eval_time: 30m
        alertname: ProductifyPluginFallbacks
        exp_alerts:
          - exp_labels: {severity: page, instance: 'agent:9106'}
            exp_annotations:
              summary: '25% of the evaluations on agent:9106 have no plan'
              runbook: docs/runbook.md#productifypluginfallbacks

  - name: missing hosts alert after 15 minutes, whichever instance reports them
    interval: 1m
    input_series:
      - series: 'pfy_host_capacity_wanted{pool="default", instance="a:8080"}'
        values: '1x30'
      - series: 'pfy_host_capacity_wanted{pool="default", instance="b:8080"}'
        values: '0x30'
      - series: 'pfy_host_capacity_wanted{pool="gpu", instance="a:8080"}'
        values: '0x30'
    alert_rule_test:
      - eval_time: 14m
        alertname: ProductifyHostCapacityWanted
        exp_alerts: []
      - eval_time: 16m
        alertname: ProductifyHostCapacityWanted
        exp_alerts:
          - exp_labels: {severity: page, pool: default}
            exp_annotations:
              summary: 'for 15 minutes, applications have wanted replicas that do not fit on node pool default'
              runbook: docs/runbook.md#productifyhostcapacitywanted

  - name: swarmctl alerts if it is blind, holds a running service, or cannot end a move
    interval: 1m
    input_series:
      - series: 'up{job="swarmctl", instance="manager:8889"}'
        values: '1x40'
      - series: 'swarmctl_docker_up{job="swarmctl", instance="manager:8889"}'
        values: '0x40'
      - series: 'swarmctl_held{service="web"}'
        values: '1x40'
      - series: 'swarmctl_wanted_replicas{service="web"}'
        values: '3x40'
      - series: 'swarmctl_held{service="stopped"}'
        values: '1x40'
      - series: 'swarmctl_wanted_replicas{service="stopped"}'
        values: '0x40'
      - series: 'swarmctl_moves'
        values: '1x40'
    alert_rule_test:
      - eval_time: 6m
        alertname: ProductifySwarmctlDown
        exp_alerts:
          - exp_labels: {severity: page, instance: 'manager:8889'}
            exp_annotations:
              summary: 'swarmctl on manager:8889 is down or cannot read Docker: no service is scaled'
              runbook: docs/runbook.md#productifyswarmctldown
      - eval_time: 31m
        alertname: ProductifySwarmServiceHeld
        exp_alerts:
          - exp_labels: {severity: ticket, service: web}
            exp_annotations:
              summary: 'web has had no decision for 30 minutes'
              runbook: docs/runbook.md#productifyswarmserviceheld
      - eval_time: 29m
        alertname: ProductifySwarmMoveStuck
        exp_alerts: []
      - eval_time: 31m
        alertname: ProductifySwarmMoveStuck
        exp_alerts:
          - exp_labels: {severity: ticket}
            exp_annotations:
              summary: 'a drain or rebalance has kept counts raised for 30 minutes'
              runbook: docs/runbook.md#productifyswarmmovestuck

  - name: the controller pages when its last replica is down, and resources that stay unready are a ticket
    interval: 1m
    input_series:
      - series: 'up{job="productify-controller", instance="a:8890"}'
        values: '0x60'
      - series: 'up{job="productify-controller", instance="b:8890"}'
        values: '1x40 0x19'
      - series: 'pfy_controller_resources{instance="b:8890", ready="false"}'
        values: '2x40'
    alert_rule_test:
      - eval_time: 29m
        alertname: ProductifyResourcesNotReady
        exp_alerts: []
      - eval_time: 31m
        alertname: ProductifyResourcesNotReady
        exp_alerts:
          - exp_labels: {severity: ticket}
            exp_annotations:
              summary: 'for 30 minutes some resources have not been ready, now 2: their counts stay'
              runbook: docs/runbook.md#productifyresourcesnotready
      - eval_time: 40m
        alertname: ProductifyControllerDown
        exp_alerts: []
      - eval_time: 47m
        alertname: ProductifyControllerDown
        exp_alerts:
          - exp_labels: {severity: page}
            exp_annotations:
              summary: 'no controller responds: no workload is scaled'
              runbook: docs/runbook.md#productifycontrollerdown

  - name: pods that are replaced do not alert, and pods that are gone do
    interval: 1m
    input_series:
      - series: 'up{job="productify-controller", instance="old"}'
        values: '1x2 stale'
      - series: 'up{job="productify-controller", instance="new"}'
        values: '_x3 1x10 stale'
      - series: 'up{job="productify-optimizer", instance="old"}'
        values: '1x2 stale'
      - series: 'up{job="productify-optimizer", instance="new"}'
        values: '_x3 1x10 stale'
    alert_rule_test:
      - eval_time: 12m
        alertname: ProductifyControllerDown
        exp_alerts: []
      - eval_time: 12m
        alertname: ProductifyOptimizerDown
        exp_alerts: []
      - eval_time: 20m
        alertname: ProductifyControllerDown
        exp_alerts:
          - exp_labels: {severity: page}
            exp_annotations:
              summary: 'no controller responds: no workload is scaled'
              runbook: docs/runbook.md#productifycontrollerdown
      - eval_time: 20m
        alertname: ProductifyOptimizerDown
        exp_alerts:
          - exp_labels: {severity: page, job: productify-optimizer}
            exp_annotations:
              summary: 'the optimizer productify-optimizer cannot be scraped; if it is down, replica counts are kept, not planned'
              runbook: docs/runbook.md#productifyoptimizerdown

  - name: replicas that stay full page, and one short trial does not
    interval: 1m
    input_series:
      - series: 'pfy_replicas_look_full{app="shop", group="web"}'
        values: '0x9 1 1 0x9 1x9'
    alert_rule_test:
      - eval_time: 13m
        alertname: ProductifyReplicasLookFull
        exp_alerts: []
      - eval_time: 27m
        alertname: ProductifyReplicasLookFull
        exp_alerts:
          - exp_labels: {severity: page, app: shop, group: web}
            exp_annotations:
              summary: 'the replicas of shop look full: clients may wait or give up, which its own counters do not show'
              runbook: docs/runbook.md#productifyreplicaslookfull

  - name: a scale-up that stays refused, unless nobody asks this instance any more
    interval: 1m
    input_series:
      - series: 'pfy_optimizer_refused_replicas{group="web", app="canary"}'
        values: '0 4x8 0'
      - series: 'pfy_optimizer_request_due_timestamp_seconds{group="web", app="canary"}'
        values: '180+60x10'
      - series: 'pfy_optimizer_refused_replicas{group="web", app="left"}'
        values: '4x10'
      - series: 'pfy_optimizer_request_due_timestamp_seconds{group="web", app="left"}'
        values: '180x10'
    alert_rule_test:
      - eval_time: 5m
        alertname: ProductifyScaleUpRefused
        exp_alerts: []
      - eval_time: 6m
        alertname: ProductifyScaleUpRefused
        exp_alerts:
          - exp_labels: {severity: page, group: web, app: canary}
            exp_annotations:
              summary: 'canary needs 4 more replicas, and the orchestrator does not start them'
              runbook: docs/runbook.md#productifyscaleuprefused
      - eval_time: 10m
        alertname: ProductifyScaleUpRefused
        exp_alerts: []

  - name: a store that stays down is a ticket, and a short outage is none
    interval: 1m
    input_series:
      - series: 'pfy_decisions_store_up{instance="one"}'
        values: '1x4 0x4 1x9 0x19'
    alert_rule_test:
      - eval_time: 16m
        alertname: ProductifyStoreDown
        exp_alerts: []
      - eval_time: 35m
        alertname: ProductifyStoreDown
        exp_alerts:
          - exp_labels: {severity: ticket, instance: one}
            exp_annotations:
              summary: 'one cannot write to its database: decisions and learned state are not saved'
              runbook: docs/runbook.md#productifystoredown

  - name: a store that deletes changes is a ticket, and one that deletes unchanged decisions is none
    interval: 1m
    input_series:
      - series: 'pfy_decisions_evicted_total{kind="unchanged"}'
        values: '0+1000x30'
      - series: 'pfy_decisions_evicted_total{kind="oldest"}'
        values: '0x19 1000x10'
    alert_rule_test:
      - eval_time: 15m
        alertname: ProductifyStoreTooSmall
        exp_alerts: []
      - eval_time: 25m
        alertname: ProductifyStoreTooSmall
        exp_alerts:
          - exp_labels: {severity: ticket}
            exp_annotations:
              summary: 'the decision log is at its size limit, and deletes changes before their retention ends'
              runbook: docs/runbook.md#productifystoretoosmall

  - name: a refused policy file is a ticket once it has lasted five minutes
    interval: 1m
    input_series:
      - series: pfy_policy_file_refused
        values: '0x9 1x10'
    alert_rule_test:
      - eval_time: 12m
        alertname: ProductifyPolicyFileRefused
        exp_alerts: []
      - eval_time: 16m
        alertname: ProductifyPolicyFileRefused
        exp_alerts:
          - exp_labels: {severity: ticket}
            exp_annotations:
              summary: 'the policy file is empty, cut off or invalid, so its previous version stays in use'
              runbook: docs/runbook.md#productifypolicyfilerefused

  - name: a retry storm pages once it has lasted three minutes
    interval: 1m
    input_series:
      - series: 'pfy_optimizer_retry_storm{app="shop", group="web"}'
        values: '0x9 1 0x9 1x9'
    alert_rule_test:
      - eval_time: 12m
        alertname: ProductifyRetryStorm
        exp_alerts: []
      - eval_time: 26m
        alertname: ProductifyRetryStorm
        exp_alerts:
          - exp_labels: {severity: page, app: shop, group: web}
            exp_annotations:
              summary: 'retries seem to keep shop overloaded on its most replicas: scaling cannot end this, so shed load or pause the retries'
              runbook: docs/runbook.md#productifyretrystorm
