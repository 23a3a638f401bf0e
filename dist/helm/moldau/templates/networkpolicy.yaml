{{- /*
Policies add up, so one that admits all clients would open a cluster that the user's own policy has closed. Without
logins behind it, this one is therefore rendered only on request.
*/ -}}
{{- $policy := .Values.networkPolicy | default dict -}}
{{- $isEnabled := kindIs "bool" $policy.enabled | ternary $policy.enabled (or (include "moldau.hasUsers" .) $policy.clients) -}}
{{- if $isEnabled }}
{{- $name := include "moldau.name" . }}
{{- $own := include "moldau.labels" . | fromYaml }}
{{- $prometheus := dict "namespaceSelector" dict "podSelector" (dict "matchLabels" (dict "app.kubernetes.io/name" "prometheus")) }}
{{- $monitoring := $policy.monitoring | default (list $prometheus) }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $name }}
  namespace: {{ quote .Release.Namespace }}
  labels: {{- include "moldau.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "moldau.selector" . | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: 9091}, {port: 9092}, {port: 9093}, {port: 9404}, {port: 9405}]
      from:
        - podSelector:
            matchLabels: {{ toJson $own }}
            matchExpressions: [{key: app.kubernetes.io/component, operator: In, values: [node, hook]}]
    - ports: [{port: 9092}{{ if .Values.schemaRegistry.enabled }}, {port: 8081}{{ end }}]
      {{- with $policy.clients }}
      from: {{ append . (dict "podSelector" (dict "matchLabels" $own)) | toJson }}
      {{- end }}
    - ports: [{port: 9404}]
      from: {{ toJson $monitoring }}
    {{- /* Load balancers and Ingress controllers come from addresses that the chart cannot know. */}}
    {{- if .Values.external.domain }}
    - ports: [{port: 9094}]
    {{- end }}
    {{- if .Values.console.enabled }}
    - ports: [{port: 9080}]
    {{- end }}
{{- if .Values.tables | default dict | values | compact }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $name }}-tables
  namespace: {{ quote .Release.Namespace }}
  labels: {{- include "moldau.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{ merge (dict "app.kubernetes.io/component" "table-writer") $own | toJson }}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: 9404}]
      from: {{ toJson $monitoring }}
{{- end }}
{{- end }}
