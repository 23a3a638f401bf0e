# Sourced by `try`: what operators do with the Helm chart, on the real Kubernetes of kubernetes.sh. A producer writes
# with acks=all during all changes. CI runs `chart`, and the proofs of a release run the others.

chart() {
  start_cluster 1
  demand_much
  start_secrets_job
  refused "have 3 different values" release --set racks.minimum=4
  eventually "the Job has ended" has_ended moldau-secrets
  # The clients keep these credentials, so no later run of the Job may replace them.
  log_in_as_generated_admin
  refused "lacks the key tls.crt" release --set tls.secretName=moldau-admin
  quietly release --no-hooks --set image.repository=mistyped --set image.pullPolicy=Never
  repair_by_an_upgrade ErrImageNeverPull
  [ "$(admin broker ls | awk 'NR > 1 { print $3 }' | sort | xargs)" = "zone-1 zone-2 zone-3" ] \
    || fail "the brokers are not in three racks"
  start_load
  serves_metrics_only_to_prometheus
  roll_with_stale_names 30 follow_guide 'Upgrade and restart'
  step "the guide's rolling update has waited until brokers and clients could find each new pod"
  end_load
  never_fell_below_min_isr 3
  keep_a_table
}

serves_metrics_only_to_prometheus() {
  probe moldau-0 metrics > "$WORK/metrics"
  ! grep kafka_server "$WORK/metrics" || fail "the metrics need no token"
  header_for moldau > "$WORK/metrics-header"
  probe moldau-0 metrics | grep kafka_server > /dev/null || fail "the ServiceMonitor's token gets no metrics"
}

addresses_of() { k get endpointslices -l "kubernetes.io/service-name=$1" -o 'jsonpath={..addresses[0]}'; } # SERVICE

table_has_every_record() {
  curl -sf --max-time 20 --header "$(header_for moldau-tables)" "http://$(addresses_of moldau-tables):9404/metrics" \
    | awk -v rows="$(< "$WORK/written")" '/^moldau_table_rows.*"orders"/ && $NF == rows { found = 1 } END { exit !found }'
}

writer_says() { k logs deployment/moldau-table-lake | grep -F "$1"; }

# One topic comes after Helm's wait, as do those of the value `apply`.
keep_a_table() {
  local old service
  old=$(uid_of moldau-2)
  k create -f - > /dev/null <<< '{"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "lake"},
    "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}}'
  k patch quota team --patch '{"spec": {"hard": {"limits.cpu": 8, "limits.memory": "8Gi"}}}' > /dev/null
  quietly helm upgrade moldau "$CHART" --namespace kafka --reuse-values --wait --timeout 10m --values - <<'END'
tables:
  lake:
    topics: [orders, late]
    place: /lake
    volume: {persistentVolumeClaim: {claimName: lake}}
    extraArgs: [--interval, 1s]
    resources: {requests: {cpu: 100m}, limits: {cpu: 1, memory: 768Mi}}
END
  PATIENCE_SECONDS=180 eventually "the writer waits for its topic" writer_says 'waiting for the topic late'
  admin topic create late > /dev/null
  PATIENCE_SECONDS=180 eventually "the table has every record" table_has_every_record
  quietly k exec deployment/moldau-table-lake -- moldau table status orders --to /lake --command-config /tmp/admin.properties
  quietly k exec deployment/moldau-table-lake -- \
    bash -c "$(k get deployment moldau-table-lake -o 'jsonpath={..livenessProbe.exec.command[2]}')"
  refused AUTHORIZATION_FAILED k exec deployment/moldau-table-lake -- \
    moldau topic delete orders --yes --command-config /tmp/admin.properties
  for service in moldau moldau-pods; do
    [ "$(addresses_of $service | wc -w)" = 3 ] || fail "the Service $service takes the writer for a node"
  done
  [ "$(k get pdb moldau -o 'jsonpath={.status.expectedPods}')" = 3 ] || fail "the budget takes the writer for a node"
  ! is_new moldau-2 "$old" || fail "a new writer has restarted a node"
  step "a writer has waited for its topics, and has put all records into a table"
}

chart_restarts() {
  start_cluster 1
  demand_much
  bring_own_credentials
  # The first pods get no preStop hook, so that only the probes pace their replacement.
  quietly release --set stopWaitSeconds=0 --wait
  refused 'controllers cannot change from "3" to "1"' release --set controllers=1
  refused "enlarge each PersistentVolumeClaim" release --set persistence.size=40Gi
  refused 'tls cannot change from "on" to "generated"' release --set tls.secretName=
  start_load
  serves_metrics_only_to_prometheus
  roll_with_stale_names 0 quietly release --wait
  step "the probes alone have paced a rolling update"
  stop_two_pods_while_a_third_is_down
  renew_the_certificate
  end_load
  never_fell_below_min_isr 6
  reinstall
}

chart_changes() {
  start_cluster 1
  add_values '{securityProtocol: "PLAINTEXT"}'
  quietly release --wait
  starve_all_pods
  repair_by_an_upgrade CrashLoopBackOff
  start_load
  scale_up_and_down
  lose_a_volume moldau-1 follow_guide 'Replace a lost volume'
  lose_a_volume moldau-0 quietly k delete pvc/data-moldau-0 pod/moldau-0 --wait=false
  cut_off_a_machine
  end_load
}

chart_upgrade() {
  start_cluster 30
  install_the_latest_release
  upgrade_under_load
  start_secrets_job
  eventually "the Job has ended" has_ended moldau-secrets
  k logs job/moldau-secrets | grep securityProtocol=PLAINTEXT > /dev/null || fail "Argo CD could turn TLS on"
  refused 'tls cannot change from "off"' release --set securityProtocol=SASL_SSL
  step "the cluster has kept plain text, and no upgrade can change that"
  secure_the_kept_volumes
}

chart_upgrade_with_users() {
  start_cluster 30
  bring_own_credentials
  add_values '{serviceMonitor: {enabled: true}}'
  install_the_latest_release
  upgrade_under_load
  serves_metrics_only_to_prometheus
  quietly helm rollback moldau --namespace kafka --timeout 10m
  rolled_out
  has_every_record_once
  step "after a rollback, the latest release has all records"
}

install_the_latest_release() {
  # Between two releases, both images have the same version.
  load_image "$EARLIER_PACKAGES"/*-image-"$ARCH".tar "$IMAGE_REPOSITORY:earlier"
  CHART=$(echo "$EARLIER_PACKAGES"/moldau-*-chart.tgz) quietly release --set image.tag=earlier --wait
}

upgrade_under_load() {
  local old
  old=$(uid_of moldau-0)
  start_load
  quietly helm upgrade moldau "$CHART" --namespace kafka --reuse-values --set image.tag= --timeout 10m
  rolled_out
  is_new moldau-0 "$old" || fail "the upgrade has not replaced the pods"
  eventually "the cluster is whole" is_whole 3
  step "the chart and the image of the latest release were upgraded"
  end_load
}

refuses_its_volume() { k logs "$1" -c prepare | grep 'has served clients without a login'; } # POD

secure_the_kept_volumes() {
  uninstall
  start_secrets_job
  # The Job after the installation would wait for the pods.
  quietly release --no-hooks
  eventually "a pod refuses its volume" refuses_its_volume moldau-0
  follow_guide 'Secure a cluster that has plain text'
  log_in_as_generated_admin
  has_every_record_once
  step "the kept volumes have refused the default protocol, and the guide's commands have secured them"
}

chart_restore() {
  local commands
  start_cluster 1
  # A copy with a CA of its own could not ask the original who it is.
  add_values '{securityProtocol: "PLAINTEXT"}'
  quietly release --wait
  start_load
  eventually "there are records" has_records 1000
  take_snapshots
  restore_beside_the_original
  eventually "the original is whole" is_whole 3
  end_load

  refused "uninstall the release" helm upgrade moldau "$CHART" --namespace kafka --reuse-values --set restore.inPlace=early
  commands=$(printed sh "$GUIDE" 'Restore snapshots in place')
  quietly bash -ec "$(grep -v '^helm install' <<< "$commands")"
  claim_snapshots
  quietly bash -ec "$(grep '^helm install' <<< "$commands")"
  serves_the_snapshots
  step "the snapshots were restored in place"
}

# A snapshot shows a volume at one moment, so its pod is frozen during the copy. The moments differ between the pods.
take_snapshots() {
  local id freezer
  SNAPSHOT_RECORDS=$(numbers_in_topic_up_to_now)
  for id in 0 1 2; do
    freezer=$(find /sys/fs/cgroup/freezer -type d -name "pod$(uid_of moldau-$id)")/freezer.state
    echo FROZEN > "$freezer"
    eventually "moldau-$id is frozen" grep -x FROZEN "$freezer"
    cp -a "$WORK/volumes/$(k get pvc data-moldau-$id -o 'jsonpath={.spec.volumeName}')" "$WORK/snapshot-$id"
    echo THAWED > "$freezer"
  done
}

# Prints the number up to which all records have been written.
numbers_in_topic_up_to_now() { numbers_in_topic | awk '$1 == NR { last = NR } END { print last }'; }

claim_snapshots() {
  local id volume
  for id in 0 1 2; do
    volume=$NAMESPACE-copy-$id
    cp -a "$WORK/snapshot-$id" "$WORK/volumes/$volume"
    add_volume "$volume" copy
    jq -n --arg name data-moldau-$id --arg volumeName "$volume" '{apiVersion: "v1", kind: "PersistentVolumeClaim",
      metadata: {$name}, spec: {$volumeName, storageClassName: "copy", accessModes: ["ReadWriteOnce"],
        resources: {requests: {storage: "20Gi"}}}}'
  done | k create -f - > /dev/null
}

# The cluster has what was written before the first snapshot and lacks the end, repeats nothing, and takes writes.
serves_the_snapshots() {
  eventually "the restored cluster is whole" is_whole 3
  (($(numbers_in_topic_up_to_now) >= SNAPSHOT_RECORDS)) || fail "records from before the snapshots are missing"
  numbers_in_topic > "$WORK/restored"
  [ -z "$(uniq -d "$WORK/restored")" ] || fail "the restored cluster has records twice"
  ! grep -x "$(< "$WORK/written")" "$WORK/restored" || fail "the restored cluster has the original's latest record"
  seq 9000001 9000100 | client -P -X enable.idempotence=true
  numbers_in_topic | cmp - <(cat "$WORK/restored" <(seq 9000001 9000100)) || fail "the restored cluster has lost writes"
}

refuses_as_a_copy() { k logs "$1" -c moldau | grep ORIGINAL_RUNNING; } # POD

restore_beside_the_original() {
  local NAMESPACE=rehearsal pod
  kubectl create namespace rehearsal > /dev/null
  claim_snapshots
  quietly release
  for pod in moldau-{0,1,2}; do eventually "$pod refuses to start" refuses_as_a_copy "$pod"; done
  quietly helm uninstall moldau --namespace rehearsal
  eventually "the pods are gone" has_pods 0
  step "without a new id, the copies refuse to start"
  follow_guide 'Restore snapshots as a separate cluster'
  serves_the_snapshots
  quietly helm uninstall moldau --namespace rehearsal
  step "with a new id, they run as a separate cluster"
}

all_pods_show() { # REASON
  [ "$(k get pods -o json | jq --arg it "$1" '[.items[].status | select([.. | .reason?] | index($it))] | length')" = 3 ]
}

starve_all_pods() {
  local generation
  generation=$(k get statefulset moldau -o 'jsonpath={.metadata.generation}')
  quietly release --no-hooks --set resources.requests.memory=300Mi --set resources.limits.memory=300Mi \
    --set-json 'extraEnv=[{"name": "KAFKA_HEAP_OPTS", "value": "-Xms600m -Xmx600m -XX:+AlwaysPreTouch"}]'
  eventually "the last pod has the new values" has_updated_pod "$generation"
  quietly k delete pod moldau-0 moldau-1 --grace-period 1
}

# The corrected upgrade waits for the pods, so its advice must come before its end.
repair_by_an_upgrade() { # REASON_THAT_THE_PODS_SHOW
  local helm advice generation has_succeeded=''
  eventually "all pods show $1" all_pods_show "$1"
  generation=$(k get statefulset moldau -o 'jsonpath={.metadata.generation}')
  release --wait > "$WORK/logs/helm" 2>&1 &
  helm=$!
  advice=$(printed sh "$GUIDE" 'Repair a cluster in which no pod is ready')
  eventually "Helm prints the guide's command" grep -F -- "$advice" "$WORK/logs/helm"
  eventually "the last pod has the new values" has_updated_pod "$generation"
  quietly bash -c "$advice"
  wait $helm && has_succeeded=yes
  rolled_out
  # Helm 4 gives up its wait when it sees a pod that crashes.
  [ -n "$has_succeeded" ] || quietly release --wait
  step "after $1 in all pods, an upgrade has said how to repair the cluster"
}

has_updated_pod() { # EARLIER_GENERATION
  k get statefulset moldau -o json | jq -e ".status | .observedGeneration > $1 and .updatedReplicas > 0"
}

is_in_sync() { probe "$1" ready | grep -E '^ready|cannot reach this broker'; } # POD

# The name of each replaced pod leads to its old address until the new pod is in sync.
roll_with_stale_names() { # SECONDS_THAT_CLIENTS_GET_FOR_A_NEW_ADDRESS COMMAND...
  local id roll found='' old=()
  for id in 0 1 2; do echo "$(field_of moldau-$id .status.podIP) moldau-$id.$PODS"; done \
    | replace_file "$WORK/stale-names"
  for id in 0 1 2; do old[id]=$(uid_of moldau-$id); done
  "${@:2}" &
  roll=$!
  for id in 2 1 0; do
    eventually "moldau-$id is replaced" is_new moldau-$id "${old[id]}"
    [ -z "$found" ] || ((SECONDS - found >= $1)) \
      || fail "moldau-$id stopped while a Java client could have the old address of the previous pod"
    eventually "moldau-$id is in sync" is_in_sync moldau-$id
    [ "$(probe moldau-$id ready)" != ready ] || fail "moldau-$id is ready before its name leads to it"
    ((id == 0)) || ! is_new moldau-$((id - 1)) "${old[id - 1]}" || fail "the update has not waited for moldau-$id"
    found=$SECONDS
    sed "/ moldau-$id\./d" "$WORK/stale-names" | replace_file "$WORK/stale-names"
  done
  wait $roll
}

sees_lowered_flag() { # POD OTHER_POD
  local address
  address=$(field_of "$2" .status.podIP)
  k exec "$1" -c moldau -- getent ahosts "$PODS" | grep "^$address " \
    && [[ $(k exec "$1" -c moldau -- wget -qO- "http://$address:9405/stopping" 2>&1) == *' 404 '* ]]
}

# Both waiting pods learn at the same moment that the cluster can spare one.
stop_two_pods_while_a_third_is_down() {
  local first second
  first=$(uid_of moldau-0) second=$(uid_of moldau-1)
  kubectl cordon "${MACHINES[@]/#/machine-}" > /dev/null
  k delete pod moldau-2 > /dev/null
  refused "disruption budget" k create --raw /api/v1/namespaces/kafka/pods/moldau-1/eviction -f - \
    <<< '{"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": "moldau-1"}}'
  k delete pod moldau-0 moldau-1 --wait=false > /dev/null
  sleep 10
  [ "$(uid_of moldau-0) $(uid_of moldau-1)" = "$first $second" ] || fail "a second pod has stopped"
  eventually "the waiting pods see each other's flags" sees_lowered_flag moldau-0 moldau-1
  kubectl uncordon "${MACHINES[@]/#/machine-}" > /dev/null
  eventually "moldau-0 is replaced" is_replaced moldau-0 "$first"
  eventually "moldau-1 is replaced" is_replaced moldau-1 "$second"
  step "while one pod was down, none was evicted, and two waited with their stops"
}

serves_the_current_certificate() { # POD
  [ "$(openssl s_client -connect "$(field_of "$1" .status.podIP):9094" < /dev/null | openssl x509 -noout -serial)" \
    = "$(openssl x509 -noout -serial -in "$WORK/node.crt")" ]
}

renew_the_certificate() {
  local pod
  publish_certificate
  for pod in moldau-{0,1,2}; do eventually "$pod has the new certificate" serves_the_current_certificate "$pod"; done
  step "the pods took up a renewed certificate without a restart"
}

# The pods would wait for 900 seconds, which is longer than this does.
uninstall() {
  quietly helm uninstall moldau --namespace kafka
  eventually "the pods are gone" has_pods 0
}

reinstall() {
  uninstall
  quietly release --wait
  has_every_record_once
  step "after an uninstallation, a new installation has all records"
}

has_replicas() { admin broker ls | awk -v id="$1" '$1 == id && $4 > 0 { found = 1 } END { exit !found }'; } # BROKER

# The second round reuses a volume that the first one has left.
scale_up_and_down() {
  local old
  old=$(uid_of moldau-2)
  follow_guide 'Scale up and down'
  rolled_out
  eventually "the last broker has replicas" has_replicas 4
  scale_down_to_three
  quietly release --set replicas=4 --wait
  eventually "the last broker has replicas" has_replicas 3
  scale_down_to_three
  ! is_new moldau-2 "$old" || fail "scaling has restarted a pod"
}

scale_down_to_three() {
  quietly release
  eventually "the further pods are gone" has_pods 3
  eventually "the cluster is whole" is_whole 3
  step "further brokers got replicas by themselves, and were drained and unregistered"
}

lose_a_volume() { # POD COMMAND_THAT_DELETES_IT_AND_ITS_CLAIM...
  local old
  old=$(uid_of "$1")
  "${@:2}"
  eventually "$1 is back" is_replaced "$1" "$old"
  k logs "$1" -c prepare | grep 'which joins the cluster' > /dev/null || fail "$1 has kept its volume"
  admin quorum status | grep '^3 voters.*; 1 may fail' > /dev/null || fail "$1 has not become a voter again"
  step "$1 came back with an empty volume, as a new voter with all replicas"
}

has_two_brokers() { client -L | grep ' 2 brokers'; }

has_records() { [ "$(client -C -e -c "$1" | wc -l)" = "$1" ]; } # NUMBER

# The clients reach the Service through the first machine, so that one stays.
cut_off_a_machine() {
  cut_off machine-3
  eventually "the cluster goes on without that machine's broker" has_two_brokers
  eventually "writes go on" has_records $(($(< "$WORK/written") + 1000))
  reconnect
  eventually "the cluster is whole" is_whole 3
  step "writes went on while a machine was cut off, and its broker has caught up"
}
