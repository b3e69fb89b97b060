# The sources that `load = "SOURCE:NAME"` may name. docs/reference/load-sources.md explains the fields.
# Of the conventions of a source, and of their name_labels, the first that has data is read.
#
# The statuses of gRPC: 1 Cancelled, 2 Unknown, 4 DeadlineExceeded, 8 ResourceExhausted, 13 Internal,
# 14 Unavailable, 15 DataLoss.

traefik:
  sees: [waiting, refusals, abandonment]
  conventions:
    # The router counts a request once, also when it is retried. It counts those that find no
    # server only with allowEmptyServices.
    - &traefik
      name_labels: [service]
      matchers: service!~".*@internal",exported_service!~".*@internal"
      requests: traefik_router_requests_total
      # Traefik 3 takes the status of a gRPC call from the headers. A successful call has it in a
      # trailer, and so gets the code 2.
      errors: ['{code=~"5.."}', '{protocol=~"grpc|grpc-web",code=~"4|13|14|15"}']
      refused: '{code=~"429|8"}'
      abandoned: '{code=~"499|1"}'
      without_work: '{code=~"40[1345]"}'
      blind_spots: gRPC calls that miss their deadline or fail after their headers count as successful, so prefer the source grpc for them
      histogram: traefik_router_request_duration_seconds{protocol!~"websocket|sse"}
      ready: traefik_service_server_up
    - <<: *traefik
      requests: traefik_service_requests_total
      histogram: traefik_service_request_duration_seconds{protocol!~"websocket|sse"}

envoy:
  sees: [waiting, refusals, abandonment]
  conventions:
    # Consul Connect, at the sidecars of the service itself. A filter of statistics may leave only
    # the classes of the status.
    - <<:
        - &sidecar
          name_labels: [consul_source_service]
          matchers: envoy_cluster_name=local_app
          scope_labels: [consul_source_namespace]
        - &by-code
          requests: envoy_cluster_upstream_rq
          errors: '{envoy_response_code=~"5.."}'
          refused: '{envoy_response_code="429"}'
        - &envoy
          # A request whose client gave up has no status. The first counter has the requests that got
          # a connection, the others those that did not.
          arrivals:
            - envoy_cluster_upstream_rq_total
            - envoy_cluster_upstream_rq_cancelled
            - envoy_cluster_upstream_rq_pending_failure_eject
            - envoy_cluster_upstream_rq_pending_overflow
            - envoy_cluster_upstream_rq_active_overflow
            - envoy_cluster_upstream_cx_none_healthy
          retries: envoy_cluster_upstream_rq_retry
          in_progress: envoy_cluster_upstream_rq_active
          blind_spots:
            - errors of gRPC count as successful
            - the response time leaves out timeouts and aborts
          histogram: envoy_cluster_upstream_rq_time
          unit: milliseconds
    - <<:
        - *sidecar
        - &by-class
          requests: envoy_cluster_upstream_rq_xx
          errors: '{envoy_response_code_class="5"}'
        - *envoy
    # Consul Connect at the callers, or a cluster of any Envoy.
    - <<:
        - &cluster
          name_labels: [consul_destination_service, envoy_cluster_name]
          matchers: envoy_cluster_name!=local_app
          scope_labels: [consul_destination_namespace]
          ready: envoy_cluster_membership_healthy
        - *by-code
        - *envoy
    - <<: [*cluster, *by-class, *envoy]

envoy-gateway:
  sees: [waiting, refusals, abandonment]
  conventions:
    # Each rule of a route is a cluster. NAME is NAMESPACE/ROUTE.
    - <<:
        - &route
          name_labels: [envoy_cluster_name]
          name_pattern: (?:http|grpc)route/NAME/rule/.+
        - *by-code
        - *envoy
    - <<: [*route, *by-class, *envoy]

haproxy:
  sees: [waiting, refusals]
  conventions:
    - name_labels: [proxy]
      requests: haproxy_backend_http_requests_total
      errors: haproxy_backend_http_responses_total{code="5xx"}
      abandoned: haproxy_backend_client_aborts_total
      blind_spots: requests whose client gave up count as successful, unless the backend has option abortonclose
      gauge: [haproxy_backend_response_time_average_seconds, haproxy_backend_queue_time_average_seconds]
      ready: haproxy_backend_active_servers

caddy:
  sees: [waiting, refusals]
  conventions:
    # Only the histogram has the status.
    - name_labels: [host, server]
      requests: caddy_http_request_duration_seconds_count
      errors: '{code=~"5.."}'
      refused: '{code="429"}'
      abandoned: '{code="499"}'
      without_work: '{code=~"40[1345]"}'
      blind_spots:
        - up to Caddy 2.11.4, requests whose client gave up count as successful
        - a handler's error without a status is not counted
      histogram: caddy_http_request_duration_seconds

nginx:
  sees: [waiting, refusals, abandonment]
  conventions:
    - <<: &status
        errors: '{status=~"5.."}'
        refused: '{status="429"}'
        without_work: '{status=~"40[1345]"}'
      name_labels: [service, ingress]
      scope_labels: [namespace]
      namespace_label: exported_namespace
      requests: nginx_ingress_controller_requests
      served_elsewhere: '{canary=~".+"}'
      abandoned: '{status="499"}'
      blind_spots:
        - its rate limiter's refusals count as failed, unless limit-req-status-code and limit-conn-status-code are 429
        - with --report-status-classes, refused and abandoned requests count as successful
      histogram: nginx_ingress_controller_request_duration_seconds{status!~"1.."}

kong:
  sees: [waiting, refusals, abandonment]
  conventions:
    - name_labels: [service, route]
      scope_labels: [workspace]
      requests: kong_http_requests_total
      errors: '{code=~"5.."}'
      refused: '{code="429"}'
      abandoned: '{code="499"}'
      histogram: kong_upstream_latency_ms
      unit: milliseconds

istio:
  sees: [waiting, refusals, abandonment]
  conventions:
    # Caller and callee both count a request. The callee gives 0 to one that its caller has ended.
    - &istio
      name_labels: [destination_workload]
      matchers: reporter=destination
      scope_labels: [destination_workload_namespace]
      namespace_label: destination_workload_namespace
      requests: istio_requests_total
      errors: ['{response_code=~"5.."}', '{grpc_response_status=~"2|4|13|14|15"}']
      refused: ['{response_code="429"}', '{grpc_response_status="8"}']
      abandoned: ['{response_code=~"0|499"}', '{grpc_response_status="1"}']
      without_work: '{response_code=~"40[1345]"}'
      # An overflow, no healthy upstream, a failed connection. The first two have chosen no workload.
      failed_at_callers:
        - name_labels: [destination_workload]
          namespace_label: destination_workload_namespace
          requests: istio_requests_total{reporter="source",response_flags=~"(.*,)?U[OHF](,.*)?"}
        - &no-workload
          name_labels: [destination_service_name]
          namespace_label: destination_service_namespace
          requests: istio_requests_total{reporter=~"source|waypoint",destination_workload=~"unknown|",response_flags=~"(.*,)?U[OHF](,.*)?"}
      blind_spots:
        - a failed attempt counts as failed, also if a retry hid it
        - requests that found no replica are counted only if the Service has the name of the workload
      histogram: istio_request_duration_milliseconds
      unit: milliseconds
    # Ambient mode.
    - <<: *istio
      matchers: reporter=waypoint
      failed_at_callers: *no-workload

linkerd:
  sees: [waiting, refusals]
  per_replica: true
  conventions:
    - &linkerd
      name_labels: [deployment, statefulset]
      matchers: direction=inbound,target_port!=4191,route_name!=probe
      scope_labels: [namespace]
      requests: response_total
      errors: '{classification="failure"}'
      refused: ['{status_code="429"}', '{grpc_status="8"}']
      abandoned: '{grpc_status="1"}'
      without_work: '{status_code=~"40[1345]"}'
      arrivals: request_total
      blind_spots: HTTP requests whose client gave up are load, but are not counted as bad
      histogram: response_latency_ms
      unit: milliseconds
    # The pods of an Argo Rollout have only their ReplicaSet, which ends with the hash of its template.
    - <<: *linkerd
      name_labels: [replicaset]
      name_pattern: NAME-[bcdfghjklmnpqrstvwxz2456789]{1,10}

micrometer:
  sees: []
  per_replica: true
  conventions:
    - &micrometer
      <<: *status
      name_labels: &application [application, app, service, job]
      scope_labels: [namespace]
      requests: http_server_requests_seconds_count
      errors: ['{status=~"5.."}', '{outcome="SERVER_ERROR"}']
      abandoned: '{status=~"499|RESET"}'
      blind_spots: &inside requests whose client gave up count as successful, unless the server notices that
      histogram: http_server_requests_seconds
      pool_size: [tomcat_threads_config_max_threads, jetty_threads_config_max]
    # Its registry for OTLP counts in milliseconds.
    - <<: *micrometer
      name_labels: [application, app, service, job, service_name]
      requests: http_server_requests_milliseconds_count
      histogram: http_server_requests_milliseconds
      unit: milliseconds

otel:
  sees: []
  per_replica: true
  conventions:
    # Names that were translated for Prometheus.
    - name_labels: &service [job, service_name]
      requests: http_server_request_duration_seconds_count
      errors: ['{http_response_status_code=~"5.."}', '{error_type!=""}']
      refused: '{http_response_status_code="429"}'
      abandoned: '{http_response_status_code="499"}'
      without_work: '{http_response_status_code=~"40[1345]"}'
      blind_spots: *inside
      histogram: http_server_request_duration_seconds
    # Names with dots, with and without the unit.
    - &dotted
      name_labels: [job]
      requests: http.server.request.duration_seconds_count
      errors: ['{http.response.status_code=~"5.."}', '{error.type!=""}']
      refused: '{http.response.status_code="429"}'
      abandoned: '{http.response.status_code="499"}'
      without_work: '{http.response.status_code=~"40[1345]"}'
      blind_spots: *inside
      histogram: http.server.request.duration_seconds
    - <<: *dotted
      requests: http.server.request.duration_count
      histogram: http.server.request.duration
    # Semantic conventions before 1.21.
    - name_labels: *service
      requests: http_server_duration_milliseconds_count
      errors: '{http_status_code=~"5.."}'
      refused: '{http_status_code="429"}'
      abandoned: '{http_status_code="499"}'
      without_work: '{http_status_code=~"40[1345]"}'
      blind_spots: *inside
      histogram: http_server_duration_milliseconds
      unit: milliseconds

spanmetrics:
  sees: []
  conventions:
    # Beyla and the Collector in seconds. They have the counter of the next one, so the histogram counts.
    - &spans
      name_labels: [service_name]
      matchers: span_kind=SPAN_KIND_SERVER
      requests: traces_span_metrics_duration_seconds_count
      errors: ['{status_code="STATUS_CODE_ERROR"}', '{otel_status_code="ERROR"}']
      refused: '{http_response_status_code="429"}'
      without_work: '{http_response_status_code=~"40[1345]"}'
      blind_spots:
        - sampling lowers the load
        - 429s and 404s count as successful, unless http.response.status_code is a dimension
      histogram: traces_span_metrics_duration_seconds
      unit: seconds
    # The connector of the OpenTelemetry Collector.
    - <<: *spans
      requests: traces_span_metrics_calls_total
      histogram: traces_span_metrics_duration_milliseconds
      unit: milliseconds
    # Tempo and Beyla.
    - <<: *spans
      name_labels: [service_name, service]
      requests: traces_spanmetrics_calls_total
      histogram: traces_spanmetrics_latency
      unit: seconds

http:
  sees: []
  per_replica: true
  conventions:
    - &http
      name_labels: *application
      scope_labels: [namespace]
      requests: http_requests_total
      errors: ['{code=~"5.."}', '{status=~"5.."}', '{status_code=~"5.."}']
      refused: ['{code="429"}', '{status="429"}', '{status_code="429"}']
      abandoned: ['{code="499"}', '{status="499"}', '{status_code="499"}']
      without_work: ['{code=~"40[1345]"}', '{status=~"40[1345]"}', '{status_code=~"40[1345]"}']
      blind_spots:
        - *inside
        - with statuses in classes such as 4xx, refused requests count as successful
        - if the histogram has no status, a scanner's 404s count as load
      histogram: http_request_duration_seconds
    # Express and prometheus-net.
    - <<: *http
      requests: http_request_duration_seconds_count

django:
  sees: []
  per_replica: true
  conventions:
    - name_labels: *application
      scope_labels: [namespace]
      requests: django_http_responses_total_by_status_total
      errors: '{status=~"5.."}'
      refused: '{status="429"}'
      histogram: django_http_requests_latency_including_middlewares_seconds

grpc:
  sees: []
  per_replica: true
  conventions:
    # The interceptors for Go and Java. The time of a stream is no response time.
    - name_labels: [application, app, service, job, grpc_service]
      scope_labels: [namespace]
      requests: grpc_server_handled_total
      errors: '{grpc_code=~"(?i)unknown|deadline_?exceeded|internal|unavailable|data_?loss"}'
      refused: '{grpc_code=~"(?i)resource_?exhausted"}'
      abandoned: '{grpc_code=~"(?i)cancell?ed"}'
      arrivals: grpc_server_started_total
      histogram: grpc_server_handling_seconds{grpc_type=~"(?i)unary"}
    # gRPC's own metrics.
    - name_labels: *service
      requests: grpc_server_call_duration_seconds_count
      errors: '{grpc_status=~"UNKNOWN|DEADLINE_EXCEEDED|INTERNAL|UNAVAILABLE|DATA_LOSS"}'
      refused: '{grpc_status="RESOURCE_EXHAUSTED"}'
      abandoned: '{grpc_status="CANCELLED"}'
      histogram: grpc_server_call_duration_seconds
    # OpenTelemetry's conventions from 1.39 on, those before, and Beyla's.
    - name_labels: *service
      requests: rpc_server_call_duration_seconds_count
      errors: '{error_type!~"|UNIMPLEMENTED"}'
      # The label loses "response" after 1.44.
      refused: ['{rpc_response_status_code="RESOURCE_EXHAUSTED"}', '{rpc_status_code="RESOURCE_EXHAUSTED"}']
      abandoned: ['{rpc_response_status_code="CANCELLED"}', '{rpc_status_code="CANCELLED"}']
      histogram: rpc_server_call_duration_seconds
    - &rpc
      name_labels: *service
      requests: rpc_server_duration_milliseconds_count
      errors: '{rpc_grpc_status_code=~"2|4|13|14|15"}'
      refused: '{rpc_grpc_status_code="8"}'
      abandoned: '{rpc_grpc_status_code="1"}'
      histogram: rpc_server_duration_milliseconds
      unit: milliseconds
    - <<: *rpc
      name_labels: [service_name, job]
      requests: rpc_server_duration_seconds_count
      histogram: rpc_server_duration_seconds
      unit: seconds
    # Micrometer. Its label service is that of gRPC.
    - name_labels: [application, app, job]
      scope_labels: [namespace]
      requests: grpc_server_processing_duration_seconds_count
      errors: '{statusCode=~"UNKNOWN|DEADLINE_EXCEEDED|INTERNAL|UNAVAILABLE|DATA_LOSS"}'
      refused: '{statusCode="RESOURCE_EXHAUSTED"}'
      abandoned: '{statusCode="CANCELLED"}'
      histogram: grpc_server_processing_duration_seconds{methodType="UNARY"}

# Queues. Their load is the items that arrive: those that are done, and the growth of the backlog.

# Model servers. A request counts at its first token, whose time is the response time.
vllm:
  sees: [waiting]
  per_replica: true
  conventions:
    - name_labels: [model_name]
      scope_labels: [namespace]
      requests: vllm:time_to_first_token_seconds_count
      errors: vllm:request_success_total{finished_reason="error"}
      histogram: vllm:time_to_first_token_seconds
      model:
        prompt_tokens: vllm:prompt_tokens_by_source_total{source="local_compute"}
        cached_tokens: vllm:prompt_tokens_by_source_total{source="local_cache_hit"}
        transferred_tokens: vllm:prompt_tokens_by_source_total{source="external_kv_transfer"}
        generated_tokens: vllm:generation_tokens_total
        token_time: vllm:inter_token_latency_seconds
        waiting: vllm:num_requests_waiting
        deferred: vllm:num_requests_waiting_by_reason{reason="deferred"}
        running: vllm:num_requests_running
        cache: vllm:kv_cache_usage_perc
        rejected: vllm:admission_rejections_total
        split: vllm:nixl_xfer_time_seconds_count
        first_token_seconds: 2.5

sglang:
  sees: [waiting]
  per_replica: true
  conventions:
    # Without streaming the first output comes after many tokens, so only streams are timed. The series
    # without a priority are totals. Its aborts are clients that have left, and no errors.
    - name_labels: [model_name]
      scope_labels: [namespace]
      requests: sglang:time_to_first_token_seconds_count
      histogram: sglang:time_to_first_token_seconds{is_streaming!~"[Ff]alse"}
      model:
        prompt_tokens: sglang:realtime_tokens_total{mode="prefill_compute",priority=""}
        cached_tokens: sglang:realtime_tokens_total{mode="prefill_cache",priority=""}
        generated_tokens: sglang:realtime_tokens_total{mode="decode",priority=""}
        token_time: sglang:inter_token_latency_seconds
        waiting: sglang:num_queue_reqs{priority=""}
        running: sglang:num_running_reqs{priority=""}
        cache: sglang:token_usage{priority=""}
        rejected: sglang:http_responses_total{status_code="503",endpoint=~"/generate|/encode|/invocations|/v1/.*"}
        split: sglang:num_running_reqs{engine_type=~"prefill|decode"}
        first_token_seconds: 2
    # Some versions of its client library answer Prometheus 2 with these names.
    - name_labels: [model_name]
      scope_labels: [namespace]
      requests: sglang_time_to_first_token_seconds_count
      histogram: sglang_time_to_first_token_seconds{is_streaming!~"[Ff]alse"}
      model:
        prompt_tokens: sglang_realtime_tokens_total{mode="prefill_compute",priority=""}
        cached_tokens: sglang_realtime_tokens_total{mode="prefill_cache",priority=""}
        generated_tokens: sglang_realtime_tokens_total{mode="decode",priority=""}
        token_time: sglang_inter_token_latency_seconds
        waiting: sglang_num_queue_reqs{priority=""}
        running: sglang_num_running_reqs{priority=""}
        cache: sglang_token_usage{priority=""}
        rejected: sglang_http_responses_total{status_code="503",endpoint=~"/generate|/encode|/invocations|/v1/.*"}
        split: sglang_num_running_reqs{engine_type=~"prefill|decode"}
        first_token_seconds: 2

rabbitmq:
  conventions:
    # From /metrics/per-object. This backlog includes prefetched items, and these counters outlive a connection.
    - &rabbitmq
      name_labels: [queue]
      scope_labels: [vhost, namespace]
      done: rabbitmq_queue_messages_acked_total
      backlog: rabbitmq_queue_messages
      held: rabbitmq_queue_messages_unacked
      arrivals: rabbitmq_queue_exchange_messages_published_total
      stream: rabbitmq_queue_info{queue_type="rabbit_stream_queue"}
      drops: true
      outlives_workers: true
      setup: >-
        scrape /metrics/per-object of RabbitMQ 4, or /metrics/detailed with the families queue_coarse_metrics, queue_delivery_metrics
        and queue_exchange_metrics; leave management.rates_mode at basic, and let workers acknowledge by hand over AMQP 0-9-1
      blind_spots: items that are acknowledged automatically are not counted as done
    # From /metrics/detailed.
    - <<: *rabbitmq
      done: rabbitmq_detailed_queue_messages_acked_total
      backlog: rabbitmq_detailed_queue_messages
      held: rabbitmq_detailed_queue_messages_unacked
      arrivals: rabbitmq_detailed_queue_exchange_messages_published_total
      stream: rabbitmq_detailed_queue_info{queue_type="rabbit_stream_queue"}

nats:
  conventions:
    # prometheus-nats-exporter with -jsz=all.
    - &nats
      name_labels: [consumer_name]
      matchers: is_consumer_leader!=false
      scope_labels: [stream_name, account, namespace]
      offset: jetstream_consumer_delivered_consumer_seq
      unacknowledged: jetstream_consumer_num_ack_pending
      backlog: jetstream_consumer_num_pending
      drops: true
      outlives_workers: true
      setup: start prometheus-nats-exporter with -jsz=all
      blind_spots: an item that is delivered again counts as another one
    # With -prefix=nats.
    - <<: *nats
      offset: nats_consumer_delivered_consumer_seq
      unacknowledged: nats_consumer_num_ack_pending
      backlog: nats_consumer_num_pending

kafka:
  conventions:
    # kafka_exporter.
    - name_labels: [consumergroup]
      scope_labels: [namespace]
      offset: kafka_consumergroup_current_offset
      backlog: kafka_consumergroup_lag
      consumers: kafka_consumergroup_members
      <<: &kafka
        partition_labels: [topic, partition]
        rebalance_seconds: 10
        outlives_workers: true
        setup: let the consumers commit their offsets, as with enable.auto.commit
        blind_spots: an item is done only when its offset is committed
    # kafka-lag-exporter.
    - <<: *kafka
      name_labels: [group]
      scope_labels: [cluster_name, namespace]
      offset: kafka_consumergroup_group_offset
      backlog: kafka_consumergroup_group_lag

sidekiq:
  conventions:
    # yabeda-sidekiq. Each process repeats the gauge of the whole queue.
    - name_labels: [queue]
      scope_labels: [namespace]
      namespace_label: namespace
      done: sidekiq_jobs_executed_total
      backlog: sidekiq_jobs_waiting_count
      # A job's latency is observed when it starts.
      started: sidekiq_job_latency_seconds_count
      setup: scrape the exporter of yabeda-sidekiq in each worker
      blind_spots: a job that is retried counts as another one
    # prometheus_exporter.
    - name_labels: [queue]
      scope_labels: [namespace]
      namespace_label: namespace
      done: ruby_sidekiq_jobs_total
      backlog: ruby_sidekiq_queue_backlog
      setup: add PrometheusExporter::Instrumentation::Sidekiq to the server middleware of each worker
      blind_spots:
        - a job that is retried counts as another one
        - jobs in progress are not counted, so a worker with a long one looks idle

celery:
  conventions:
    # celery-exporter. It learns the queues from running workers.
    - name_labels: [queue_name]
      scope_labels: [namespace]
      done: [celery_task_succeeded_total, celery_task_failed_total, celery_task_retried_total]
      backlog: celery_queue_length
      arrivals: celery_task_sent_total
      # Its counter of started tasks would drift by each lost event.
      active: celery_worker_tasks_active
      worker_labels: [hostname]
      # It remembers the queues of 10,000 tasks.
      default_queue: celery
      kind_label: name
      setup: start the workers with -E, and set task_send_sent_event = True in all programs that send tasks
      blind_spots: the length of the queue lacks reserved tasks, and on Redis those with a priority from 3 on, so only the sent tasks show them
