{{- define "productify.foundMetadata" -}}
{{- $root := first . -}}
name: productify-{{ index . 1 }}
namespace: {{ $root.Release.Namespace }}
labels: {{ merge (include "productify.labels" (initial .) | fromJson) (last . | default dict) | toJson }}
{{- end }}

{{- if (.Values.serviceMonitor).enabled }}
---
apiVersion: v1
kind: Service
metadata:
  {{- include "productify.metadata" (list . "controller") | nindent 2 }}
spec:
  selector: {app.kubernetes.io/name: productify-controller}
  ports:
    - {name: http, port: 8890, targetPort: http}
{{- range list "controller" "optimizer" }}
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  {{- include "productify.foundMetadata" (list $ . $.Values.serviceMonitor.labels) | nindent 2 }}
spec:
  selector:
    matchLabels: {app.kubernetes.io/name: productify-{{ . }}}
  endpoints:
    - port: http
      {{- with $.Values.serviceMonitor.interval }}
      interval: {{ quote . }}
      {{- end }}
{{- end }}
{{- end }}

{{- if (.Values.prometheusRule).enabled }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  {{- include "productify.foundMetadata" (list . "alerts" .Values.prometheusRule.labels) | nindent 2 }}
spec:
  {{- .Files.Get "files/alerts.yml" | fromYaml | toYaml | nindent 2 }}
{{- end }}

{{- if (.Values.dashboard).enabled }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "productify.foundMetadata" (list . "dashboard" (.Values.dashboard.labels | default (dict "grafana_dashboard" "1"))) | nindent 2 }}
data:
  {{- $datasource := .Values.dashboard.datasourceUid | default "prometheus" }}
  productify.json: {{ .Files.Get "files/dashboard.json" | fromJson | toJson | replace "\"productify-prometheus\"" (toJson $datasource) | toJson }}
{{- end }}
