# The optimizer as a Nomad job. deploy/optimizer.Dockerfile builds the image.
#
# Create the Nomad variable with the token and a certificate first. The agent's job trusts only this certificate.
#
#   openssl req -x509 -newkey rsa:3072 -nodes -days 36500 -keyout optimizer.key -out optimizer.pem \
#     -subj /CN=productify-optimizer -addext subjectAltName=DNS:productify-optimizer
#   nomad var put nomad/jobs/productify-optimizer optimizer_token="$(openssl rand -hex 32)" \
#     tls_cert=@optimizer.pem tls_key=@optimizer.key

job "productify-optimizer" {
  datacenters = ["dc1"]
  type        = "service"

  group "optimizer" {
    # You can run several instances if they share a decision log in PostgreSQL: docs/operate.md.
    count = 1

    # Keeps the decision log when the job is updated.
    ephemeral_disk {
      sticky  = true
      migrate = true
      size    = 5000
    }

    network {
      # For scrapes and health checks, which need no token.
      port "http" {
        to = 8080
      }
      # For the agent and the console.
      port "https" {
        to = 8443
      }
    }

    service {
      name     = "productify-optimizer-tls"
      port     = "https"
      provider = "nomad"
    }

    service {
      name     = "productify-optimizer"
      port     = "http"
      provider = "nomad"

      # Fails when Prometheus has not answered for a minute. The plugin then lowers no count.
      check {
        type     = "http"
        path     = "/health/ready"
        interval = "10s"
        timeout  = "2s"
      }
    }

    task "optimizer" {
      driver = "docker"

      config {
        image           = "productify/optimizer:0.6.0"
        ports           = ["http", "https"]
        readonly_rootfs = true
      }

      # Set the address of your Prometheus and its scrape interval. The rate windows and the step of
      # the plan depend on the interval.
      env {
        QUARKUS_HTTP_PORT                 = "8080"
        OPTIMIZER_TLS_PORT                = "8443"
        OPTIMIZER_TLS_CERT_FILE           = "${NOMAD_SECRETS_DIR}/optimizer.pem"
        OPTIMIZER_TLS_KEY_FILE            = "${NOMAD_SECRETS_DIR}/optimizer.key"
        OPTIMIZER_PROMETHEUS_URL          = "http://prometheus.example.com:9090"
        OPTIMIZER_TIMEZONE                = "Europe/Berlin" # that of your users
        OPTIMIZER_SCRAPE_INTERVAL_SECONDS = "15"
        OPTIMIZER_TRAINING_WINDOW_MINUTES = "240"
        OPTIMIZER_DECISIONS_URL           = "jdbc:sqlite:/alloc/data/decisions.db"

        # The solver's native library (about 75 MB) is unpacked here and loaded. The directory must
        # allow execution, which a tmpfs of the container engine does not.
        JAVA_TOOL_OPTIONS = "-Djava.io.tmpdir=/alloc/tmp"
      }

      template {
        destination = "secrets/token.env"
        env         = true
        data        = "OPTIMIZER_TOKEN={{ with nomadVar \"nomad/jobs/productify-optimizer\" }}{{ .optimizer_token }}{{ end }}\n"
      }

      template {
        destination = "secrets/optimizer.pem"
        data        = "{{ with nomadVar \"nomad/jobs/productify-optimizer\" }}{{ .tls_cert }}{{ end }}"
      }

      template {
        destination = "secrets/optimizer.key"
        data        = "{{ with nomadVar \"nomad/jobs/productify-optimizer\" }}{{ .tls_key }}{{ end }}"
      }

      # The identity and the next templates are only for the engine node-share, which reads the nodes.
      # With TLS, add its three files to the variable: docs/nomad.md.
      identity {
        env = true
      }

      template {
        destination = "secrets/nomad.env"
        env         = true
        data        = <<-EOT
          {{ $client := printf "%s:4646" (env "attr.unique.network.ip-address") }}
          {{ with nomadVar "nomad/jobs/productify-optimizer" }}{{ if .nomad_ca.Value }}
          NOMAD_ADDR=https://{{ $client }}
          NOMAD_TLS_SERVER_NAME=client.{{ env "NOMAD_REGION" }}.nomad
          NOMAD_CACERT={{ env "NOMAD_SECRETS_DIR" }}/ca.pem
          NOMAD_CLIENT_CERT={{ env "NOMAD_SECRETS_DIR" }}/client.pem
          NOMAD_CLIENT_KEY={{ env "NOMAD_SECRETS_DIR" }}/client.pem
          {{ else }}
          NOMAD_ADDR=http://{{ $client }}
          {{ end }}{{ end }}
        EOT
      }

      template {
        destination = "secrets/ca.pem"
        data        = "{{ with nomadVar \"nomad/jobs/productify-optimizer\" }}{{ .nomad_ca }}{{ end }}"
      }

      template {
        destination = "secrets/client.pem"
        data        = "{{ with nomadVar \"nomad/jobs/productify-optimizer\" }}{{ .nomad_cert }}\n{{ .nomad_key }}{{ end }}"
      }

      resources {
        cpu    = 1000
        memory = 768
      }
    }
  }
}
