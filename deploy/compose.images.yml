# Dependabot reads only files that are named like those of Compose, so this one repeats the images of
# the stacks in swarm/. When it gets a newer tag, a test fails until the stack has that tag too.
services:
  prometheus:
    image: prom/prometheus:v3.13.5
  traefik:
    image: traefik:v3.7
