package io.productify.optimizer.simulation.service;

import java.util.Map;
import java.util.function.DoubleSupplier;

/**
 * A series that a broker or a model server exports.
 *
 * @param query the name by which the results of queries find it
 */
public record Exported(String query, Map<String, String> labels, DoubleSupplier value) {

  Exported(String query, DoubleSupplier value) {
    this(query, Map.of(), value);
  }
}
