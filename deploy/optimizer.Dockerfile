# The optimizer: docker build -f deploy/optimizer.Dockerfile -t productify/optimizer:0.6.0 .
#
# Works with a read-only root file system. Two directories must be writable:
#   /tmp    The web server copies the console's files here. Each start removes the old copies.
#   /data   The decision log. Mount a volume here that outlives the container.
#
# deploy/check-images tests the image this way.

FROM maven:3.10-eclipse-temurin-25 AS build
WORKDIR /src
COPY . .
RUN mvn -B -ntp -q -pl optimizer package -DskipTests

# An image with glibc, because the solver's library does not support musl. The tag follows
# the updates of Java 25: build with --pull.
FROM eclipse-temurin:25-jre-noble
RUN groupadd --gid 10001 optimizer \
 && useradd --uid 10001 --gid 10001 --no-create-home --shell /usr/sbin/nologin optimizer \
 && install -d -o optimizer -g optimizer /data
COPY --from=build /src/optimizer/target/quarkus-app /opt/optimizer
# The class archive only works with the same Java and at the same path, so it is made here.
RUN /opt/optimizer/make-archive --native
USER 10001:10001
WORKDIR /opt/optimizer
# Below 2 GiB Java would take its serial collector, whose pauses make the plans of a large fleet late.
ENV QUARKUS_HTTP_HOST=0.0.0.0 \
    QUARKUS_HTTP_PORT=8080 \
    OPTIMIZER_DECISIONS_URL=jdbc:sqlite:/data/decisions.db \
    OPTIMIZER_JAVA_OPTS="-XX:MaxRAMPercentage=60 -XX:+AlwaysActAsServerClassMachine"
EXPOSE 8080
VOLUME /tmp /data
# bash can send HTTP requests itself, so curl is not needed. With TLS it only checks that the port
# is open.
HEALTHCHECK --interval=10s --timeout=3s --start-period=30s --retries=3 \
  CMD ["bash", "-c", "exec 3<>/dev/tcp/127.0.0.1/$QUARKUS_HTTP_PORT && { [ -n \"$OPTIMIZER_TLS_CERT_FILE\" ] || { printf 'GET /health/live HTTP/1.0\\r\\nHost: localhost\\r\\n\\r\\n' >&3 && grep -q '200 OK' <&3; }; }"]
ENTRYPOINT ["/opt/optimizer/optimizer"]
