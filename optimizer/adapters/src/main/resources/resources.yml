# The resources that replicas export. docs/reference/load-sources.md explains the keys.
# Of the entries with one name, the first that an application has is read.

tomcat:
  name: threads
  holds_requests: true
  # Both are -1 with virtual threads.
  busy: tomcat_threads_busy_threads
  limit: tomcat_threads_config_max_threads
  pool_labels: [name]

jetty:
  name: threads
  holds_requests: true
  busy: jetty_threads_busy
  limit: jetty_threads_config_max

# Puma's own count of busy threads has the queued requests too, and older releases lack it.
puma:
  name: threads
  holds_requests: true
  idle: puma_pool_capacity
  limit: puma_max_threads

puma-prometheus-exporter:
  name: threads
  holds_requests: true
  idle: ruby_puma_thread_pool_capacity
  limit: ruby_puma_max_threads

gunicorn:
  name: workers
  holds_requests: true
  busy_seconds: gunicorn_request_duration_sum
  limit: gunicorn_workers

uwsgi:
  name: workers
  holds_requests: true
  busy_seconds: uwsgi_worker_running_time_seconds
  # The cores of a worker are its threads.
  limit: [uwsgi_worker_cores, uwsgi_workers]

# The status page does not tell pm.max_children.
php-fpm:
  name: workers
  holds_requests: true
  busy: phpfpm_active_processes
  pool_labels: [pool, scrape_uri]

# The gauge is a mean since the last export. It comes first, because a collector repeats a pushed
# counter between two exports, and its rate then rests and jumps.
node:
  name: event loop
  busy: [nodejs_eventloop_utilization_ratio, nodejs_eventloop_utilization]
  limit: 1

node-time:
  name: event loop
  busy_seconds:
    - nodejs_eventloop_time_seconds_total{nodejs_eventloop_state="active"}
    - nodejs_eventloop_time_total{nodejs_eventloop_state="active"}
  limit: 1
