# The container of a writer of tables: `moldau table run` with these arguments, for the topics in TABLE_TOPICS.
set -euo pipefail
# As the container's first process, this script gets no signal without a trap.
trap 'exit 143' TERM
printf '%s\n' "$CLIENT_PROPERTIES" > /tmp/admin.properties
client=(--command-config /tmp/admin.properties)
read -ra topics <<< "$TABLE_TOPICS"
# The liveness probe compares these with the Secrets'.
[ ! -d /etc/moldau/login ] || cat /etc/moldau/login/* > /tmp/login
# A restarted pod has a new address, and Java would remember the old one for 30 seconds.
export KAFKA_OPTS="-Dsun.net.inetaddr.ttl=1 -Dsun.net.inetaddr.negative.ttl=1 ${KAFKA_OPTS:-}"

has_topics() {
  local each
  moldau topics --all -o name "${client[@]}" > /tmp/topics &
  wait $! || return
  for each in "${topics[@]}"; do
    grep -qxF -e "$each" /tmp/topics || { echo "waiting for the topic $each"; return 1; }
  done
}

# The command would fail without its user and its topics. The Job that creates them runs only when Helm or Argo CD finds
# all pods well, so this pod waits without crashing, and has no readiness probe.
until has_topics; do sleep 5; done
exec moldau table run "${client[@]}" "$@" -- "${topics[@]}"
