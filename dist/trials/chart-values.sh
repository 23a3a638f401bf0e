# Sourced by `try`: what the Helm chart makes of its values. This needs Helm, and no cluster.

chart_values() {
  CHART=$(echo "$PACKAGES"/moldau-*-chart.tgz)
  refuse_values
  render_security
  render_console
  render_spread
  render_for_openshift
  render_hooks
  render_tables
}

refuse_values() {
  local values words
  while read -r values words; do
    refused "$words" helm template moldau "$CHART" --set "$values"
  done <<'END'
replica=4                             'replica' not allowed
hooks=null                            missing property 'hooks'
controllers=2                         must be odd
replicas=2                            controllers each need a pod
replicationFactor=4                   no topic could be created
minInSyncReplicas=3                   every restart would reject writes
resources.limits.memory=512m          needs at least 256Mi
resources.limits.memory=0.2Gi         needs at least 256Mi
securityProtocol=SASL_PLAINTEXT       must be one of
console.ingress.host=kafka.test       needs console.enabled
signOn.clientId=console               needs signOn.issuer
signOn.issuer=https://id.test         needs signOn.audience
config.log.dirs=/tmp                  outside the pod's volume
extraEnv[0].name=KAFKA_BROKER_RACK    set racks.nodeLabel
serviceMonitor.enabled=true           needs the Prometheus Operator
END
  for values in users.secretName=users external.domain=kafka.test console.enabled=true signOn.issuer=https://id.test \
    schemaRegistry.enabled=true; do
    refused "needs securityProtocol SASL_SSL" helm template moldau "$CHART" --set "securityProtocol=SSL,$values"
  done
  refused "has no use" helm template moldau "$CHART" --set securityProtocol=PLAINTEXT,tls.secretName=tls
  refused "must begin with a letter" helm template 1st "$CHART"
  helm template moldau "$CHART" --namespace 123 --values - <<< 'config: {moldau.balance: off}' > "$WORK/rendered"
  config_secret | grep -x moldau.balance=off > /dev/null || fail "the word off has not reached the settings"
  ! grep -q 'namespace: 123' "$WORK/rendered" || fail "a namespace is written as a number"
  step "values that cannot work are refused with their cause"
}

config_secret() { sed -n 's/^  server.properties: \([^|]\)/\1/p' "$WORK/rendered" | base64 -d; }

render() { helm template moldau "$CHART" --api-versions monitoring.coreos.com/v1 "$@" > "$WORK/rendered"; }

has_rendered() { # TEXT...
  local each
  for each in "$@"; do grep -qF -- "$each" "$WORK/rendered" || fail "the chart's output lacks $each"; done
}

has_not_rendered() { # TEXT...
  local each
  for each in "$@"; do ! grep -qF -- "$each" "$WORK/rendered" || fail "the chart's output has $each"; done
}

render_security() {
  render
  has_rendered CLIENT:SASL_SSL INTERNAL:SSL StandardAuthorizer 'kind: NetworkPolicy' --host= --admin= --keep-protocol
  helm template moldau "$CHART" | cmp - "$WORK/rendered" || fail "two renderings differ, so Argo CD would never rest"
  render --set tls.secretName=tls
  has_rendered CLIENT:SASL_SSL --admin= --keep-protocol
  has_not_rendered --host= '"moldau-certificate"'
  render --set users.secretName=users
  has_rendered CLIENT:SASL_SSL --host=
  has_not_rendered --admin= --keep-protocol
  render --set securityProtocol=PLAINTEXT
  has_rendered CLIENT:PLAINTEXT
  has_not_rendered 'kind: NetworkPolicy' 'kind: Role' StandardAuthorizer
  render --set generateSecrets=false,networkPolicy.enabled=false
  has_not_rendered 'kind: NetworkPolicy' 'kind: Role'
  # `--reuse-values` leaves out the values that the installed chart did not have.
  render --set securityProtocol=null,generateSecrets=null,networkPolicy=null,whenUnevenlySpread=null
  has_rendered CLIENT:SASL_SSL 'kind: NetworkPolicy' 'kind: Role' 'whenUnsatisfiable: DoNotSchedule'
  printed yaml "$GUIDE" 'Limit who can connect' | render --values - --show-only templates/networkpolicy.yaml
  has_rendered '"kubernetes.io/metadata.name":"shop"' '"kubernetes.io/metadata.name":"monitoring"'
  render --set config.moldau.warnings.url=https://chat.test/sesame
  has_not_rendered sesame
  config_secret | grep sesame > /dev/null || fail "the Secret lacks a setting of config"
  step "a release is secure unless a value says otherwise, and its settings are in a Secret"
}

render_console() {
  render --values - <<'END'
tls: {secretName: tls}
users: {secretName: users}
console: {enabled: true, trustedProxies: [10.1.0.0/16], ingress: {host: kafka.test, className: nginx}}
signOn: {issuer: "https://id.test", audience: kafka, clientId: console, secretName: client, caSecretName: company}
audit: {enabled: true}
END
  has_rendered 'kind: Ingress' 'targetPort: console' SCRAM-SHA-512,OAUTHBEARER moldau.http.trusted.proxies=10.1.0.0/16 \
    moldau.oidc.console.url=https://kafka.test moldau.audit.file.bytes=104857600 'key: client-secret'
  step "the values of the console, sign-on and the audit log reach their resources"
}

render_spread() {
  local render=(helm template moldau "$CHART" --show-only templates/statefulset.yaml)
  [[ $("${render[@]}") == *'whenUnsatisfiable: DoNotSchedule'* ]] || fail "pods may share a machine by default"
  [[ $("${render[@]}" --set whenUnevenlySpread=ScheduleAnyway) != *DoNotSchedule* ]] \
    || fail "whenUnevenlySpread has no effect"
}

render_for_openshift() {
  local render=(helm template moldau "$CHART" --api-versions security.openshift.io/v1)
  [[ $("${render[@]}") != *:1000* ]] || fail "the chart names its own user on OpenShift"
  [[ $("${render[@]}" --set assignedUser=false) == *'"runAsUser":1000'* ]] || fail "assignedUser=false has no effect"
}

# Both Jobs have this line, with the values that are the input.
hooks_have() { # LINE
  helm template moldau "$CHART" --show-only templates/hooks.yaml --values - > "$WORK/rendered"
  [ "$(grep -cF -- "$1" "$WORK/rendered")" = 2 ] \
    || fail "the Jobs lack $1, and have: $(grep "${1%%:*}:" "$WORK/rendered")"
}

render_hooks() {
  hooks_have 'resources: {"limits":{"memory":"512Mi"},"requests":{"cpu":"100m","memory":"256Mi"}}' <<< 'resources: null'
  hooks_have 'resources: {"limits":{"cpu":"1","memory":"512Mi"},"requests":{"cpu":"100m","memory":"256Mi"}}' \
    <<< 'resources: {limits: {cpu: 8, memory: 1Ti}}'
  hooks_have 'resources: {"limits":{"cpu":0.5,"memory":"300Mi"},"requests":{"cpu":"50m","memory":"256Mi"}}' \
    <<< 'resources: {requests: {cpu: 50m, memory: null}, limits: {cpu: 0.5, memory: 300Mi}}'
  hooks_have 'resources: {"limits":{"memory":"1Gi"}}' <<< 'hooks: {resources: {limits: {memory: 1Gi}}}'
  hooks_have 'affinity: {}' <<< 'affinity: {nodeAffinity: {a: 1}, podAntiAffinity: {b: 2}}'
  hooks_have 'affinity: {"nodeAffinity":{"a":1}}' <<< 'hooks: {affinity: {nodeAffinity: {a: 1}}}'
  hooks_have 'annotations: {}' <<< 'podAnnotations: {dapr.io/enabled: "true", linkerd.io/inject: enabled}'
  hooks_have 'annotations: {"mesh":"off"}' \
    <<< '{podAnnotations: {mesh: "on", team: shop}, hooks: {podAnnotations: {mesh: "off"}}}'
  hooks_have '"app.kubernetes.io/name":"moldau","mesh":"off","team":"shop"}' \
    <<< '{podLabels: {mesh: "on", team: shop}, hooks: {podLabels: {mesh: "off"}}}'
  hooks_have 'priorityClassName: "high"' <<< '{priorityClassName: high}'
  step "the Jobs follow their own values, and those of the nodes that cannot stall them"
}

render_tables() {
  local line render=(helm template moldau "$CHART" --api-versions monitoring.coreos.com/v1)
  local lake=(--set 'tables.lake.topics={orders}' --set tables.lake.place=s3://lake)
  for line in tables=null tables.lake=null; do
    "${render[@]}" --set $line > "$WORK/rendered"
    ! grep table-writer "$WORK/rendered" || fail "there is a writer in spite of $line"
  done
  printed yaml "$GUIDE" 'Keep topics as Iceberg tables' | "${render[@]}" --values - > "$WORK/rendered"
  grep -q 'name: moldau-table-lake$' "$WORK/rendered" || fail "the guide's values make no writer"
  refused "needs tables.lake.volume" "${render[@]}" "${lake[@]}" --set tables.lake.place=/lake
  refused "needs a directory" "${render[@]}" "${lake[@]}" --set tables.lake.volume.nfs.path=/lake
  refused "at least 512Mi" "${render[@]}" "${lake[@]}" --set tables.lake.resources.limits.memory=500M
  "${render[@]}" "${lake[@]}" --show-only templates/tables.yaml --values - > "$WORK/rendered" <<'END'
serviceMonitor: {enabled: true}
tables:
  lake:
    mode: latest
    storeConfigSecretName: store
    envSecretName: aws
    serviceAccountName: role
    resources: {limits: {memory: 2Gi}}
    podLabels: {app.kubernetes.io/component: node}
END
  for line in --to=s3://lake --mode=latest --memory=2048 --store-config= 'secretName: "store"' 'secretRef: {name: "aws"}' \
    'serviceAccountName: "role"' 'type: Recreate' 'kind: ServiceMonitor'; do
    grep -qF -- "$line" "$WORK/rendered" || fail "the writer's resources lack $line"
  done
  ! grep -F '"node"' "$WORK/rendered" || fail "a writer has the label of a node"
  has_not_rendered tls.key moldau-admin
  render "${lake[@]}" --set 'tables.lake.extraArgs={--group,lag}' --show-only templates/hooks.yaml
  [ "$(sed -n 's/.*WRITER_RIGHTS, value: \(.*\)}$/\1/p' "$WORK/rendered" \
    | jq -c 'fromjson | [.acls[] | [.allow, .topic // .group] | flatten | join(" ")]')" \
    = '["read describe-configs orders","read _schemas","read lag"]' ] || fail "the writer has other rights than it needs"
  step "the values of a writer of tables reach its resources"
}
