apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "moldau.name" . }}
  namespace: {{ quote .Release.Namespace }}
  labels: {{- include "moldau.labels" . | nindent 4 }}
data:
  server.properties: |
    {{- include "moldau.serverProperties" . | nindent 4 }}
  admin.properties: |
    {{- include "moldau.adminProperties" . | nindent 4 }}
  {{- range list "prepare.sh" "start.sh" "before-stop.sh" }}
  {{ . }}: |
    {{- $.Files.Get (print "scripts/" .) | nindent 4 }}
  {{- end }}
