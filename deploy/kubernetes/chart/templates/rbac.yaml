apiVersion: v1
kind: ServiceAccount
metadata:
  name: productify-controller
  namespace: {{ .Release.Namespace }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: productify-controller
rules:
  - {apiGroups: [productify.io], resources: [productifyautoscalers], verbs: [get, list, watch, create, patch, delete]}
  - {apiGroups: [productify.io], resources: [productifyautoscalers/status], verbs: [patch]}
  - {apiGroups: [apps], resources: [deployments, statefulsets], verbs: [get, list, watch]}
  - {apiGroups: [apps], resources: [deployments/scale, statefulsets/scale], verbs: [get, patch]}
  - {apiGroups: [autoscaling], resources: [horizontalpodautoscalers], verbs: [list, watch]}
  - {apiGroups: [keda.sh], resources: [scaledobjects], verbs: [list, watch]}
  {{- if (.Values.assist).enabled }}
  - {apiGroups: [autoscaling], resources: [horizontalpodautoscalers], verbs: [patch]}
  - {apiGroups: [keda.sh], resources: [scaledobjects], verbs: [patch]}
  {{- end }}
  - {apiGroups: [''], resources: [namespaces, nodes], verbs: [list, watch]}
  - {apiGroups: [argoproj.io], resources: [rollouts], verbs: [get, list, watch]}
  - {apiGroups: [argoproj.io], resources: [rollouts/scale], verbs: [get]}
  {{- if dig "enabled" true (.Values.readRoutes | default dict) }}
  - {apiGroups: [''], resources: [services], verbs: [list, watch]}
  - {apiGroups: [networking.k8s.io], resources: [ingresses], verbs: [list, watch]}
  - {apiGroups: [gateway.networking.k8s.io], resources: [httproutes, grpcroutes], verbs: [list, watch]}
  - {apiGroups: [traefik.io], resources: [ingressroutes], verbs: [list, watch]}
  {{- end }}
  - {apiGroups: [''], resources: [pods], verbs: [list]}
  {{- if (.Values.podDeletionCost).enabled }}
  - {apiGroups: [''], resources: [pods], verbs: [patch]}
  {{- end }}
  - {apiGroups: [''], resources: [events], verbs: [create, list]}
  {{- range .Values.scaleTargets }}
  - {apiGroups: [{{ quote .apiGroup }}], resources: [{{ quote .resource }}], verbs: [get]}
  - {apiGroups: [{{ quote .apiGroup }}], resources: [{{ printf "%s/scale" .resource | quote }}], verbs: [get, patch]}
  {{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: productify-controller
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: productify-controller}
subjects:
  - {kind: ServiceAccount, name: productify-controller, namespace: {{ .Release.Namespace }}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: productify-controller
  namespace: {{ .Release.Namespace }}
rules:
  - {apiGroups: [coordination.k8s.io], resources: [leases], verbs: [create]}
  - {apiGroups: [coordination.k8s.io], resources: [leases], resourceNames: [productify-controller], verbs: [get, patch]}
  - {apiGroups: [''], resources: [secrets], resourceNames: [productify-tls], verbs: [get, patch]}
  {{- if not .Values.tokenSecret }}
  - {apiGroups: [''], resources: [secrets], resourceNames: [productify-token], verbs: [get, patch]}
  {{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: productify-controller
  namespace: {{ .Release.Namespace }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: productify-controller}
subjects:
  - {kind: ServiceAccount, name: productify-controller, namespace: {{ .Release.Namespace }}}
---
# Whoever may edit a namespace may manage its resources, as with an HPA; but not their status.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: productify-edit
  labels: {rbac.authorization.k8s.io/aggregate-to-edit: 'true'}
rules:
  - {apiGroups: [productify.io], resources: [productifyautoscalers], verbs: [create, update, patch, delete]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: productify-view
  labels: {rbac.authorization.k8s.io/aggregate-to-view: 'true'}
rules:
  - {apiGroups: [productify.io], resources: [productifyautoscalers], verbs: [get, list, watch]}
