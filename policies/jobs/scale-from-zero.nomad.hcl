# A Nomad job that may have no replica, with the policy of policies/files/scale-from-zero.hcl in its
# `scaling` block. That file explains the settings. Run activator.nomad.hcl in front of it.

job "reports" {
  datacenters = ["dc1"]
  type        = "service"

  group "web" {
    count = 0

    # The time in which the activator drops a replica.
    shutdown_delay = "5s"

    scaling {
      enabled = true
      min     = 0
      max     = 10

      policy {
        evaluation_interval = "2s"
        cooldown            = "2s"

        check "requests" {
          source       = "prometheus"
          query        = "sum(caddy_http_requests_in_flight{server='reports'} > 0) or sum(increase(caddy_http_requests_total{server='reports'}[1m]) > 0) or absent(up{job='reports-activator-metrics'} == 1) or vector(0)"
          query_window = "instant"

          strategy "productify-scaler" {
            load          = "caddy:reports"
            service_level = 99.9
            idle_time     = "10m"

            requests_per_second_per_replica = 10
            learn_capacity                  = false

            min        = 0
            max        = 10
            cache_size = 10
          }
        }
      }
    }

    network {
      port "http" {
        to = 8080
      }
    }

    service {
      name     = "reports"
      provider = "nomad"
      port     = "http"
    }

    task "server" {
      driver = "docker"

      config {
        image = "registry.example.com/reports:1.0.0"
        ports = ["http"]
      }

      resources {
        cpu    = 1000
        memory = 256
      }
    }
  }
}
