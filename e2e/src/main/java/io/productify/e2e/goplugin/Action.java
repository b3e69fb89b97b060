package io.productify.e2e.goplugin;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * The result of a strategy.
 *
 * @param meta what Nomad would show beside the scaling event
 */
public record Action(long count, String reason, JsonNode meta) {}
