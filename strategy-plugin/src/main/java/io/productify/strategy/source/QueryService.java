package io.productify.strategy.source;

import com.google.protobuf.Timestamp;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.productify.client.Failure;
import io.productify.client.RenewedHttpClient;
import io.productify.client.TlsFiles;
import io.productify.strategy.plan.Evaluation.Sample;
import io.productify.strategy.policy.InvalidConfigException;
import io.productify.strategy.policy.SourceConfig;
import io.productify.strategy.telemetry.AgentLog;
import io.productify.strategy.telemetry.AgentText;
import io.productify.strategy.telemetry.Level;
import io.productify.strategy.wire.APMPluginServiceGrpc;
import io.productify.strategy.wire.QueryRequest;
import io.productify.strategy.wire.QueryResponse;
import io.productify.strategy.wire.TimestampedMetric;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The service that the agent calls when it has started the plugin as a source. A query that fails
 * is an error in words that cost only this evaluation; those of the agent's own driver make it drop
 * the policies of all jobs.
 *
 * <p>On {@code connection refused} or {@code EOF}, agent 0.5.0 restarts its policy sources, and the
 * one for Nomad never delivers the policy of a job again. Its Prometheus driver returns these words
 * at every restart of Prometheus.
 */
public final class QueryService extends APMPluginServiceGrpc.APMPluginServiceImplBase {

  private static final int MAX_ERROR_LENGTH = 2_000;
  private static final String CERTIFICATES = "ca_cert must hold certificates in PEM form";

  private final Executor httpThreads;
  private final AgentLog log;
  private volatile @Nullable PrometheusClient prometheus;

  public QueryService(Executor httpThreads, AgentLog log) {
    this.httpThreads = httpThreads;
    this.log = log;
  }

  /** Takes the {@code config} of the agent's {@code apm} block. */
  public void configure(Map<String, String> values) throws InvalidConfigException {
    SourceConfig config = SourceConfig.parse(values);
    Consumer<String> warn =
        _ ->
            log.log(Level.WARN, "the previous certificates stay in use: " + CERTIFICATES, Map.of());
    try {
      prometheus =
          new PrometheusClient(
              config,
              new RenewedHttpClient(
                  config.tls(), PrometheusClient.CONNECT_LIMIT, httpThreads, warn));
    } catch (TlsFiles.InvalidException e) {
      throw new InvalidConfigException(SourceConfig.WHERE, List.of(CERTIFICATES));
    }
  }

  private static void fail(StreamObserver<?> call, Status status, String words) {
    call.onError(
        status.withDescription(AgentText.of(words, MAX_ERROR_LENGTH)).asRuntimeException());
  }

  @Override
  public void query(QueryRequest request, StreamObserver<QueryResponse> call) {
    PrometheusClient client = prometheus;
    if (client == null) {
      fail(call, Status.FAILED_PRECONDITION, "the source has no address: reload the agent");
      return;
    }
    Instant from = instant(request.getTimeRange().getFrom());
    Instant to = instant(request.getTimeRange().getTo());
    var _ =
        client
            .query(request.getQuery(), from, to)
            .thenApply(QueryService::response)
            .whenComplete((response, fault) -> {
              if (fault == null) {
                call.onNext(response);
                call.onCompleted();
              } else {
                fail(call, Status.UNKNOWN, words(fault));
              }
            });
  }

  private String words(Throwable fault) {
    if (fault.getCause() instanceof Failure failed) {
      return Failure.explain(failed);
    }
    log.log(Level.ERROR, "query failed", fault);
    return "the plugin failed (see its log)";
  }

  private static Instant instant(Timestamp time) {
    return Instant.ofEpochSecond(time.getSeconds(), time.getNanos());
  }

  private static QueryResponse response(List<Sample> samples) {
    QueryResponse.Builder response = QueryResponse.newBuilder();
    for (Sample sample : samples) {
      response.addTimestampedMetric(
          TimestampedMetric.newBuilder()
              .setTimestamp(Timestamp.newBuilder().setSeconds(sample.time().getEpochSecond()))
              .setValue(sample.value()));
    }
    return response.build();
  }
}
