# Sourced by the scripts of this directory: single nodes of the Moldau in the working directory, and commands for them.
# All files go to SCRATCH. It is removed at the end, and the nodes that still run are killed.

export AWS_EC2_METADATA_DISABLED=true LC_ALL=C
SCRATCH=$(mktemp -d)
trap '{ jobs -p | xargs -r kill -9; wait; } 2> /dev/null; rm -rf "$SCRATCH"' EXIT

free_port() { python3 -c 'import socket; s = socket.socket(); s.bind(("127.0.0.1", 0)); print(s.getsockname()[1])'; }

await() { # DESCRIPTION COMMAND...
  local deadline=$((SECONDS + 180))
  until "${@:2}"; do
    ((SECONDS < deadline)) || { echo "gave up waiting until $1" >&2; return 1; }
    sleep 0.1
  done
}

# Starts a node on DIRECTORY/data, and sets ADDRESS and NODE_PID. The settings stay in the directory for later starts.
start_node() { # DIRECTORY [SETTING...]
  local controller
  ADDRESS=127.0.0.1:$(free_port) controller=127.0.0.1:$(free_port)
  mkdir -p "$1"
  printf '%s\n' "${@:2}" >> "$1/settings"
  {
    printf '%s\n' process.roles=broker,controller node.id=1 controller.listener.names=CONTROLLER \
      "listeners=PLAINTEXT://$ADDRESS,CONTROLLER://$controller" "advertised.listeners=PLAINTEXT://$ADDRESS" \
      listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT "controller.quorum.voters=1@$controller" \
      "log.dirs=$1/data" offsets.topic.replication.factor=1 transaction.state.log.{replication.factor,min.isr}=1
    [ ! -d "$1/tier" ] || echo "rsm.config.storage.root=$1/tier"
    cat "$1/settings"
  } > "$1/server.properties"
  : > "$1/log"
  # These nodes run too briefly to gain from the optimizing compiler.
  KAFKA_OPTS=-XX:TieredStopAtLevel=1 bin/kafka-server-start.sh "$1/server.properties" --format > "$1/log" 2>&1 &
  NODE_PID=$!
  if ! await 'the node has started' has_started_or_ended "$1/log" || ! kill -0 "$NODE_PID" 2> /dev/null; then
    tail "$1/log" >&2
    return 1
  fi
}

has_started_or_ended() { grep -q 'Kafka Server started' "$1" || ! kill -0 "$NODE_PID" 2> /dev/null; }

stop_node() { # SIGNAL
  kill "-$1" "$NODE_PID"
  wait "$NODE_PID" 2> /dev/null || true
}

run_command() { timeout 180 ./moldau "$@"; }

moldau() { run_command "$@" -b "$ADDRESS"; }

kafka() { run_command "kafka-$1" --bootstrap-server "$ADDRESS" "${@:2}"; } # TOOL ARGUMENT...

# Unlike `moldau run`, this gives the program RocksDB, Connect's API, Iceberg and DuckDB.
run_program() ( # FILE ARGUMENT...
  local jars=${MOLDAU_LIB:-$PWD/tools/cli/target/dist/lib}
  MOLDAU_HOME=$(cd "${BASH_SOURCE[0]%/*}/../.." && pwd)
  # shellcheck source=bin/launch.sh
  . "$MOLDAU_HOME/bin/launch.sh"
  # shellcheck source=.ci/public-api.sh
  . "$MOLDAU_HOME/.ci/public-api.sh"
  find_jdk
  timeout 300 "$JDK/bin/java" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC --enable-native-access=ALL-UNNAMED \
    -cp "$jars/*:$jars/sql/*:$jars/tables/*:$(class_path_of provided)" "$@"
)

records() { moldau consume "$1" --from-beginning --exit "${@:2}"; } # TOPIC [OPTION...]

produce_numbers() { seq "$2" "$3" | sed 's/.*/& &/' | moldau produce "$1" -f '%k %v\n'; } # TOPIC FIRST LAST

# Prints the number of lines of its input, and a hash that does not depend on their order.
digest() {
  sort > "$SCRATCH/lines"
  echo "$(wc -l < "$SCRATCH/lines") $(sha256sum < "$SCRATCH/lines" | cut -c1-16)"
}

last_value_of_each_key() { awk '{ last[$1] = $2 } END { for (key in last) print key, last[key] }'; }

# Prints the first five columns of a group's offsets.
offsets_of() { # TOOL GROUP
  kafka "$1" --describe --group "$2" | awk -v group="$2" '$1 == group { print $1, $2, $3, $4, $5 }' | sort
}

# A node that has just started may still be loading its coordinators and its remote log metadata.
reads_as_expected() { # RECIPE_DIRECTORY DIRECTORY
  for _ in 1 2 3; do
    read_back "$2" < /dev/null 2> "$SCRATCH/errors" | diff "$1/expected.txt" - > "$SCRATCH/difference"
    [ "${PIPESTATUS[1]}" != 0 ] || return 0
    sleep 2
  done
  cat "$SCRATCH/difference" "$SCRATCH/errors"
  return 1
}
