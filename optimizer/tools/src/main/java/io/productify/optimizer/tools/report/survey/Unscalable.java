package io.productify.optimizer.tools.report.survey;

import io.productify.optimizer.load.fleet.Workload;
import java.util.Optional;
import java.util.regex.Pattern;

/** Tells why the count of a workload is better left alone. */
final class Unscalable {
  /** A name that ends so is that of a database or a broker, and not that of its client. */
  private static final Pattern STORE =
      Pattern.compile(
          "(?i)(.*[-_/])?(db|database|postgres(ql)?|mysql|mariadb|mongo(db)?|redis|valkey|memcached|cassandra|clickhouse|cockroach(db)?|elasticsearch|opensearch|etcd|zookeeper|consul|vault|minio|kafka|rabbitmq|nats)([-_/](master|primary|replica|broker|server|cluster|data|node)s?)?");

  private Unscalable() {}

  static String ofKind(Workload workload) {
    return workload.kind() == Workload.Kind.JOB
        ? "it is a job, which ends with its work"
        : "it is a DaemonSet, which runs once on each node";
  }

  /**
   * Returns the reason, and the option that overrules it. An autoscaler shows that a count may
   * change.
   */
  static Optional<String> of(Match match, Workload.Spec spec, ServiceHistory history) {
    boolean autoscaled =
        (spec.minReplicas() >= 0 && !(spec.maxReplicas() <= spec.minReplicas()))
            || history.isAutoscaled();
    double most = ServiceReport.Use.of(history.usage(), spec).replicas().most();
    boolean scales = autoscaled && (most > 1 || spec.maxReplicas() > 1);
    if (match.workload().isEmpty() || (scales && !spec.onEachNode())) {
      return Optional.empty();
    }
    String why =
        spec.onEachNode()
            ? "it runs once on each node, as a global service or a system job does"
            : ofConstant(match.workload().get(), most, match.load().load().isCpu());
    return Optional.of(why + ". If it scales, add --include " + match.workloadId())
        .filter(any -> !why.isEmpty());
  }

  private static String ofConstant(Workload workload, double most, boolean onlyCpu) {
    if (workload.kind() == Workload.Kind.STATEFULSET) {
      return "it is a StatefulSet without an autoscaler, so each pod may hold data or a vote";
    }
    if (most == 1) {
      return "it always runs once, so a second copy may do its work twice";
    }
    if (STORE.matcher(workload.id()).matches()) {
      return "it has the name of a database or a broker, and a constant count";
    }
    return onlyCpu && !workload.isOfKubernetes()
        ? "it has a constant count and no counted requests, so no series tells it from a database or a batch job"
        : "";
  }
}
