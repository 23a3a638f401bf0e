# Sourced by `try`: the Helm chart, installed with racks, TLS and users in the cluster of kubernetes.sh. A producer writes
# with acks=all during all changes. `chart` is the part that CI runs, and `chart_in_full` adds the slower scenarios.

PODS=moldau-pods.kafka.svc.cluster.local

chart() {
  install_chart
  start_load
  roll_by_probes
  roll_by_the_guide
  end_load
}

chart_in_full() {
  install_chart
  refuse_changes
  start_load
  roll_by_probes
  roll_by_the_guide
  scale_up_and_down
  wait_while_another_pod_is_down
  lose_the_founders_volume
  renew_the_certificate
  end_load
  reinstall
}

k() { kubectl --namespace kafka "$@"; }

release() { # options of `helm upgrade`...
  helm upgrade --install moldau "$CHART" --namespace kafka --timeout 10m --values "$WORK/values.json" "$@"
}

# The user admin, through the Service, as an application connects.
client() {
  as_application KAFKA_OPTS='-Dsun.net.inetaddr.ttl=1 -Dsun.net.inetaddr.negative.ttl=1' moldau "$@" \
    -b moldau.kafka.svc.cluster.local:9092 --command-config /home/appuser/admin.properties
}

probe() { as_application wget -q -O - "http://moldau-$1.$PODS:9404/$2"; }

rolled_out() { k rollout status statefulset/moldau --timeout 10m > /dev/null; }

step() { echo "$* ($SECONDS s)"; }

explain_failure() {
  [ $? != 0 ] || return 0
  # Only the end of the output is shown, and the logs of the many Jobs must not push the failure out of it.
  { tail -qn 2 "$WORK"/logs/moldau-[a-z]*; tail -n 12 "$WORK"/logs/moldau-[0-9]* "$WORK/kubelet.log"; } 2> /dev/null \
    | cut -c1-240 || true
}

publish_certificate() {
  issue_certificate node /O=Shop/CN=moldau "DNS:*.$PODS,DNS:moldau.kafka.svc.cluster.local,DNS:*.kafka.test"
  k create secret generic tls --from-file tls.crt="$WORK/node.crt" --from-file tls.key="$WORK/node.key" \
    --from-file "$WORK/ca.crt" --dry-run=client -o json | k apply --validate=false -f - > /dev/null
}

install_chart() {
  WORK=$SCRATCH/$TRIAL
  CHART=$(echo "$PACKAGES"/moldau-*-chart.tgz)
  trap explain_failure EXIT
  trap "exit 1" TERM
  read_image
  new_container root
  start_kubernetes
  publish_certificate
  k create secret generic users --from-literal 'admin=a "secret" $' --from-literal bob=builder > /dev/null
  install -m 644 "$WORK/ca.crt" "$ROOT/home/appuser"
  cat > "$ROOT/home/appuser/admin.properties" <<'END'
security.protocol=SASL_SSL
ssl.truststore.type=PEM
ssl.truststore.location=/home/appuser/ca.crt
sasl.mechanism=SCRAM-SHA-512
sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username="admin" password="a \\"secret\\" $";
END
  # The first pods get no preStop hook, so that only the probes pace their replacement. The trial judges the probes by
  # every ISR in the metadata log, so only restarts may shrink one. With fast failover, a busy machine could take a
  # replica out just after its pod was found ready.
  jq -n '{racks: {nodeLabel: "topology.kubernetes.io/zone"}, tls: {secretName: "tls"}, users: {secretName: "users"},
    external: {domain: "kafka.test"}, schemaRegistry: {enabled: true}, serviceMonitor: {enabled: true},
    probes: {periodSeconds: 1},
    config: {"offsets.topic.num.partitions": 3, "log.retention.ms": 864000000, "moldau.balance.delay.ms": 5000,
      "moldau.fast.failover": false},
    extraEnv: [{name: "KAFKA_JVM_PERFORMANCE_OPTS", value: "-Xmx256m -XX:TieredStopAtLevel=1"}]}' > "$WORK/values.json"
  refuse_values
  render_console
  render_for_openshift
  release --set stopWaitSeconds=0 > /dev/null
  rolled_out
  [ "$(client broker ls | awk 'NR > 1 { print $3 }' | sort | xargs)" = "a b c" ] || fail "the brokers are not in three racks"
  step "three pods in three racks serve a user from a Secret over TLS"
}

render_for_openshift() {
  local render=(helm template moldau "$CHART" --api-versions security.openshift.io/v1)
  [[ $("${render[@]}") != *:1000* ]] || fail "the chart names its own user on OpenShift"
  [[ $("${render[@]}" --set assignedUser=false) == *'"runAsUser":1000'* ]] || fail "assignedUser=false has no effect"
}

refused() { # words of the refusal, command...
  local words=$1
  shift
  ! "$@" > "$WORK/refusal" 2>&1 || fail "this was not refused: $*"
  grep -qF -- "$words" "$WORK/refusal" || fail "expected '$words' from $*, but got: $(cat "$WORK/refusal")"
}

refuse_values() {
  local values words
  while read -r values words; do
    refused "$words" helm template moldau "$CHART" --set "$values"
  done <<'END'
replica=4                             'replica' not allowed
controllers=2                         must be odd
replicas=2                            controllers each need a pod
replicationFactor=4                   no topic could be created
minInSyncReplicas=3                   every restart would reject writes
resources.limits.memory=512m          needs at least 256Mi
resources.limits.memory=0.2Gi         needs at least 256Mi
users.secretName=users                needs tls.secretName
external.domain=kafka.test            needs users.secretName
console.enabled=true                  needs users.secretName
console.ingress.host=kafka.test       needs console.enabled
signOn.clientId=console               needs signOn.issuer
signOn.issuer=https://id.test         needs signOn.audience
config.log.dirs=/tmp                  outside the pod's volume
extraEnv[0].name=KAFKA_BROKER_RACK    set racks.nodeLabel
serviceMonitor.enabled=true           needs the Prometheus Operator
END
  refused "must begin with a letter" helm template 1st "$CHART"
  helm template moldau "$CHART" --namespace 123 --values - <<< 'config: {moldau.balance: off}' > "$WORK/rendered"
  grep -q 'moldau.balance=off' "$WORK/rendered" || fail "the word off has not reached the settings"
  ! grep -q 'namespace: 123' "$WORK/rendered" || fail "a namespace is written as a number"
  refused "have 3 different values" release --set racks.minimum=4
  refused "lacks the key tls.crt" release --set tls.secretName=users
  step "values that cannot work are refused with their cause"
}

render_console() {
  local line
  helm template moldau "$CHART" --values - > "$WORK/rendered" <<'END'
tls: {secretName: tls}
users: {secretName: users}
console: {enabled: true, trustedProxies: [10.1.0.0/16], ingress: {host: kafka.test, className: nginx}}
signOn: {issuer: "https://id.test", audience: kafka, clientId: console, secretName: client, caSecretName: company}
audit: {enabled: true}
END
  for line in 'kind: Ingress' 'targetPort: console' SCRAM-SHA-512,OAUTHBEARER moldau.http.trusted.proxies=10.1.0.0/16 \
    moldau.oidc.console.url=https://kafka.test moldau.audit.file.bytes=104857600 'key: client-secret'; do
    grep -qF -- "$line" "$WORK/rendered" || fail "the chart's output lacks $line"
  done
  step "the values of the console, sign-on and the audit log reach their resources"
}

refuse_changes() {
  refused 'controllers cannot change from "3" to "1"' release --set controllers=1
  refused "enlarge each PersistentVolumeClaim" release --set persistence.size=40Gi
  step "changes that a running cluster cannot take are refused"
}

# Numbered records of 200 bytes, about 2,000 a second, for at most half an hour.
numbered_records() {
  local written=0
  while [ ! -e "$WORK/enough" ] && ((written < 3600000)); do
    seq -f %0200.0f $((written + 1)) $((written += 200))
    echo $written > "$WORK/written"
    sleep 0.1
  done
}

start_load() {
  client topic create orders -p 12 > /dev/null
  numbered_records | client produce orders -X acks=all > "$WORK/producer.log" 2>&1 &
  PRODUCER=$!
}

end_load() {
  touch "$WORK/enough"
  wait "$PRODUCER" || fail "a write failed for good: $(tail -5 "$WORK/producer.log")"
  has_every_record_once
  never_fell_below_min_isr
  ! grep -E 'restarts its container|has failed its' "$WORK/kubelet.log" || fail "a container has failed"
  step "all $(cat "$WORK/written") writes succeeded and are there once, and no ISR of $CHANGES had fewer than two replicas"
}

has_every_record_once() {
  client consume orders --from-beginning --exit -f '%v\n' | sed 's/^0*//' | sort -n | cmp - <(seq "$(cat "$WORK/written")") \
    || fail "records are missing or duplicated"
}

# The metadata log has every ISR that ever existed, so no moment is missed.
never_fell_below_min_isr() {
  local volume
  volume=$WORK/volumes/$(k get pvc data-moldau-1 -o 'jsonpath={.spec.volumeName}')
  install -m 644 "$volume"/logs/__cluster_metadata-0/00000000000000000000.log "$ROOT/tmp"
  inside kafka-dump-log.sh --cluster-metadata-decoder --files /tmp/00000000000000000000.log \
    | grep -o '"isr":\[[0-9,]*\]' > "$WORK/isrs"
  CHANGES=$(wc -l < "$WORK/isrs")
  # Each of the six restarts has shrunk and grown each of the twelve ISRs.
  ((CHANGES >= 144)) || fail "the metadata log has only $CHANGES ISRs"
  ! grep -v , "$WORK/isrs" || fail "a partition fell below min.insync.replicas"
}

roll_by_probes() {
  local id
  touch "$WORK/names-lag"
  release > /dev/null
  rolled_out
  rm "$WORK/names-lag"
  for id in 0 1 2; do
    [[ $(sed -En "/moldau-$id gets SIGTERM/,\$ s/.*moldau-$id is (ready|found).*/\1/p" "$WORK/kubelet.log") == found* ]] \
      || fail "moldau-$id was ready before its name led to it"
  done
  [ "$(grep -c 'moldau-[0-9] gets SIGTERM' "$WORK/kubelet.log")" = 3 ] || fail "not every pod was replaced once"
  ! grep preStop "$WORK/kubelet.log" || fail "a hook has helped the probes"
  step "a rolling update has replaced all pods, and waited for their names"
}

# The pods have their preStop hook now, as with the chart's defaults.
roll_by_the_guide() {
  local commands id
  commands=$(sed -n '/^## Upgrade/,/^## /{/^helm /p; /^kubectl /p}' "$CLONE/docs/operate/kubernetes.md")
  [ -n "$commands" ] || fail "the guide prints no rolling update"
  touch "$WORK/names-lag"
  (cd "$CLONE" && bash -ec "$commands" > /dev/null)
  rm "$WORK/names-lag"
  [ "$(grep -c 'moldau-[0-9] is found' "$WORK/kubelet.log")" = 6 ] || fail "the guide's commands have not replaced every pod"
  for id in 1 0; do
    (($(last_time_of "moldau-$id gets SIGTERM") - $(last_time_of "moldau-$((id + 1)) is found") >= 30)) \
      || fail "moldau-$id stopped while a Java client could have the old address of moldau-$((id + 1))"
  done
  # Later changes must not take the guide's setting back, which would restart the pods.
  helm get values moldau --namespace kafka -o json > "$WORK/values.json"
  step "the guide's rolling update has also waited until clients could find each new pod"
}

last_time_of() { date +%s -d "$(grep "$1" "$WORK/kubelet.log" | tail -1 | cut -d' ' -f1)"; } # event

has_replicas() { client broker ls | awk -v id="$1" '$1 == id && $4 > 0 { found = 1 } END { exit !found }'; }

has_pods() { [ "$(k get pods -l app.kubernetes.io/component=node -o name | wc -l)" = "$1" ]; }

scale_up_and_down() {
  local round
  # The second round reuses the volume that the first one left.
  for round in first second; do
    release --set replicas=4 > /dev/null
    rolled_out
    eventually "the new broker has replicas" has_replicas 3
    release > /dev/null
    eventually "the fourth pod is gone" has_pods 3
    client cluster status > "$WORK/status"
    grep -q '3 of 3 nodes run;.* 0 without a leader, 0 with' "$WORK/status" || fail "after scaling down: $(cat "$WORK/status")"
    step "a fourth broker got replicas by itself, and was drained and unregistered, for the $round time"
  done
  [ "$(grep -c 'moldau-[012] gets SIGTERM' "$WORK/kubelet.log")" = 6 ] || fail "scaling has restarted a pod"
}

is_replaced() { # pod, its earlier uid
  k get pod "$1" -o json | jq -e --arg old "$2" \
    '.metadata.uid != $old and any(.status.conditions[]; .type == "Ready" and .status == "True")'
}

uid_of() { k get pod "$1" -o 'jsonpath={.metadata.uid}'; }

wait_while_another_pod_is_down() {
  local old
  old=$(uid_of moldau-1)
  k cordon a-1 a-2 b-1 c-1 > /dev/null
  k delete pod moldau-2 > /dev/null
  refused "disruption budget" k create --raw /api/v1/namespaces/kafka/pods/moldau-1/eviction -f - \
    <<< '{"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": "moldau-1"}}'
  k delete pod moldau-1 --wait=false > /dev/null
  sleep 10
  refused 503 probe 1 may-stop
  [ "$(uid_of moldau-1)" = "$old" ] || fail "a second pod has stopped"
  k uncordon a-1 a-2 b-1 c-1 > /dev/null
  eventually "the waiting pod is replaced" is_replaced moldau-1 "$old"
  step "while one pod was down, another was not evicted, and waited with its stop"
}

lose_the_founders_volume() {
  local old
  old=$(uid_of moldau-0)
  k delete pvc data-moldau-0 --wait=false > /dev/null
  k delete pod moldau-0 > /dev/null
  eventually "the first pod is back" is_replaced moldau-0 "$old"
  grep -q 'volume of node 0, which joins the cluster' "$WORK/logs/moldau-0.log" || fail "the first pod kept its volume"
  client quorum status | grep '^3 voters.*; 1 may fail' > /dev/null || fail "the first pod has not become a voter again"
  client cluster may-stop 1 > "$WORK/verdict" 2>&1 || ! grep -vE 'may not stop|broker 0 has a new address' "$WORK/verdict" \
    || fail "the first pod was ready before the others could rely on it"
  eventually "clients can find the first pod" probe 1 may-stop
  step "the first pod came back with an empty volume, as a new voter with all replicas"
}

serves_the_current_certificate() { # id
  local address
  address=$(k get pod "moldau-$1" -o 'jsonpath={.status.podIP}')
  [ "$(openssl s_client -connect "$address:9094" < /dev/null | openssl x509 -noout -serial)" \
    = "$(openssl x509 -noout -serial -in "$WORK/node.crt")" ]
}

renew_the_certificate() {
  local id
  publish_certificate
  for id in 0 1 2; do eventually "pod $id has the new certificate" serves_the_current_certificate $id; done
  step "the pods took up a renewed certificate without a restart"
}

reinstall() {
  local began=$SECONDS
  helm uninstall moldau --namespace kafka > /dev/null
  eventually "the pods are gone" has_pods 0
  ((SECONDS - began < 250)) || fail "a preStop hook has held up the uninstallation"
  release > /dev/null
  rolled_out
  has_every_record_once
  step "after an uninstallation, a new installation has all records"
}
