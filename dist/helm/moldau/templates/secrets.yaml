{{- /*
A Job generates the credentials that no value names, and keeps those that exist. Helm's own functions would draw new ones
whenever `lookup` finds nothing, as in Argo CD. The Secrets are no part of the release, so they outlive it as the volumes
do. The Job's permissions end with it.
*/ -}}
{{- if and (include "moldau.hasTls" .) (ne (toString .Values.generateSecrets) "false") }}
{{- $name := include "moldau.name" . }}
apiVersion: v1
kind: ServiceAccount
metadata: {{- include "moldau.secretsHook" (list . -2) | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {{- include "moldau.secretsHook" (list . -2) | nindent 2 }}
rules:
  # Kubernetes cannot limit a creation to names.
  - {apiGroups: [""], resources: [secrets], verbs: [create]}
  - apiGroups: [""]
    resources: [secrets]
    verbs: [get, update]
    resourceNames:
      {{- range list "authority" "certificate" "admin" "metrics" "writers" }}
      - {{ $name }}-{{ . }}
      {{- end }}
  - {apiGroups: [""], resources: [configmaps], verbs: [get], resourceNames: [{{ $name }}]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {{- include "moldau.secretsHook" (list . -2) | nindent 2 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }}-secrets}
subjects:
  - {kind: ServiceAccount, name: {{ $name }}-secrets, namespace: {{ quote .Release.Namespace }}}
---
apiVersion: batch/v1
kind: Job
metadata: {{- include "moldau.secretsHook" (list . -1) | nindent 2 }}
    helm.sh/hook-output-log-policy: hook-failed
spec:
  # What is refused would be refused again.
  backoffLimit: 0
  template:
    {{- include "moldau.hookPod" . | nindent 4 }}
      serviceAccountName: {{ $name }}-secrets
      containers:
        - name: secrets
          {{- include "moldau.image" . | nindent 10 }}
          resources: {{ include "moldau.hookResources" . }}
          command:
            - moldau
            - prepare-release
            - {{ $name }}
            - --namespace={{ .Release.Namespace }}
            - --api-credentials=/etc/moldau/api
            {{- if include "moldau.isSecureByDefault" . }}
            - --keep-protocol
            {{- end }}
            {{- if include "moldau.generatesCertificate" . }}
            - --host={{ include "moldau.service" . }}
            - --host={{ $name }}.{{ .Release.Namespace }}.svc
            - --host={{ $name }}.{{ .Release.Namespace }}
            - --host={{ $name }}
            - --host=*.{{ include "moldau.domain" . }}
            # `kubectl port-forward` leads to the console and the registry under this name.
            - --host=localhost
            {{- with .Values.external.domain }}
            - --host=*.{{ . }}
            {{- end }}
            {{- end }}
            {{- if include "moldau.generatesAdmin" . }}
            - --admin={{ include "moldau.service" . }}:9092
            {{- end }}
            {{- range $key, $writer := .Values.tables }}
            {{- if and $writer (include "moldau.hasUsers" $) }}
            - --writer={{ $key }}
            {{- end }}
            {{- end }}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
            - {name: api-credentials, mountPath: /etc/moldau/api, readOnly: true}
      volumes:
        - {name: tmp, emptyDir: {}}
        {{- include "moldau.apiCredentials" . | nindent 8 }}
{{- end }}

{{- /* Takes the root context and a weight. It ends with the annotations, so that a caller can add one. */ -}}
{{- define "moldau.secretsHook" -}}
{{- $root := index . 0 -}}
name: {{ include "moldau.name" $root }}-secrets
namespace: {{ quote $root.Release.Namespace }}
labels: {{- include "moldau.labels" $root | nindent 2 }}
annotations:
  helm.sh/hook: pre-install,pre-upgrade,pre-rollback
  helm.sh/hook-weight: {{ index . 1 | quote }}
  helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
{{- end }}
