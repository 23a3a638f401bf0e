{{/* How clients connect, where the credentials are, and what each part may do. */}}

{{/*
The protocol of clients. Unless a value chooses it, an installation keeps the one that it has, and a new one gets
SASL_SSL. Without an API server, as in Argo CD, every release looks new: see moldau.isSecureByDefault. The result is
kept in the context, so that the API server is asked once.
*/}}
{{- define "moldau.protocol" -}}
{{- if not (hasKey . "protocol") -}}
  {{- $settings := lookup "v1" "ConfigMap" .Release.Namespace (include "moldau.name" .) | dig "data" "server.properties" "" -}}
  {{- $installed := regexFind "protocol\\.map=CLIENT:[A-Z_]+" $settings | trimPrefix "protocol.map=CLIENT:" -}}
  {{- $_ := coalesce .Values.securityProtocol (and .Values.users.secretName "SASL_SSL") $installed "SASL_SSL" | set . "protocol" -}}
{{- end -}}
{{- .protocol -}}
{{- end -}}

{{/* Each of these is empty for no. */}}
{{- define "moldau.hasTls" }}{{ if ne (include "moldau.protocol" .) "PLAINTEXT" }}yes{{ end }}{{ end -}}
{{- define "moldau.hasUsers" }}{{ if eq (include "moldau.protocol" .) "SASL_SSL" }}yes{{ end }}{{ end -}}

{{- define "moldau.generatesCertificate" -}}
{{- if and (include "moldau.hasTls" .) (not .Values.tls.secretName) }}yes{{ end -}}
{{- end -}}

{{- define "moldau.generatesAdmin" -}}
{{- if and (include "moldau.hasUsers" .) (not .Values.users.secretName) (has "admin" .Values.users.superUsers) }}yes{{ end -}}
{{- end -}}

{{/*
Whether no value has asked for the logins. The Job that generates the Secrets then refuses an installation without them,
and a pod refuses such a volume, so that an upgrade alone never locks the clients out.
*/}}
{{- define "moldau.isSecureByDefault" -}}
{{- if and (include "moldau.hasUsers" .) (not .Values.securityProtocol) (not .Values.users.secretName) }}yes{{ end -}}
{{- end -}}

{{- define "moldau.tlsSecret" -}}
{{- .Values.tls.secretName | default (print (include "moldau.name" .) "-certificate") -}}
{{- end -}}

{{/* The address at which clients bootstrap. */}}
{{- define "moldau.service" -}}
{{ include "moldau.name" . }}.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end -}}

{{/* The user of a writer of tables. Takes the writer's key. */}}
{{- define "moldau.writerUser" }}helm-table-{{ . }}{{ end -}}

{{/*
The file for `moldau apply` that lets each writer of tables read its topics, and nothing else. It is applied with
--prune, so a writer loses its rights with a topic, and its user with its entry.
*/}}
{{- define "moldau.writerRights" -}}
{{- $users := dict -}}
{{- $acls := list -}}
{{- range $key, $writer := .Values.tables -}}
  {{- with $writer -}}
    {{- $user := include "moldau.writerUser" $key -}}
    {{- $_ := set $users $user (dict "password" (dict "file" (print "/etc/moldau/writers/" $key))) -}}
    {{- $principal := print "User:" $user -}}
    {{- range uniq .topics -}}
      {{- $acls = append $acls (dict "principal" $principal "allow" (list "read" "describe-configs") "topic" .) -}}
    {{- end -}}
    {{- if not (has "_schemas" .topics) -}}
      {{- $acls = append $acls (dict "principal" $principal "allow" "read" "topic" "_schemas") -}}
    {{- end -}}
    {{- $group := "moldau-tables" -}}
    {{- $previous := "" -}}
    {{- range .extraArgs -}}
      {{- if or (eq $previous "--group") (hasPrefix "--group=" .) }}{{ $group = trimPrefix "--group=" . }}{{ end -}}
      {{- $previous = . -}}
    {{- end -}}
    {{- $acls = append $acls (dict "principal" $principal "allow" "read" "group" $group "pattern" "literal") -}}
  {{- end -}}
{{- end -}}
{{- $owns := dict "principals" (list (print "User:" (include "moldau.writerUser" "*"))) -}}
{{- dict "owns" $owns "users" $users "acls" $acls | toJson -}}
{{- end -}}
