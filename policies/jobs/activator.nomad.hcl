# Holds the requests for the job `reports` of scale-from-zero.nomad.hcl while it has no replica.
# Send the application's traffic to the port `http`.
#
# It takes two Caddys, because a reload resets the counters, and does not show new replicas to the
# requests that wait. `hold` is never reloaded. `balance` is reloaded whenever the replicas change.

job "reports-activator" {
  datacenters = ["dc1"]
  type        = "service"

  group "caddy" {
    network {
      # The two tasks share the loopback interface. This needs the CNI plugins on the node.
      mode = "bridge"

      port "http" {
        static = 8080
      }
      port "metrics" {}
    }

    # Scrape it every 5 s or more often, with this name in the label `job`: a held request waits
    # for the next scrape.
    service {
      name     = "reports-activator-metrics"
      provider = "nomad"
      port     = "metrics"
    }

    task "hold" {
      driver = "docker"

      config {
        image   = "caddy:2.11.2"
        ports   = ["http", "metrics"]
        command = "caddy"
        args    = ["run", "--config", "${NOMAD_TASK_DIR}/Caddyfile"]
      }

      template {
        destination = "local/Caddyfile"
        data        = <<-EOT
          {
            admin off
            persist_config off
            auto_https off
            metrics
            # The name of the load.
            servers :{{ env "NOMAD_PORT_http" }} {
              name reports
            }
          }
          :{{ env "NOMAD_PORT_http" }} {
            # Nothing listens there while no replica exists, and Caddy then tries again.
            reverse_proxy 127.0.0.1:8081 {
              # Longer than the slowest start. After it the client gets a 502.
              lb_try_duration 2m
              lb_try_interval 250ms
            }
          }
          :{{ env "NOMAD_PORT_metrics" }} {
            metrics
          }
        EOT
      }

      resources {
        cpu    = 200
        memory = 128
      }
    }

    task "balance" {
      driver = "docker"

      config {
        image   = "caddy:2.11.2"
        command = "caddy"
        args    = ["run", "--config", "${NOMAD_TASK_DIR}/Caddyfile"]
      }

      template {
        destination   = "local/Caddyfile"
        change_mode   = "signal"
        change_signal = "SIGUSR1"
        splay         = "0s"

        # Shorter than the application's shutdown_delay.
        wait {
          min = "500ms"
          max = "1s"
        }

        data = <<-EOT
          {
            admin off
            persist_config off
            auto_https off
          }
          {{ with nomadService "reports" }}
          # Not a Unix socket: Caddy 2.11 would go on accepting there without a site.
          :8081 {
            bind 127.0.0.1
            reverse_proxy{{ range . }} {{ .Address }}:{{ .Port }}{{ end }} {
              # Nomad registers a replica before it listens.
              lb_try_duration 2m
              lb_try_interval 250ms
              # These are the headers that `hold` has set.
              header_up X-Forwarded-For {header.X-Forwarded-For}
              header_up X-Forwarded-Proto {header.X-Forwarded-Proto}
            }
            # A reload fails the requests that wait here. `hold` would pass a 502 on to the client,
            # but it repeats a GET whose connection was closed.
            handle_errors {
              abort
            }
          }
          {{ end }}
        EOT
      }

      resources {
        cpu    = 200
        memory = 128
      }
    }
  }
}
