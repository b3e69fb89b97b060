# The pool of streaming.mjs. Its streams hold no connection.
dependency:
  name: connections
  busy_seconds: dependency_connections_busy_seconds_total
  limit: dependency_connections_max
