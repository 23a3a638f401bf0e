{{- if .Values.console.ingress.host }}
{{- $ingress := .Values.console.ingress -}}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ include "moldau.name" . }}-console
  namespace: {{ quote .Release.Namespace }}
  labels: {{- include "moldau.labels" . | nindent 4 }}
  {{- /* A login with a password is known to one pod only, and live records are streamed. */}}
  {{- $nginx := dict
    "nginx.ingress.kubernetes.io/backend-protocol" "HTTPS"
    "nginx.ingress.kubernetes.io/affinity" "cookie"
    "nginx.ingress.kubernetes.io/proxy-buffering" "off"
    "nginx.ingress.kubernetes.io/proxy-buffer-size" "16k" }}
  annotations: {{ mergeOverwrite $nginx ($ingress.annotations | default dict) | toJson }}
spec:
  {{- with $ingress.className }}
  ingressClassName: {{ quote . }}
  {{- end }}
  tls:
    - hosts: [{{ quote $ingress.host }}]
      {{- with $ingress.tlsSecretName }}
      secretName: {{ quote . }}
      {{- end }}
  rules:
    - host: {{ quote $ingress.host }}
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service: {name: {{ include "moldau.name" . }}, port: {name: https-console}}
{{- end }}
