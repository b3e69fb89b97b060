package io.productify.strategy.policy;

import io.productify.client.SmallFiles;
import io.productify.control.Follower;
import io.productify.control.Limits;
import io.productify.control.Platform.OrderTiming;
import io.productify.strategy.plan.Evaluation.Check;
import io.productify.strategy.policy.StrategyConfig.CheckIdentity.Application;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The settings of one check, from its strategy block and the agent's configuration.
 *
 * @param application the application to scale
 * @param follower limits, startup grace and stabilizer
 * @param planning settings of the plans
 * @param optimizerUrl base address of the optimizer, http or https
 * @param credential bearer token for the optimizer
 * @param warnings settings that are valid but probably a mistake
 * @param misspelled those of the warnings for which a check gets no plan
 */
public record StrategyConfig(
    Application application,
    Follower follower,
    Planning planning,
    URI optimizerUrl,
    Optional<Credential> credential,
    List<String> warnings,
    List<String> misspelled) {

  /** Returns these settings within the limits of the policy around them. */
  public StrategyConfig within(Limits outer) {
    Limits both =
        new Limits(
            Math.clamp(limits().min(), outer.min(), outer.max()),
            Math.clamp(limits().max(), outer.min(), outer.max()));
    return new StrategyConfig(
        application,
        new Follower(follower.platform(), both, follower.stabilization(), follower.settings()),
        planning,
        optimizerUrl,
        credential,
        warnings,
        misspelled);
  }

  /** Returns the settings with which to tell the optimizer of a mistake. */
  public StrategyConfig refusedFor(String mistake) {
    return new StrategyConfig(
        application, follower, planning, optimizerUrl, credential, warnings, List.of(mistake));
  }

  /**
   * Tells whether the block itself pauses scale-ups. An end that cannot be read pauses them too.
   */
  public boolean pausesScaleUps(Instant now) {
    Object pause = planning.overrides().getOrDefault("pause_scale_up", false);
    try {
      return !pause.equals(false)
          && now.isBefore(OffsetDateTime.parse(pause.toString()).toInstant());
    } catch (DateTimeParseException e) {
      return true;
    }
  }

  /** Returns the check's smallest and largest count. */
  public Limits limits() {
    return follower.limits();
  }

  /** Returns the startup grace and the order interval. */
  public OrderTiming orderTiming() {
    return follower.platform().orders().orElseThrow();
  }

  /** Returns the optimizer's scheme, host and port: equal for checks that use the same server. */
  public String optimizerOrigin() {
    return (optimizerUrl.getScheme() + "://" + optimizerUrl.getRawAuthority())
        .toLowerCase(Locale.ROOT);
  }

  /** Returns the address of {@code POST /optimize}. */
  public URI optimizeUri() {
    String base = optimizerUrl.toString();
    return URI.create((base.endsWith("/") ? base : base + "/") + "optimize");
  }

  /** Returns the token to send, if there is one. {@code warn} receives problems with its file. */
  public Optional<String> token(Consumer<String> warn) {
    return credential.map(known -> known.token(warn));
  }

  /**
   * The settings of a check's plans.
   *
   * @param cacheSeconds length of a plan, 1 to 3600 seconds
   * @param runDeadline longest wait of an evaluation for a plan
   * @param waitsInLine whether that wait begins anew while the optimizer plans for other checks
   * @param engine the engine to ask for; absent for the optimizer's own choice
   * @param overrides planning parameters by name, each a BigDecimal, Boolean or String
   */
  public record Planning(
      int cacheSeconds,
      Duration runDeadline,
      boolean waitsInLine,
      Optional<String> engine,
      Map<String, Object> overrides) {

    static final int MIN_CACHE_SECONDS = 1;
    static final int MAX_CACHE_SECONDS = 3600;

    public Planning {
      overrides = Map.copyOf(overrides);
      if (cacheSeconds < MIN_CACHE_SECONDS || cacheSeconds > MAX_CACHE_SECONDS) {
        throw new IllegalArgumentException(
            "cacheSeconds must be 1 to 3600 seconds, was " + cacheSeconds);
      }
    }
  }

  /**
   * A bearer token, or the file that holds it. The file is read for every request, so that the
   * token can be rotated. While the file is missing or invalid, the previous token stays in use.
   */
  public static final class Credential {

    static final String TOKEN_RULE = "must be 1 to 4096 visible ASCII characters";
    static final String FILE_RULE =
        "must be the absolute path of a readable file of at most 4096 bytes that holds the token"
            + " alone";
    private static final int MAX_BYTES = 4096;
    private static final Pattern TOKEN = Pattern.compile("[\\x21-\\x7e]{1,4096}");

    private final Optional<Path> file;
    private final AtomicBoolean warned = new AtomicBoolean();
    private volatile String token;

    private Credential(Optional<Path> file, String token) {
      this.file = file;
      this.token = token;
    }

    /** Returns the credential, or nothing if {@code token} cannot be sent in an HTTP header. */
    static Optional<Credential> of(String token) {
      return TOKEN.matcher(token).matches()
          ? Optional.of(new Credential(Optional.empty(), token))
          : Optional.empty();
    }

    /** Reads the token in {@code file}. Blanks and line ends around it are ignored. */
    static Credential in(Path file) throws IOException {
      return new Credential(Optional.of(file), tokenIn(file));
    }

    String token(Consumer<String> warn) {
      if (file.isPresent()) {
        try {
          token = tokenIn(file.get());
          warned.set(false);
        } catch (IOException e) {
          if (!warned.getAndSet(true)) {
            warn.accept(
                "the previous token stays in use: optimizer_token_file = \""
                    + file.get()
                    + "\" "
                    + FILE_RULE);
          }
        }
      }
      return token;
    }

    private static String tokenIn(Path file) throws IOException {
      String token =
          new String(SmallFiles.read(file, MAX_BYTES), StandardCharsets.UTF_8)
              .replace("\uFEFF", "")
              .strip();
      if (!TOKEN.matcher(token).matches()) {
        throw new IOException("the token " + TOKEN_RULE);
      }
      return token;
    }
  }

  /**
   * The key of a check: evaluations with the same key share one plan and one history.
   *
   * @param check the policy's check
   * @param application the application to scale, with its group
   */
  public record CheckIdentity(Check check, Application application) {

    // The agent expands a short Nomad APM query to
    // taskgroup_<op>_<metric>/<group>/<job>@<namespace>.
    private static final Pattern NOMAD_QUERY =
        Pattern.compile("taskgroup_[^/]+/([A-Za-z0-9_.:-]{1,256})/(.+)@([^@]+)");

    /**
     * The application to scale. A text that is not set is empty.
     *
     * @param metricAppName the {@code app} label of its metrics; required without {@code load}
     * @param group its Nomad task group
     * @param task its Nomad task
     * @param load its load: {@code SOURCE:NAME}, {@code cpu} or {@code query}
     * @param loadMatchers label matchers that narrow the load
     * @param namespace its Nomad namespace
     * @param job its Nomad job
     */
    public record Application(
        String metricAppName,
        String group,
        String task,
        String load,
        String loadMatchers,
        String namespace,
        String job) {

      public Application {
        if (metricAppName.isEmpty() && load.isEmpty()) {
          throw new IllegalArgumentException("metricAppName and load must not both be empty");
        }
      }

      /** Creates an application with the optimizer's default load. */
      public Application(String metricAppName, String group, String task) {
        this(metricAppName, group, task, "", "", "", "");
      }

      /** Returns the name that the optimizer gives it: that of its series, or else of its job. */
      public String name() {
        if (!metricAppName.isEmpty()) {
          return metricAppName;
        }
        return (load.equals("query") || isCpu()) && !job.isEmpty()
            ? job
            : load.substring(load.indexOf(':') + 1);
      }

      private boolean isCpu() {
        return load.equalsIgnoreCase("cpu");
      }

      /** Other loads get no job and namespace, because these would change their identity. */
      private Application completedBy(MatchResult query) {
        return new Application(
            metricAppName,
            group.isEmpty() ? query.group(1) : group,
            task,
            load,
            loadMatchers,
            namespace.isEmpty() && isCpu() ? query.group(3) : namespace,
            job.isEmpty() && isCpu() ? query.group(2) : job);
      }
    }

    /**
     * Returns the key of a check. A Nomad APM query tells a missing group and, for CPU, the job.
     */
    public static CheckIdentity of(Check check, Application application) {
      Matcher expanded = NOMAD_QUERY.matcher(check.query());
      return new CheckIdentity(
          check, expanded.matches() ? application.completedBy(expanded) : application);
    }

    /** Returns the task group that the query or the block names. */
    public Optional<GroupName> namedGroup() {
      Matcher expanded = NOMAD_QUERY.matcher(check.query());
      if (expanded.matches()) {
        return Optional.of(new GroupName(expanded.group(3), expanded.group(2), expanded.group(1)));
      }
      return Optional.of(
              new GroupName(
                  application.namespace.isEmpty() ? "default" : application.namespace,
                  application.job,
                  application.group))
          .filter(name -> !name.job().isEmpty() && !name.group().isEmpty());
    }
  }
}
