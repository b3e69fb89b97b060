# The cluster before the chart: monitoring, one disk, and a shop whose pods serve 20 requests per second.
apiVersion: v1
kind: Namespace
metadata: {name: monitoring}
---
apiVersion: v1
kind: Service
metadata: {name: prometheus, namespace: monitoring, labels: {app.kubernetes.io/name: prometheus}}
spec: {ports: [{name: web, port: 9090}]}
---
apiVersion: v1
kind: Endpoints
metadata: {name: prometheus, namespace: monitoring}
subsets: [{addresses: [{ip: 10.214.0.1}], ports: [{name: web, port: 9090}]}]
---
apiVersion: v1
kind: Service
metadata: {name: traefik, namespace: monitoring, labels: {app.kubernetes.io/name: traefik}}
spec: {ports: [{name: metrics, port: 9100}]}
---
apiVersion: v1
kind: Endpoints
metadata: {name: traefik, namespace: monitoring}
subsets: [{addresses: [{ip: 10.214.0.1}], ports: [{name: metrics, port: 9100}]}]
---
apiVersion: v1
kind: Namespace
metadata: {name: productify, labels: {pod-security.kubernetes.io/enforce: restricted}}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: disk}
spec:
  accessModes: [ReadWriteOnce]
  capacity: {storage: 5Gi}
  local: {path: $SCENE/volume}
  nodeAffinity:
    required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: Exists}]}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop}
spec:
  replicas: 4
  strategy: {rollingUpdate: {maxUnavailable: 0}}
  selector: {matchLabels: {app: shop}}
  template:
    metadata: {labels: {app: shop}}
    spec:
      containers:
        - name: server
          image: localhost/productify/service:test
          args: ['-listen=:8000', -workers=4, -queue=20, -warm-up=5s]
          resources: {requests: {cpu: 20m, memory: 32Mi}}
          readinessProbe: {tcpSocket: {port: 8000}, periodSeconds: 2}
          # It serves until the ingress has dropped it.
          lifecycle: {preStop: {sleep: {seconds: 8}}}
---
apiVersion: v1
kind: Service
metadata: {name: shop}
spec:
  selector: {app: shop}
  ports: [{port: 8000}]
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: shop}
spec:
  rules:
    - http:
        paths:
          - {path: /, pathType: Prefix, backend: {service: {name: shop, port: {number: 8000}}}}
