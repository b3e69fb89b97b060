# Scales the group `web` of the job `shop` by forecast, with a reactive check as a guard. Put this
# file into the agent's policy directory.
#
# Either check can scale up alone. The group is scaled down only if both checks want fewer replicas,
# and then to the higher of their counts.

scaling "shop-web" {
  enabled = true

  # Without this line, the agent treats a policy file as a cluster policy, which scales nodes.
  type = "horizontal"

  # Limits of the count. The agent does not send them to the plugin, so the strategy block below
  # repeats them.
  min = 1
  max = 20

  policy {
    # How often the agent runs both checks. Most answers come from the plan that the plugin already
    # has, so they cost little. A value near the step of the plan (15 s by default) is enough.
    evaluation_interval = "10s"

    # The agent ignores all changes for this time after a change, in both directions; its default is
    # five minutes. Keep it below the plugin's `order_interval` (40 s), which an order covers.
    cooldown             = "10s"
    cooldown_on_scale_up = "10s"

    check "predictive" {
      source = "prometheus"

      # The agent runs this query first. If it fails or returns nothing, the agent skips the whole
      # policy, with both checks. `or vector(0)` always returns a value. The optimizer reads its own
      # data from Prometheus. The plugin uses this value only to see whether there is load while the
      # optimizer is down.
      query = "sum(rate(pfy_total_requests{app=\"shop\"}[1m])) or vector(0)"

      # Only the newest sample is used.
      query_window = "instant"

      strategy "productify-scaler" {
        # The value of the label `app` of the default series, such as pfy_total_requests. For the
        # series of a proxy or a framework write `load` instead, as in traefik.hcl.
        metric_app_name = "shop"

        # The labels `task_group` and `task` of nomad_client_allocs_cpu_allocated and
        # _memory_allocated, which give the size of a replica.
        group = "web"
        task  = "server"

        # The promise: the replicas have the capacity for this share of the load, in percent. With
        # less than two days of load in Prometheus, the optimizer runs more of them than it may need.
        service_level = 99.9

        # What one replica serves well, as a load test has shown. The guard below has the same number.
        requests_per_second_per_replica = 100

        # The same limits as above.
        min = 1
        max = 20

        # Seconds that one plan covers. If the optimizer is down, the plugin follows the plan for
        # this time, and then only raises the count as on a usual day.
        cache_size = 60

        # To choose an engine for this policy, add `engine = "..."`. It overrides the configuration
        # of the optimizer, also a canary.
      }
    }

    check "reactive-guard" {
      source = "prometheus"

      # The number of replicas for the current load, if one replica serves 100 requests per second.
      # This is a count, for `pass-through`. Do not use `target-value` with a ratio here: after a
      # start it asks for too many replicas, because Nomad and Prometheus disagree for a moment.
      # This query must always return a value, too.
      query        = "ceil(sum(rate(pfy_total_requests{app=\"shop\"}[1m])) / 100) or vector(0)"
      query_window = "instant"

      # Uses the value as the count.
      strategy "pass-through" {}
    }

    target "nomad-target" {
      Namespace = "default"
      Job       = "shop"
      Group     = "web"
    }
  }
}
