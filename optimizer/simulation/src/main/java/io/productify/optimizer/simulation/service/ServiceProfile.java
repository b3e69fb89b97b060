package io.productify.optimizer.simulation.service;

import java.util.Optional;

/**
 * The replicas and clients of a service that is played request by request. It begins as a thread
 * pool that serves 16 requests per second when saturated; each method changes it and returns it.
 * Times are seconds.
 */
public final class ServiceProfile {

  /** The places of a queue that refuses no request. */
  public static final int UNBOUNDED = Integer.MAX_VALUE;

  int workers = 4;
  double workSeconds = 0.25;
  double sigma = 0.6;
  int queue = 20;
  double errorShare = 1e-4;
  double warmUpSeconds;
  double dropSeconds;
  double timeoutSeconds = 5;
  int retries;
  boolean sheds;
  boolean held;
  double leavingShare;
  double waitSeconds;
  boolean hidesWaiting;
  boolean failsFast;
  boolean countsInside;
  boolean exportsPoolSize;
  int threads;
  Optional<MemoryProfile> memory = Optional.empty();
  boolean worksForLeftClients;
  double speedSpread;
  double busyZone = 1;
  double weightSpread;
  double sessionSeconds;
  Optional<CpuProfile> cpu = Optional.empty();
  NoiseProfile noise = new NoiseProfile();

  public ServiceProfile noise(NoiseProfile profile) {
    noise = profile;
    return this;
  }

  public NoiseProfile noise() {
    return noise;
  }

  public double workSeconds() {
    return workSeconds;
  }

  /** Sets the workers of a replica, and the mean time for which a request holds one. */
  public ServiceProfile workers(int count, double seconds) {
    workers = count;
    workSeconds = seconds;
    return this;
  }

  /** Sets the standard deviation of the logarithm of the work. */
  public ServiceProfile workVaries(double logDeviation) {
    sigma = logDeviation;
    return this;
  }

  /** Sets a further time of each request in which it holds no worker, as in an event loop. */
  public ServiceProfile awaits(double seconds) {
    waitSeconds = seconds;
    return this;
  }

  /** Leaves the time in the queue out of the response times, as an application's own metrics do. */
  public ServiceProfile hidesWaiting() {
    hidesWaiting = true;
    return this;
  }

  /**
   * Lets each replica count what its workers have finished, with their time alone, in the place of
   * a proxy.
   */
  public ServiceProfile countsInside() {
    countsInside = true;
    return this;
  }

  /** Lets a replica export the number of its workers, and behind a proxy the busy ones too. */
  public ServiceProfile exportsPoolSize(boolean exports) {
    exportsPoolSize = exports;
    return this;
  }

  /**
   * Lets such a replica export more threads than it has workers, as Tomcat does in front of a few
   * cores or connections. Requests then wait in a thread, so their time includes that.
   */
  public ServiceProfile exportsThreads(int count) {
    threads = count;
    return this;
  }

  public boolean isCountedInside() {
    return countsInside;
  }

  /** Gives the replicas a memory that kills them at its limit. It has series if their CPU has. */
  public ServiceProfile memory(MemoryProfile profile) {
    memory = Optional.of(profile);
    return this;
  }

  /** Lets a request that gets a 500 take no work. */
  public ServiceProfile failsFast() {
    failsFast = true;
    return this;
  }

  /** Sets the places in a replica's queue. Further requests get a 503. */
  public ServiceProfile queue(int places) {
    queue = places;
    return this;
  }

  /** Lets the proxy hold requests while no replica serves. */
  public ServiceProfile held() {
    held = true;
    return this;
  }

  /** Lets a full replica answer 429 instead. */
  public ServiceProfile sheds(boolean with429) {
    sheds = with429;
    return this;
  }

  /**
   * Sets the share of the requests whose client leaves at any load. The proxy counts that as a 499.
   */
  public ServiceProfile clientsLeave(double share) {
    leavingShare = share;
    return this;
  }

  /** Sets the share of the requests that gets a 500 at any load. */
  public ServiceProfile alwaysFails(double share) {
    errorShare = share;
    return this;
  }

  /** Sets the time in which the work of a new replica falls from three times the usual one. */
  public ServiceProfile warmUp(double seconds) {
    warmUpSeconds = seconds;
    return this;
  }

  /** Lets a replica drop its requests when it stops, and those that it gets for some time after. */
  public ServiceProfile dropsAtStop(double seconds) {
    dropSeconds = seconds;
    return this;
  }

  /** Sets the time after which a client gives up. The proxy counts that as a 499. */
  public ServiceProfile timeout(double seconds) {
    timeoutSeconds = seconds;
    return this;
  }

  /** Sets how often a client sends a bad request again. */
  public ServiceProfile retries(int times) {
    retries = times;
    return this;
  }

  /** Lets a replica work also on the waiting requests whose client has given up. */
  public ServiceProfile worksForLeftClients(boolean works) {
    worksForLeftClients = works;
    return this;
  }

  /** Lets replicas differ in speed by up to a share, as on nodes of different age. */
  public ServiceProfile speedVaries(double share) {
    speedSpread = share;
    return this;
  }

  /** Lets the proxy give a replica up to a share more or fewer requests than the mean. */
  public ServiceProfile uneven(double share) {
    weightSpread = share;
    return this;
  }

  /**
   * Gives every third replica a multiple of the others' requests, as in a zone with more clients.
   */
  public ServiceProfile busyZone(double multiple) {
    busyZone = multiple;
    return this;
  }

  /** Lets clients stay with their replica for a mean time; 0 balances each request. */
  public ServiceProfile sticky(double seconds) {
    sessionSeconds = seconds;
    return this;
  }

  /** Gives the replicas series of their CPU. */
  public ServiceProfile cpu(CpuProfile profile) {
    cpu = Optional.of(profile);
    return this;
  }

  public Optional<CpuProfile> cpu() {
    return cpu;
  }

  /**
   * Returns the utilization of the slowest replica with the highest weight, divided by the mean.
   */
  public double mostUneven() {
    return (1 + weightSpread) / (1 - speedSpread);
  }

  /** Returns the requests per second of a saturated replica. */
  public double throughput() {
    return workers / workSeconds;
  }

  @Override
  public String toString() {
    return "%d workers of %s s, queue %s, %s errors, warm-up %s s, drops for %s s, timeout %s s, %d retries"
            .formatted(
                workers,
                workSeconds,
                queue == UNBOUNDED ? "unbounded" : queue + (sheds ? " then 429" : ""),
                errorShare,
                warmUpSeconds,
                dropSeconds,
                timeoutSeconds,
                retries)
        + (worksForLeftClients ? ", works for clients that have left" : "")
        + (speedSpread > 0 ? ", speeds vary by " + speedSpread : "")
        + (weightSpread > 0 ? ", weights vary by " + weightSpread : "")
        + (sessionSeconds > 0 ? ", sessions of " + sessionSeconds + " s" : "")
        + (waitSeconds > 0 ? ", awaits " + waitSeconds + " s" : "")
        + (hidesWaiting ? ", hides its waiting" : "")
        + (failsFast ? ", fails fast" : "")
        + (leavingShare > 0 ? ", clients leave" : "")
        + ", "
        + noise
        + (countsInside ? ", counted inside" : "")
        + (exportsPoolSize ? ", exports its pool" : "")
        + (threads > 0 ? ", exports " + threads + " threads" : "")
        + memory.map(own -> ", " + own).orElse("")
        + cpu.map(own -> ", " + own).orElse("");
  }
}
