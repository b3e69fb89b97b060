{{/*
A cluster has one installation, so no name depends on the release.
"helm upgrade --reuse-values" does not see the defaults of a newer chart, so any value may be missing.
The templates of a component take a list: the root, and "controller" or "optimizer".
*/}}

{{- define "productify.labels" -}}
{{- $root := first . }}
{{- $name := dict "app.kubernetes.io/name" (print "productify-" (last .)) }}
{{- merge $name ($root.Values.commonLabels | default dict) | toJson }}
{{- end }}

{{- define "productify.metadata" -}}
name: productify-{{ last . }}
namespace: {{ (first .).Release.Namespace }}
labels: {{ include "productify.labels" . }}
{{- end }}

{{- define "productify.podMetadata" -}}
{{- $own := get (first .).Values (last .) -}}
labels: {{ merge (include "productify.labels" . | fromJson) ($own.podLabels | default dict) | toJson }}
{{- with $own.podAnnotations }}
annotations: {{ toJson . }}
{{- end }}
{{- end }}

{{- define "productify.pod" -}}
{{- $root := first . }}
{{- $own := get $root.Values (last .) -}}
enableServiceLinks: false
{{- with $root.Values.image.pullSecrets }}
imagePullSecrets: {{ toJson . }}
{{- end }}
{{- range $key := list "nodeSelector" "tolerations" "affinity" "topologySpreadConstraints" "priorityClassName" }}
{{- with get $own $key }}
{{ $key }}: {{ toJson . }}
{{- end }}
{{- end }}
{{- if not $own.affinity }}
affinity:
  podAntiAffinity:
    preferredDuringSchedulingIgnoredDuringExecution:
      - weight: 100
        podAffinityTerm:
          topologyKey: kubernetes.io/hostname
          labelSelector:
            matchLabels: {app.kubernetes.io/name: productify-{{ last . }}}
{{- end }}
{{- $context := dict "runAsNonRoot" true "seccompProfile" (dict "type" "RuntimeDefault") }}
{{- if not (or $own.podSecurityContext ($root.Capabilities.APIVersions.Has "security.openshift.io/v1")) }}
{{- $context = merge $context (dict "runAsUser" 10001 "runAsGroup" 10001 "fsGroup" 10001) }}
{{- end }}
securityContext: {{ mergeOverwrite $context ($own.podSecurityContext | default dict) | toJson }}
{{- end }}

{{- define "productify.container" -}}
{{- $root := first . }}
{{- $own := get $root.Values (last .) }}
{{- $tag := $root.Values.image.tag | default $root.Chart.AppVersion -}}
image: "{{ $root.Values.image.prefix }}/{{ last . }}:{{ kindIs "string" $tag | ternary $tag (int64 $tag) }}"
{{- with $root.Values.image.pullPolicy }}
imagePullPolicy: {{ . }}
{{- end }}
resources: {{ toJson $own.resources }}
{{- $context := dict "allowPrivilegeEscalation" false "readOnlyRootFilesystem" true "capabilities" (dict "drop" (list "ALL")) }}
securityContext: {{ mergeOverwrite $context ($own.securityContext | default dict) | toJson }}
{{- end }}

{{- define "productify.tokenSecret" -}}
{{ .Values.tokenSecret | default "productify-token" | quote }}
{{- end }}

{{/* Not empty if the optimizer has a port with TLS. Without a controller, nobody makes its certificate or uses it. */}}
{{- define "productify.tls" -}}
{{ if ne (int .Values.controller.replicas) 0 }}true{{ end }}
{{- end }}
