# The controller: docker build -f deploy/kubernetes/controller.Dockerfile -t localhost/productify/controller:0.6.0 .
#
# Works with a read-only root file system and without capabilities.

FROM maven:3.10-eclipse-temurin-25 AS build
WORKDIR /src
COPY . .
RUN mvn -B -ntp -q -pl kubernetes -am package -DskipTests

FROM eclipse-temurin:25-jre-noble
COPY --from=build /src/kubernetes/target/dist /opt/productify-controller
USER 10001:10001
EXPOSE 8890
ENTRYPOINT ["/opt/productify-controller/productify-controller"]
