# The Helm hooks. Before a change, `hook before` moves the replicas off the brokers whose pods are about to go. After
# it, `hook after` unregisters those brokers, and gives users their passwords and writers of tables their rights. Both
# call off the removal of brokers that are to have a pod after all, as when a scale-down is rolled back. Further
# arguments are for `moldau apply`, which runs last, so that a wrong file holds up nothing else.
set -euo pipefail
shopt -s nullglob
printf '%s\n' "$ADMIN_PROPERTIES" > /tmp/admin.properties
admin=(--command-config /tmp/admin.properties)
apply=("${@:2}")
servers=$(sed -n 's/^bootstrap.servers=//p' /tmp/admin.properties)
export KAFKA_OPTS='-Dsun.net.inetaddr.ttl=1 -Dsun.net.inetaddr.negative.ttl=1'

has_pod() { getent hosts "$SET_NAME-$1.$POD_DOMAIN" > /dev/null; }

# A Service's name resolves without any pod. Argo CD runs the first hook before the release has a Service of its own.
has_dns() {
  local namespace=${POD_DOMAIN#*.}
  getent hosts "$SET_NAME.$namespace" > /dev/null || getent hosts "kubernetes.default.${namespace#*.}" > /dev/null
}

is_any_ready() {
  local each
  for each in ${servers//,/ }; do
    ! timeout 10 wget -q -Y off -O /dev/null "http://${each%:*}:9404/ready" 2> /dev/null || return 0
  done
  return 1
}

# Prints the ids of this release's registered brokers.
registered_brokers() {
  kafka-cluster.sh list-endpoints --include-fenced-brokers --bootstrap-server "$servers" "${admin[@]}" \
    | awk '$2 == ENVIRON["SET_NAME"] "-" $1 "." ENVIRON["POD_DOMAIN"] { print $1 }'
}

# Prints those that are to have no pod, the highest first.
surplus_brokers() { registered_brokers | awk '$1 >= ENVIRON["REPLICAS"] + 0' | sort -rn; }

# Prints the ids of the brokers that are being removed.
removed_brokers() {
  kafka-configs.sh --describe --entity-type brokers --entity-default --bootstrap-server "$servers" "${admin[@]}" \
    | sed -n 's/^ *moldau.balance.removed.brokers=\([0-9,]*\).*/\1/p' | tr , ' '
}

has_users() { [ -n "${WRITER_RIGHTS:-}" ]; }

set_writers() {
  printf '%s\n' "$WRITER_RIGHTS" > /tmp/writers.json
  moldau apply /tmp/writers.json --prune --allow-data-loss "${admin[@]}"
}

set_users() {
  local file
  until is_any_ready; do sleep 1; done
  for file in /etc/moldau/users/*; do moldau user add "${admin[@]}" --password-file "$file" -- "${file##*/}"; done
  set_writers
}

# New topics are spread only over the brokers that have registered, so this waits for all.
apply_file() {
  [ ${#apply[@]} -gt 0 ] || return 0
  echo "waiting for $REPLICAS brokers before applying ${apply[0]}"
  until is_any_ready && (($(registered_brokers | wc -l) >= REPLICAS)); do sleep 1; done
  moldau apply "${apply[@]}" "${admin[@]}"
  # The file may own the writers' topics, and so have pruned their ACLs.
  if has_users && [[ " ${apply[*]} " == *' --prune '* ]]; then set_writers; fi
}

! has_users || set_users

# A cluster that is down must still take the upgrade that repairs it, but not one that removes its pods.
if ! is_any_ready || ! surplus=$(surplus_brokers); then
  if [ "$1" = before ] && has_pod "$REPLICAS"; then
    echo "the cluster does not respond, so broker $REPLICAS cannot be drained: repair it before you scale it down" >&2
    exit 1
  fi
  # Without DNS, a pod that is about to go would not be found.
  if [ "$1" = before ] && ! has_dns; then
    echo "DNS finds no Service, so brokers could go without a drain: let this Job reach DNS" >&2
    exit 1
  fi
  [ "$1" = after ] || echo "The cluster does not respond. $REPAIR_ADVICE"
  apply_file
  exit 0
fi

# A failure here must not hold up an upgrade. The balancer warns of a removed broker that keeps running.
for id in $(removed_brokers); do
  ((id >= REPLICAS)) || moldau broker remove "$id" --cancel "${admin[@]}" || echo "broker $id may stay cordoned" >&2
done

# A drain can take hours. An emptied broker is unregistered if its pod is away for a minute meanwhile, and comes back as
# a new broker that takes replicas. So the removals are repeated until they find nothing to move.
said=$(mktemp)
while true; do
  : > "$said"
  for id in $surplus; do
    # A broker that still runs would register again.
    while [ "$1" = after ] && has_pod "$id"; do sleep 1; done
    # The status 3 means that the cluster has already unregistered the broker.
    moldau broker remove "$id" --yes "${admin[@]}" | tee -a "$said" || [ $? = 3 ]
  done
  grep -qE 'partitions are in place|^waiting for' "$said" || break
  surplus=$(surplus_brokers)
done

apply_file
