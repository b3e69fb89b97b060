package io.productify.strategy.source;

/** A query without a usable answer. The message is for an operator. */
final class QueryFailedException extends RuntimeException {

  QueryFailedException(String words) {
    super(words);
  }
}
