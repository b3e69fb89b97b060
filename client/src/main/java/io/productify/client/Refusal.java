package io.productify.client;

import java.util.Map;
import java.util.TreeMap;

/** The optimizer has answered with an error. */
public final class Refusal extends Failure {

  private final Json error;

  Refusal(Http.Answer answer) {
    super(
        answer.status() == 401
            ? "the optimizer refuses the token: both need the same one"
            : "the optimizer answered " + answer.status() + " " + answer.body());
    this.error = answer.body();
  }

  /** Returns the body of the answer. */
  public Json error() {
    return error;
  }

  /** Returns the fields of the request that are wrong, each with the cause. */
  public Map<String, String> violations() {
    Map<String, String> wrong = new TreeMap<>();
    error.list("violations").forEach(one -> wrong.put(one.text("field"), one.text("message")));
    if (error.text("error").equals("unknown_engine")) {
      wrong.put("engine", "must be one of " + error.at("known"));
    }
    return wrong;
  }
}
