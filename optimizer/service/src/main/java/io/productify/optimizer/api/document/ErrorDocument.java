package io.productify.optimizer.api.document;

import io.productify.optimizer.pipeline.ErrorCode;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.OASFactory;
import org.eclipse.microprofile.openapi.models.OpenAPI;
import org.eclipse.microprofile.openapi.models.Operation;
import org.eclipse.microprofile.openapi.models.media.Schema;
import org.eclipse.microprofile.openapi.models.media.Schema.SchemaType;
import org.eclipse.microprofile.openapi.models.parameters.Parameter;
import org.eclipse.microprofile.openapi.models.parameters.RequestBody;
import org.eclipse.microprofile.openapi.models.responses.APIResponses;

/**
 * The errors in the OpenAPI document: one schema for all bodies, and the statuses of each route.
 */
final class ErrorDocument {

  private static final String NAME = "Error";

  private ErrorDocument() {}

  static void addTo(OpenAPI document) {
    document.getComponents().addSchema(NAME, error());
    document.getPaths().getPathItems().values().stream()
        .flatMap(path -> path.getOperations().values().stream())
        .forEach(ErrorDocument::describe);
  }

  private static Schema error() {
    Schema code = schema(SchemaType.STRING, "The fixed code of the error.");
    Arrays.stream(ErrorCode.values()).map(ErrorCode::label).forEach(code::addEnumeration);
    Schema text = OASFactory.createSchema().addType(SchemaType.STRING);
    Schema violation =
        OASFactory.createSchema()
            .addType(SchemaType.OBJECT)
            .addProperty("field", text)
            .addProperty("message", text)
            .required(List.of("field", "message"));
    return schema(
            SchemaType.OBJECT,
            "Every error has a code. The code decides which other fields it has.")
        .addRequired("error")
        .addProperty("error", code)
        .addProperty(
            "message",
            schema(
                SchemaType.STRING,
                "malformed_json, forbidden, missing_histogram, metrics_unavailable, invalid_capacity, and not_found for a name: cause and remedy."))
        .addProperty(
            "violations",
            schema(SchemaType.ARRAY, "validation_failed: every wrong field.").items(violation))
        .addProperty(
            "engine", schema(SchemaType.STRING, "unknown_engine: the name in the request."))
        .addProperty(
            "known",
            schema(SchemaType.ARRAY, "unknown_engine: the names of all engines.").items(text))
        .addProperty(
            "series",
            schema(SchemaType.ARRAY, "metrics_unavailable: the series that are missing.")
                .items(text))
        .addProperty(
            "limit_bytes",
            schema(SchemaType.INTEGER, "payload_too_large: the size of the largest body, bytes."))
        .addExample(
            Map.of(
                "error",
                ErrorCode.VALIDATION_FAILED.label(),
                "violations",
                List.of(Map.of("field", "current_replicas", "message", "is required"))));
  }

  private static Schema schema(SchemaType type, String description) {
    return OASFactory.createSchema().addType(type).description(description);
  }

  /** Adds the token that every route needs and the errors that routes share, each with its body. */
  private static void describe(Operation operation) {
    APIResponses responses = operation.getResponses();
    RequestBody body = operation.getRequestBody();
    if (body != null) {
      body.setRequired(Objects.requireNonNullElse(body.getRequired(), true));
      add(responses, "400", "The body is not valid JSON of this schema.");
      add(responses, "403", "The token can only read.");
      add(responses, "413", "The body is too large.");
      add(responses, "415", "The body is not application/json.");
      add(responses, "503", "There are too many requests.");
    }
    if (Stream.ofNullable(operation.getParameters())
        .flatMap(List::stream)
        .anyMatch(parameter -> parameter.getIn() == Parameter.In.QUERY)) {
      add(responses, "422", "A parameter is wrong.");
    }
    add(responses, "400", "The request is not well formed.");
    add(responses, "401", "The bearer token is missing or wrong.");
    add(
        responses,
        "500",
        "The optimizer has a fault. Its log has the details with the request id.");
    operation.addSecurityRequirement(OASFactory.createSecurityRequirement().addScheme("bearer"));
    responses.getAPIResponses().entrySet().stream()
        .filter(response -> response.getKey().compareTo("400") >= 0)
        .forEach(response ->
            response
                .getValue()
                .setContent(
                    OASFactory.createContent()
                        .addMediaType(
                            "application/json",
                            OASFactory.createMediaType()
                                .schema(OASFactory.createSchema().ref(NAME)))));
  }

  private static void add(APIResponses responses, String status, String description) {
    if (!responses.hasAPIResponse(status)) {
      responses.addAPIResponse(status, OASFactory.createAPIResponse().description(description));
    }
  }
}
