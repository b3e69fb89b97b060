# vLLM without a GPU, for make e2e PLATFORM=models.
variable "home" {
  description = "The checkout."
  type        = string
}

job "chat" {
  group "web" {
    count          = 2
    shutdown_delay = "5s"

    update {
      min_healthy_time = "1s"
    }

    network {
      port "http" {}
    }

    service {
      name     = "chat"
      provider = "nomad"
      port     = "http"
      tags = [
        "metrics=/metrics",
        "traefik.enable=true",
        "traefik.http.routers.chat.rule=Path(`/chat`)",
        "traefik.http.routers.chat.middlewares=completions,again",
        "traefik.http.middlewares.completions.replacepath.path=/v1/completions",
        # Traefik takes a replica that still starts for healthy whenever it reloads.
        "traefik.http.middlewares.again.retry.attempts=15",
        "traefik.http.middlewares.again.retry.retrynonidempotentmethod=true",
        "traefik.http.services.chat.loadbalancer.healthcheck.path=/health",
        "traefik.http.services.chat.loadbalancer.healthcheck.interval=2s",
        "traefik.http.services.chat.loadbalancer.healthcheck.timeout=1900ms",
      ]

      check {
        type     = "http"
        path     = "/health"
        interval = "3s"
        timeout  = "2s"
      }
    }

    task "server" {
      driver       = "raw_exec"
      kill_signal  = "SIGTERM"
      kill_timeout = "30s"

      config {
        command = "${var.home}/e2e/.parts/conda-vllm/bin/vllm"
        args = [
          "serve", "${var.home}/e2e/vllm/model", "--served-model-name=chat",
          "--host=127.0.0.1", "--port=${NOMAD_PORT_http}", "--max-num-seqs=32", "--shutdown-timeout=25",
          "--distributed-executor-backend=waiting.WaitingExecutor", "--skip-tokenizer-init", "--enforce-eager",
          "--block-size=32", "--max-num-batched-tokens=2048", "--disable-uvicorn-access-log",
        ]
      }

      env {
        PYTHONPATH                   = "${var.home}/e2e/vllm"
        PYTHONDONTWRITEBYTECODE      = "1"
        OMP_NUM_THREADS              = "1"
        VLLM_TARGET_DEVICE           = "cpu"
        VLLM_USE_V2_MODEL_RUNNER     = "0"
        VLLM_HTTP_TIMEOUT_KEEP_ALIVE = "600"
        VLLM_HOST_IP                 = "127.0.0.1"
        VLLM_NO_USAGE_STATS          = "1"
        HF_HUB_OFFLINE               = "1"
        # A socket's path has at most 107 characters.
        VLLM_RPC_BASE_PATH = "/tmp"
      }

      resources {
        cpu    = 1000
        memory = 4096
      }
    }

    scaling {
      min = 1
      max = 6

      policy {
        evaluation_interval  = "10s"
        cooldown             = "10s"
        cooldown_on_scale_up = "10s"

        check "predictive" {
          source       = "prometheus"
          query        = "vector(0)"
          query_window = "instant"

          strategy "productify-scaler" {
            load                    = "vllm:chat"
            startup_delay           = "90s"
            concurrency_per_replica = 32
          }
        }
      }
    }
  }
}
