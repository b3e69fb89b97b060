# Adds machines from OpenStack to the autoscaler. docs/reference/nodes.md explains it.
#
#   IMAGES=registry.example.com/productify TRAEFIK=proxy_traefik TRAEFIK_PORT=8080 TIMEZONE=Europe/Berlin PLACEMENT=node.hostname==manager1 \
#     OPTIMIZER_MODE=serve docker stack deploy --with-registry-auth -c swarmctl.yml -c openstack.yml autoscaler
version: "3.8"

services:
  swarmctl:
    environment:
      SWARMCTL_POOLS_FILE: /run/secrets/swarmctl_pools
      SWARMCTL_HOOK_SECRET_FILE: /run/secrets/swarmctl_hook_secret
    secrets: [swarmctl_pools, swarmctl_hook_secret]
    ports: [{target: 8889, published: 8889, mode: host}]

secrets:
  swarmctl_pools: {external: true}
  swarmctl_hook_secret: {external: true}
