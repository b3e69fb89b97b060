# All parts on one machine, except Nomad: Prometheus, a simulated application, the optimizer, the Nomad
# Autoscaler agent with the plugin, and Grafana with a dashboard.
#
#   OPTIMIZER_TOKEN=$(openssl rand -hex 16) docker compose up --build
#
# The agent scales the jobs of a Nomad on this machine. Start one with
# `nomad agent -dev -bind 0.0.0.0`, and run policies/jobs/predictive.nomad.hcl there. Without Nomad, the
# agent logs that the connection was refused, and tries again.
#
# The console is at http://127.0.0.1:8080, the dashboard at http://127.0.0.1:3000. To set the load:
#
#   curl -X POST 'http://127.0.0.1:9105/load?app=shop&requests_per_second=400'
#
# The tests check this file without running it: docker-compose accepts it, all mounted files exist and
# are valid, and Prometheus answers the queries of the dashboard.

name: productify

services:
  prometheus:
    image: prom/prometheus:v3.13.5
    volumes:
      - ./deploy/prometheus/prometheus.yml:/etc/prometheus/prometheus.yml:ro
      - ./deploy/prometheus/alerts.yml:/etc/prometheus/alerts.yml:ro
    ports:
      - "127.0.0.1:9090:9090"
    healthcheck:
      test: ["CMD", "wget", "-q", "-O", "/dev/null", "http://127.0.0.1:9090/-/ready"]
      interval: 5s
      timeout: 3s
      retries: 12

  exporter:
    image: productify/demo-exporter:0.6.0
    build:
      context: .
      dockerfile: deploy/optimizer.Dockerfile
    command:
      - demo-exporter
      - --address=0.0.0.0
      - --app=shop
      - --app=reports
      - --group=web
      - --task=server
      - --replicas=2
    read_only: true
    tmpfs:
      - /tmp
    ports:
      - "127.0.0.1:9105:9105"
    healthcheck:
      test:
        - CMD
        - bash
        - -c
        - >-
          exec 3<>/dev/tcp/127.0.0.1/9105 &&
          printf 'GET /metrics HTTP/1.0\r\n\r\n' >&3 &&
          grep -q '200 OK' <&3
      interval: 5s
      timeout: 3s
      retries: 12

  optimizer:
    image: productify/optimizer:0.6.0
    # The JVM exits when it runs out of memory.
    restart: unless-stopped
    build:
      context: .
      dockerfile: deploy/optimizer.Dockerfile
    environment:
      OPTIMIZER_TOKEN: ${OPTIMIZER_TOKEN:?set it to a secret of your own}
      OPTIMIZER_PROMETHEUS_URL: http://prometheus:9090
      # That of your users, such as Europe/Berlin. Without one, daily patterns follow UTC.
      OPTIMIZER_TIMEZONE: ${OPTIMIZER_TIMEZONE:-}
      # deploy/prometheus/prometheus.yml scrapes this often.
      OPTIMIZER_SCRAPE_INTERVAL_SECONDS: "15"
    # The decision log, and what has to outlive a restart.
    volumes:
      - decisions:/data
    read_only: true
    tmpfs:
      - /tmp:exec
    cap_drop:
      - ALL
    ports:
      - "127.0.0.1:8080:8080"
    depends_on:
      prometheus:
        condition: service_healthy
    healthcheck:
      test:
        - CMD
        - bash
        - -c
        - >-
          exec 3<>/dev/tcp/127.0.0.1/8080 &&
          printf 'GET /health/ready HTTP/1.0\r\nHost: localhost\r\n\r\n' >&3 &&
          grep -q '200 OK' <&3
      interval: 5s
      timeout: 3s
      retries: 24

  agent:
    image: productify/nomad-autoscaler:0.6.0
    restart: unless-stopped
    build:
      context: .
      dockerfile: deploy/agent.Dockerfile
    environment:
      OPTIMIZER_TOKEN: ${OPTIMIZER_TOKEN:?set it to a secret of your own}
      NOMAD_TOKEN: ${NOMAD_TOKEN:-}
    extra_hosts:
      - host.docker.internal:host-gateway
    volumes:
      - ./deploy/agent/agent.hcl:/etc/nomad-autoscaler/agent.hcl:ro
    read_only: true
    tmpfs:
      - /tmp:exec
    cap_drop:
      - ALL
    ports:
      - "127.0.0.1:8081:8081"
    depends_on:
      optimizer:
        condition: service_healthy
      prometheus:
        condition: service_healthy
    healthcheck:
      test: ["CMD", "wget", "-q", "-O", "/dev/null", "http://127.0.0.1:8081/v1/health"]
      interval: 5s
      timeout: 3s
      retries: 12

  grafana:
    image: grafana/grafana:13.2.6
    environment:
      # Whoever reaches the port may look; nobody may change anything, so there is no password to set.
      GF_AUTH_ANONYMOUS_ENABLED: "true"
      GF_AUTH_ANONYMOUS_ORG_ROLE: Viewer
      GF_AUTH_DISABLE_LOGIN_FORM: "true"
      GF_AUTH_BASIC_ENABLED: "false"
      GF_ANALYTICS_REPORTING_ENABLED: "false"
      GF_ANALYTICS_CHECK_FOR_UPDATES: "false"
      GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH: /etc/grafana/dashboards/productify.json
      GF_LOG_MODE: console
    volumes:
      - ./deploy/grafana/provisioning:/etc/grafana/provisioning:ro
      - ./deploy/grafana/dashboards:/etc/grafana/dashboards:ro
    read_only: true
    tmpfs:
      - /tmp
      - /var/lib/grafana
    cap_drop:
      - ALL
    ports:
      - "127.0.0.1:3000:3000"
    depends_on:
      prometheus:
        condition: service_healthy
    healthcheck:
      test: ["CMD", "wget", "-q", "-O", "/dev/null", "http://127.0.0.1:3000/api/health"]
      interval: 5s
      timeout: 3s
      retries: 24

volumes:
  decisions: {}
