{{- include "moldau.check" . -}}
{{- $name := include "moldau.name" . -}}
{{- $period := int .Values.probes.periodSeconds -}}
# One StatefulSet holds controllers and brokers. Kubernetes would update two sets at once, and so stop two brokers.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  namespace: {{ quote .Release.Namespace }}
  labels: {{- include "moldau.labels" . | nindent 4 }}
  annotations:
    moldau.dev/fixed-values: {{ include "moldau.fixed" . | fromYaml | toJson | quote }}
    {{- with .Values.restore.inPlace }}
    moldau.dev/restored-in-place: {{ quote . }}
    {{- end }}
spec:
  replicas: {{ .Values.replicas }}
  serviceName: {{ $name }}-pods
  # No pod is ready without a majority of the controllers, so all start together. Updates still go one at a time.
  podManagementPolicy: Parallel
  # Without a partition, a pod that is deleted to repair it can come back with its old specification.
  updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 0}}
  selector:
    matchLabels: {{- include "moldau.selector" . | nindent 6 }}
  template:
    metadata:
      labels: {{ include "moldau.selector" . | fromYaml | merge (deepCopy .Values.podLabels) | toJson }}
      {{- $checksum := print (include (print .Template.BasePath "/configmap.yaml") .) (toJson .Values.config) | sha256sum }}
      annotations: {{ merge (dict "moldau.dev/settings" $checksum) .Values.podAnnotations | toJson }}
    spec:
      {{- include "moldau.pod" . | nindent 6 }}
      serviceAccountName: {{ $name }}
      affinity: {{ toJson .Values.affinity }}
      # After the wait, a node has five minutes to flush its logs.
      terminationGracePeriodSeconds: {{ add .Values.stopWaitSeconds 330 }}
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: {{ .Values.whenUnevenlySpread | default "DoNotSchedule" }}
          # A machine that takes no pods would count as the emptiest, and keep all others from taking a second.
          nodeTaintsPolicy: Honor
          labelSelector:
            matchLabels: {{- include "moldau.selector" . | nindent 14 }}
        {{- with .Values.racks.nodeLabel }}
        # The controllers must be spread by themselves, or one rack could hold their majority.
        - topologyKey: {{ quote . }}
          maxSkew: 1
          whenUnsatisfiable: DoNotSchedule
          labelSelector:
            matchLabels: {{- include "moldau.selector" $ | nindent 14 }}
            matchExpressions:
              - key: apps.kubernetes.io/pod-index
                operator: In
                values: {{ until (int $.Values.controllers) | toStrings | toJson }}
        {{- if ne . "kubernetes.io/hostname" }}
        - topologyKey: {{ quote . }}
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {{- include "moldau.selector" $ | nindent 14 }}
        {{- end }}
        {{- end }}
      initContainers:
        - name: prepare
          command: [bash, /etc/moldau/chart/prepare.sh]
          {{- include "moldau.nodeContainer" . | nindent 10 }}
            - {name: chart-config, mountPath: /etc/moldau/chart-config, readOnly: true}
            {{- if .Values.racks.nodeLabel }}
            - {name: api-credentials, mountPath: /etc/moldau/api, readOnly: true}
            {{- end }}
      containers:
        - name: moldau
          command: [bash, /etc/moldau/chart/start.sh]
          {{- include "moldau.nodeContainer" . | nindent 10 }}
          ports:
            - {name: internal, containerPort: 9091}
            - {name: client, containerPort: 9092}
            - {name: controller, containerPort: 9093}
            - {name: metrics, containerPort: 9404}
            - {name: stopping, containerPort: 9405}
            {{- if .Values.external.domain }}
            - {name: external, containerPort: 9094}
            {{- end }}
            {{- if .Values.schemaRegistry.enabled }}
            - {name: registry, containerPort: 8081}
            {{- end }}
            {{- if .Values.console.enabled }}
            - {name: console, containerPort: 9080}
            {{- end }}
          # /live depends on no other node. /health would restart every pod when the quorum is lost.
          startupProbe:
            httpGet: {path: /live, port: metrics}
            periodSeconds: {{ $period }}
            timeoutSeconds: 10
            failureThreshold: {{ div .Values.probes.startupSeconds $period }}
          livenessProbe:
            httpGet: {path: /live, port: metrics}
            periodSeconds: 10
            timeoutSeconds: 10
            failureThreshold: 6
            terminationGracePeriodSeconds: 60
          # A rolling update waits for /ready, and that until the node's replicas are in sync and the others reach it.
          readinessProbe:
            httpGet: {path: /ready, port: metrics}
            periodSeconds: {{ $period }}
            timeoutSeconds: 10
            failureThreshold: 3
          {{- if .Values.stopWaitSeconds }}
          lifecycle:
            preStop:
              exec:
                command: [bash, /etc/moldau/chart/before-stop.sh, {{ int .Values.stopWaitSeconds | quote }}]
          {{- end }}
      volumes:
        - {name: chart, configMap: {name: {{ $name }}}}
        - {name: chart-config, secret: {secretName: {{ $name }}-chart-config}}
        - {name: run, emptyDir: {medium: Memory, sizeLimit: 8Mi}}
        - {name: tmp, emptyDir: {}}
        {{- if include "moldau.hasTls" . }}
        - {name: tls, secret: {secretName: {{ include "moldau.tlsSecret" . | quote }}}}
        - {name: metrics-token, secret: {secretName: {{ $name }}-metrics, items: [{key: token, path: token}]}}
        {{- end }}
        {{- with .Values.signOn.caSecretName }}
        - {name: provider, secret: {secretName: {{ quote . }}, items: [{key: ca.crt, path: ca.crt}]}}
        {{- end }}
        {{- if .Values.racks.nodeLabel }}
        # Only the init container gets a token.
        {{- include "moldau.apiCredentials" . | nindent 8 }}
        {{- end }}
        {{- range .Values.extraVolumes }}
        - {{ toJson . }}
        {{- end }}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.persistence.storageClass }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests: {storage: {{ quote .Values.persistence.size }}}

{{- /* What both containers of a pod have. It ends with the mounts, so that a caller can add to them. */ -}}
{{- define "moldau.nodeContainer" -}}
{{ include "moldau.image" . }}
resources: {{ toJson .Values.resources }}
envFrom: {{ toJson .Values.extraEnvFrom }}
env:
  - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
  - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
  - {name: NODE_NAME, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
  - {name: POD_DOMAIN, value: {{ include "moldau.domain" . | quote }}}
  - {name: CLUSTER_ID, value: {{ .Values.restore.newClusterId | default .Values.clusterId | quote }}}
  {{- with .Values.restore.newClusterId }}
  - {name: RESTORE_AS, value: {{ quote . }}}
  - {name: HAS_OWN_REMOTE_STORAGE, value: {{ empty $.Values.restore.ownRemoteStorage | ternary "" "yes" | quote }}}
  {{- end }}
  {{- with .Values.restore.inPlace }}
  - {name: RESTORE_IN_PLACE, value: {{ quote . }}}
  {{- end }}
  - {name: CONTROLLERS, value: {{ quote .Values.controllers }}}
  - {name: PROTOCOL, value: {{ include "moldau.protocol" . }}}
  - {name: IS_SECURE_BY_DEFAULT, value: {{ include "moldau.isSecureByDefault" . | quote }}}
  - {name: RACK_LABEL, value: {{ quote .Values.racks.nodeLabel }}}
  - {name: EXTERNAL_DOMAIN, value: {{ quote .Values.external.domain }}}
  {{- if .Values.schemaRegistry.enabled }}
  - {name: REGISTRY_SCHEME, value: {{ include "moldau.hasUsers" . | empty | ternary "http" "https" }}}
  {{- end }}
  {{- with .Values.signOn.secretName }}
  - {name: KAFKA_MOLDAU_OIDC_CLIENT_SECRET, valueFrom: {secretKeyRef: {name: {{ quote . }}, key: client-secret}}}
  {{- end }}
  {{- range .Values.extraEnv }}
  - {{ toJson . }}
  {{- end }}
volumeMounts:
  - {name: data, mountPath: /var/lib/kafka/data}
  - {name: chart, mountPath: /etc/moldau/chart, readOnly: true}
  - {name: run, mountPath: /run/moldau}
  - {name: tmp, mountPath: /tmp}
  {{- if include "moldau.hasTls" . }}
  - {name: tls, mountPath: /etc/moldau/tls, readOnly: true}
  - {name: metrics-token, mountPath: /etc/moldau/metrics, readOnly: true}
  {{- end }}
  {{- if .Values.signOn.caSecretName }}
  - {name: provider, mountPath: /etc/moldau/provider, readOnly: true}
  {{- end }}
  {{- range .Values.extraVolumeMounts }}
  - {{ toJson . }}
  {{- end }}
{{- end }}
