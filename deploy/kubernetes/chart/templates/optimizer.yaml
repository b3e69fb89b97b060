apiVersion: apps/v1
kind: Deployment
metadata:
  name: productify-optimizer
  namespace: {{ .Release.Namespace }}
spec:
  replicas: 1
  # One process writes the store. While none runs, no count falls.
  strategy: {type: Recreate}
  selector:
    matchLabels: {app.kubernetes.io/name: productify-optimizer}
  template:
    metadata:
      labels: {app.kubernetes.io/name: productify-optimizer}
    spec:
      automountServiceAccountToken: false
      {{- include "productify.pod" . | nindent 6 }}
      containers:
        - name: optimizer
          image: "{{ .Values.image.prefix }}/optimizer:{{ include "productify.tag" . }}"
          env:
            - name: OPTIMIZER_PROMETHEUS_URL
              value: {{ required "set prometheusUrl, for example --set prometheusUrl=http://prometheus.monitoring:9090" .Values.prometheusUrl | quote }}
            - name: OPTIMIZER_TOKEN_FILE
              value: /etc/productify/token
            {{- with .Values.timezone }}
            - name: OPTIMIZER_TIMEZONE
              value: {{ quote . }}
            {{- end }}
            {{- range .Values.optimizer.env }}
            - {{ toJson . }}
            {{- end }}
          ports:
            - {name: http, containerPort: 8080}
          startupProbe:
            httpGet: {path: /health/live, port: http}
            periodSeconds: 2
            failureThreshold: 60
          # It has no readiness probe: without Prometheus it still plans shares of the nodes, and says what it lacks.
          livenessProbe:
            httpGet: {path: /health/live, port: http}
            timeoutSeconds: 5
          resources: {{ toJson .Values.optimizer.resources }}
          {{- include "productify.container" . | nindent 10 }}
          volumeMounts:
            - {name: token, mountPath: /etc/productify, readOnly: true}
            - {name: data, mountPath: /data}
            - {name: tmp, mountPath: /tmp}
            {{- range .Values.optimizer.volumeMounts }}
            - {{ toJson . }}
            {{- end }}
      volumes:
        {{- include "productify.tokenVolume" . | nindent 8 }}
        {{- range .Values.optimizer.volumes }}
        - {{ toJson . }}
        {{- end }}
        - name: tmp
          emptyDir: {}
        - name: data
          {{- if .Values.optimizer.storage.size }}
          persistentVolumeClaim: {claimName: productify-optimizer}
          {{- else }}
          emptyDir: {}
          {{- end }}
---
apiVersion: v1
kind: Service
metadata:
  name: productify-optimizer
  namespace: {{ .Release.Namespace }}
  labels: {app.kubernetes.io/name: productify-optimizer}
spec:
  selector: {app.kubernetes.io/name: productify-optimizer}
  ports:
    - {name: http, port: 8080, targetPort: http}
{{- if .Values.optimizer.storage.size }}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: productify-optimizer
  namespace: {{ .Release.Namespace }}
  annotations: {helm.sh/resource-policy: keep}
spec:
  accessModes: [ReadWriteOnce]
  {{- with .Values.optimizer.storage.className }}
  storageClassName: {{ quote . }}
  {{- end }}
  resources:
    requests: {storage: {{ quote .Values.optimizer.storage.size }}}
{{- end }}
