# Sourced by scripts that run many commands, after node.sh: all commands then share the JVM of CommandServer.java.

start_command_server() { # WORKING_DIRECTORY
  local source=${BASH_SOURCE[0]%/*}/CommandServer.java
  MOLDAU_HOME=$PWD
  # shellcheck source=bin/launch.sh
  . bin/launch.sh
  find_jdk
  find_lib
  mkfifo "$SCRATCH/calls"
  # While the pipe is open here, a call to a server that has ended times out instead of blocking.
  exec 7<> "$SCRATCH/calls"
  # shellcheck disable=SC2086
  (cd "$1" && exec "$JDK/bin/java" $JAVA_FLAGS -Xmx256m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 \
    "-Djava.io.tmpdir=$SCRATCH" -cp "$LIB/moldau-cli.jar:$LIB/sql/*" "$source" "$SCRATCH/calls") \
    > "$SCRATCH/commands.log" 2>&1 &
}

# The input is read first, so the commands of a pipeline run in order.
run_command() { # WORD...
  local call status
  call=$(mktemp -d -p "$SCRATCH")
  cat > "$call/in"
  printf '%s\0' "$@" > "$call/words"
  env -0 > "$call/environment"
  mkfifo "$call/status"
  {
    echo "$call" > "$SCRATCH/calls"
    read -r -t 180 status || { echo "gave up waiting for: moldau $*" && tail "$SCRATCH/commands.log"; return 124; } >&2
  } <> "$call/status"
  cat "$call/out"
  cat "$call/err" >&2
  return "$status"
}
