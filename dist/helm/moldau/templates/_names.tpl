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
What installations record as their fixed clusterId. Without that value, it is a digest of the names, which a pod never
gets: the first pod of a new cluster draws an id, and it lives in the volumes.
*/}}
{{- define "moldau.recordedClusterId" -}}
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
{{- with .Values.priorityClassName }}
priorityClassName: {{ quote . }}
{{- end }}
{{- with .Values.image.pullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ quote . }}
  {{- end }}
{{- end }}
{{- end -}}

{{/* What the pods of all Jobs have. It ends in their `spec`, so that a caller can go on there. */}}
{{- define "moldau.hookPod" -}}
{{- $labels := include "moldau.labels" . | fromYaml | merge (dict "app.kubernetes.io/component" "hook") -}}
{{- $own := .Values.hooks -}}
metadata:
  labels: {{ mergeOverwrite (dict) .Values.podLabels ($own.podLabels | default dict) $labels | toJson }}
  # Any of the nodes' annotations could add a sidecar, beside which a Job would never end.
  annotations: {{ $own.podAnnotations | default dict | toJson }}
spec:
  {{- include "moldau.pod" . | nindent 2 }}
  restartPolicy: Never
  # The machines that the nodes' affinity chooses may have no room for another pod.
  affinity: {{ $own.affinity | default dict | toJson }}
{{- end -}}

{{/* The volume with which one container of a pod can call the API server. */}}
{{- define "moldau.apiCredentials" -}}
- name: api-credentials
  projected:
    sources:
      - serviceAccountToken: {path: token, expirationSeconds: 600}
      - configMap: {name: kube-root-ca.crt, items: [{key: ca.crt, path: ca.crt}]}
{{- end -}}

{{/* The number that one of Kubernetes' quantities stands for. It is empty for a unit above Gi, or for no quantity. */}}
{{- define "moldau.quantity" -}}
{{- $units := dict "" 1 "m" 0.001 "k" 1e3 "Ki" 1024 "M" 1e6 "Mi" 1048576 "G" 1e9 "Gi" 1073741824 -}}
{{- $number := regexFind "^[0-9]+(\\.[0-9]+)?(e\\+?[0-9]+)?" (toString .) -}}
{{- $unit := get $units (trimPrefix $number (toString .)) -}}
{{- if and $number $unit }}{{ mulf $number $unit }}{{ end -}}
{{- end -}}

{{/*
A quota demands the same requests and limits of a Job as of a node. Their amounts are capped, because the machines or
the quota may have no room for another pod of a node's size.
*/}}
{{- define "moldau.hookResources" -}}
{{- $caps := dict
  "requests" (dict "cpu" "100m" "memory" "256Mi" "ephemeral-storage" "64Mi")
  "limits" (dict "cpu" "1" "memory" "512Mi" "ephemeral-storage" "256Mi") -}}
{{- $found := dict "requests" (pick $caps.requests "cpu" "memory") "limits" (pick $caps.limits "memory") -}}
{{- range $kind, $ofKind := $caps -}}
  {{- range $resource, $cap := $ofKind -}}
    {{- /* Kubernetes takes a limit for the request if that is missing. */ -}}
    {{- $given := $.Values.resources | default dict -}}
    {{- $limit := get ($given.limits | default dict) $resource -}}
    {{- with get (get $given $kind | default dict) $resource | default $limit -}}
      {{- $amount := include "moldau.quantity" . -}}
      {{- $isSmaller := and $amount (lt (float64 $amount) (include "moldau.quantity" $cap | float64)) -}}
      {{- $_ := set (get $found $kind) $resource (empty $isSmaller | ternary $cap .) -}}
    {{- end -}}
  {{- end -}}
{{- end -}}
{{- .Values.hooks.resources | default $found | toJson -}}
{{- end -}}

{{/*
Kubernetes replaces the last pod and waits until it is ready, which it cannot be without the controllers. The chart
does not delete the other pods itself, because that would take a permission that not every installer can grant.
*/}}
{{- define "moldau.repairAdvice" -}}
{{- $pods := printf "app.kubernetes.io/instance=%s,app.kubernetes.io/component=node" .Release.Name -}}
If no pod becomes ready, Kubernetes does not replace the old ones.
{{- " " }}Then run `kubectl -n {{ .Release.Namespace }} delete pods -l {{ $pods }}`, which keeps their volumes.
{{- end -}}

{{/* The values that a running cluster cannot take up. _checks.tpl compares them with those of the installation. */}}
{{- define "moldau.fixed" -}}
controllers: {{ .Values.controllers | quote }}
clusterId: {{ include "moldau.recordedClusterId" . | quote }}
clusterDomain: {{ .Values.clusterDomain | quote }}
tls: {{ if include "moldau.generatesCertificate" . }}"generated"{{ else if include "moldau.hasTls" . }}"on"{{ else }}"off"{{ end }}
persistence.size: {{ .Values.persistence.size | quote }}
persistence.storageClass: {{ .Values.persistence.storageClass | quote }}
{{- end -}}
