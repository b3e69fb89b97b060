  # An entry of scrape_configs. Nomad's metrics need a certificate, and no token.
  - job_name: nomad
    scheme: https
    metrics_path: /v1/metrics
    params: {format: [prometheus]}
    tls_config:
      ca_file: /etc/productify/tls/nomad-agent-ca.pem
      cert_file: /etc/productify/tls/global-cli-nomad.pem
      key_file: /etc/productify/tls/global-cli-nomad-key.pem
      # nomad tls puts this name into the certificates of both servers and clients.
      server_name: localhost
    static_configs:
      - targets: ['server-1:4646', 'client-1:4646', 'client-2:4646']
