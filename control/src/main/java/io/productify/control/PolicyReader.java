package io.productify.control;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Port: reads the policies in a platform's file with the code that reads them at run time. Each
 * caller of the optimizer provides one as a service, for {@code optimizer validate}. It runs there
 * without the libraries that talk to the platform.
 */
public interface PolicyReader {
  /** Returns the policies in a document, which is JSON. That of another platform has none. */
  List<Policy> read(String document);

  /**
   * A policy as its caller understands it.
   *
   * @param subject names the job, service or object
   * @param mistakes what the caller refuses or ignores, each with its remedy
   * @param warnings what is right only with a setting that the file does not show
   * @param request the body that it would send to the optimizer; empty if it would send none
   * @param keyOf the user's name for a field of that body; empty if this file cannot set it
   */
  record Policy(
      String subject,
      List<String> mistakes,
      List<String> warnings,
      Optional<String> request,
      UnaryOperator<String> keyOf) {

    /** Returns a policy for which no plan would be requested. */
    public static Policy withoutRequest(String subject, List<String> mistakes) {
      return new Policy(subject, mistakes, List.of(), Optional.empty(), UnaryOperator.identity());
    }
  }
}
