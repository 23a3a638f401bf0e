{{- $name := include "moldau.name" . -}}
# Clients bootstrap here, and then connect to the pods by name.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  namespace: {{ quote .Release.Namespace }}
  labels: {{- include "moldau.labels" . | nindent 4 }}
spec:
  selector: {{- include "moldau.selector" . | nindent 4 }}
  ports:
    - {name: client, port: 9092, targetPort: client}
    {{- if .Values.schemaRegistry.enabled }}
    - {name: registry, port: 8081, targetPort: registry}
    {{- end }}
    {{- if .Values.console.enabled }}
    - {name: https-console, port: 9080, targetPort: console, appProtocol: https}
    {{- end }}
---
# Gives each pod its DNS name.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-pods
  namespace: {{ quote .Release.Namespace }}
  labels: {{- include "moldau.selector" . | nindent 4 }}
spec:
  clusterIP: None
  # Nodes must find each other before they are ready.
  publishNotReadyAddresses: true
  selector: {{- include "moldau.selector" . | nindent 4 }}
  ports:
    - {name: internal, port: 9091, targetPort: internal}
    - {name: client, port: 9092, targetPort: client}
    - {name: controller, port: 9093, targetPort: controller}
    - {name: metrics, port: 9404, targetPort: metrics}
{{- if .Values.external.domain }}
{{- range until (int .Values.replicas) }}
{{- $pod := printf "%s-%d" $name . }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $pod }}-external
  namespace: {{ quote $.Release.Namespace }}
  labels: {{- include "moldau.labels" $ | nindent 4 }}
  {{- $dns := dict "external-dns.alpha.kubernetes.io/hostname" (printf "%s.%s" $pod $.Values.external.domain) }}
  annotations: {{ merge $dns $.Values.external.annotations | toJson }}
spec:
  type: LoadBalancer
  # A broker leads partitions before it is ready, and while it waits to stop.
  publishNotReadyAddresses: true
  selector:
    statefulset.kubernetes.io/pod-name: {{ $pod }}
  ports:
    - {name: external, port: 9094, targetPort: external}
{{- end }}
{{- end }}
