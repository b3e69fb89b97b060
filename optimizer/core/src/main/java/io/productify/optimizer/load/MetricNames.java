package io.productify.optimizer.load;

/** Names of the allocation metrics, which the Nomad client fixes, and of labels. */
public final class MetricNames {

  /** Gauge, MHz: processor allocated to one allocation of a task. */
  public static final String ALLOCS_CPU_ALLOCATED = "nomad_client_allocs_cpu_allocated";

  /** Gauge, bytes: memory allocated to one allocation of a task. */
  public static final String ALLOCS_MEMORY_ALLOCATED = "nomad_client_allocs_memory_allocated";

  /** Label of an application series that names the application. */
  public static final String APP_LABEL = "app";

  /** Label of an allocation series that names the Nomad task group. */
  public static final String TASK_GROUP_LABEL = "task_group";

  /** Label of an allocation series that names the Nomad task. */
  public static final String TASK_LABEL = "task";

  /** Label that Prometheus adds to every series: the scrape target it came from. */
  public static final String INSTANCE_LABEL = "instance";

  private MetricNames() {}
}
