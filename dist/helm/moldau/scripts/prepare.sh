# The init container: writes this pod's server.properties, formats its volume if that is empty, and prepares one that
# comes from a snapshot.
set -euo pipefail
file=/run/moldau/server.properties
id=${POD_NAME##*-}
host=$POD_NAME.$POD_DOMAIN
address=$POD_IP
[[ $address != *:* ]] || address=[$address]

# Neither Helm nor Argo CD knows what kept volumes have served, so a volume remembers that its clients log in.
logins=/var/lib/kafka/data/needs-login
if [[ -n $IS_SECURE_BY_DEFAULT && -e ${logins%/*}/logs/meta.properties && ! -e $logins ]]; then
  echo "moldau: this volume has served clients without a login, whom the default protocol would lock out. Install" \
    "the chart with the value securityProtocol: PLAINTEXT or SSL to go on as before, or SASL_SSL to ask for logins" >&2
  exit 1
fi
if [ "$PROTOCOL" != SASL_SSL ]; then rm -f $logins
elif [ ! -e $logins ]; then touch $logins && sync -f $logins; fi

roles=broker
listeners=CLIENT://$address:9092,INTERNAL://$address:9091
advertised=CLIENT://$host:9092,INTERNAL://$host:9091
if [ -n "$EXTERNAL_DOMAIN" ]; then
  listeners+=,EXTERNAL://$address:9094
  advertised+=,EXTERNAL://$POD_NAME.$EXTERNAL_DOMAIN:9094
fi
if ((id < CONTROLLERS)); then
  roles+=,controller
  listeners+=,CONTROLLER://$address:9093
  advertised+=,CONTROLLER://$host:9093
fi

{
  # Of two lines with one key, the later one counts.
  awk 1 /etc/moldau/{chart,chart-config}/server.properties
  printf '\n%s' "node.id=$id" "process.roles=$roles" "listeners=$listeners" "advertised.listeners=$advertised" \
    "moldau.metrics.listeners=http://$address:9404"
  echo
  if ((id < CONTROLLERS)); then
    echo controller.quorum.auto.join.enable=true
    [ ! -e /etc/moldau/tls/tls.crt ] || echo listener.name.controller.ssl.client.auth=required
  fi
  # The replicas of a partition go to different racks, and so to different machines.
  [ -n "$RACK_LABEL" ] || echo "broker.rack=$NODE_NAME"
  [ -z "${REGISTRY_SCHEME:-}" ] || echo "moldau.registry.listeners=$REGISTRY_SCHEME://$address:8081"
} > "$file"

options=()
[ -z "$CLUSTER_ID" ] || options+=(--cluster-id "$CLUSTER_ID")
((id > 0)) || options+=(--founder "$POD_DOMAIN")
[ -z "$RACK_LABEL" ] || options+=(--rack-label "$RACK_LABEL" --api-credentials /etc/moldau/api)
[ ! -e /etc/moldau/tls/tls.crt ] || options+=(--certificate /etc/moldau/tls/tls.crt)
# Options in these variables are meant for the node, such as an agent that opens a port.
unset KAFKA_HEAP_OPTS KAFKA_JVM_PERFORMANCE_OPTS
export KAFKA_OPTS='-Dsun.net.inetaddr.ttl=0 -Dsun.net.inetaddr.negative.ttl=0'
# This comes first, because the preparation refuses a volume with another cluster's id.
[ -z "${RESTORE_AS:-}" ] \
  || moldau server restore -c "$file" --new-cluster-id "$RESTORE_AS" ${HAS_OWN_REMOTE_STORAGE:+--own-remote-storage}
# It may wait for the other pods for long. As the container's first process, this script gets no signal without a trap.
trap 'exit 143' TERM
moldau prepare-pod "$file" "${options[@]}" &
wait $!
# This comes last, so that a volume that was formatted just now counts as restored at its later starts.
[ -z "${RESTORE_IN_PLACE:-}" ] || moldau server restore -c "$file" --in-place --once "$RESTORE_IN_PLACE"
