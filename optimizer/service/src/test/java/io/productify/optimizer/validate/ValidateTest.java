package io.productify.optimizer.validate;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/**
 * The command with the real readers of all three callers. HCL needs Nomad, and is tested in e2e.
 */
class ValidateTest {
  private static final String JOB =
      """
      {"Job": {"ID": "shop", "TaskGroups": [{"Name": "other"}, {"Name": "web", "Scaling": {
        "Min": 1, "Max": 20, "Policy": {"cooldown": "10s", "check": [{"load": [{
          "source": "prometheus", "query": "vector(0)", "strategy": [{"productify-scaler": [{
            "load": "traefik:shop@nomad", "service_level": 99.9, "concurrency_per_replica": 8,
            "optimizer_token_file": "/only/on/the/agent"
      }]}]}]}]}}}]}}
      """;

  private static final String COMPOSE =
      """
      x-scaled: &scaled
        swarmctl.enable: "true"
        swarmctl.service_level: 99.9
      services:
        db: {image: postgres}
        shop:
          deploy:
            mode: replicated
            labels:
              <<: *scaled
              swarmctl.load: traefik:shop@swarm
              swarmctl.concurrency_per_replica: 8
              swarmctl.max_replicas: 20
        listed:
          deploy:
            labels: [swarmctl.enable=true, swarmctl.policy=elsewhere, swarmctl.load=cpu, swarmctl.max_cpu_utilization=70]
      """;

  private static final String MANIFEST =
      """
      ---
      apiVersion: productify.io/v1alpha1
      kind: ProductifyAutoscaler
      metadata: {name: shop, namespace: prod, annotations: {productify.io/paused: "false"}}
      spec:
        mode: serve
        scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: shop}
        maxReplicas: 20
        behavior: {scaleDown: {tolerancePercent: 10}}
        load:
          name: istio:shop
          serviceLevel: 99.9
          parameters: {concurrency_per_replica: 8}
      ---
      # Helm renders empty documents.
      ---
      apiVersion: v1
      kind: List
      items:
        - apiVersion: autoscaling/v2
          kind: HorizontalPodAutoscaler
          metadata:
            name: cart
            labels: {productify.io/mode: assist}
            annotations: {productify.io/service-level: "99.5", productify.io/min-replicas: "2"}
          spec:
            scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: cart}
            maxReplicas: 9
            metrics: [{type: Resource, resource: {name: cpu, target: {type: AverageValue, averageValue: 500m}}}]
        - apiVersion: keda.sh/v1alpha1
          kind: ScaledObject
          metadata: {name: mail, annotations: {productify.io/max-wait: 2m}}
          spec:
            scaleTargetRef: {name: mail}
            triggers: [{type: rabbitmq, metadata: {queueName: mail}}]
        - apiVersion: v1
          kind: Namespace
          metadata: {name: prod, annotations: {productify.io/pause-scale-down: 2027-01-06T08:00:00Z}}
      """;

  @TempDir private Path folder;

  private record Outcome(int code, String out) {}

  private Outcome validate(byte[] content, String... options) throws IOException {
    Path file = Files.write(folder.resolve("file"), content);
    StringWriter out = new StringWriter();
    int code =
        new CommandLine(new Validate())
            .setOut(new PrintWriter(out))
            .execute(
                Stream.concat(Stream.of(options), Stream.of(file.toString()))
                    .toArray(String[]::new));
    return new Outcome(code, out.toString().replace(file.toString(), "FILE"));
  }

  private Outcome validate(String text, String... options) throws IOException {
    return validate(text.getBytes(UTF_8), options);
  }

  private void assertError(String valid, String part, String mistake, String finding)
      throws IOException {
    assertThat(valid).containsOnlyOnce(part);

    Outcome outcome = validate(valid.replace(part, mistake));

    assertThat(outcome.out()).contains("FILE: error: " + finding);
    assertThat(outcome.code()).isOne();
  }

  @Test
  void validFilesPassHoweverTheyAreSaved() throws IOException {
    for (String text : List.of(JOB, COMPOSE, MANIFEST)) {
      int policies = text.equals(JOB) ? 1 : text.equals(COMPOSE) ? 2 : 4;
      Outcome clean =
          new Outcome(0, "files: 1, policies: %d, errors: 0, warnings: 0\n".formatted(policies));

      assertThat(validate(text, "--strict")).isEqualTo(clean);
      assertThat(validate("\uFEFF" + text.replace("\n", "\r\n"))).isEqualTo(clean);
      assertThat(validate(text.getBytes(UTF_16))).isEqualTo(clean);
    }
    assertThat(
            validate(
                    MANIFEST
                        .replace("namespace: prod,", "")
                        .replace(
                            "parameters: {concurrency_per_replica: 8}", "maxCpuUtilization: 70"),
                    "--strict")
                .code())
        .isZero();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          "service_level" | "service_levl" | service_levl is not a known key (did you mean service_level?)
          "load": "t      | "laod": "t     | laod is not a known key (did you mean load?)
          99.9            | 999            | service_level must be
          99.9            | [99.9]         | service_level must be a text
          99.9            | 99.9, "pause_scale_down": "2027-01-06" | pause_scale_down has an end that cannot be read
          99.9            | 99.9, "engine": "mlip"     | unknown engine 'mlip'
          99.9            | 99.9, "max_wait": "2m"     | max_wait needs a queue as the load
          99.9            | 99.9, "scale_up_cpu_avg": 60 | the engine milp does not use scale_up_cpu_avg
          99.9            | 99.9, "startup_grace": "soon" | startup_grace = "soon" must be a duration
          traefik:        | treafik:       | load
          "10s"           | "2m"           | cooldown = "2m" drops scale-ups
          "10s"           | "10s", "cooldown_on_scale_up": "41s" | cooldown_on_scale_up = "41s" drops scale-ups
          "10s"           | "10 min"       | cooldown = "10 min" must be a duration
          "cooldown"      | "cooldwon"     | cooldwon has no effect in a policy block (did you mean cooldown?)
          "query"         | "qurey"        | the agent needs a query
          """)
  void aMistakeInAJobNamesItsGroup(String part, String mistake, String finding) throws IOException {
    assertError(JOB, part, mistake, "job shop, group web, check load: " + finding);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          service_level     | service_levl | swarmctl.service_levl is unknown (did you mean service_level?)
          max_replicas: 20  | max_replicas: many | max_replicas must be
          max_replicas: 20  | pause_scale_down: 2027-01-06 | swarmctl.pause_scale_down has an end that cannot be read
          max_replicas: 20  | scale_down_stabilization: long | swarmctl.scale_down_stabilization=long: the label is ignored
          max_replicas: 20  | max_replicas: ${MAX} | swarmctl.max_replicas has a variable
          enable: "true"    | enabel: "true" | the labels
          mode: replicated  | mode: global | only a replicated service can be scaled
          """)
  void aMistakeInAComposeFileNamesItsService(String part, String mistake, String finding)
      throws IOException {
    assertError(COMPOSE, part, mistake, "service shop: " + finding);
  }

  @ParameterizedTest
  @CsvSource({"check, chek", "strategy, stratgy"})
  void aMistypedBlockIsAMistake(String block, String typo) throws IOException {
    assertError(
        JOB,
        '"' + block + '"',
        '"' + typo + '"',
        "job shop, group web: " + typo + " has no effect");
  }

  @Test
  void labelsOnTheContainerAreAMistake() throws IOException {
    assertError(
        COMPOSE,
        "image: postgres",
        "labels: [swarmctl.enable=true]",
        "service db: labels on the container have no effect");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          serviceLevel       | serviceLevl       | spec.load.serviceLevl is unknown (did you mean serviceLevel?)
          tolerancePercent   | tolerance         | spec.behavior.scaleDown.tolerance is unknown (did you mean tolerancePercent?)
          mode: serve        | mode: on          | spec.mode must be of the type string
          mode: serve        | mode: watch       | spec.mode must be one of
          maxReplicas: 20    | maxReplicas: 0    | spec.maxReplicas must be at least 1
          name: istio:shop   | name: shop        | spec.load.name must be of the form
          Level: 99.9        | Level: 100        | load.serviceLevel must be
          ', name: shop}'    | }                 | spec.scaleTargetRef.name is required
          concurrency_per    | concurency_per    | load.parameters.concurency_per_replica is unknown (did you mean concurrency_per_replica?)
          replica: 8         | replica: 8, pause_scale_up: 2027-01-06 | load.parameters.pause_scale_up has an end that cannot be read
          paused: "false"    | paused: "soon"    | productify.io/paused=soon cannot be read
          productify.io/v1alpha1 | productify.io/v1 | apiVersion must be productify.io/v1alpha1
          """)
  void aMistakeInAResourceNamesIt(String part, String mistake, String finding) throws IOException {
    assertError(MANIFEST, part, mistake, "ProductifyAutoscaler prod/shop: " + finding);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          mode: assist    | mode: serve    | HorizontalPodAutoscaler cart: productify.io/mode=serve cannot be read
          io/mode         | io/load        | HorizontalPodAutoscaler cart: productify.io/load has no effect as a label
          service-level   | service_level  | HorizontalPodAutoscaler cart: productify.io/service_level has no effect on this object (did you mean productify.io/service-level?)
          "99.5"          | "99,5"         | HorizontalPodAutoscaler cart: productify.io/service-level=99,5 cannot be read
          replicas: "2"   | replicas: "12" | HorizontalPodAutoscaler cart: productify.io/min-replicas=12
          max-wait: 2m    | max-wait: 2    | ScaledObject mail: productify.io/max-wait=2 cannot be read
          06T08:00:00Z    | 06             | Namespace prod: productify.io/pause-scale-down has an end that cannot be read
          """)
  void aMistakeInALabelOrAnAnnotationNamesItsObject(String part, String mistake, String finding)
      throws IOException {
    assertError(MANIFEST, part, mistake, finding);
  }

  @Test
  void aPolicyInAJobNeedNotRepeatWhatNomadTells() throws IOException {
    assertThat(
            validate(JOB.replace("concurrency_per_replica", "max_cpu_utilization"), "--strict")
                .code())
        .isZero();
    assertThat(
            validate(
                    JOB.replace("\"load\": \"traefik:shop@nomad\"", "\"app\": \"shop\"")
                        .replace("concurrency", "requests_per_second"),
                    "--strict")
                .code())
        .isZero();
  }

  @Test
  void aLongCooldownIsRightWhereACountCoversIt() throws IOException {
    String job =
        JOB.replace("\"10s\"", "\"2m\"").replace("99.9", "99.9, \"order_interval\": \"130s\"");

    assertThat(validate(job, "--strict").code()).isZero();
  }

  @Test
  void aMissingLimitOrCooldownFailsOnlyAStrictCheck() throws IOException {
    String job =
        JOB.replace("\"concurrency_per_replica\": 8,", "").replace("\"cooldown\": \"10s\",", "");

    assertThat(validate(job).out())
        .contains(
            "warning: job shop, group web, check load: it states no limit of a replica",
            "set concurrency_per_replica or",
            "cooldown is not set",
            "errors: 0, warnings: 2");
    assertThat(validate(job).code()).isZero();
    assertThat(validate(job, "--strict").code()).isOne();
    assertThat(validate(MANIFEST.replace("concurrency_per_replica: 8", "")).out())
        .contains("load.maxCpuUtilization", "warnings: 1");
    assertThat(validate(COMPOSE.replace(", swarmctl.max_cpu_utilization=70", "")).out())
        .contains("service listed: it states no limit", "set swarmctl.max_cpu_utilization\n");
  }

  @Test
  void aFileWithoutAPolicyDoesNotPassInSilence() throws IOException {
    assertThat(validate("").out()).contains("no policy was found");
    assertThat(validate("kind: Service", "--strict").code()).isOne();
  }

  @Test
  void aFileThatCannotBeReadIsNamedAndTheOthersAreStillChecked() throws IOException {
    assertThat(validate(JOB, "absent.yml").out())
        .contains("absent.yml: error: there is no such file", "files: 2, policies: 1, errors: 1");
    assertThat(validate("a: 1\na: 2").out())
        .contains("not valid YAML in line 2", "duplicate key a");
    assertThat(validate("a:\n  {{- if .Values.b }}\n  b: 1").out())
        .contains("check what it renders");
    assertThat(validate(JOB.substring(0, 100)).out()).contains("not valid JSON in line 2");
    assertThat(validate("# Größe".getBytes(ISO_8859_1)).out()).contains("it is not UTF-8");
    assertThat(validate("job \"shop\" {}", "--nomad=" + folder.resolve("absent")).out())
        .contains("HCL needs the program", "nomad job run -output");
  }
}
