{{- /*
Two Jobs run scripts/hook.sh around every change. They carry their script and settings themselves, because the release's
ConfigMap can be older than they are, or missing.
*/ -}}
{{- $name := include "moldau.name" . -}}
{{- $events := dict "before" "pre-upgrade,pre-rollback" "after" "post-upgrade,post-rollback" -}}
{{- if or (include "moldau.hasUsers" .) .Values.apply.configMapName }}{{ $_ := set $events "after" (print "post-install," $events.after) }}{{ end -}}
{{- range $step, $when := $events }}
{{- with $ }}
{{- $applies := and .Values.apply.configMapName (eq $step "after") }}
{{- $setsUsers := and (include "moldau.hasUsers" .) (eq $step "after") }}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}-{{ $step }}
  namespace: {{ quote .Release.Namespace }}
  labels: {{- include "moldau.labels" . | nindent 4 }}
  annotations:
    helm.sh/hook: {{ $when }}
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
    {{- if eq $step "before" }}
    # Helm prints its notes only after a success, and with --wait an upgrade that needs this Job's advice has none.
    helm.sh/hook-output-log-policy: hook-succeeded,hook-failed
    {{- end }}
spec:
  # A drain that is refused would be refused again. The second Job may lose its broker to the rolling update.
  backoffLimit: {{ eq $step "before" | ternary 0 3 }}
  template:
    {{- include "moldau.hookPod" . | nindent 4 }}
      containers:
        - name: hook
          {{- include "moldau.image" . | nindent 10 }}
          resources: {{ include "moldau.hookResources" . }}
          command:
            - bash
            - -c
            - |
              {{- .Files.Get "scripts/hook.sh" | replace "$" "$$" | nindent 14 }}
            - hook
            - {{ $step }}
            {{- if $applies }}
            - /etc/moldau/apply/{{ .Values.apply.file | default "cluster.yaml" }}
            {{- if .Values.apply.prune }}
            - --prune
            {{- end }}
            {{- if .Values.apply.allowDataLoss }}
            - --allow-data-loss
            {{- end }}
            {{- end }}
          env:
            - {name: SET_NAME, value: {{ $name }}}
            - {name: POD_DOMAIN, value: {{ include "moldau.domain" . | quote }}}
            - {name: REPLICAS, value: {{ quote .Values.replicas }}}
            - {name: REPAIR_ADVICE, value: {{ include "moldau.repairAdvice" . | quote }}}
            - {name: ADMIN_PROPERTIES, value: {{ include "moldau.adminProperties" . | quote }}}
            {{- if $setsUsers }}
            - {name: WRITER_RIGHTS, value: {{ include "moldau.writerRights" . | quote }}}
            {{- end }}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
            {{- if $applies }}
            - {name: apply, mountPath: /etc/moldau/apply, readOnly: true}
            {{- if .Values.apply.secretName }}
            - {name: passwords, mountPath: /etc/moldau/passwords, readOnly: true}
            {{- end }}
            {{- end }}
            {{- if include "moldau.hasTls" . }}
            - {name: tls, mountPath: /etc/moldau/tls, readOnly: true}
            {{- end }}
            {{- if $setsUsers }}
            - {name: users, mountPath: /etc/moldau/users, readOnly: true}
            - {name: writers, mountPath: /etc/moldau/writers, readOnly: true}
            {{- end }}
      volumes:
        - {name: tmp, emptyDir: {}}
        {{- if $applies }}
        - {name: apply, configMap: {name: {{ quote .Values.apply.configMapName }}}}
        {{- with .Values.apply.secretName }}
        - {name: passwords, secret: {secretName: {{ quote . }}}}
        {{- end }}
        {{- end }}
        {{- if include "moldau.hasTls" . }}
        - {name: tls, secret: {secretName: {{ include "moldau.tlsSecret" . | quote }}, optional: {{ eq $step "before" }}}}
        {{- end }}
        {{- if $setsUsers }}
        {{- if .Values.users.secretName }}
        - {name: users, secret: {secretName: {{ quote .Values.users.secretName }}}}
        {{- else if include "moldau.generatesAdmin" . }}
        - {name: users, secret: {secretName: {{ $name }}-admin, items: [{key: password, path: admin}]}}
        {{- else }}
        - {name: users, emptyDir: {}}
        {{- end }}
        {{- $hasWriters := .Values.tables | default dict | values | compact }}
        - {name: writers, secret: {secretName: {{ $name }}-writers, optional: {{ empty $hasWriters }}}}
        {{- end }}
{{- end }}
{{- end }}
