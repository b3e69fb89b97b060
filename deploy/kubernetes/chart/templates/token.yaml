{{- if not .Values.tokenSecret }}
# The controller fills it with a random token, so the chart renders the same each time.
apiVersion: v1
kind: Secret
metadata:
  {{- include "productify.metadata" (list . "token") | nindent 2 }}
{{- /* A token that an earlier chart has rendered belongs to Helm, which would remove it. */}}
{{- $live := lookup "v1" "Secret" .Release.Namespace "productify-token" }}
{{- if not (dig "metadata" "annotations" "productify.io/generated" "" $live) }}
{{- /* Without a controller, nobody else would make one. */}}
{{- with dig "data" "token" (ternary (randAlphaNum 40 | b64enc) "" (eq (int .Values.controller.replicas) 0)) $live }}
data:
  token: {{ quote . }}
{{- end }}
{{- end }}
{{- end }}
