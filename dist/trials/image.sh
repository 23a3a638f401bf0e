# Sourced by `try`: the image, unpacked and started as an engine would, in the ways that Apache Kafka's image is used.

image() {
  local volume=$SCRATCH/image/volume command
  read_image
  command=("${IMAGE_COMMAND[@]}")

  new_container first
  has_binaries_of_its_architecture "$ROOT"
  cp -a "$ROOT/var/lib/kafka/data" "$volume"
  mount --bind "$volume" "$ROOT/var/lib/kafka/data"
  has_fitting_caches
  start KAFKA_LOG_DIRS=/var/lib/kafka/data/logs "${command[@]}"
  tour
  ! inside nc -z 127.0.0.2 9080 || fail "the console can be reached from outside without a password"
  inside sh -c 'nc -z localhost 9092 && /opt/kafka/bin/kafka-broker-api-versions.sh --bootstrap-server localhost:9092' > /dev/null
  stop
  # The node would take a mounted volume for its own.
  umount "$ROOT/var/lib/kafka/data"
  as_compose
  as_arbitrary_users

  new_container second
  mount --bind "$volume" "$ROOT/var/lib/kafka/data"
  cp "$ROOT/opt/kafka/config/server.properties" "$ROOT/mnt/shared/config"
  echo log.dirs=/var/lib/kafka/data/logs >> "$ROOT/mnt/shared/config/server.properties"
  start KAFKA_MOLDAU_HTTP_PASSWORD=sesame "${command[@]}"
  has_the_tours_data
  console_needs_password sesame
  stop
  echo "a new container with a mounted file goes on with the volume of the old"
  over_earlier_data /var/lib/kafka/data/logs "${command[@]}"
}

# Checks the image's archive, and takes the user, the variables and the command from its configuration.
read_image() {
  local config
  HOME_OF_MOLDAU=/opt/kafka
  LAYOUT=$SCRATCH/$TRIAL/layout
  mkdir -p "$LAYOUT"
  tar -xf "$PACKAGES"/*-image-"$ARCH".tar -C "$LAYOUT"
  (cd "$LAYOUT/blobs/sha256" && for each in *; do echo "$each  $each"; done | sha256sum --check --quiet)
  MANIFEST=$LAYOUT/$(jq -r '.manifests[0].digest' "$LAYOUT/index.json" | blob_files)
  config=$LAYOUT/$(jq -r .config.digest "$MANIFEST" | blob_files)
  # What `docker load` reads names the same.
  [ "$(jq -r '.[0] | .Config, .Layers[]' "$LAYOUT/manifest.json")" = "$(jq -r '.config.digest, .layers[].digest' "$MANIFEST" | blob_files)" ]
  [ "$(jq -r .architecture "$config")" = "$ARCH" ] || fail "the image names another architecture"
  USER_IDS=$(jq -r .config.User "$config")
  mapfile -t VARIABLES < <(jq -r '.config.Env[]' "$config")
  mapfile -t IMAGE_COMMAND < <(jq -r '.config.Cmd[]' "$config")
}

blob_files() { sed 's|^sha256:|blobs/sha256/|'; }

new_container() {
  local layer
  ROOT=$SCRATCH/$TRIAL/$1
  mkdir "$ROOT"
  for layer in $(jq -r '.layers[].digest' "$MANIFEST" | blob_files); do
    tar -xzpf "$LAYOUT/$layer" -C "$ROOT" --numeric-owner
  done
  boot
}

# A published port arrives at another address than 127.0.0.1, under the name localhost.
console_needs_password() {
  local get=(wget -q -O /dev/null --header 'Host: localhost:9080')
  await_line 'The console is at'
  inside "${get[@]}" http://127.0.0.2:9080/login || fail "the console cannot be reached through a published port"
  ! inside "${get[@]}" http://127.0.0.2:9080/subjects 2> /dev/null || fail "the console needs no password"
  inside "${get[@]}" --header "Authorization: Basic $(printf %s "admin:$1" | base64)" http://127.0.0.2:9080/subjects \
    || fail "the console does not take its password"
}

round_trip() { # options of the client...
  moldau topic create trip "$@" > /dev/null
  quietly moldau produce trip "$@" <<< there
  [ "$(moldau consume trip -g back --from-beginning --exit -f '%v' "$@")" = there ] || fail "a record did not come back"
}

# Reads an MBean at KAFKA_JMX_PORT, from another address than 127.0.0.1. The image's runtime has no client for that.
read_by_jmx() ( # [USER PASSWORD]
  MOLDAU_HOME=$CLONE
  # shellcheck source=bin/launch.sh
  . "$CLONE/bin/launch.sh" && find_jdk
  "$JDK/bin/java" -XX:TieredStopAtLevel=1 "$HERE/JmxReader.java" 127.0.0.2:9101 "$@"
)

# OpenShift starts a container with some user id and the group 0, and the next one may have another id.
as_arbitrary_users() {
  local USER_IDS=54321:0 data=/var/lib/kafka/data
  local acls=(KAFKA_AUTHORIZER_CLASS_NAME=org.apache.kafka.metadata.authorizer.StandardAuthorizer
    KAFKA_SUPER_USERS=User:ANONYMOUS KAFKA_JMX_PORT=9101)
  new_container arbitrary
  start "${acls[@]}" "${command[@]}"
  round_trip
  stop
  USER_IDS=54322:0
  start "${acls[@]}" "${command[@]}"
  [ "$(moldau consume trip --from-beginning --exit -f '%v')" = there ] || fail "another user id does not get the record"
  refused SecurityException read_by_jmx
  quietly read_by_jmx monitor "$(inside cat $data/jmx.password)"
  stop
  USER_IDS=54323:54323
  refused "Permission denied" inside cat $data/trip-0/00000000000000000000.log
  echo "user ids of the group 0 share the private data, and with ACLs JMX asks for a login"
}

# A controller and a broker apart, which nobody has formatted; the broker with TLS by files of secrets, and JMX.
as_compose() {
  local secrets=/etc/kafka/secrets controller controller_log
  local both=(KAFKA_CONTROLLER_QUORUM_VOTERS=1@box:29093 KAFKA_CONTROLLER_LISTENER_NAMES=CONTROLLER
    KAFKA_LISTENER_SECURITY_PROTOCOL_MAP=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SSL:SSL)
  inside keytool -genkeypair -keyalg EC -dname CN=localhost -keystore $secrets/keys.p12 -storepass 'a secret' 2> /dev/null
  echo 'a secret' > "$ROOT$secrets/password"
  start "${both[@]}" KAFKA_NODE_ID=1 KAFKA_PROCESS_ROLES=controller KAFKA_LISTENERS=CONTROLLER://:29093 \
    KAFKA_LOG_DIRS=/tmp/controller "${command[@]}"
  controller=$NODE controller_log=$LOG
  start "${both[@]}" KAFKA_NODE_ID=2 KAFKA_PROCESS_ROLES=broker KAFKA_LOG_DIRS=/tmp/broker KAFKA_JMX_PORT=9101 \
    KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://box:19092,SSL://localhost:19093 KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR=1 \
    KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS=0 KAFKA_SSL_KEYSTORE_FILENAME=keys.p12 KAFKA_SSL_KEYSTORE_TYPE=PKCS12 \
    KAFKA_SSL_KEYSTORE_CREDENTIALS=password KAFKA_SSL_KEY_CREDENTIALS=password "${command[@]}"
  round_trip -b localhost:19093 -X security.protocol=SSL -X ssl.truststore.location=$secrets/keys.p12 \
    -X 'ssl.truststore.password=a secret' -X ssl.truststore.type=PKCS12
  inside nc -z box 9101 || fail "nobody listens at KAFKA_JMX_PORT"
  stop
  NODE=$controller LOG=$controller_log stop
  echo "a controller and a broker with TLS start by variables alone"
}
