{{- /* The value `config` is kept in a Secret, because any setting may be one, such as the key of a bucket. */ -}}
apiVersion: v1
kind: Secret
metadata:
  name: {{ include "moldau.name" . }}-chart-config
  namespace: {{ quote .Release.Namespace }}
  labels: {{- include "moldau.labels" . | nindent 4 }}
data:
  server.properties: {{ print "# The chart's value config.\n" (include "moldau.properties" (list "" .Values.config)) | b64enc }}
