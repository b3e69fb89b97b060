# What the Prometheus Operator makes of a ServiceMonitor for Traefik, and of the chart's.
global:
  scrape_interval: 30s
scrape_configs:
  - job_name: monitors
    kubernetes_sd_configs:
      - role: endpoints
        kubeconfig_file: $SCENE/admin.kubeconfig
    relabel_configs:
      - action: keep
        source_labels: [__meta_kubernetes_service_label_app_kubernetes_io_name, __meta_kubernetes_endpoint_port_name]
        regex: traefik;metrics|productify-.+;http
      - {action: labelmap, regex: __meta_kubernetes_(namespace)}
      - {action: labelmap, regex: __meta_kubernetes_(service|pod)_name}
      - {action: labelmap, regex: __meta_kubernetes_pod_(container)_name}
      - {action: labelmap, regex: __meta_kubernetes_(endpoint)_port_name}
      - {source_labels: [service], target_label: job}
