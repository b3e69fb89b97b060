{{- if include "productify.tls" . }}
# The controller fills it with a self-signed certificate for the optimizer, so the chart renders the same each time.
apiVersion: v1
kind: Secret
metadata:
  {{- include "productify.metadata" (list . "tls") | nindent 2 }}
{{- end }}
