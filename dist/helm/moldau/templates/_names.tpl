{{/* Names, labels and the parts that several resources share. */}}

{{- define "moldau.name" -}}
{{- contains "moldau" .Release.Name | ternary .Release.Name (printf "%s-moldau" .Release.Name) -}}
{{- end -}}

{{/* The DNS name of the headless Service. Each pod's name lies below it. */}}
{{- define "moldau.domain" -}}
{{ include "moldau.name" . }}-pods.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end -}}

{{/* The addresses of the pods that are controllers. Takes the root context and a port. */}}
{{- define "moldau.controllers" -}}
{{- $root := index . 0 -}}
{{- range $i := until (int $root.Values.controllers) -}}
{{ if $i }},{{ end }}{{ include "moldau.name" $root }}-{{ $i }}.{{ include "moldau.domain" $root }}:{{ index $ 1 }}
{{- end -}}
{{- end -}}

{{/*
The cluster id of an installation by chart 0.4.0, which derived it from the names. Without the value clusterId, the first
pod of a new cluster draws one, and it lives in the volumes.
*/}}
{{- define "moldau.formerClusterId" -}}
{{- $digest := printf "%s/%s" .Release.Namespace .Release.Name | sha256sum -}}
{{- .Values.clusterId | default (printf "%sA" (trunc 21 $digest)) -}}
{{- end -}}

{{- define "moldau.image" -}}
image: {{ printf "%s:%s" .Values.image.repository (.Values.image.tag | default .Chart.AppVersion) | quote }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
terminationMessagePolicy: FallbackToLogsOnError
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
{{- end -}}

{{- define "moldau.labels" -}}
app.kubernetes.io/name: moldau
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end -}}

{{- define "moldau.selector" -}}
{{ include "moldau.labels" . }}
app.kubernetes.io/component: node
{{- end -}}

{{/*
OpenShift assigns a pod's user and groups, and refuses the image's 1000. Ids that the operator has chosen stay, and so do
those of a release whose pods already run with them.
*/}}
{{- define "moldau.podSecurityContext" -}}
{{- $context := .Values.podSecurityContext | default dict | deepCopy -}}
{{- $isAssigned := .Values.assignedUser -}}
{{- if not (kindIs "bool" $isAssigned) -}}
  {{- $installed := lookup "apps/v1" "StatefulSet" .Release.Namespace (include "moldau.name" .) -}}
  {{- $runsWithIds := and (dig "status" "replicas" 0 $installed) (dig "spec" "template" "spec" "securityContext" "runAsUser" 0 $installed) -}}
  {{- $isAssigned = and (.Capabilities.APIVersions.Has "security.openshift.io/v1") (not $runsWithIds) -}}
{{- end -}}
{{- range list "runAsUser" "runAsGroup" "fsGroup" -}}
  {{- if and $isAssigned (eq (get $context . | int) 1000) }}{{ $_ := unset $context . }}{{ end -}}
{{- end -}}
{{- toJson $context -}}
{{- end -}}

{{- define "moldau.pod" -}}
# A Service named kafka would add variables such as KAFKA_PORT, which a node reads as settings.
enableServiceLinks: false
automountServiceAccountToken: false
securityContext: {{ include "moldau.podSecurityContext" . }}
nodeSelector: {{ toJson .Values.nodeSelector }}
tolerations: {{ toJson .Values.tolerations }}
{{- with .Values.image.pullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ quote . }}
  {{- end }}
{{- end }}
{{- end -}}

{{/* The values that a running cluster cannot take up. _checks.tpl compares them with those of the installation. */}}
{{- define "moldau.fixed" -}}
controllers: {{ .Values.controllers | quote }}
clusterId: {{ include "moldau.formerClusterId" . | quote }}
clusterDomain: {{ .Values.clusterDomain | quote }}
minInSyncReplicas: {{ .Values.minInSyncReplicas | quote }}
tls: {{ empty .Values.tls.secretName | ternary "off" "on" | quote }}
persistence.size: {{ .Values.persistence.size | quote }}
persistence.storageClass: {{ .Values.persistence.storageClass | quote }}
{{- end -}}
