# Configuration of a Nomad Autoscaler agent (0.5.0 or newer) that runs the strategy plugin.
#
#   nomad-autoscaler agent -config agent.hcl
#
# Older agents do not work: 0.4.8 and 0.4.9 stop, or scale to zero, after errors that 0.5.0 only
# logs.

log_level = "INFO"

# The directory with the executable `productify-scaler`. The user of the agent must be able to
# execute it.
plugin_dir = "/opt/nomad-autoscaler/plugins"

# The agent's health check (/v1/health) and metrics, without authentication. The default port is
# 8080, which the optimizer uses.
http {
  bind_address = "127.0.0.1"
  bind_port    = 8081
}

nomad {
  address = "http://127.0.0.1:4646"

  # The agent reads the policies inside jobs from the namespace `default` only. For all namespaces
  # add: namespace = "*"
  # With ACLs or TLS, follow docs/nomad.md.
}

# Runs the queries of the checks. A check refers to this name with `source`. Do not use the agent's
# own driver "prometheus": after one refused connection, as in a restart of Prometheus, agent 0.5.0
# evaluates no policy inside a job again.
apm "prometheus" {
  driver = "productify-scaler"
  args   = ["source"]

  config = {
    address              = "http://127.0.0.1:9090"
    nomad_config_inherit = "false"
  }
}

# A check refers to this name with `strategy`. The driver is the file name in plugin_dir.
strategy "productify-scaler" {
  driver = "productify-scaler"

  config = {
    # The optimizer for all policies. A policy can name another one in its strategy block.
    optimizer_url = "http://127.0.0.1:8080"

    # Over plain HTTP, the plugin sends its token only to this machine. For an optimizer on another
    # machine use https (for your own authority with `optimizer_ca_file`), or allow plain HTTP with
    # optimizer_allow_insecure = "true".

    # The plugin reads its token from the agent's environment variable OPTIMIZER_TOKEN, so no file
    # contains it. `optimizer_token` here, or in the strategy block of a policy, would override the
    # variable.

    # The agent passes its own access to Nomad on to the plugin, which reads jobs, limits, counts and
    # deployments with it.

    # Keeps what the plugin needs without the optimizer over a restart. The agent's user must be able
    # to write there.
    state_dir = "/var/lib/nomad-autoscaler"
  }
}

policy {
  # The directory for policy files. The agent also reads the `scaling` blocks of the jobs.
  dir = "/etc/nomad-autoscaler/policies"

  # Defaults for policies that do not set these values. The cooldown after a scale-down also drops
  # scale-ups, so it is short.
  default_evaluation_interval = "10s"
  default_cooldown            = "10s"

  source "file" {
    enabled = true
  }

  source "nomad" {
    enabled = true
  }
}

# The agent's own metrics, at /v1/metrics?format=prometheus.
telemetry {
  prometheus_metrics = true
  disable_hostname   = true
}
