# cAdvisor for the stack: docker build -t localhost/productify/cadvisor:0.6.0 deploy/swarm/cadvisor

FROM golang:1.27-bookworm AS build
WORKDIR /src
COPY . .
RUN CGO_ENABLED=0 go build -trimpath -ldflags '-s -w' -o /cadvisor

FROM scratch
COPY --from=build /cadvisor /cadvisor
EXPOSE 8080
ENTRYPOINT ["/cadvisor"]
