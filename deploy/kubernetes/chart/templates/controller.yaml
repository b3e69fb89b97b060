{{- $component := list . "controller" }}
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "productify.metadata" $component | nindent 2 }}
  {{- with .Values.controller.annotations }}
  annotations: {{ toJson . }}
  {{- end }}
spec:
  replicas: {{ .Values.controller.replicas }}
  selector:
    matchLabels: {app.kubernetes.io/name: productify-controller}
  template:
    metadata:
      {{- include "productify.podMetadata" $component | nindent 6 }}
    spec:
      serviceAccountName: productify-controller
      {{- include "productify.pod" $component | nindent 6 }}
      containers:
        - name: controller
          env:
            - name: OPTIMIZER_URL
              value: https://productify-optimizer:8443
            - name: OPTIMIZER_TLS_SECRET
              value: productify-tls
            - name: OPTIMIZER_TOKEN_FILE
              value: /etc/productify/token
            {{- if not .Values.tokenSecret }}
            - name: OPTIMIZER_TOKEN_SECRET
              value: productify-token
            {{- end }}
          {{- $args := .Values.controller.args }}
          {{- if (.Values.podDeletionCost).enabled }}
          {{- $args = append ($args | default list) "--pod-deletion-cost" }}
          {{- end }}
          args: {{ toJson $args }}
          ports:
            - {name: http, containerPort: 8890}
          startupProbe:
            httpGet: {path: /healthz, port: http}
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 300
          livenessProbe:
            httpGet: {path: /healthz, port: http}
            timeoutSeconds: 5
          {{- include "productify.container" $component | nindent 10 }}
          volumeMounts:
            - {name: token, mountPath: /etc/productify, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: tmp
          emptyDir: {}
        - name: token
          secret: {secretName: {{ include "productify.tokenSecret" . }}}
