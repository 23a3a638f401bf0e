# The main container: runs the node.
set -euo pipefail
keystore=/run/moldau/keystore.pem

# The node reads key and certificate from one file, and reloads that file when it changes.
update_keystore() {
  awk 1 /etc/moldau/tls/tls.key /etc/moldau/tls/tls.crt > "$keystore.new" \
    && { cmp -s "$keystore.new" "$keystore" || mv "$keystore.new" "$keystore"; }
}

if [ -e /etc/moldau/tls/tls.crt ]; then
  update_keystore
  while sleep 10; do update_keystore || true; done &
fi

# A restarted pod has a new address, and Java would remember the old one for 30 seconds.
export KAFKA_OPTS="-Dsun.net.inetaddr.ttl=1 -Dsun.net.inetaddr.negative.ttl=1 ${KAFKA_OPTS:-}"
exec moldau server start -c /run/moldau/server.properties
