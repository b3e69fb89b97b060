package io.productify.optimizer.api.guard;

/**
 * A wrong field or parameter of a request.
 *
 * @param field its name in the request
 * @param message legal values, and the given value unless it is secret
 */
public record Violation(String field, String message) {}
