# Traefik on port 80 of each manager, for the services on the network "proxy". docs/swarm.md explains it.
#
#   docker stack deploy -c proxy.yml proxy
version: "3.8"

services:
  traefik:
    image: traefik:v3.7
    command:
      - --entryPoints.web.address=:80
      - --providers.swarm.exposedByDefault=false
      - --providers.swarm.network=proxy
      # A replica that has stopped is soon dropped, and until then a retry does not wait long for it.
      - --providers.swarm.refreshSeconds=2
      - --serversTransport.forwardingTimeouts.dialTimeout=1s
      # On port 8080. A router counts a request once, also if it is retried.
      - --metrics.prometheus.addRoutersLabels=true
      - --global.checkNewVersion=false
    ports: [{target: 80, published: 80, mode: host}]
    networks: [proxy, autoscaler_default]
    # The socket gives full control of the swarm: see docs/operate.md.
    volumes: [/var/run/docker.sock:/var/run/docker.sock:ro]
    deploy:
      mode: global
      endpoint_mode: dnsrr
      placement:
        constraints: [node.role == manager]

networks:
  proxy: {name: proxy}
  autoscaler_default: {external: true}
