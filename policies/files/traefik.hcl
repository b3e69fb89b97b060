# Scales the group `web` of the job `cart` by the requests that Traefik counts for it. Put this file
# into the agent's policy directory.

scaling "cart-web" {
  enabled = true

  # Without this line, the agent treats a policy file as a cluster policy, which scales nodes.
  type = "horizontal"

  min = 1
  max = 20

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

        # Nomad does not know a policy in a file, so the plugin cannot take the job and the limits
        # from there. A change of the names begins the learning anew.
        namespace = "default"
        job       = "cart"
        min       = 1
        max       = 20
      }
    }

    target "nomad-target" {
      Namespace = "default"
      Job       = "cart"
      Group     = "web"
    }
  }
}
