package io.productify.optimizer.api.document;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import io.productify.optimizer.adapters.json.CommandsResponse;
import io.productify.optimizer.adapters.json.DecisionsResponse;
import io.productify.optimizer.api.commands.CommandRequest;
import io.productify.optimizer.api.console.ApplicationBody;
import io.productify.optimizer.api.console.ApplicationsResponse;
import io.productify.optimizer.api.console.HistoryBody;
import io.productify.optimizer.api.console.WeekBody;
import io.productify.optimizer.api.decisions.OutcomeResource;
import io.productify.optimizer.api.loads.LoadMatchResource;
import io.productify.optimizer.api.loads.LoadsResource;
import io.productify.optimizer.api.loads.PodLoadsResource;
import io.productify.optimizer.api.plan.EventsResource;
import io.productify.optimizer.api.plan.HostsResource;
import io.productify.optimizer.api.plan.OptimizeRequest;
import io.productify.optimizer.api.plan.OptimizeResponse;
import io.productify.optimizer.api.serving.ModelsResponse;
import io.productify.optimizer.api.serving.ServingBody;
import io.productify.optimizer.api.serving.ServingsResponse;
import io.productify.optimizer.plan.engine.policy.PolicyCatalog;
import io.productify.optimizer.plan.engine.policy.PolicyField;
import io.productify.optimizer.plan.request.Parameter;
import io.quarkus.smallrye.openapi.OpenApiFilter;
import jakarta.validation.constraints.NotNull;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.eclipse.microprofile.openapi.OASFactory;
import org.eclipse.microprofile.openapi.OASFilter;
import org.eclipse.microprofile.openapi.models.OpenAPI;
import org.eclipse.microprofile.openapi.models.media.Schema;
import org.eclipse.microprofile.openapi.models.media.Schema.SchemaType;
import org.jspecify.annotations.Nullable;

/**
 * Completes the OpenAPI document when the service is built.
 *
 * <p>The framework takes names and types from the records of the bodies. This class adds required
 * fields, fields that may be null, the range of each planning parameter, and the {@linkplain
 * ErrorDocument errors}.
 */
@OpenApiFilter(stages = OpenApiFilter.RunStage.BUILD)
public final class ApiDocument implements OASFilter {

  private static final ObjectMapper JSON =
      new ObjectMapper().setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE);

  /** In these and in their parts, only the fields with {@code @NotNull} are required. */
  private static final List<Class<?>> REQUESTS =
      List.of(
          OptimizeRequest.class,
          HostsResource.Request.class,
          LoadMatchResource.WorkloadRequest.class,
          PodLoadsResource.PodLoadsRequest.class,
          OutcomeResource.OutcomeReport.class,
          EventsResource.EventReport.class,
          CommandRequest.class);

  private static final List<Class<?>> RESPONSES =
      List.of(
          OptimizeResponse.class,
          HostsResource.Response.class,
          ModelsResponse.class,
          LoadsResource.LoadsResponse.class,
          LoadMatchResource.WorkloadLoadResponse.class,
          PodLoadsResource.PodLoadsResponse.class,
          ServingsResponse.class,
          ServingBody.class,
          ApplicationsResponse.class,
          ApplicationBody.class,
          WeekBody.class,
          HistoryBody.class,
          DecisionsResponse.class,
          CommandsResponse.class);

  @Override
  public void filterOpenAPI(OpenAPI document) {
    Map<String, Schema> schemas = document.getComponents().getSchemas();
    Set<Class<?>> done = new HashSet<>();
    // A record that responses repeat from a request keeps the rules of the request.
    REQUESTS.forEach(body -> complete(schemas, JSON.constructType(body), true, done));
    RESPONSES.forEach(body -> complete(schemas, JSON.constructType(body), false, done));
    named(schemas, "OptimizeRequest").addProperty("overrides", overrides());
    named(schemas, "Sample").setAnyOf(samples());
    ErrorDocument.addTo(document);
  }

  /** Completes the schema of a record and of the records in it. */
  private static void complete(
      Map<String, Schema> schemas, JavaType type, boolean sent, Set<Class<?>> done) {
    if (type.getContentType() != null) {
      complete(schemas, type.getContentType(), sent, done);
    }
    Class<?> body = type.getRawClass();
    if (!body.isRecord() || !done.add(body)) {
      return;
    }
    Schema schema = named(schemas, schemaName(body));
    BeanDescription bean = JSON.getSerializationConfig().introspect(type);
    schema.setRequired(null);
    for (BeanPropertyDefinition property : bean.findProperties()) {
      AnnotatedType declared = component(body, property.getInternalName()).getAnnotatedType();
      boolean leftOut =
          bean.findPropertyInclusion(JsonInclude.Value.empty())
                  .withOverrides(property.findInclusion())
                  .getValueInclusion()
              == JsonInclude.Include.NON_NULL;
      boolean demanded = declared.isAnnotationPresent(NotNull.class);
      if (sent ? demanded : !leftOut) {
        schema.addRequired(property.getName());
      }
      boolean orNull =
          declared.isAnnotationPresent(Nullable.class) && !demanded && (sent || !leftOut);
      Schema value = named(schema.getProperties(), property.getName());
      allowNullsIn(value, declared);
      schema.addProperty(property.getName(), orNull ? orNull(value) : value);
      complete(schemas, property.getPrimaryType(), sent, done);
    }
  }

  private static Schema named(Map<String, Schema> schemas, String name) {
    return Objects.requireNonNull(schemas.get(name), name);
  }

  private static String schemaName(Class<?> body) {
    org.eclipse.microprofile.openapi.annotations.media.Schema named =
        body.getAnnotation(org.eclipse.microprofile.openapi.annotations.media.Schema.class);
    return named == null || named.name().isEmpty() ? body.getSimpleName() : named.name();
  }

  private static RecordComponent component(Class<?> body, String name) {
    return Arrays.stream(body.getRecordComponents())
        .filter(component -> component.getName().equals(name))
        .findFirst()
        .orElseThrow(() -> new IllegalStateException(body + " has no component " + name));
  }

  /** Items of a list and values of a map may be null, too. */
  private static void allowNullsIn(Schema schema, AnnotatedType declared) {
    if (!(declared instanceof AnnotatedParameterizedType generic)) {
      return;
    }
    AnnotatedType[] arguments = generic.getAnnotatedActualTypeArguments();
    if (!arguments[arguments.length - 1].isAnnotationPresent(Nullable.class)) {
      return;
    }
    if (schema.getItems() != null) {
      schema.setItems(orNull(schema.getItems()));
    } else if (schema.getAdditionalPropertiesSchema() != null) {
      schema.setAdditionalPropertiesSchema(orNull(schema.getAdditionalPropertiesSchema()));
    }
  }

  private static Schema orNull(Schema schema) {
    if (schema.getRef() != null
        || schema.getEnumeration() != null
        || "date-time".equals(schema.getFormat())) {
      return OASFactory.createSchema()
          .addAnyOf(schema)
          .addAnyOf(OASFactory.createSchema().addType(SchemaType.NULL));
    }
    if (schema.getType() != null) {
      schema.addType(SchemaType.NULL);
    }
    return schema;
  }

  /** A sample needs a time only if it has a value. */
  private static List<Schema> samples() {
    return List.of(
        OASFactory.createSchema()
            .addProperty(
                "timestamp",
                OASFactory.createSchema().addType(SchemaType.STRING).format("date-time"))
            .addRequired("timestamp"),
        OASFactory.createSchema()
            .addProperty("value", OASFactory.createSchema().addType(SchemaType.NULL)));
  }

  /** The planning parameters with their ranges, and the fields of a policy. */
  private static Schema overrides() {
    Schema overrides =
        OASFactory.createSchema()
            .addType(SchemaType.OBJECT)
            .addType(SchemaType.NULL)
            .description(
                "Planning parameters and policy fields for this request. A policy field with an"
                    + " invalid value is ignored.")
            .additionalPropertiesSchema(OASFactory.createSchema().booleanSchema(false))
            .addExample(Map.of("max_scale_up", 8, "risk", "band"));
    for (Parameter parameter : Parameter.values()) {
      overrides.addProperty(parameter.key(), legal(parameter.schema()));
    }
    overrides.addProperty(PolicyCatalog.TEMPLATE, OASFactory.createSchema());
    for (PolicyField field : PolicyField.values()) {
      overrides.addProperty(field.key(), OASFactory.createSchema());
    }
    return overrides;
  }

  private static Schema legal(Map<String, Object> keywords) {
    Schema schema = OASFactory.createSchema();
    keywords.forEach((keyword, value) -> {
      switch (keyword) {
        case "type" ->
            schema.addType(SchemaType.valueOf(value.toString().toUpperCase(Locale.ROOT)));
        case "minimum" -> schema.setMinimum(new BigDecimal(value.toString()));
        case "exclusiveMinimum" -> schema.setExclusiveMinimum(new BigDecimal(value.toString()));
        case "maximum" -> schema.setMaximum(new BigDecimal(value.toString()));
        case "enum" -> ((List<?>) value).forEach(schema::addEnumeration);
        default -> throw new IllegalStateException(keyword + " has no place in the document");
      }
    });
    return schema;
  }
}
