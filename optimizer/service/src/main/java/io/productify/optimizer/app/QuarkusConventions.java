package io.productify.optimizer.app;

import io.productify.optimizer.wiring.config.Configuration;
import io.quarkus.runtime.configuration.ConfigUtils;
import io.smallrye.config.SmallRyeConfigBuilder;

/** Lets the commands follow {@code quarkus.profile} and {@code quarkus.config.locations}. */
public final class QuarkusConventions implements Configuration.Conventions {

  @Override
  public SmallRyeConfigBuilder builder() {
    return ConfigUtils.emptyConfigBuilder();
  }
}
