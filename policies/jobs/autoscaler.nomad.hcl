# The Nomad Autoscaler agent with the plugin, as a Nomad job. deploy/agent.Dockerfile builds the
# image, with the agent, the plugin and its Java runtime.
#
# Only one agent may scale a job. For a standby, add a high_availability block to the configuration.
#
# It needs the token and the certificate of optimizer.nomad.hcl:
#
#   nomad var put nomad/jobs/productify-autoscaler optimizer_token="..." optimizer_cert=@optimizer.pem
#
# With ACLs, bind a policy to this job: docs/nomad.md.

job "productify-autoscaler" {
  datacenters = ["dc1"]
  type        = "service"

  group "agent" {
    count = 1

    # Holds the plugin's state_dir.
    ephemeral_disk {
      sticky  = true
      migrate = true
    }

    network {
      port "http" {
        to = 8081
      }
    }

    # This check only covers the agent: it stays healthy if the plugin fails. The plugin's JVM
    # restarts by itself. docs/reference/plugin.md describes when you have to restart the agent.
    service {
      name     = "productify-autoscaler"
      port     = "http"
      provider = "nomad"

      check {
        type     = "http"
        path     = "/v1/health"
        interval = "10s"
        timeout  = "2s"
      }
    }

    task "agent" {
      driver = "docker"

      config {
        image = "productify/nomad-autoscaler:0.6.0"
        args  = ["agent", "-config", "${NOMAD_TASK_DIR}/agent.hcl"]
        ports = ["http"]
      }

      # The agent reaches Nomad through the Task API, which takes this identity and needs no certificate.
      identity {
        env = true
      }

      # The same settings as in policies/agent.hcl, which explains them. Policies come only from the
      # scaling blocks of the jobs.
      template {
        destination = "local/agent.hcl"
        data        = <<-EOT
          plugin_dir = "/opt/nomad-autoscaler/plugins"

          http {
            bind_address = "0.0.0.0"
            bind_port    = 8081
          }

          nomad {
            address   = "unix://{{ env "NOMAD_SECRETS_DIR" }}/api.sock"
            namespace = "*"
          }

          apm "prometheus" {
            driver = "productify-scaler"
            args   = ["source"]
            config = {
              address              = "http://prometheus.example.com:9090"
              nomad_config_inherit = "false"
            }
          }

          strategy "productify-scaler" {
            driver = "productify-scaler"
            config = {
              {{ range nomadService 1 (env "NOMAD_ALLOC_ID") "productify-optimizer-tls" }}
              optimizer_url = "https://{{ .Address }}:{{ .Port }}"
              {{ else }}
              # No optimizer runs. The plugin needs an address all the same, and then follows the load itself.
              optimizer_url = "https://127.0.0.1:1"
              {{ end }}
              optimizer_ca_file         = "{{ env "NOMAD_TASK_DIR" }}/optimizer.pem"
              optimizer_tls_server_name = "productify-optimizer"
              state_dir                 = "{{ env "NOMAD_ALLOC_DIR" }}/data/productify"
            }
          }
        EOT
      }

      template {
        destination = "local/optimizer.pem"
        data        = "{{ with nomadVar \"nomad/jobs/productify-autoscaler\" }}{{ .optimizer_cert }}{{ end }}"
      }

      template {
        destination = "secrets/tokens.env"
        env         = true
        data        = <<-EOT
          {{ with nomadVar "nomad/jobs/productify-autoscaler" }}
          OPTIMIZER_TOKEN={{ .optimizer_token }}
          {{ end }}
        EOT
      }

      resources {
        cpu    = 300
        memory = 384
      }
    }
  }
}
