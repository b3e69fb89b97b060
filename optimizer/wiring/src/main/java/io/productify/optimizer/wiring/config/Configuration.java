package io.productify.optimizer.wiring.config;

import io.smallrye.config.ConfigValidationException;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;
import io.smallrye.config.SmallRyeConfigBuilderCustomizer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.spi.ConfigSource;

/** Sets up the reading of the configuration, in the same way for the service and for commands. */
public final class Configuration implements SmallRyeConfigBuilderCustomizer {

  private static final ConfigFiles FILES = new ConfigFiles(Path.of(""));

  /**
   * Port: the profiles and the places of files that the service's framework adds, so that a command
   * finds the same settings as the service.
   */
  public interface Conventions {
    SmallRyeConfigBuilder builder();
  }

  /** Unknown keys get {@link #warnings}, whether they are in a file or in the environment. */
  @Override
  public void configBuilder(SmallRyeConfigBuilder builder) {
    builder
        .withMappingIgnore(ConfigKeys.PREFIX + "**")
        .withInterceptors(new TypedValues())
        .withSources(FILES.decoded());
  }

  /** Returns the keys for a command that does not start the service; none is checked yet. */
  public static SmallRyeConfig keys() {
    return builder().build();
  }

  /**
   * Reads the configuration for a command that does not start the service.
   *
   * @throws IllegalArgumentException if a value has the wrong type; the message names the key
   */
  public static OptimizerConfig read() {
    try {
      return UsedKeys.noting(
          OptimizerConfig.class,
          builder()
              .withMapping(OptimizerConfig.class)
              .build()
              .getConfigMapping(OptimizerConfig.class),
          ConfigKeys.PREFIX);
    } catch (ConfigValidationException e) {
      // The message begins with the name of an exception class.
      throw new IllegalArgumentException(
          e.getProblem(0).getMessage().replaceFirst("^[\\w.]+Exception: ", ""), e);
    }
  }

  /** Returns the defaults with some keys, whatever the environment and the files say. */
  public static OptimizerConfig of(Map<String, String> keys) {
    return new SmallRyeConfigBuilder()
        .addDefaultInterceptors()
        .withSources(new PropertiesConfigSource(keys, "given", ConfigSource.DEFAULT_ORDINAL))
        .withMapping(OptimizerConfig.class)
        .build()
        .getConfigMapping(OptimizerConfig.class);
  }

  private static SmallRyeConfigBuilder builder() {
    return ServiceLoader.load(Conventions.class)
        .findFirst()
        .map(Conventions::builder)
        .orElseGet(() -> new SmallRyeConfigBuilder().addDefaultInterceptors().addDefaultSources())
        .addDiscoveredSources()
        .withCustomizers(new Configuration());
  }

  /** Returns a sentence for each setting that has no effect. None contains a value. */
  public static List<String> warnings(Config config) {
    List<String> warnings = new ArrayList<>(UnknownKeys.of(config));
    warnings.addAll(FILES.duplicates());
    return warnings;
  }
}
