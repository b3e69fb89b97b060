{{- range list "controller" "optimizer" }}
{{- if ($.Values.podDisruptionBudget).enabled }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  {{- include "productify.metadata" (list $ .) | nindent 2 }}
spec:
  # A single pod may go too, so that no drain is blocked.
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {app.kubernetes.io/name: productify-{{ . }}}
{{- end }}
{{- if ($.Values.networkPolicy).enabled }}
{{- if and ($.Values.serviceMonitor).enabled (not $.Values.networkPolicy.from) }}
{{- fail "the network policy would keep Prometheus from scraping: name it in networkPolicy.from" }}
{{- end }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "productify.metadata" (list $ .) | nindent 2 }}
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: productify-{{ . }}}
  policyTypes: [Ingress, Egress]
  ingress:
    - ports: [{port: http}{{ if eq . "optimizer" }}, {port: https}{{ end }}]
      from:
        - podSelector:
            matchLabels: {app.kubernetes.io/name: productify-controller}
        {{- range $.Values.networkPolicy.from }}
        - {{ toJson . }}
        {{- end }}
  egress:
    - to:
        - podSelector:
            matchLabels: {app.kubernetes.io/name: productify-optimizer}
    {{- range $.Values.networkPolicy.egress | default (list dict) }}
    - {{ toJson . }}
    {{- end }}
{{- end }}
{{- end }}
