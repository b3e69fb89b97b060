# The Nomad Autoscaler agent with the strategy plugin:
#   docker build -f deploy/agent.Dockerfile -t productify/nomad-autoscaler:0.6.0 .
#
# The plugin includes its own Java runtime, which needs glibc. The official agent image is Alpine
# (musl), so only the agent is copied from it: one statically linked program. See
# docs/contributing/decisions.md.
#
# Works with a read-only root file system and as any user. deploy/check-images tests this.

FROM maven:3.10-eclipse-temurin-25 AS build
WORKDIR /src
COPY . .
RUN mvn -B -ntp -q -Pbundle -pl strategy-plugin package -DskipTests \
 && test -x strategy-plugin/target/bundle/runtime/bin/java

FROM hashicorp/nomad-autoscaler:0.5.0 AS agent

FROM debian:13-slim
RUN apt-get update \
 && apt-get install -y --no-install-recommends ca-certificates wget \
 && rm -rf /var/lib/apt/lists/* \
 && groupadd --gid 10001 nomad-autoscaler \
 && useradd --uid 10001 --gid 10001 --no-create-home --shell /usr/sbin/nologin nomad-autoscaler \
 && install -d -o 10001 -g 10001 /var/lib/nomad-autoscaler
COPY --from=agent /bin/nomad-autoscaler /usr/local/bin/nomad-autoscaler
# The agent's user can execute the plugin but not change it. COPY keeps the time stamps of the
# files, which the class archives need.
COPY --from=build --chown=root:root /src/strategy-plugin/target/bundle/ /opt/nomad-autoscaler/plugins/
USER 10001:10001
EXPOSE 8081
# The plugin's socket is in /tmp, which must be writable.
VOLUME /tmp
# For state_dir in the configuration.
VOLUME /var/lib/nomad-autoscaler
HEALTHCHECK --interval=10s --timeout=3s --start-period=20s --retries=3 \
  CMD ["wget", "-q", "-O", "/dev/null", "http://127.0.0.1:8081/v1/health"]
ENTRYPOINT ["/usr/local/bin/nomad-autoscaler"]
CMD ["agent", "-config", "/etc/nomad-autoscaler"]
