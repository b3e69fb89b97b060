# A Nomad job with the policy of policies/files/predictive.hcl in its `scaling` block. That file
# explains the settings.
#
#   nomad job run predictive.nomad.hcl

job "shop" {
  datacenters = ["dc1"]
  type        = "service"

  group "web" {
    # The initial count. The agent changes it within the limits below.
    count = 2

    # Nomad does not scale a job during a deployment.
    update {
      max_parallel = 1
      canary       = 0
    }

    scaling {
      enabled = true

      # Nomad refuses counts outside these limits.
      min = 1
      max = 20

      policy {
        evaluation_interval  = "10s"
        cooldown             = "10s"
        cooldown_on_scale_up = "10s"

        check "predictive" {
          source       = "prometheus"
          query        = "sum(rate(pfy_total_requests{app=\"shop\"}[1m])) or vector(0)"
          query_window = "instant"

          # The target is this group, so the block needs only the settings for the optimizer.
          strategy "productify-scaler" {
            metric_app_name = "shop"
            group           = "web"
            task            = "server"
            min             = 1
            max             = 20
            cache_size      = 60
            service_level   = 99.9

            requests_per_second_per_replica = 100
          }
        }

        check "reactive-guard" {
          source       = "prometheus"
          query        = "ceil(sum(rate(pfy_total_requests{app=\"shop\"}[1m])) / 100) or vector(0)"
          query_window = "instant"

          strategy "pass-through" {}
        }
      }
    }

    network {
      port "http" {
        to = 8080
      }
    }

    task "server" {
      driver = "docker"

      config {
        image = "registry.example.com/shop:1.0.0"
        ports = ["http"]
      }

      resources {
        cpu    = 500
        memory = 256
      }
    }
  }
}
