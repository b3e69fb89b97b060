package io.productify.e2e.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.ChildProcess;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The shipped cAdvisor in namespaces of its own. It needs root, but no swarm. */
@Tag("swarm")
@Execution(ExecutionMode.SAME_THREAD)
class CadvisorTest {

  /**
   * Plays a Docker 29 that keeps its images in containerd, and the socket of that containerd. Runs
   * cAdvisor until it calls this socket, serves its metrics without having called it, or ends.
   */
  private static final String DOCKER =
      """
      import http.server, os, select, socket, socketserver, subprocess, sys, threading

      class Docker(http.server.BaseHTTPRequestHandler):
          def do_GET(self):
              self.wfile.write(b'HTTP/1.0 200 OK\\r\\nContent-Type: application/json\\r\\n\\r\\n'
                  b'{"ServerVersion": "29.0.0", "ApiVersion": "1.52", "Driver": "overlayfs"}')

      docker = socketserver.UnixStreamServer("/run/docker.sock", Docker)
      Docker.log_message = lambda *line: None
      threading.Thread(target=docker.serve_forever, daemon=True).start()
      os.makedirs(os.path.dirname(sys.argv[1]))
      containerd = socket.create_server(sys.argv[1], family=socket.AF_UNIX)
      cadvisor = subprocess.Popen(sys.argv[2:])
      called = lambda: select.select([containerd], [], [], 0.1)[0]
      while not called() and cadvisor.poll() is None and socket.socket().connect_ex(("127.0.0.1", 8080)):
          pass
      cadvisor.kill()
      cadvisor.wait()
      print("containerd was called" if called() else "containerd was not called")
      """;

  @AutoClose private final Scene scene = new Scene(Parts.fromSystemProperties(), "cadvisor");

  /** The first is that of the system, the second that of a containerd that dockerd starts. */
  @ParameterizedTest
  @ValueSource(
      strings = {"/run/containerd/containerd.sock", "/run/docker/containerd/containerd.sock"})
  void withTheFlagOfTheStackItFindsEitherContainerd(String socket) {
    String alone =
        "mount -t tmpfs tmpfs /run && ip link set lo up && exec python3 %s %s %s %s"
            .formatted(
                scene.write("docker.py", DOCKER),
                socket,
                scene.parts().home().resolve("e2e/.parts/cadvisor"),
                "-docker_only -containerd=/var/run/containerd/containerd.sock");

    ChildProcess run =
        scene.start(
            "cadvisor", List.of("unshare", "--net", "--mount", "sh", "-c", alone), Map.of());

    assertThat(run.awaitExit()).as(run.log().tail(10)).hasValue(0);
    assertThat(run.log().tail(5)).contains("containerd was called");
  }
}
