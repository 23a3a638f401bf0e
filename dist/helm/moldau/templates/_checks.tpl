{{/*
Refuses values that cannot work, before anything is changed. values.schema.json has already checked each value alone.
Checks that use `lookup` need the API server, so `helm template` skips them.
*/}}

{{- define "moldau.check" -}}
{{- include "moldau.checkSizes" . -}}
{{- include "moldau.checkProtocol" . -}}
{{- include "moldau.checkFeatures" . -}}
{{- include "moldau.checkConsole" . -}}
{{- include "moldau.checkTables" . -}}
{{- include "moldau.checkSettings" . -}}
{{- include "moldau.checkSecrets" . -}}
{{- include "moldau.checkRacks" . -}}
{{- include "moldau.checkUnchanged" . -}}
{{- include "moldau.checkRestore" . -}}
{{- end -}}

{{- define "moldau.checkSizes" -}}
{{- $replicas := int .Values.replicas -}}
{{- $controllers := int .Values.controllers -}}
{{- $factor := int (.Values.replicationFactor | default (min $replicas 3)) -}}
{{- $inSync := int .Values.minInSyncReplicas -}}
{{- if gt (len (include "moldau.name" .)) 48 -}}
  {{- fail "the release's name is too long: the names of pods and Services are made from it, and have at most 63 characters" -}}
{{- else if not (regexMatch "^[a-z][-a-z0-9]*$" (include "moldau.name" .)) -}}
  {{- fail "the release's name must begin with a letter and have no dot, because the names of Services are made from it" -}}
{{- else if eq (mod $controllers 2) 0 -}}
  {{- fail (printf "controllers is %d, but must be odd: that many survive no more failures than %d" $controllers (sub $controllers 1)) -}}
{{- else if gt $controllers $replicas -}}
  {{- fail (printf "replicas is %d, but the %d controllers each need a pod" $replicas $controllers) -}}
{{- else if gt $factor $replicas -}}
  {{- fail (printf "replicationFactor is %d, but replicas gives only %d brokers, so no topic could be created" $factor $replicas) -}}
{{- else if and (gt $inSync 1) (ge $inSync $factor) -}}
  {{- fail (printf "minInSyncReplicas is %d, but must be below replicationFactor (%d), or every restart would reject writes" $inSync $factor) -}}
{{- end -}}
{{- $memory := dig "limits" "memory" "" (.Values.resources | default dict) | toString -}}
{{- $bytes := include "moldau.quantity" $memory -}}
{{- if and $bytes (lt (float64 $bytes) 256e6) -}}
  {{- fail (printf "resources.limits.memory is %s, but a node needs at least 256Mi" $memory) -}}
{{- end -}}
{{- end -}}

{{- define "moldau.checkProtocol" -}}
{{- $protocol := include "moldau.protocol" . -}}
{{- $needs := printf "needs securityProtocol SASL_SSL, and not %s" $protocol -}}
{{- if eq $protocol "SASL_SSL" -}}
{{- else if .Values.users.secretName -}}
  {{- fail (printf "users.secretName %s, which asks for no password" $needs) -}}
{{- else if and .Values.tls.secretName (eq $protocol "PLAINTEXT") -}}
  {{- fail "tls.secretName has no use with securityProtocol PLAINTEXT, and an upgrade cannot turn TLS on" -}}
{{- else if .Values.external.domain -}}
  {{- fail (printf "external.domain %s, or anyone who reaches the load balancers could read and delete all data" $needs) -}}
{{- else if .Values.console.enabled -}}
  {{- fail (printf "console.enabled %s, or anyone who reaches the Service could read and delete all data" $needs) -}}
{{- else if .Values.signOn.issuer -}}
  {{- fail (printf "signOn.issuer %s, which has no authentication or ACLs" $needs) -}}
{{- else if and .Values.schemaRegistry.enabled (eq $protocol "SSL") -}}
  {{- fail (printf "schemaRegistry.enabled %s, because the registry serves HTTPS only with authentication" $needs) -}}
{{- end -}}
{{- end -}}

{{- define "moldau.checkFeatures" -}}
{{- if and .Values.serviceMonitor.enabled (not (.Capabilities.APIVersions.Has "monitoring.coreos.com/v1")) -}}
  {{- fail "serviceMonitor.enabled needs the Prometheus Operator; give `helm template` the option --api-versions monitoring.coreos.com/v1" -}}
{{- end -}}
{{- range $label, $_ := include "moldau.selector" . | fromYaml -}}
  {{- if or (hasKey $.Values.podLabels $label) (hasKey ($.Values.hooks.podLabels | default dict) $label) -}}
    {{- fail (printf "podLabels cannot set %s, by which the Services find the pods" $label) -}}
  {{- end -}}
{{- end -}}
{{- end -}}

{{- define "moldau.checkConsole" -}}
{{- $console := .Values.console -}}
{{- $signOn := .Values.signOn -}}
{{- if and $console.ingress.host (not $console.enabled) -}}
  {{- fail "console.ingress.host needs console.enabled" -}}
{{- else if and $signOn.clientId (not (and $signOn.issuer $signOn.secretName)) -}}
  {{- fail "signOn.clientId needs signOn.issuer, and signOn.secretName with the client's secret" -}}
{{- else if and $signOn.clientId (not (or $signOn.consoleUrl $console.ingress.host)) -}}
  {{- fail "signOn.clientId needs console.ingress.host or signOn.consoleUrl, to which the provider sends browsers back" -}}
{{- else if and $signOn.issuer (not $signOn.audience) -}}
  {{- fail "signOn.issuer needs signOn.audience, or tokens for other services would be accepted" -}}
{{- end -}}
{{- end -}}

{{/* With `--reuse-values`, a writer is removed by setting it to null. */}}
{{- define "moldau.checkTables" -}}
{{- range $key, $writer := .Values.tables -}}
  {{- with $writer -}}
    {{- $bytes := dig "limits" "memory" "" (.resources | default dict) | include "moldau.quantity" -}}
    {{- if and $bytes (lt (float64 $bytes) (include "moldau.quantity" "512Mi" | float64)) -}}
      {{- fail (printf "tables.%s.resources.limits.memory is too low: a writer needs at least 512Mi" $key) -}}
    {{- else if and (hasPrefix "/" .place) (not .volume) -}}
      {{- fail (printf "tables.%s.place is a directory, so it needs tables.%s.volume" $key $key) -}}
    {{- else if and .volume (not (hasPrefix "/" .place)) -}}
      {{- fail (printf "tables.%s.volume needs a directory as tables.%s.place" $key $key) -}}
    {{- end -}}
  {{- end -}}
{{- end -}}
{{- end -}}

{{- define "moldau.checkSettings" -}}
{{- $owned := dict
  "(node|broker)\\.id|process\\.roles|controller\\.quorum\\.(voters|bootstrap\\.servers|auto\\.join\\.enable)" "it follows from the value controllers"
  "(advertised\\.)?listeners|listener\\.security\\.protocol\\.map|(controller\\.listener\\.names|inter\\.broker\\.listener\\.name)|security\\.inter\\.broker\\.protocol" "the chart's Services depend on it; see the values securityProtocol and external"
  "moldau\\.(metrics|registry)\\.listeners" "the chart's probes and Services depend on it"
  "moldau\\.metrics\\.token\\.file" "the pods and the ServiceMonitor share the token of a Secret"
  "(metadata\\.)?log\\.dirs?" "data outside the pod's volume would be lost"
  "broker\\.rack" "all brokers would be in one rack; set racks.nodeLabel"
  "default\\.replication\\.factor" "set replicationFactor"
  "min\\.insync\\.replicas" "set minInSyncReplicas"
  "super\\.users" "set users.superUsers"
  "ssl\\.(key|trust)store\\..*" "set tls.secretName" -}}
{{- $given := dict -}}
{{- range include "moldau.properties" (list "" .Values.config) | splitList "\n" -}}
  {{- $_ := set $given (splitList "=" . | first) "config" -}}
{{- end -}}
{{- range .Values.extraEnv -}}
  {{- if hasPrefix "KAFKA_" .name -}}
    {{- $_ := set $given (.name | trimPrefix "KAFKA_" | trimPrefix "CFG_" | lower | replace "_" ".") "extraEnv" -}}
  {{- end -}}
{{- end -}}
{{- range $key, $where := $given -}}
  {{- range $pattern, $why := $owned -}}
    {{- if regexMatch (printf "^(%s)$" $pattern) $key -}}
      {{- fail (printf "%s cannot set %s: %s" $where $key $why) -}}
    {{- end -}}
  {{- end -}}
{{- end -}}
{{- end -}}

{{/* A Secret that does not exist yet is no error: cert-manager may be about to create it, and pods wait for it. */}}
{{- define "moldau.checkSecrets" -}}
{{- with $name := .Values.tls.secretName -}}
  {{- with $secret := lookup "v1" "Secret" $.Release.Namespace $name -}}
    {{- range list "tls.crt" "tls.key" "ca.crt" -}}
      {{- if not (dig "data" . "" $secret) -}}
        {{- fail (printf "tls.secretName names the Secret %s, which lacks the key %s" $name .) -}}
      {{- end -}}
    {{- end -}}
    {{- if not (index $secret.data "tls.key" | b64dec | contains "BEGIN PRIVATE KEY") -}}
      {{- fail (printf "tls.key in the Secret %s is not an unencrypted PKCS#8 key: convert it with `openssl pkcs8 -topk8 -nocrypt`, or set privateKey.encoding to PKCS8 in cert-manager" $name) -}}
    {{- end -}}
  {{- end -}}
{{- end -}}
{{- with $name := .Values.signOn.secretName -}}
  {{- with $secret := lookup "v1" "Secret" $.Release.Namespace $name -}}
    {{- if lt (dig "data" "client-secret" "" $secret | b64dec | trim | len) 24 -}}
      {{- fail (printf "signOn.secretName names the Secret %s, which needs the key client-secret with at least 24 characters" $name) -}}
    {{- end -}}
  {{- end -}}
{{- end -}}
{{- with $name := .Values.users.secretName -}}
  {{- range $user, $password := dig "data" dict (lookup "v1" "Secret" $.Release.Namespace $name) -}}
    {{- if not ($password | b64dec | trim) -}}
      {{- fail (printf "the user %s has an empty password in the Secret %s" $user $name) -}}
    {{- end -}}
  {{- end -}}
{{- end -}}
{{- end -}}

{{/* Only an installation is refused. An upgrade must remain possible while a zone is down. */}}
{{- define "moldau.checkRacks" -}}
{{- if and .Values.racks.nodeLabel .Release.IsInstall -}}
  {{- with (lookup "v1" "Node" "" "").items -}}
    {{- $racks := list -}}
    {{- range . }}{{ $racks = append $racks (dig "metadata" "labels" $.Values.racks.nodeLabel "" .) }}{{ end -}}
    {{- $count := $racks | compact | uniq | len -}}
    {{- if lt $count (int $.Values.racks.minimum) -}}
      {{- fail (printf "the Kubernetes nodes have %d different values of the label %s, but racks.minimum is %d" $count $.Values.racks.nodeLabel (int $.Values.racks.minimum)) -}}
    {{- end -}}
  {{- end -}}
{{- end -}}
{{- end -}}

{{- define "moldau.checkUnchanged" -}}
{{- $why := dict
  "controllers" "the pods' roles were decided when their volumes were formatted"
  "clusterId" "the volumes belong to that cluster"
  "clusterDomain" "the quorum knows its voters by their DNS names"
  "tls" "restarted pods could not talk to the others; uninstall the release, which keeps its volumes, and install it again"
  "persistence.size" "Kubernetes does not allow it in a StatefulSet; enlarge each PersistentVolumeClaim instead"
  "persistence.storageClass" "Kubernetes does not allow it in a StatefulSet" -}}
{{- $installed := lookup "apps/v1" "StatefulSet" .Release.Namespace (include "moldau.name" .) -}}
{{- $before := dig "metadata" "annotations" "moldau.dev/fixed-values" "{}" $installed | fromJson -}}
{{- range $key, $value := include "moldau.fixed" . | fromYaml -}}
  {{- if and (hasKey $before $key) (ne (get $before $key) $value) -}}
    {{- fail (printf "%s cannot change from %q to %q: %s" $key (get $before $key) $value (get $why $key)) -}}
  {{- end -}}
{{- end -}}
{{- end -}}

{{/* A node refuses by itself to take a new cluster id beside its former controllers. */}}
{{- define "moldau.checkRestore" -}}
{{- with .Values.restore.inPlace -}}
  {{- $installed := lookup "apps/v1" "StatefulSet" $.Release.Namespace (include "moldau.name" $) -}}
  {{- if and (dig "status" "readyReplicas" 0 $installed) (ne . (dig "metadata" "annotations" "moldau.dev/restored-in-place" "" $installed)) -}}
    {{- fail "restore.inPlace is for a cluster whose pods have all stopped: uninstall the release, and replace its claims" -}}
  {{- end -}}
{{- end -}}
{{- end -}}
