package io.productify.optimizer.wiring;

import io.productify.optimizer.adapters.http.Connection;
import io.productify.optimizer.adapters.nomad.NomadAccess;
import io.productify.optimizer.wiring.config.OptimizerConfig;
import java.util.Optional;

/** Reads the keys of Nomad's API. */
public final class NomadWiring {

  private NomadWiring() {}

  public static NomadAccess access(OptimizerConfig.NomadKeys keys) {
    return new NomadAccess(
        keys.address(),
        Secrets.nomadToken(keys),
        new Connection(keys.caFile(), keys.certFile(), keys.keyFile(), Optional.empty()),
        keys.nodeMeta(),
        keys.tlsServerName());
  }
}
