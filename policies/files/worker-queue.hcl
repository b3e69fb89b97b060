# Scales the group `worker` of the job `mailer`, which answers requests and also processes a queue.
# Put this file into the agent's policy directory.
#
# Requests must be served at once, but queued work may wait. So both are planned separately.
# Otherwise a long queue would start many replicas that have nothing to do a minute later.

scaling "mailer-worker" {
  enabled = true
  type    = "horizontal"

  min = 1
  max = 30

  policy {
    evaluation_interval  = "10s"
    cooldown             = "10s"
    cooldown_on_scale_up = "10s"

    check "predictive" {
      source = "prometheus"

      # Tells the plugin whether there is any load while the optimizer is down: requests, or items
      # in the queue.
      query        = "(sum(rate(pfy_total_requests{app=\"mailer\"}[1m])) or vector(0)) + (sum(pfy_executor_queue_waiting{app=\"mailer\"}) or vector(0))"
      query_window = "instant"

      strategy "productify-scaler" {
        metric_app_name = "mailer"
        group           = "worker"
        task            = "worker"

        # The agent does not send its limits to the plugin: repeat min and max from above.
        min = 1
        max = 30

        cache_size = 60

        # Plan the queue separately. Its metrics are pfy_executor_queue_*, or those named by
        # optimizer.series.queue-*.
        override_two_stream = true

        # Cost of a demand unit that waits in the queue for one step. With a low value the queue
        # waits for free replicas; with a high value more replicas are started. Default: sla_soft
        # (20).
        override_carry_cost = 2
      }
    }

    # There is no reactive guard for the queue here: it would start replicas at once for work that
    # may wait.

    target "nomad-target" {
      Namespace = "default"
      Job       = "mailer"
      Group     = "worker"
    }
  }
}
