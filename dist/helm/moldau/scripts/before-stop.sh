# The preStop hook: waits up to $1 seconds until the cluster can spare this node, and no other pod is stopping.
# Readiness paces a rolling update, but Kubernetes goes on with one while another pod is down.
#
# Two nodes can both be told that they may stop. So a pod first raises a flag, which stays until its container ends, and
# goes on only if it then sees no other flag. Of two pods that do so at once, at least one sees the other, and yields.
set -u
FLAG_PORT=9405
# For a moment after its end, a controller still counts as caught up.
SETTLE_SECONDS=5

get() { timeout "$1" wget -q -Y off -O - "http://$2" 2>&1; } # SECONDS URL

ask() { get 10 "$POD_NAME.$POD_DOMAIN:9404/$1"; }

# wget would take the token only as an argument, which every account of the machine can see.
metrics() {
  printf 'GET /metrics HTTP/1.0\r\nHost: %s\r\nAuthorization: Bearer %s\r\n\r\n' "$POD_NAME.$POD_DOMAIN" \
    "$(head -n 1 /etc/moldau/metrics/token 2> /dev/null)" | timeout 10 nc "$POD_NAME.$POD_DOMAIN" 9404
}

# Prints what the other pods answer. One that cannot be reached must not hold up the stop, so it is left out.
ask_others() { # PORT/PATH
  local address
  for address in $(getent ahosts "$POD_DOMAIN" | cut -d' ' -f1 | sort -u); do
    [ "$address" != "$POD_IP" ] || continue
    [[ $address != *:* ]] || address=[$address]
    get 5 "$address:$1" &
  done
  wait
}

# Nothing is left to wait for when the release is uninstalled. The name of its Service stops resolving then, while the
# pod's own name stays in /etc/hosts. A name server that is down proves nothing.
is_uninstalled() { getent hosts "kubernetes.default.${POD_DOMAIN#*.*.}" && ! getent hosts "$POD_DOMAIN"; } > /dev/null

# A broker that cannot start for lack of a quorum serves nobody, and its wait would only delay the cluster's repair.
is_stranded() {
  local signs='^kafka_server_(kafkaserver_brokerstate 1|raftmetrics_current_leader -1)(\.0)?$'
  [ "$(metrics | grep -Ec "$signs")" = 2 ]
}

is_needed() { [[ $(ask may-stop) == *' 503 '* ]]; }

another_is_stopping() { ask_others $FLAG_PORT/stopping | grep -x stopping > /dev/null; }

take_turn() {
  if another_is_stopping; then
    sleep $SETTLE_SECONDS
    return 1
  fi
  ! is_needed || return 1
  echo stopping > "$flags/stopping"
  ! another_is_stopping && ! is_needed && return
  rm "$flags/stopping"
  sleep $((RANDOM % 4))
  return 1
}

flags=$(mktemp -d)
httpd -p $FLAG_PORT -h "$flags" < /dev/null > /dev/null 2>&1
while ((SECONDS < $1)) && ! is_uninstalled && ask live > /dev/null && ! is_stranded && ! take_turn; do
  sleep 1
done
echo stopping > "$flags/stopping"
exit 0
