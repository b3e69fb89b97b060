package io.productify.e2e.stand;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.e2e.parts.HclText;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.Await;
import io.productify.e2e.process.ChildProcess;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The shipped jobs of optimizer and agent, with the built programs in place of their images. */
record ShippedJobs(SecuredNomad cluster, String prometheus) {

  private static final String TOKEN = "optimizer_token=of-the-jobs";

  /** Runs both on the first client, as the manual does, for the jobs of one namespace. */
  void run(String namespace) {
    NomadAgent nomad = cluster.api();
    Parts parts = nomad.scene().parts();
    makeCertificate();
    nomad.command(
        "var",
        "put",
        "nomad/jobs/productify-optimizer",
        TOKEN,
        "tls_cert=@optimizer.pem",
        "tls_key=@optimizer.key",
        "nomad_ca=@nomad-agent-ca.pem",
        "nomad_cert=@global-cli-nomad.pem",
        "nomad_key=@global-cli-nomad-key.pem");
    nomad.command(
        "var", "put", "nomad/jobs/productify-autoscaler", TOKEN, "optimizer_cert=@optimizer.pem");
    run(
        "optimizer",
        cluster.shipped("optimizer.acl.hcl"),
        job("optimizer", parts.optimizer())
            .set("QUARKUS_HTTP_PORT", "\"${NOMAD_PORT_http}\"\nQUARKUS_HTTP_HOST = \"127.0.0.1\"")
            .set("OPTIMIZER_TLS_PORT", "\"${NOMAD_PORT_https}\"")
            .replace("/alloc/", "${NOMAD_ALLOC_DIR}/")
            .replace(":4646", ":" + cluster.port("client-1"))
            .set("size", "300"));
    Await.until(
        "the optimizer's service",
        () -> !nomad.get("/v1/service/productify-optimizer-tls").isEmpty());
    run(
        "autoscaler",
        cluster.shipped("agent.acl.hcl").replace("prod", namespace),
        job("autoscaler", parts.agent())
            .setText("plugin_dir", parts.pluginDirectory().toString())
            .setText("bind_address", "127.0.0.1")
            .set("bind_port", "{{ env \"NOMAD_PORT_http\" }}"));
  }

  /** Runs the command in the header of the optimizer's job. */
  private void makeCertificate() {
    Scene scene = cluster.api().scene();
    String job = HclText.read(scene.parts().policies().resolve("jobs/optimizer.nomad.hcl")).text();
    String command =
        job.substring(job.indexOf("openssl req"), job.indexOf("nomad var put")).replace("#", "");
    ChildProcess openssl =
        scene.start(
            "openssl",
            List.of("sh", "-c", "cd \"$0\" && " + command, scene.directory().toString()),
            Map.of());
    assertThat(openssl.awaitExit()).as(openssl.log().tail(5)).hasValue(0);
  }

  private HclText job(String name, Path program) {
    HclText shipped =
        HclText.read(
            cluster.api().scene().parts().policies().resolve("jobs/" + name + ".nomad.hcl"));
    return new HclText(
            shipped.name(),
            shipped
                .text()
                .replaceAll("(?m)^ *(ports|readonly_rootfs|to) +=.*\n", "")
                .replaceFirst("image +=", "command ="))
        .setText("command", program.toString())
        .replace(
            "\"docker\"",
            "\"raw_exec\"\nconstraint {\nattribute = \"${node.unique.name}\"\nvalue = \"client-1\"\n}")
        .replace("http://prometheus.example.com:9090", prometheus);
  }

  private void run(String name, String rules, HclText job) {
    NomadAgent nomad = cluster.api();
    nomad.command(
        "acl",
        "policy",
        "apply",
        "-namespace",
        "default",
        "-job",
        "productify-" + name,
        "productify-" + name,
        nomad.scene().write(name + ".acl.hcl", rules).toString());
    nomad.command("job", "run", "-detach", nomad.scene().write(job.name(), job.text()).toString());
  }
}
