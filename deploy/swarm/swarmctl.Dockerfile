# swarmctl: docker build -f deploy/swarm/swarmctl.Dockerfile -t localhost/productify/swarmctl:0.6.0 .
#
# Works with a read-only root file system and without capabilities. It runs as root, who owns Docker's socket.

FROM maven:3.10-eclipse-temurin-25 AS build
WORKDIR /src
COPY . .
RUN mvn -B -ntp -q -pl swarm -am package -DskipTests

FROM eclipse-temurin:25-jre-noble
COPY --from=build /src/swarm/target/dist /opt/swarmctl
RUN ln -s /opt/swarmctl/swarmctl /usr/local/bin/swarmctl
EXPOSE 8889
HEALTHCHECK --interval=10s --timeout=3s --retries=3 \
  CMD ["bash", "-c", "exec 3<>/dev/tcp/127.0.0.1/8889 && printf 'GET /healthz HTTP/1.0\\r\\n\\r\\n' >&3 && grep -q '200 OK' <&3"]
ENTRYPOINT ["swarmctl"]
CMD ["watch"]
