{{- if .Values.serviceMonitor.enabled -}}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ include "moldau.name" . }}
  namespace: {{ quote .Release.Namespace }}
  labels: {{ include "moldau.labels" . | fromYaml | merge (deepCopy .Values.serviceMonitor.labels) | toJson }}
spec:
  # The supplied alerts and dashboards expect the job to be named moldau. They tell releases apart by the labels
  # namespace and service, which the Prometheus Operator adds.
  jobLabel: app.kubernetes.io/name
  selector:
    matchLabels: {{- include "moldau.selector" . | nindent 6 }}
  endpoints:
    - port: metrics
      path: /metrics
      interval: {{ .Values.serviceMonitor.interval }}
      {{- if include "moldau.hasTls" . }}
      authorization: {type: Bearer, credentials: {name: {{ include "moldau.name" . }}-metrics, key: token}}
      {{- end }}
{{- end }}
