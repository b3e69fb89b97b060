version: 2
updates:
  - package-ecosystem: maven
    directories: [/, /bench/spring, /e2e/kafka]
    schedule: {interval: weekly}
    groups:
      patches: {update-types: [patch]}
  - package-ecosystem: docker
    directories: [/deploy, /deploy/kubernetes, /deploy/swarm, /deploy/swarm/cadvisor]
    schedule: {interval: weekly}
  - package-ecosystem: docker-compose
    directories: [/, /deploy]
    schedule: {interval: weekly}
  - package-ecosystem: gomod
    directories: [/deploy/swarm/cadvisor, /e2e/agent, /e2e/collector, /e2e/compose, /e2e/prometheus3, /e2e/workflow]
    schedule: {interval: monthly}
  - package-ecosystem: pip
    directory: /e2e/workers
    schedule: {interval: monthly}
  - package-ecosystem: npm
    directory: /.ci/js
    schedule: {interval: monthly}
  - package-ecosystem: github-actions
    directory: /
    schedule: {interval: monthly}
