# A service behind Traefik, scaled by the requests that Traefik counts for it.
#
#   nomad job run -preserve-counts traefik.nomad.hcl

job "cart" {
  type = "service"

  group "web" {
    # The initial count. The agent changes it within the limits below.
    count = 2

    # Time for Traefik to drop a replica before it stops.
    shutdown_delay = "20s"

    scaling {
      enabled = true
      min     = 1
      max     = 20

      policy {
        evaluation_interval = "10s"

        # The cooldown after a scale-down also drops scale-ups, and the agent's default is five minutes.
        cooldown = "10s"

        check "load" {
          # The agent demands a query. The optimizer reads the load itself.
          source = "prometheus"
          query  = "vector(0)"

          strategy "productify-scaler" {
            # SOURCE:NAME. `optimizer doctor` lists the loads in your Prometheus.
            load = "traefik:cart@nomad"

            # The share of good requests, in percent.
            service_level = 99.9

            # The limit of a replica: this server works on eight requests at once. Replace it with yours.
            # Without a limit, a replica gets no more than replicas have already served well.
            concurrency_per_replica = 8

            # The three lines above are enough; the rest is optional.

            # A short dip of the load removes no replica: it would take a deployment and a start to return.
            scale_down_stabilization = "1m"
          }
        }
      }
    }

    network {
      port "http" {
        to = 8080
      }
    }

    # Traefik's provider for Nomad calls this service cart@nomad.
    service {
      name     = "cart"
      port     = "http"
      provider = "nomad"
      tags     = ["traefik.enable=true", "traefik.http.routers.cart.rule=Host(`cart.example.com`)"]
    }

    task "server" {
      driver = "docker"

      config {
        image = "registry.example.com/cart:1.0.0"
        ports = ["http"]
      }

      resources {
        cpu    = 500
        memory = 256
      }
    }
  }
}
