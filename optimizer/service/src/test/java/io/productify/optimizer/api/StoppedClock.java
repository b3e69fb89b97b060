package io.productify.optimizer.api;

import io.quarkus.test.Mock;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Optional;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Stops the wall clock of the service during each test that has this extension. */
public final class StoppedClock implements BeforeEachCallback, AfterEachCallback {

  private static volatile Optional<Instant> stoppedAt = Optional.empty();

  static Instant now() {
    return stoppedAt.orElseGet(Instant::now);
  }

  @Produces
  @Singleton
  @Mock
  static Clock clock() {
    InstantSource source = StoppedClock::now;
    return source.withZone(ZoneOffset.UTC);
  }

  @Override
  public void beforeEach(ExtensionContext test) {
    stoppedAt = Optional.of(Instant.now());
  }

  @Override
  public void afterEach(ExtensionContext test) {
    stoppedAt = Optional.empty();
  }
}
