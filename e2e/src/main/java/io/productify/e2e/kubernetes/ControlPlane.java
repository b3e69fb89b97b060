package io.productify.e2e.kubernetes;

import io.productify.client.Json;
import io.productify.e2e.parts.Http;
import io.productify.e2e.parts.RealParts;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.Await;
import io.productify.e2e.process.ChildProcess;
import io.productify.e2e.process.FreePorts;
import io.productify.e2e.process.Unchecked;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;

/** etcd, API server, controller manager and scheduler on the loopback interface, with RBAC on. */
public final class ControlPlane {

  /** The API server records every request of this user. */
  static final String CONTROLLER = "system:serviceaccount:productify:productify-controller";

  static final String SECRET = "/api/v1/namespaces/productify/secrets/productify-token";

  private static final String REQUEST_TIMEOUT =
      "--request-timeout=" + Await.LIMIT.toSeconds() + "s";

  private static final String AUDIT =
      """
      apiVersion: audit.k8s.io/v1
      kind: Policy
      omitStages: [RequestReceived]
      rules: [{level: Request, users: ['%s']}, {level: None}]
      """
          .formatted(CONTROLLER);

  final Scene scene;
  final Api api;

  private final int port = FreePorts.next();
  final Path kubeconfig;
  private final boolean runsPods;
  private final String address;
  private final AtomicInteger files = new AtomicInteger();
  private Optional<String> publishedChart = Optional.empty();

  /** The exit code and the output of a command. */
  record Result(int code, String text) {

    String orThrow() {
      if (code != 0) {
        throw new IllegalStateException(text);
      }
      return text;
    }
  }

  /** Starts all parts; they end with the scene. HPAs are evaluated every 5 s. */
  ControlPlane(Scene scene) {
    this(scene, false);
  }

  /**
   * @param runsPods whether it is that of a {@link RealNode}, whose pods must reach it
   */
  ControlPlane(Scene scene, boolean runsPods) {
    this.runsPods = runsPods;
    this.address = runsPods ? RealNode.ADDRESS : "127.0.0.1";
    this.scene = scene;
    String token = UUID.randomUUID().toString();
    ChildProcess server = startApiServer(startEtcd(), token);
    server.awaitLine(0, "Serving securely");
    api = new Api("https://" + address + ":" + port, scene.path("tls/apiserver.crt"), token);
    server.awaitReady("it was ready", () -> api.has("/readyz"));
    kubeconfig = kubeconfig("admin", token, "default");
    String shared =
        "--kubeconfig="
            + kubeconfig
            + " --secure-port=0 --bind-address=127.0.0.1 --leader-elect=false --kube-api-qps=200 --kube-api-burst=200";
    start(
        "kube-controller-manager",
        shared
            + " --cloud-provider= --flex-volume-plugin-dir="
            + scene.path("flex")
            + " --horizontal-pod-autoscaler-sync-period=5s"
            + (runsPods
                ? " --root-ca-file=" + scene.path("tls/apiserver.crt")
                : " --controllers=deployment,replicaset,statefulset,"
                    + "horizontalpodautoscaling,serviceaccount,clusterrole-aggregation,resourcequota"));
    start("kube-scheduler", shared);
    RealParts.ran("kubernetes", api.get("/version").text("gitVersion"));
  }

  private String startEtcd() {
    String clients = "http://127.0.0.1:" + FreePorts.next();
    String peers = "http://127.0.0.1:" + FreePorts.next();
    start(
            "etcd",
            ("--name=one --data-dir=%1$s --listen-client-urls=%2$s --advertise-client-urls=%2$s --listen-peer-urls=%3$s"
                    + " --initial-advertise-peer-urls=%3$s --initial-cluster=one=%3$s --unsafe-no-fsync")
                .formatted(scene.path("etcd"), clients, peers))
        .awaitReady("it was healthy", () -> Http.answers(clients + "/health"));
    return clients;
  }

  private ChildProcess startApiServer(String etcd, String token) {
    Path key = scene.write("accounts.key", privateKey());
    return start(
        "kube-apiserver",
        String.join(
            " ",
            "--etcd-servers=" + etcd,
            "--secure-port=" + port,
            REQUEST_TIMEOUT,
            // Only without the endpoint reconciler may it advertise a loopback address.
            runsPods
                ? "--service-cluster-ip-range=10.214.1.0/24 --kubelet-preferred-address-types=InternalIP"
                : "--service-cluster-ip-range=127.0.26.0/24 --endpoint-reconciler-type=none",
            "--bind-address=" + address + " --advertise-address=" + address,
            "--cert-dir=" + scene.path("tls"),
            "--authorization-mode=RBAC --token-auth-file="
                + scene.write("tokens.csv", token + ",admin,admin,system:masters"),
            "--service-account-issuer=https://127.0.0.1 --service-account-key-file=" + key,
            "--service-account-signing-key-file=" + key,
            "--disable-admission-plugins=TaintNodesByCondition",
            "--audit-policy-file=" + scene.write("audit.yml", AUDIT),
            "--audit-log-path=" + scene.path("audit.log")));
  }

  private static String privateKey() {
    try {
      KeyPairGenerator keys = KeyPairGenerator.getInstance("RSA");
      keys.initialize(2048);
      return "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n"
          .formatted(
              "PRIVATE KEY",
              Base64.getMimeEncoder()
                  .encodeToString(keys.generateKeyPair().getPrivate().getEncoded()));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  private ChildProcess start(String program, String arguments) {
    List<String> command = new ArrayList<>(List.of(scene.parts().kubernetes(program).toString()));
    command.addAll(List.of(arguments.split(" ", -1)));
    return scene.start(program, command, Map.of("HOME", scene.directory().toString()));
  }

  /** Writes the configuration of a client. */
  Path kubeconfig(String user, String token, String namespace) {
    return scene.write(
        user + ".kubeconfig",
        """
        apiVersion: v1
        kind: Config
        current-context: here
        clusters: [{name: here, cluster: {server: 'https://%s:%s', certificate-authority: '%s'}}]
        users: [{name: here, user: {token: '%s'}}]
        contexts: [{name: here, context: {cluster: here, user: here, namespace: %s}}]
        """
            .formatted(address, port, scene.path("tls/apiserver.crt"), token, namespace));
  }

  /** Runs kubectl or helm as the administrator. Blanks separate the arguments. */
  Result run(String program, String arguments) {
    // Helm has no flag for the timeout of a request.
    String flags =
        "--kubeconfig=" + kubeconfig + (program.equals("kubectl") ? " " + REQUEST_TIMEOUT : "");
    ChildProcess process = start(program, flags + " " + arguments);
    int code = process.awaitExit().orElseThrow();
    return new Result(code, String.join("\n", process.log().lines()));
  }

  /** Takes a published chart, with the options that fetch it, in place of the sources. */
  void useChart(String reference) {
    publishedChart = Optional.of(reference);
  }

  /** Runs a command of Helm on the release, with the chart. */
  Result helm(String command, String options) {
    String chart =
        publishedChart.orElse(scene.parts().home().resolve("deploy/kubernetes/chart").toString());
    Result result =
        run(
            "helm",
            "%s productify %s --namespace productify %s".formatted(command, chart, options));
    return new Result(
        result.code(), result.text().replaceAll("(?m)^.*found symbolic link.*\n?", ""));
  }

  /** Returns the token in the chart's Secret; empty if it has none. */
  String token() {
    return new String(
        Base64.getDecoder().decode(api.get(SECRET).text("data/token")), StandardCharsets.UTF_8);
  }

  /** Runs {@code kubectl apply} with a manifest. */
  Result apply(String manifest) {
    return run("kubectl", "apply -f " + write(manifest));
  }

  /**
   * Has the server validate a manifest, and stores nothing. Applying a custom resource a second
   * time would make the server build its whole OpenAPI v2 document, which takes many seconds.
   */
  Result validate(String manifest) {
    return run("kubectl", "create --dry-run=server --validate=strict -f " + write(manifest));
  }

  private Path write(String manifest) {
    return scene.write("manifests/" + files.incrementAndGet() + ".yml", manifest);
  }

  /**
   * Returns the counts set for a workload once the record, which follows a write, ends with this
   * one.
   */
  List<Integer> scalesUntil(Workload workload, int last) {
    Await.until(
        "the record of the scale to " + last,
        () -> scales(workload).stream().reduce((earlier, later) -> later).orElse(-1) == last);
    return scales(workload);
  }

  /** Returns the controller's requests so far, as the API server has recorded them. */
  public List<Json> audit() {
    return Unchecked.io(() -> Files.readAllLines(scene.path("audit.log"))).stream()
        .map(Json::parse)
        .filter(request -> request.has("verb"))
        .toList();
  }

  /**
   * Returns the counts that controllers have set for a workload, as the API server recorded them.
   */
  List<Integer> scales(Workload workload) {
    return audit().stream()
        .filter(request ->
            request.text("verb").equals("patch") && request.number("responseStatus/code") == 200)
        .filter(request -> request.text("requestURI").startsWith(workload.path() + "/scale"))
        .map(request -> (int) request.number("requestObject/spec/replicas"))
        .toList();
  }
}
