# The agent of docker-compose.yml. policies/agent.hcl explains the settings.

log_level  = "INFO"
plugin_dir = "/opt/nomad-autoscaler/plugins"

http {
  bind_address = "0.0.0.0"
  bind_port    = 8081
}

# A Nomad on the same machine as the containers: nomad agent -dev -bind 0.0.0.0
nomad {
  address = "http://host.docker.internal:4646"
}

apm "prometheus" {
  driver = "productify-scaler"
  args   = ["source"]

  config = {
    address              = "http://prometheus:9090"
    nomad_config_inherit = "false"
  }
}

strategy "productify-scaler" {
  driver = "productify-scaler"

  config = {
    optimizer_url = "http://optimizer:8080"

    # The unencrypted token does not leave the network of the containers.
    optimizer_allow_insecure = "true"

    # A volume of the image.
    state_dir = "/var/lib/nomad-autoscaler"

    # For the Prometheus in docker-compose.yml. The port is not published.
    metrics_addr = "0.0.0.0:8082"
  }
}

# Policies come only from the scaling blocks of jobs, for example: nomad job run
# policies/jobs/predictive.nomad.hcl
policy {
  default_evaluation_interval = "10s"
  default_cooldown            = "10s"

  source "nomad" {
    enabled = true
  }
}

telemetry {
  prometheus_metrics = true
  disable_hostname   = true
}
