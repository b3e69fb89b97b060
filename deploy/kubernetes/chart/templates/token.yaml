{{- if not .Values.tokenSecret }}
{{- $known := lookup "v1" "Secret" .Release.Namespace "productify-token" }}
apiVersion: v1
kind: Secret
metadata:
  name: productify-token
  namespace: {{ .Release.Namespace }}
data:
  token: {{ dig "data" "token" (randAlphaNum 40 | b64enc) $known | quote }}
{{- end }}
