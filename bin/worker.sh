# Sourced by launch.sh for `moldau connect` and the connect-*.sh scripts: finds the jars of Apache Kafka's Connect
# worker and its JVM options, and passes both to the command that starts the worker.

download_worker() { # DIRECTORY
  JAVA_HOME=$JDK MAVEN_OPTS="${MAVEN_OPTS:-} --sun-misc-unsafe-memory-access=allow" \
    mvn -B -ntp -q -Dstyle.color=never -f "$MOLDAU_HOME/dist/connect/pom.xml" -Ddirectory="$1" \
    ${MAVEN_REPOSITORY:+"-Dmaven.repo.local=$MAVEN_REPOSITORY"} >&2
}

# A clone downloads the worker when it is first needed, so that no other build or command waits for it.
download_into_clone() {
  local pom=$MOLDAU_HOME/dist/connect/pom.xml
  [ -e "$pom" ] && [ -z "${MOLDAU_LIB:-}" ] && [ ! "$LIB/connect/.downloaded" -nt "$pom" ] || return 0
  (
    { exec 9> "$LIB/.lock" && flock 9; } 2> /dev/null || true
    [ ! "$LIB/connect/.downloaded" -nt "$pom" ] || exit 0
    say "moldau: downloading Apache Kafka's Connect worker with Maven; this happens once"
    rm -rf "$LIB/connect"
    download_worker "$LIB/connect" && touch "$LIB/connect/.downloaded"
  ) || { say "moldau: the download failed, see above"; exit 1; }
}

prepare_worker() { # COMMAND [ARGS...]
  local args=() each properties=
  [ -n "${MOLDAU_CONNECT_LIB:-}" ] || [[ $1 != connect-plugin-path && " $* " =~ \ (-h|--help)\  ]] || download_into_clone
  jvm_options 2g
  find_jmx
  export MOLDAU_CONNECT_LIB=${MOLDAU_CONNECT_LIB:-$LIB/connect} MOLDAU_CONNECT_JVM="${args[*]} ${KAFKA_LOG4J_OPTS:-}"
  # The user's options are meant for the worker: an agent or JMX in the command too would take the worker's port.
  # The command keeps the system properties, because they may say how to log in.
  for each in "${args[@]}"; do
    case $each in -Dcom.sun.management.*) ;; -D*) properties+=" $each" ;; esac
  done
  export KAFKA_HEAP_OPTS='' KAFKA_JVM_PERFORMANCE_OPTS='' KAFKA_OPTS=$properties
}

# Runs one of the scripts that take -daemon.
launch_worker() { # SCRIPT NAME_OF_LOG [-daemon] [ARGS...]
  [ "${3:-}" = -daemon ] || launch "$1" "${@:3}"
  LOG_DIR=${LOG_DIR:-$MOLDAU_HOME/logs}
  prepare_log "$LOG_DIR/$2.out"
  trap '' HUP
  (launch "$1" "${@:4}") > "$LOG_DIR/$2.out" 2>&1 < /dev/null &
  disown
}
