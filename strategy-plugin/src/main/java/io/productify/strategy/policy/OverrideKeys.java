package io.productify.strategy.policy;

import java.util.List;

/**
 * The optimizer's planning parameters and policy fields, which a check can set without {@code
 * override_}. With that prefix any name is passed on, also one of a newer optimizer.
 */
final class OverrideKeys {

  static final List<String> ALL =
      List.of(
          "service_level",
          "service_level_window_days",
          "sla_soft",
          "sla_hard",
          "soft_fraction",
          "startup_cost",
          "shutdown_cost",
          "carry_cost",
          "max_scale_up",
          "max_scale_down",
          "startup_delay",
          "spare_replicas",
          "schedule",
          "plan_lookahead_seconds",
          "budget_scope",
          "time_discount",
          "risk_aware",
          "risk",
          "forecast_quantile",
          "cost_budget_per_hour",
          "two_stream",
          "requests_per_second_per_replica",
          "latency_ms",
          "capacity_per_replica",
          "milp_time_limit_ms",
          "latency_percent",
          "max_wait",
          "max_cpu_utilization",
          "target_cpu_utilization",
          "cpu_witness",
          "learn_capacity",
          "refusals_are_overload",
          "vanished_load_hold",
          "enabled",
          "min_replicas",
          "max_replicas",
          "scale_up_cpu_avg",
          "scale_up_cpu_max",
          "memory_basis",
          "scale_up_mem_avg",
          "scale_up_mem_max",
          "scale_up_throttle",
          "scale_up_connections",
          "scale_up_request_rate",
          "scale_up_response_ms",
          "pending_stuck_seconds",
          "pending_idle_seconds",
          "node_startup_seconds",
          "scale_down_cpu",
          "scale_down_mem",
          "scale_down_connections",
          "scale_down_response_ms",
          "scale_down_max_step",
          "warm_up_seconds",
          "scale_up_duration",
          "scale_down_duration",
          "cooldown_after_up",
          "cooldown_after_down",
          "trigger_cooldown_seconds",
          "pool",
          "node_percentage",
          "node_min_servers",
          "node_max_servers",
          "node_static_servers",
          "node_class",
          "node_pool",
          "node_datacenter",
          "node_meta",
          "template");

  private OverrideKeys() {}
}
