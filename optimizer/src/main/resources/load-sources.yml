# The sources that `load = "SOURCE:NAME"` may name. docs/how-to/name-the-load.md explains the fields.
# Of the conventions of a source, and of their name_labels, the first that has data is read.

traefik:
  conventions:
    # The router counts a request once, also when it is retried or no server is left.
    - name_labels: [service]
      matchers: service!~".*@internal"
      requests: traefik_router_requests_total
      # Traefik 3 writes the status of a gRPC call as its code: Unknown, DeadlineExceeded, Internal,
      # Unavailable, DataLoss.
      errors: &traefik-errors ['{code=~"5.."}', '{protocol="grpc",code=~"2|4|13|14|15"}']
      histogram: traefik_router_request_duration_seconds{protocol!~"websocket|sse"}
      ready: traefik_service_server_up
    - name_labels: [service]
      matchers: service!~".*@internal"
      requests: traefik_service_requests_total
      errors: *traefik-errors
      histogram: traefik_service_request_duration_seconds{protocol!~"websocket|sse"}
      ready: traefik_service_server_up

envoy:
  conventions:
    # Consul Connect, at the sidecars of the service itself.
    - name_labels: [consul_source_service]
      matchers: envoy_cluster_name=local_app
      scope_labels: [consul_source_namespace]
      requests: envoy_cluster_upstream_rq_xx
      errors: ['{envoy_response_code_class="5"}']
      histogram: envoy_cluster_upstream_rq_time
      unit: milliseconds
    # Consul Connect at the callers, or a cluster of any Envoy.
    - name_labels: [consul_destination_service, envoy_cluster_name]
      matchers: envoy_cluster_name!=local_app
      scope_labels: [consul_destination_namespace]
      requests: envoy_cluster_upstream_rq_xx
      errors: ['{envoy_response_code_class="5"}']
      histogram: envoy_cluster_upstream_rq_time
      unit: milliseconds
      ready: envoy_cluster_membership_healthy

haproxy:
  conventions:
    - name_labels: [proxy]
      requests: haproxy_backend_http_requests_total
      errors: ['haproxy_backend_http_responses_total{code="5xx"}']
      gauge: haproxy_backend_response_time_average_seconds
      ready: haproxy_backend_active_servers

caddy:
  conventions:
    # Only the histogram has the status.
    - name_labels: [host, server]
      requests: caddy_http_request_duration_seconds_count
      errors: ['{code=~"5.."}']
      histogram: caddy_http_request_duration_seconds

nginx:
  conventions:
    - name_labels: [exported_service, service, ingress]
      scope_labels: [exported_namespace, namespace]
      namespace_label: exported_namespace
      requests: nginx_ingress_controller_requests
      errors: ['{status=~"5.."}']
      histogram: nginx_ingress_controller_request_duration_seconds{status!="101"}

istio:
  conventions:
    # Caller and callee both count a request.
    - name_labels: [destination_workload]
      matchers: reporter=destination
      scope_labels: [destination_workload_namespace]
      namespace_label: destination_workload_namespace
      requests: istio_requests_total
      errors: ['{response_code=~"5.."}', '{grpc_response_status=~"2|4|13|14|15"}']
      histogram: istio_request_duration_milliseconds
      unit: milliseconds

micrometer:
  per_replica: true
  conventions:
    - name_labels: &application [application, app, service, job]
      scope_labels: [namespace]
      requests: http_server_requests_seconds_count
      errors: ['{status=~"5.."}', '{outcome="SERVER_ERROR"}']
      histogram: http_server_requests_seconds

otel:
  per_replica: true
  conventions:
    # Names that were translated for Prometheus. A collector that is scraped gives exported_job.
    - name_labels: &service [exported_job, job, service_name]
      requests: http_server_request_duration_seconds_count
      errors: ['{http_response_status_code=~"5.."}', '{error_type!=""}']
      histogram: http_server_request_duration_seconds
    # Names with dots, with and without the unit.
    - name_labels: [job]
      requests: http.server.request.duration_seconds_count
      errors: &dotted-errors ['{http.response.status_code=~"5.."}', '{error.type!=""}']
      histogram: http.server.request.duration_seconds
    - name_labels: [job]
      requests: http.server.request.duration_count
      errors: *dotted-errors
      histogram: http.server.request.duration
    # Semantic conventions before 1.21.
    - name_labels: *service
      requests: http_server_duration_milliseconds_count
      errors: ['{http_status_code=~"5.."}']
      histogram: http_server_duration_milliseconds
      unit: milliseconds

http:
  per_replica: true
  conventions:
    - name_labels: *application
      scope_labels: [namespace]
      requests: http_requests_total
      errors: ['{code=~"5.."}', '{status=~"5.."}', '{status_code=~"5.."}']
      histogram: http_request_duration_seconds

grpc:
  per_replica: true
  conventions:
    # The interceptors for Go and Java. The time of a stream is no response time.
    - name_labels: [application, app, service, job, grpc_service]
      scope_labels: [namespace]
      requests: grpc_server_handled_total
      errors: ['{grpc_code=~"(?i)unknown|deadline_?exceeded|internal|unavailable|data_?loss"}']
      histogram: grpc_server_handling_seconds{grpc_type=~"(?i)unary"}
    # gRPC's own metrics, and those of OpenTelemetry's conventions.
    - name_labels: *service
      requests: grpc_server_call_duration_seconds_count
      errors: ['{grpc_status=~"UNKNOWN|DEADLINE_EXCEEDED|INTERNAL|UNAVAILABLE|DATA_LOSS"}']
      histogram: grpc_server_call_duration_seconds
    - name_labels: *service
      requests: rpc_server_call_duration_seconds_count
      errors: ['{error_type!=""}']
      histogram: rpc_server_call_duration_seconds
