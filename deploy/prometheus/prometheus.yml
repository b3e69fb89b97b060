# The Prometheus of docker-compose.yml. It scrapes the simulated application, the optimizer, the
# agent and the plugin.
#
# On a real cluster, scrape your applications and the Nomad clients instead of the simulated
# application. For the clients, set metrics_path: /v1/metrics and params: format: [prometheus] here,
# and publish_allocation_metrics = true in their telemetry block.

global:
  scrape_interval: 15s

# docs/runbook.md explains each alert.
rule_files:
  - alerts.yml

scrape_configs:
  - job_name: demo
    static_configs:
      - targets: ['exporter:9105']

  - job_name: optimizer
    static_configs:
      - targets: ['optimizer:8080']

  - job_name: nomad-autoscaler
    metrics_path: /v1/metrics
    params:
      format: [prometheus]
    static_configs:
      - targets: ['agent:8081']

  # The port is metrics_addr in deploy/agent/agent.hcl.
  - job_name: productify-scaler
    static_configs:
      - targets: ['agent:8082']
