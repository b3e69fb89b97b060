package io.productify.optimizer.simulation.service;

/**
 * The CPU of a service's replicas, in cores, and the series that tell it. It begins as that of the
 * default {@link ServiceProfile} when it is bound by its limit; each method changes it and returns
 * it.
 */
public final class CpuProfile {

  private double perWorker = 0.5;
  double idle;
  private double request = 2;
  private double limit = 2;
  double burn;
  private double sidecarShare;
  private double sidecarLimit;
  private boolean tellsReadiness = true;
  int drainSeconds;
  boolean keepsNames;
  boolean hasEvicted;
  int namesakes;
  double namesakeCores;

  /** The use of a replica that serves. */
  public record Use(double readyAt, double main, double sidecar) {

    public double cores() {
      return main + sidecar;
    }
  }

  /** Sets the cores of a busy worker. */
  public CpuProfile perWorker(double cores) {
    perWorker = cores;
    return this;
  }

  public CpuProfile idle(double cores) {
    idle = cores;
    return this;
  }

  /**
   * Sets the size of the main container. The workers must fit into the limit, which may be
   * infinite.
   */
  public CpuProfile size(double requestCores, double limitCores) {
    request = requestCores;
    limit = limitCores;
    return this;
  }

  /** Sets the cores that a replica uses while it starts. */
  public CpuProfile burnsAtStart(double cores) {
    burn = cores;
    return this;
  }

  /** Adds a sidecar that uses a share of the workers' CPU on top, and has a limit of its own. */
  public CpuProfile sidecar(double share, double limitCores) {
    sidecarShare = share;
    sidecarLimit = limitCores;
    return this;
  }

  /** Lets a removed replica stay ready and idle for a time. */
  public CpuProfile drains(int seconds) {
    drainSeconds = seconds;
    return this;
  }

  /** Gives a new replica the name of one that has ended, as a restart or a StatefulSet does. */
  public CpuProfile restartsInPlace() {
    keepsNames = true;
    return this;
  }

  /** Adds an evicted pod of a quarter of the size. */
  public CpuProfile withAnEvictedPod() {
    hasEvicted = true;
    return this;
  }

  /** Adds replicas of the same name in another cluster, each with a steady use. */
  public CpuProfile namesakes(int replicas, double cores) {
    namesakes = replicas;
    namesakeCores = cores;
    return this;
  }

  public CpuProfile withoutReadiness() {
    tellsReadiness = false;
    return this;
  }

  /**
   * @param busy the workers that work, and do not wait
   * @param size of the replica, as a multiple of the usual one
   * @param spinning cores that it uses in a busy loop, as far as its limit allows
   */
  Use use(double readyAt, double busy, double size, double spinning) {
    double work = busy * perWorker;
    return new Use(
        readyAt,
        Math.min(size * limit, idle + work + spinning),
        Math.min(size * sidecarLimit, sidecarShare * work));
  }

  public double request() {
    return request;
  }

  public double limit() {
    return limit;
  }

  /** Returns 0 without a sidecar. */
  public double sidecarLimit() {
    return sidecarLimit;
  }

  public boolean tellsReadiness() {
    return tellsReadiness;
  }

  @Override
  public String toString() {
    return "%s cores a worker, %s idle, %s at the start, request %s, limit %s"
            .formatted(perWorker, idle, burn, request, limit)
        + (sidecarLimit > 0 ? ", a sidecar of " + sidecarLimit : "")
        + (drainSeconds > 0 ? ", draining for " + drainSeconds + " s" : "")
        + (keepsNames ? ", restarted in place" : "")
        + (hasEvicted ? ", an evicted pod" : "")
        + (namesakes > 0 ? ", " + namesakes + " in another cluster" : "")
        + (tellsReadiness ? "" : ", no readiness");
  }
}
