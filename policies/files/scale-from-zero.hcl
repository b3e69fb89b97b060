# Scales the group `web` of the job `reports` to zero while it is idle, and starts it at the first
# request. The Caddy of jobs/activator.nomad.hcl holds requests until a replica listens.
#
# At zero replicas the Nomad APM has no samples, and the agent would skip the policy forever. So the
# source of the check must be Prometheus.

scaling "reports-web" {
  enabled = true
  type    = "horizontal"

  min = 0
  max = 10

  policy {
    # A held request waits for the next evaluation, and for the end of the cooldown after a
    # scale-down, whatever cooldown_on_scale_up says.
    evaluation_interval = "2s"
    cooldown            = "2s"

    check "requests" {
      source = "prometheus"

      # While this is above zero, at least one replica runs, even if the optimizer is down: Caddy
      # has a request, has had one in the last minute, or is not scraped.
      query        = "sum(caddy_http_requests_in_flight{server='reports'} > 0) or sum(increase(caddy_http_requests_total{server='reports'}[1m]) > 0) or absent(up{job='reports-activator-metrics'} == 1) or vector(0)"
      query_window = "instant"

      strategy "productify-scaler" {
        load          = "caddy:reports"
        service_level = 99.9

        # The time without a request after which the last replica stops.
        idle_time = "10m"

        # Replace the rate with yours. A service that is mostly idle shows no capacity.
        requests_per_second_per_replica = 10
        learn_capacity                  = false

        min        = 0
        max        = 10
        cache_size = 10
      }
    }

    target "nomad-target" {
      Namespace = "default"
      Job       = "reports"
      Group     = "web"
    }
  }
}
