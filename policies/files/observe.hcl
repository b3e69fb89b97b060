# A dry run for the group `web` of the job `shop`: it shows the planned counts but changes nothing.
# Use it beside your current autoscaler. Put this file into the agent's policy directory.
#
# Each evaluation creates a scaling event without a count in Nomad. Its meta has the planned count
# (`nomad_autoscaler.dry_run.count`). The optimizer's decision log has the decision. Each plan
# starts from the replicas that run now, which your current autoscaler decides.
# With OPTIMIZER_MODE=observe there are no events: the console shows the planned count.

scaling "shop-web" {
  enabled = true
  type    = "horizontal"

  min = 1
  max = 20

  policy {
    # Each plan for another count creates an event, so do not evaluate too often.
    evaluation_interval = "30s"
    cooldown            = "1m"

    check "predictive" {
      source       = "prometheus"
      query        = "sum(rate(pfy_total_requests{app=\"shop\"}[1m])) or vector(0)"
      query_window = "instant"

      strategy "productify-scaler" {
        # Or name your own series: load = "traefik:shop@nomad"
        metric_app_name = "shop"
        group           = "web"
        task            = "server"

        # The agent does not send its limits to the plugin: repeat min and max from above.
        min = 1
        max = 20

        cache_size = 60

        # Nothing is really scaled, so the plugin must not wait for replicas to start.
        startup_grace = "0s"
      }
    }

    target "nomad-target" {
      Namespace = "default"
      Job       = "shop"
      Group     = "web"

      # This switch of the agent makes it a dry run. Remove the line to let the plan scale the
      # group.
      dry-run = "true"
    }
  }
}
