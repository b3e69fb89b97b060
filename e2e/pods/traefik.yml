global: {checkNewVersion: false, sendAnonymousUsage: false}
entryPoints:
  web: {address: ':80'}
  traefik: {address: ':9100'}
providers:
  kubernetesIngress: {allowEmptyServices: true}
metrics:
  prometheus: {addRoutersLabels: true}
