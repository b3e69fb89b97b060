apiVersion: apps/v1
kind: Deployment
metadata:
  name: productify-controller
  namespace: {{ .Release.Namespace }}
spec:
  replicas: {{ .Values.controller.replicas }}
  selector:
    matchLabels: {app.kubernetes.io/name: productify-controller}
  template:
    metadata:
      labels: {app.kubernetes.io/name: productify-controller}
    spec:
      serviceAccountName: productify-controller
      {{- include "productify.pod" . | nindent 6 }}
      containers:
        - name: controller
          image: "{{ .Values.image.prefix }}/controller:{{ include "productify.tag" . }}"
          env:
            - name: OPTIMIZER_URL
              value: http://productify-optimizer:8080
            - name: OPTIMIZER_TOKEN_FILE
              value: /etc/productify/token
          args: {{ toJson .Values.controller.args }}
          ports:
            - {name: http, containerPort: 8890}
          startupProbe:
            httpGet: {path: /healthz, port: http}
            periodSeconds: 2
            failureThreshold: 60
          livenessProbe:
            httpGet: {path: /healthz, port: http}
            timeoutSeconds: 5
          resources: {{ toJson .Values.controller.resources }}
          {{- include "productify.container" . | nindent 10 }}
          volumeMounts:
            - {name: token, mountPath: /etc/productify, readOnly: true}
      volumes:
        {{- include "productify.tokenVolume" . | nindent 8 }}
