# The autoscaler for a Docker Swarm. docs/swarm.md explains it.
#
#   openssl rand -hex 16 | docker secret create swarmctl_token -
#   OPTIMIZER_MODE=observe TIMEZONE=Europe/Berlin docker stack deploy -c swarmctl.yml autoscaler
version: "3.8"

x-on-a-manager: &on-a-manager
  # Clients use the address of the replica, so nothing depends on the kernel's load balancer.
  endpoint_mode: dnsrr
  placement:
    # With several managers, PLACEMENT keeps the services with their volumes: node.hostname==NAME.
    constraints: [node.role == manager, '${PLACEMENT:-node.role == manager}']

services:
  swarmctl:
    image: ${IMAGES:-localhost/productify}/swarmctl:0.6.0
    environment:
      # This name exists only on the network that Docker encrypts.
      OPTIMIZER_URL: http://optimizer-encrypted:8080
      OPTIMIZER_ALLOW_INSECURE: 'true'
      OPTIMIZER_TOKEN_FILE: /run/secrets/swarmctl_token
      SWARMCTL_CADVISOR: http://tasks.cadvisor:8080/metrics
      SWARMCTL_TRAEFIK: http://tasks.${TRAEFIK:-traefik}:${TRAEFIK_PORT:-8080}/metrics
    secrets: [swarmctl_token]
    networks: [default, encrypted]
    # The socket gives full control of the swarm: see docs/operate.md.
    volumes: [/var/run/docker.sock:/var/run/docker.sock]
    # It undoes or finishes a drain before it stops.
    stop_grace_period: 1m
    read_only: true
    cap_drop: [ALL]
    deploy: *on-a-manager

  optimizer:
    image: ${IMAGES:-localhost/productify}/optimizer:0.6.0
    # The policy file is in the volume, where an edit acts without a restart. A changed POLICY replaces it.
    entrypoint:
      - sh
      - -ec
      - |
        if [ "$$(cat "$$OPTIMIZER_POLICY_FILE.deployed" 2>/dev/null)" != "$$(printf %s "$$POLICY")" ] || [ ! -e "$$OPTIMIZER_POLICY_FILE" ]; then
          printf %s "$$POLICY" | tee "$$OPTIMIZER_POLICY_FILE" >"$$OPTIMIZER_POLICY_FILE.deployed"
        fi
        exec /opt/optimizer/optimizer
    environment:
      # The defaults of all services, and the templates for the label swarmctl.policy: see docs/reference/advanced.md.
      POLICY: |
        defaults:
          max_replicas: 10
          scale_up_duration: 10
          pending_idle_seconds: 900
        templates:
          eager: {scale_up_cpu_avg: 50, scale_down_cpu: 20, cooldown_after_up: 30}
      OPTIMIZER_PLATFORM: swarm
      # With observe, swarmctl shows the plans and changes no count.
      # It has no default, because each deploy would return to that.
      OPTIMIZER_MODE: ${OPTIMIZER_MODE:?set OPTIMIZER_MODE to observe or serve}
      OPTIMIZER_POLICY_FILE: /data/policy.yml
      OPTIMIZER_TOKEN_FILE: /run/secrets/swarmctl_token
      OPTIMIZER_PROMETHEUS_URL: http://prometheus:9090
      # That of your users. Without one, daily patterns follow UTC.
      OPTIMIZER_TIMEZONE: ${TIMEZONE:-}
      OPTIMIZER_APP_LABEL: service
      OPTIMIZER_SERIES_TOTAL_REQUESTS: traefik_service_requests_total
      OPTIMIZER_SERIES_RESPONSE_TIME_SUM: traefik_service_request_duration_seconds_sum
      OPTIMIZER_SERIES_RESPONSE_TIME_COUNT: traefik_service_request_duration_seconds_count
    secrets: [swarmctl_token]
    volumes: [decisions:/data]
    networks: {default: {}, encrypted: {aliases: [optimizer-encrypted]}}
    cap_drop: [ALL]
    deploy:
      <<: *on-a-manager
      resources: {limits: {memory: 768M}}

  prometheus:
    image: prom/prometheus:v3.13.5
    entrypoint: [sh, -c, 'echo "$$CONFIG" >/tmp/prometheus.yml && exec prometheus --config.file=/tmp/prometheus.yml --storage.tsdb.path=/prometheus']
    environment:
      CONFIG: |
        global: {scrape_interval: 15s}
        scrape_configs:
          - job_name: traefik
            dns_sd_configs: [{names: [tasks.${TRAEFIK:-traefik}], type: A, port: ${TRAEFIK_PORT:-8080}}]
            # The duration of a stream is its lifetime, not a response time.
            metric_relabel_configs:
              - {source_labels: [__name__, protocol], regex: 'traefik_.*_duration_seconds_.*;(websocket|sse)', action: drop}
          - job_name: cadvisor
            dns_sd_configs: [{names: [tasks.cadvisor], type: A, port: 8080}]
            metric_relabel_configs:
              - {source_labels: [__name__], regex: 'container_cpu_usage_seconds_total|container_spec_cpu_(quota|period)|container_memory_working_set_bytes|container_spec_memory_limit_bytes|container_oom_events_total', action: keep}
              - {regex: '__name__|job|instance|id|cpu|container_label_com_docker_swarm_(service_name|task_id)', action: labelkeep}
          - job_name: optimizer
            static_configs: [{targets: ['optimizer:8080']}]
          - job_name: swarmctl
            static_configs: [{targets: ['swarmctl:8889']}]
    volumes: [load:/prometheus]
    cap_drop: [ALL]
    deploy: *on-a-manager

  cadvisor:
    image: ${IMAGES:-localhost/productify}/cadvisor:0.6.0
    command:
      - -docker_only
      - -housekeeping_interval=5s
      - -allow_dynamic_housekeeping=false
      # Docker 29 keeps its images in containerd. Without this socket, that of dockerd's own containerd is used.
      - -containerd=/var/run/containerd/containerd.sock
    volumes:
      - /:/rootfs:ro
      - /var/run:/var/run:ro
      - /sys:/sys:ro
    deploy:
      mode: global
      endpoint_mode: dnsrr

networks:
  # Between machines it needs the IP protocol 50 (ESP). With PLACEMENT, its traffic stays on one machine.
  encrypted: {driver_opts: {encrypted: 'true'}}

secrets:
  swarmctl_token: {external: true}

volumes:
  decisions:
  load:
