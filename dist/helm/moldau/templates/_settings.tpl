{{/*
The settings of nodes and of the chart's own clients. Nothing here may depend on `replicas`, because scaling would then
restart every pod.
*/}}

{{/* Lines of a properties file. `--set config.a.b=1` makes nested maps, so they are flattened. Takes a prefix and a map. */}}
{{- define "moldau.properties" -}}
{{- range $name, $value := index . 1 -}}
{{- $key := print (index $ 0) $name -}}
{{- if not (regexMatch "^[A-Za-z0-9._-]+$" $key) -}}
{{- fail (printf "config has the key %q, which is not the name of a setting" $key) -}}
{{- else if kindIs "map" $value -}}
{{- include "moldau.properties" (list (print $key ".") $value) -}}
{{- else if kindIs "invalid" $value -}}
{{- else if and (kindIs "float64" $value) (gt (float64 $value) 9e15) -}}
{{- fail (printf "config.%s is too large for a number in YAML: put it in quotes" $key) -}}
{{- else -}}
{{- $text := kindIs "string" $value | ternary $value (toJson $value) -}}
{{- /* YAML reads the word off without quotes as false. */ -}}
{{- if and (eq $key "moldau.balance") (eq $text "false") }}{{ $text = "off" }}{{ end -}}
{{- if kindIs "slice" $value }}{{ $text = join "," $value }}{{ end -}}
{{ $key }}={{ $text | replace "\\" "\\\\" | replace "\n" "\\n" | replace "\r" "\\r" }}
{{ end -}}
{{- end -}}
{{- end -}}

{{/* scripts/prepare.sh adds the value `config`, and the lines that differ between pods. */}}
{{- define "moldau.serverProperties" -}}
{{- $nodes := include "moldau.hasTls" . | empty | ternary "PLAINTEXT" "SSL" -}}
{{- $clients := include "moldau.protocol" . -}}
log.dirs=/var/lib/kafka/data/logs
# The metadata log is on the same volume, and must still be written when that is full.
moldau.metadata.reserve.bytes=67108864
listener.security.protocol.map=CLIENT:{{ $clients }},EXTERNAL:{{ $clients }},INTERNAL:{{ $nodes }},CONTROLLER:{{ $nodes }}
inter.broker.listener.name=INTERNAL
controller.listener.names=CONTROLLER
controller.quorum.bootstrap.servers={{ include "moldau.controllers" (list . 9093) }}
# A node waits for the quorum instead of exiting, so that a lost majority does not restart the remaining pods.
initial.broker.registration.timeout.ms=2147483647
{{- with .Values.replicationFactor }}
default.replication.factor={{ . }}
offsets.topic.replication.factor={{ . }}
transaction.state.log.replication.factor={{ . }}
share.coordinator.state.topic.replication.factor={{ . }}
{{- end }}
{{- with .Values.minInSyncReplicas }}
min.insync.replicas={{ . }}
transaction.state.log.min.isr={{ . }}
share.coordinator.state.topic.min.isr={{ . }}
rlmm.config.remote.log.metadata.topic.min.isr={{ . }}
{{- end }}
auto.create.topics.enable=false
moldau.balance=act
{{- if include "moldau.hasTls" . }}
ssl.keystore.type=PEM
ssl.keystore.location=/run/moldau/keystore.pem
ssl.truststore.type=PEM
ssl.truststore.location=/etc/moldau/tls/ca.crt
listener.name.internal.ssl.client.auth=required
moldau.metrics.token.file=/etc/moldau/metrics/token
{{- else }}
# The pods read each other's metrics, also if the value config adds an authorizer.
moldau.metrics.open=true
{{- end }}
{{- if include "moldau.hasUsers" . }}
sasl.enabled.mechanisms=SCRAM-SHA-512{{ if .Values.signOn.issuer }},OAUTHBEARER{{ end }}
authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
super.users={{ range $i, $user := .Values.users.superUsers }}{{ if $i }};{{ end }}User:{{ $user }}{{ end }}
{{- end }}
{{- if .Values.console.enabled }}
# On all addresses, because `kubectl port-forward` comes by the pod's loopback address.
moldau.http.listeners=https://0.0.0.0:9080
{{- end }}
{{- with .Values.console.trustedProxies }}
moldau.http.trusted.proxies={{ join "," . }}
{{- end }}
{{- if .Values.signOn.issuer }}
{{ include "moldau.properties" (list "" (include "moldau.signOnSettings" . | fromYaml)) | trim }}
{{- end }}
{{- if .Values.audit.enabled }}
moldau.audit.dir=/var/lib/kafka/data/audit
moldau.audit.file.bytes={{ mul .Values.audit.fileMiB 1048576 }}
moldau.audit.files={{ int .Values.audit.files }}
moldau.audit.required={{ .Values.audit.required }}
{{- end }}
{{- end -}}

{{/* The client's secret reaches a node as a variable, so that the ConfigMap does not hold it. */}}
{{- define "moldau.signOnSettings" -}}
{{- with .Values.signOn -}}
moldau.oidc.issuer: {{ toJson .issuer }}
moldau.oidc.extra.issuers: {{ toJson .extraIssuers }}
moldau.oidc.groups.claim: {{ toJson .groupsClaim }}
sasl.oauthbearer.expected.audience: {{ toJson .audience }}
sasl.oauthbearer.sub.claim.name: {{ toJson .userClaim }}
{{- if .caSecretName }}
moldau.oidc.truststore.location: /etc/moldau/provider/ca.crt
{{- end }}
{{- if .clientId }}
moldau.oidc.client.id: {{ toJson .clientId }}
moldau.oidc.scope: {{ toJson .scope }}
moldau.oidc.parameters: {{ toJson .parameters }}
moldau.oidc.console.url: {{ .consoleUrl | default (print "https://" $.Values.console.ingress.host) | toJson }}
{{- end }}
{{- end -}}
{{- end -}}

{{/* With these settings, a command has the permissions of a node. */}}
{{- define "moldau.adminProperties" -}}
bootstrap.servers={{ include "moldau.controllers" (list . 9091) }}
{{- if include "moldau.hasTls" . }}
config.providers=dir
config.providers.dir.class=org.apache.kafka.common.config.provider.DirectoryConfigProvider
security.protocol=SSL
ssl.keystore.type=PEM
ssl.keystore.key=${dir:/etc/moldau/tls:tls.key}
ssl.keystore.certificate.chain=${dir:/etc/moldau/tls:tls.crt}
ssl.truststore.type=PEM
ssl.truststore.location=/etc/moldau/tls/ca.crt
{{- end }}
{{- end -}}

{{/* A writer of tables connects as any client does. Takes the root context and the writer's key. */}}
{{- define "moldau.writerProperties" -}}
{{- $root := index . 0 -}}
bootstrap.servers={{ include "moldau.controllers" (list $root 9092) }}
security.protocol={{ include "moldau.protocol" $root }}
{{- if include "moldau.hasTls" $root }}
ssl.truststore.type=PEM
ssl.truststore.location=/etc/moldau/login/ca.crt
{{- end }}
{{- if include "moldau.hasUsers" $root }}
config.providers=dir
config.providers.dir.class=org.apache.kafka.common.config.provider.DirectoryConfigProvider
sasl.mechanism=SCRAM-SHA-512
sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required \
  username="{{ include "moldau.writerUser" (index . 1) }}" password="${dir:/etc/moldau/login:password}";
{{- end }}
{{- end -}}
