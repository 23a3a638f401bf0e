# Sourced by `try`: a release of the Helm chart in the cluster of kubernetes.sh, and the producer that writes to it.

GUIDE=docs/operate/kubernetes.md
NAMESPACE=kafka
PODS=moldau-pods.kafka.svc.cluster.local
IMAGE_REPOSITORY=registry.example.com/moldau

k() { kubectl --namespace $NAMESPACE "$@"; }

# The namespace admits only pods that meet the strictest Pod Security Standard.
start_cluster() { # SECONDS_FOR_WHICH_NAMES_ARE_CACHED
  CHART=$(echo "$PACKAGES"/moldau-*-chart.tgz)
  trap explain_failure EXIT
  start_kubernetes "$1"
  mkdir "$WORK/user"
  cd "$WORK/user" || exit 1
  ln -s "$CLONE/target" target
  load_image "$PACKAGES"/*-image-"$ARCH".tar \
    "$IMAGE_REPOSITORY:$(helm show chart "$CHART" | sed -n 's/^appVersion: //p')"
  kubectl create namespace kafka > /dev/null
  kubectl label namespace kafka pod-security.kubernetes.io/enforce=restricted > /dev/null
  echo '{}' > "$WORK/values.json"
  echo 'log_level=0' > "$WORK/kcat.properties"
  touch "$WORK/metrics-header"
  # A busy machine must not make a pod give up its wait, and has no time for the optimizing compiler.
  add_values "{image: {repository: \"$IMAGE_REPOSITORY\"}, probes: {periodSeconds: 1}, stopWaitSeconds: 900,"'
    config: {"offsets.topic.num.partitions": 3, "moldau.balance.delay.ms": 5000},
    extraEnv: [{name: "KAFKA_JVM_PERFORMANCE_OPTS", value: "-Xmx256m -XX:TieredStopAtLevel=1"}]}'
  step "Kubernetes runs on three machines"
}

explain_failure() {
  local status=$? pod
  [ $status != 0 ] || return 0
  set +e
  {
    tail -qn 2 "$WORK"/logs/*
    k get events | tail -n 10
    kubectl get pods --all-namespaces
    for pod in $(k get pods -o name); do k logs --all-containers --tail 10 "$pod"; done
  } 2>&1 | cut -c1-240 | tail -n 100
}

add_values() { jq ". * $1" "$WORK/values.json" | replace_file "$WORK/values.json"; } # OBJECT_IN_JQ

release() { # OPTIONS_OF_HELM_UPGRADE...
  helm upgrade --install moldau "$CHART" --namespace $NAMESPACE --timeout 10m --values "$WORK/values.json" "$@"
}

follow_guide() { # HEADING
  local commands
  commands=$(printed sh $GUIDE "$1")
  quietly bash -ec "$commands"
}

rolled_out() { k rollout status statefulset/moldau --timeout 15m > /dev/null; }

admin() { k exec moldau-1 -c moldau -- moldau "$@" --command-config /etc/moldau/chart/admin.properties; }

field_of() { k get pod "$1" -o "jsonpath={$2}"; } # POD JSON_PATH

uid_of() { field_of "$1" .metadata.uid; }

secret() { k get secret "$1" -o json | jq -j --arg key "$2" '.data[$key] | @base64d'; } # NAME KEY

probe() { # POD PATH
  curl -s --max-time 20 --header "@$WORK/metrics-header" "http://$(field_of "$1" .status.podIP):9404/$2"
}

# Prints the header that Prometheus sends for a ServiceMonitor.
header_for() { # SERVICE_MONITOR
  local name key
  read -r name key < <(k get servicemonitor "$1" -o json \
    | jq -r '.spec.endpoints[0].authorization.credentials | .name + " " + .key')
  echo "Authorization: Bearer $(secret "$name" "$key")"
}

is_new() { # POD ITS_EARLIER_UID
  local uid
  uid=$(uid_of "$1") && [ "$uid" != "$2" ]
}

is_ready() { [ "$(field_of "$1" '.status.conditions[?(@.type=="Ready")].status')" = True ]; } # POD

is_replaced() { is_new "$@" && is_ready "$1"; } # POD ITS_EARLIER_UID

has_pods() { [ "$(k get pods -l app.kubernetes.io/component=node -o name | wc -l)" = "$1" ]; } # COUNT

is_whole() { # NUMBER_OF_NODES
  admin cluster status > "$WORK/status"
  grep "$1 of $1 nodes run;.* 0 without a leader, 0 with" "$WORK/status" || { cat "$WORK/status"; false; }
}

publish_certificate() {
  issue_certificate node /O=Shop/CN=moldau "DNS:*.$PODS,DNS:moldau.kafka.svc.cluster.local,DNS:*.kafka.test"
  k create secret generic tls --from-file tls.crt="$WORK/node.crt" --from-file tls.key="$WORK/node.key" \
    --from-file "$WORK/ca.crt" --dry-run=client -o json | k apply -f - > /dev/null
}

log_in() { # FILE_OF_THE_CA USER PASSWORD
  printf '%s\n' log_level=0 security.protocol=SASL_SSL "ssl.ca.location=$1" sasl.mechanism=SCRAM-SHA-512 \
    "sasl.username=$2" "sasl.password=$3" > "$WORK/kcat.properties"
}

log_in_as_generated_admin() {
  secret moldau-certificate ca.crt > "$WORK/generated-ca.crt"
  log_in "$WORK/generated-ca.crt" admin "$(secret moldau-admin password)"
}

# Adds a certificate and users to the values, which the chart then does not generate.
bring_own_credentials() {
  publish_certificate
  k create secret generic users --from-literal 'admin=a "secret" $' --from-literal bob=builder > /dev/null
  log_in "$WORK/ca.crt" admin 'a "secret" $'
  add_values '{tls: {secretName: "tls"}, users: {secretName: "users"}}'
}

# Runs only the Job that generates the Secrets, and renders it without an API server, as Argo CD does.
start_secrets_job() {
  helm template moldau "$CHART" --namespace $NAMESPACE --values "$WORK/values.json" --show-only templates/secrets.yaml \
    --api-versions monitoring.coreos.com/v1 | k replace --force -f - > /dev/null
}

has_ended() { k get job "$1" -o 'jsonpath={.status.conditions[*].type}' | grep -E 'Complete|Failed'; } # JOB

# Adds racks and all listeners to the values, and a quota to the namespace that demands all requests and limits.
demand_much() {
  k create quota team --hard requests.cpu=2,requests.memory=7Gi,limits.cpu=7,limits.memory=7Gi > /dev/null
  # These trials judge every ISR in the metadata log, so only restarts may shrink one. With fast failover, a busy
  # machine could take a replica out just after its pod was found ready.
  add_values '{racks: {nodeLabel: "topology.kubernetes.io/zone"}, external: {domain: "kafka.test"},
    schemaRegistry: {enabled: true}, serviceMonitor: {enabled: true}, resources: {limits: {cpu: 2}},
    config: {"log.retention.ms": 864000000, "moldau.fast.failover": false}}'
}

# librdkafka connects through the Service, as an application does.
client() {
  kcat -q -E -m 60 -F "$WORK/kcat.properties" -b "moldau.$NAMESPACE.svc.cluster.local:9092" -t orders "$@"
}

# Numbered records of 200 bytes, about 500 a second, for at most an hour.
numbered_records() {
  local written=0
  while [ ! -e "$WORK/enough" ] && ((written < 1800000)); do
    seq -f %0200.0f $((written + 1)) $((written += 100))
    replace_file "$WORK/written" <<< $written
    sleep 0.2
  done
}

start_load() {
  admin topic create orders -p 12 > /dev/null
  numbered_records | client -P -X enable.idempotence=true -X message.timeout.ms=900000 > "$WORK/logs/producer" 2>&1 &
  PRODUCER=$!
  in_background restarts k get pods --watch \
    -o 'jsonpath={.metadata.name} {.status.containerStatuses[*].restartCount}{"\n"}'
}

end_load() {
  touch "$WORK/enough"
  wait "$PRODUCER" || fail "a write failed for good: $(tail -5 "$WORK/logs/producer")"
  has_every_record_once
  ! grep -E '^moldau-[0-9]+ [1-9]' "$WORK/logs/restarts" || fail "a container has failed"
  step "all $(< "$WORK/written") writes succeeded, and are there once"
}

numbers_in_topic() { client -C -e | sed 's/^0*//' | sort -n; }

has_every_record_once() {
  numbers_in_topic | cmp - <(seq "$(< "$WORK/written")") || fail "records are missing or duplicated"
}

# The metadata log has every ISR that ever existed, so no moment is missed.
never_fell_below_min_isr() { # NUMBER_OF_RESTARTS
  local changes
  k exec moldau-1 -c moldau -- kafka-dump-log.sh --cluster-metadata-decoder \
    --files /var/lib/kafka/data/logs/__cluster_metadata-0/00000000000000000000.log \
    | grep -o '"isr":\[[0-9,]*\]' > "$WORK/isrs"
  changes=$(wc -l < "$WORK/isrs")
  # Each restart has shrunk and grown each of the twelve ISRs.
  ((changes >= 24 * $1)) || fail "the metadata log has only $changes ISRs"
  ! grep -v , "$WORK/isrs" || fail "a partition fell below min.insync.replicas"
  step "none of $changes ISRs had fewer than two replicas"
}
