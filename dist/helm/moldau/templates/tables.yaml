{{- /* Each entry of the value `tables` is a Deployment of `moldau table run`. It has a user of its own. */ -}}
{{- $name := include "moldau.name" . -}}
{{- $writers := include "moldau.labels" . | fromYaml | merge (dict "app.kubernetes.io/component" "table-writer") -}}
{{- range $key, $writer := .Values.tables }}
{{- if $writer }}
{{- with $ }}
{{- $selector := merge (dict "moldau.dev/table-writer" $key) $writers }}
{{- $resources := $writer.resources | default (dict "requests" (dict "cpu" "250m" "memory" "1Gi") "limits" (dict "memory" "1Gi")) }}
{{- $bytes := dig "limits" "memory" "" $resources | include "moldau.quantity" }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}-table-{{ $key }}
  namespace: {{ quote .Release.Namespace }}
  labels: {{ toJson $selector }}
spec:
  replicas: 1
  # Not every catalog refuses the second of two commits that race.
  strategy: {type: Recreate}
  selector:
    matchLabels: {{ toJson $selector }}
  template:
    metadata:
      labels: {{ mergeOverwrite (dict) .Values.podLabels ($writer.podLabels | default dict) $selector | toJson }}
      annotations: {{ $writer.podAnnotations | default dict | toJson }}
    spec:
      {{- include "moldau.pod" . | nindent 6 }}
      {{- with $writer.serviceAccountName }}
      serviceAccountName: {{ quote . }}
      {{- end }}
      affinity: {{ $writer.affinity | default dict | toJson }}
      containers:
        - name: writer
          {{- include "moldau.image" . | nindent 10 }}
          resources: {{ toJson $resources }}
          command: [bash, -c, {{ .Files.Get "scripts/table.sh" | replace "$" "$$" | toJson }}, table]
          args:
            - {{ print "--to=" $writer.place | quote }}
            - --work-dir=/var/cache/moldau
            - --metrics=0.0.0.0:9404
            {{- if include "moldau.hasTls" . }}
            - --metrics-token-file=/etc/moldau/login/metrics-token
            {{- end }}
            {{- with $writer.mode }}
            - --mode={{ . }}
            {{- end }}
            {{- if $bytes }}
            - --memory={{ divf $bytes 1048576 | int }}
            {{- end }}
            {{- if $writer.storeConfigSecretName }}
            - --store-config=/etc/moldau/store/store.properties
            {{- end }}
            {{- range $writer.extraArgs }}
            - {{ quote . }}
            {{- end }}
          env:
            - {name: CLIENT_PROPERTIES, value: {{ include "moldau.writerProperties" (list . $key) | quote }}}
            - {name: TABLE_TOPICS, value: {{ join " " $writer.topics | quote }}}
            {{- range $writer.extraEnv }}
            - {{ toJson . }}
            {{- end }}
          {{- with $writer.envSecretName }}
          envFrom: [{secretRef: {name: {{ quote . }}}}]
          {{- end }}
          ports:
            - {name: metrics, containerPort: 9404}
          {{- if include "moldau.hasTls" . }}
          # A client reads its credentials once, so new ones restart it.
          livenessProbe:
            exec:
              command: [bash, -c, "cat /etc/moldau/login/* | cmp -s - /tmp/login"]
            periodSeconds: 60
            timeoutSeconds: 10
          {{- end }}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
            - {name: work, mountPath: /var/cache/moldau}
            {{- if $writer.volume }}
            - {name: tables, mountPath: {{ quote $writer.place }}}
            {{- end }}
            {{- if $writer.storeConfigSecretName }}
            - {name: store, mountPath: /etc/moldau/store, readOnly: true}
            {{- end }}
            {{- if include "moldau.hasTls" . }}
            - {name: login, mountPath: /etc/moldau/login, readOnly: true}
            {{- end }}
            {{- range $writer.extraVolumeMounts }}
            - {{ toJson . }}
            {{- end }}
      volumes:
        - {name: tmp, emptyDir: {}}
        - {name: work, emptyDir: {}}
        {{- with $writer.volume }}
        - {{ set (deepCopy .) "name" "tables" | toJson }}
        {{- end }}
        {{- with $writer.storeConfigSecretName }}
        - {name: store, secret: {secretName: {{ quote . }}, items: [{key: store.properties, path: store.properties}]}}
        {{- end }}
        {{- if include "moldau.hasTls" . }}
        # The writer sees only these keys of the Secrets.
        - name: login
          projected:
            sources:
              - secret: {name: {{ include "moldau.tlsSecret" . | quote }}, items: [{key: ca.crt, path: ca.crt}]}
              - secret: {name: {{ $name }}-metrics, items: [{key: writers-token, path: metrics-token}]}
              {{- if include "moldau.hasUsers" . }}
              - secret: {name: {{ $name }}-writers, items: [{key: {{ quote $key }}, path: password}]}
              {{- end }}
        {{- end }}
        {{- range $writer.extraVolumes }}
        - {{ toJson . }}
        {{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- if .Values.tables | default dict | values | compact }}
---
# Prometheus finds the writers here.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-tables
  namespace: {{ quote .Release.Namespace }}
  labels: {{ toJson $writers }}
spec:
  clusterIP: None
  selector: {{ toJson $writers }}
  ports:
    - {name: metrics, port: 9404, targetPort: metrics}
{{- if .Values.serviceMonitor.enabled }}
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ $name }}-tables
  namespace: {{ quote .Release.Namespace }}
  labels: {{ include "moldau.labels" . | fromYaml | merge (deepCopy .Values.serviceMonitor.labels) | toJson }}
spec:
  # The supplied alerts expect the job to be named table-writer. They take the targets of a job moldau for nodes.
  jobLabel: app.kubernetes.io/component
  selector:
    matchLabels: {{ toJson $writers }}
  endpoints:
    - port: metrics
      path: /metrics
      interval: {{ .Values.serviceMonitor.interval }}
      {{- if include "moldau.hasTls" . }}
      authorization: {type: Bearer, credentials: {name: {{ include "moldau.name" . }}-metrics, key: writers-token}}
      {{- end }}
{{- end }}
{{- end }}
