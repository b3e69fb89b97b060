# The optimizer as a Nomad job. deploy/optimizer.Dockerfile builds the image.
#
# Create the Nomad variable with the token first:
#
#   nomad var put nomad/jobs/productify-optimizer optimizer_token="$(openssl rand -hex 32)"

job "productify-optimizer" {
  datacenters = ["dc1"]
  type        = "service"

  group "optimizer" {
    # You can run several instances if they share a decision log in PostgreSQL: docs/how-to/several-instances.md.
    count = 1

    # Keeps the decision log when the job is updated.
    ephemeral_disk {
      sticky  = true
      migrate = true
      size    = 5000
    }

    network {
      port "http" {
        to = 8080
      }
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
        image           = "productify/optimizer:0.5.0"
        ports           = ["http"]
        readonly_rootfs = true
      }

      # Set the address of your Prometheus and its scrape interval. The rate windows and the step of
      # the plan depend on the interval.
      env {
        QUARKUS_HTTP_PORT                 = "8080"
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

      # The identity and the next templates are only for the engine node-share, which reads the nodes.
      # With TLS, add its three files to the variable: docs/how-to/secure-nomad.md.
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
