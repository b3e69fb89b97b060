{{- $component := list . "optimizer" }}
{{- $postgresql := .Values.optimizer.postgresql | default dict }}
{{- $replicas := dig "replicas" 1 .Values.optimizer | int }}
{{- if and (not $postgresql.url) (or (gt $replicas 1) $postgresql.user $postgresql.passwordSecret) }}
{{- fail "set optimizer.postgresql.url: several optimizers need one PostgreSQL, and its user and password have no effect without it" }}
{{- end }}
{{- $claim := and .Values.optimizer.storage.size (not $postgresql.url) }}
{{- $tls := include "productify.tls" . }}
{{- $account := .Values.optimizer.serviceAccount | default dict }}
{{- $accountName := $account.name | default (empty $account.create | ternary "default" "productify-optimizer") }}
{{- if and $account.annotations (not $account.create) }}
{{- fail "set optimizer.serviceAccount.create=true: the chart can annotate only an account that it creates" }}
{{- end }}
{{- if $account.create }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ quote $accountName }}
  namespace: {{ .Release.Namespace }}
  {{- with $account.annotations }}
  annotations: {{ toJson . }}
  {{- end }}
---
{{- end }}
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "productify.metadata" $component | nindent 2 }}
  {{- with .Values.optimizer.annotations }}
  annotations: {{ toJson . }}
  {{- end }}
spec:
  replicas: {{ $replicas }}
  {{- if $postgresql.url }}
  strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}
  {{- else }}
  # One process writes the store. While none runs, no count falls.
  strategy: {type: Recreate}
  {{- end }}
  selector:
    matchLabels: {app.kubernetes.io/name: productify-optimizer}
  template:
    metadata:
      {{- include "productify.podMetadata" $component | nindent 6 }}
    spec:
      # The API server would keep the name of an earlier account if this were left out.
      serviceAccountName: {{ quote $accountName }}
      automountServiceAccountToken: {{ $account.automountToken | default false }}
      {{- include "productify.pod" $component | nindent 6 }}
      containers:
        - name: optimizer
          env:
            - name: OPTIMIZER_PROMETHEUS_URL
              value: {{ required "set prometheusUrl, for example --set prometheusUrl=http://prometheus.monitoring:9090" .Values.prometheusUrl | quote }}
            - name: OPTIMIZER_TOKEN_FILE
              value: /etc/productify/token
            {{- if $tls }}
            # The controller sends its token to the port with TLS. The other is for scrapes, probes and port-forward.
            - {name: OPTIMIZER_TLS_CERT_FILE, value: /etc/productify-tls/tls.crt}
            - {name: OPTIMIZER_TLS_KEY_FILE, value: /etc/productify-tls/tls.key}
            - {name: OPTIMIZER_TLS_PORT, value: '8443'}
            {{- end }}
            - name: OPTIMIZER_PLATFORM
              value: kubernetes
            - name: CONTAINER_MEMORY_BYTES
              valueFrom: {resourceFieldRef: {resource: limits.memory, divisor: '1'}}
            {{- with $postgresql.url }}
            - name: OPTIMIZER_DECISIONS_URL
              value: {{ quote . }}
            # A pod that stops serves until it has left the Service.
            - name: QUARKUS_SHUTDOWN_DELAY
              value: 3S
            {{- end }}
            {{- with $postgresql.user }}
            - name: OPTIMIZER_DECISIONS_USER
              value: {{ quote . }}
            {{- end }}
            {{- with $postgresql.passwordSecret }}
            - name: OPTIMIZER_DECISIONS_PASSWORD
              valueFrom: {secretKeyRef: {name: {{ quote . }}, key: password}}
            {{- end }}
            {{- with .Values.timezone }}
            - name: OPTIMIZER_TIMEZONE
              value: {{ quote . }}
            {{- end }}
            {{- range .Values.optimizer.env }}
            - {{ toJson . }}
            {{- end }}
          ports:
            - {name: http, containerPort: 8080}
            - {name: https, containerPort: 8443}
          startupProbe:
            httpGet: {path: /health/live, port: http}
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 300
          # It has no readiness probe: without Prometheus it still plans shares of the nodes, and says what it lacks.
          livenessProbe:
            httpGet: {path: /health/live, port: http}
            timeoutSeconds: 5
          {{- include "productify.container" $component | nindent 10 }}
          volumeMounts:
            - {name: token, mountPath: /etc/productify, readOnly: true}
            {{- if $tls }}
            - {name: productify-tls, mountPath: /etc/productify-tls, readOnly: true}
            {{- end }}
            - {name: data, mountPath: /data}
            - {name: tmp, mountPath: /tmp}
            {{- range .Values.optimizer.volumeMounts }}
            - {{ toJson . }}
            {{- end }}
        {{- range .Values.optimizer.sidecars }}
        - {{ toJson . }}
        {{- end }}
      volumes:
        # With the key named, the pod waits until the Secret has a token.
        - name: token
          secret: {secretName: {{ include "productify.tokenSecret" . }}{{ if not .Values.tokenSecret }}, items: [{key: token, path: token}]{{ end }}}
        {{- if $tls }}
        - name: productify-tls
          secret: {secretName: productify-tls, items: [{key: tls.crt, path: tls.crt}, {key: tls.key, path: tls.key}]}
        {{- end }}
        {{- range .Values.optimizer.volumes }}
        - {{ toJson . }}
        {{- end }}
        - name: tmp
          emptyDir: {}
        - name: data
          {{- if $claim }}
          persistentVolumeClaim: {claimName: productify-optimizer}
          {{- else }}
          emptyDir: {}
          {{- end }}
---
apiVersion: v1
kind: Service
metadata:
  {{- include "productify.metadata" $component | nindent 2 }}
spec:
  selector: {app.kubernetes.io/name: productify-optimizer}
  {{- if $postgresql.url }}
  # Only the leading controller asks, so all applications stay on one optimizer until that one fails.
  sessionAffinity: ClientIP
  sessionAffinityConfig: {clientIP: {timeoutSeconds: 86400}}
  {{- end }}
  ports:
    - {name: http, port: 8080, targetPort: http}
    {{- if $tls }}
    - {name: https, port: 8443, targetPort: https}
    {{- end }}
{{- if $claim }}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  {{- include "productify.metadata" $component | nindent 2 }}
  annotations: {helm.sh/resource-policy: keep, argocd.argoproj.io/sync-options: 'Delete=false,Prune=false'}
spec:
  accessModes: [ReadWriteOnce]
  {{- with .Values.optimizer.storage.className }}
  storageClassName: {{ quote . }}
  {{- end }}
  resources:
    requests: {storage: {{ quote .Values.optimizer.storage.size }}}
{{- end }}
