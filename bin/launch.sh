# Sourced by ../moldau and by every script beside this file: finds a JDK 25, builds what is missing
# in a clone, and becomes the Java process. Needs MOLDAU_HOME. Forks as little as it can: a command
# should answer before anybody notices it was started.

. "${BASH_SOURCE[0]%/*}/memory.sh"

say() { printf '%s\n' "$*" >&2; }

# The feature number of the JDK in $1, from its `release` file: no process is started for it.
jdk_feature() {
  local line
  JDK_FEATURE=0 JDK_BUILD=
  [ -x "$1/bin/java" ] && [ -r "$1/release" ] || return 1
  while IFS= read -r line; do
    case $line in
      JAVA_VERSION=*) line=${line#JAVA_VERSION=\"}; JDK_FEATURE=${line%%[!0-9]*} ;;
      JAVA_RUNTIME_VERSION=*) line=${line#JAVA_RUNTIME_VERSION=\"}; JDK_BUILD=${line%\"} ;;
    esac
  done < "$1/release"
  [ "$JDK_FEATURE" -ge 25 ] 2> /dev/null
}

# A package's own runtime, then JAVA_HOME, then PATH, then the usual install directories. Version managers put a script
# on the PATH, which does not lead to their JDKs.
find_jdk() {
  local on_path dir home=${HOME:-/nonexistent} root=${MOLDAU_SYSTEM_ROOT:-}
  if jdk_feature "${MOLDAU_HOME:-.}/runtime"; then JDK=${MOLDAU_HOME:-.}/runtime; return; fi
  if [ -n "${JAVA_HOME:-}" ] && jdk_feature "$JAVA_HOME"; then JDK=$JAVA_HOME; return; fi
  if on_path=$(type -P java) && on_path=$(readlink -f "$on_path" 2> /dev/null); then
    if jdk_feature "${on_path%/bin/java}"; then JDK=${on_path%/bin/java}; return; fi
  fi
  for dir in "$root"/{usr/lib/jvm/,usr/java/,opt/java/,opt/jdk,Library/Java/JavaVirtualMachines/}* \
      "${SDKMAN_DIR:-$home/.sdkman}"/candidates/java/* "$home"/{.jdks,Library/Java/JavaVirtualMachines}/* \
      "${ASDF_DATA_DIR:-$home/.asdf}"/installs/java/* \
      "${MISE_DATA_DIR:-${XDG_DATA_HOME:-$home/.local/share}/mise}"/installs/java/* \
      "$root"/{opt/homebrew,usr/local,home/linuxbrew/.linuxbrew}/opt/openjdk*/libexec{/openjdk.jdk,}; do
    [ ! -d "$dir/Contents/Home" ] || dir=$dir/Contents/Home
    if jdk_feature "$dir"; then JDK=$dir; return; fi
  done
  say "moldau: no JDK 25 or newer found (looked at JAVA_HOME, PATH and the usual directories)"
  say "  macOS:                  brew install openjdk@25"
  say "  Debian 13, Ubuntu:      apt install openjdk-25-jdk"
  say "  Debian 12, other Linux: download the .tar.gz of JDK 25 from https://adoptium.net/temurin/releases, and then run"
  say "                          mkdir -p ~/.jdks && tar -C ~/.jdks -xzf OpenJDK25U-jdk_*.tar.gz"
  say "  or point to one:        JAVA_HOME=/path/to/jdk-25 $0"
  exit 1
}

# A clone has sources; a packaged distribution has lib/ only.
find_lib() {
  # A build that knows what it does, such as the tests', says where its jars are.
  if [ -n "${MOLDAU_LIB:-}" ]; then LIB=$MOLDAU_LIB; return; fi
  if [ -d "$MOLDAU_HOME/lib" ]; then LIB=$MOLDAU_HOME/lib; return; fi
  LIB=$MOLDAU_HOME/tools/cli/target/dist/lib
  is_built || build
}

is_built() { [ -e "$LIB/.built" ] && [ -z "$(newer_source)" ]; }

newer_source() {
  find "$MOLDAU_HOME"/pom.xml "$MOLDAU_HOME"/{core/*,node/*,services/*,tools/*,libraries/{client,streams,kafka-jars/{renamer,kafka-clients}}}/{pom.xml,src/main} \
    -newer "$LIB/.built" -type f -print -quit 2> /dev/null
}

# Only one build runs at a time, and a command that has waited for it finds nothing left to do. Maven itself writes
# the mark `.built` (.mvn/mark-build), so a build that was started by hand counts too.
build() {
  command -v mvn > /dev/null || {
    say "moldau: Maven 3.10 is needed once, to build this clone"
    say "  install it:  Linux: unpack Apache Maven's archive, and add its bin directory to PATH | macOS: brew install maven"
    exit 1
  }
  (
    cd "$MOLDAU_HOME"
    mkdir -p "$LIB"
    { exec 9> "$LIB/.lock" && flock 9; } 2> /dev/null || true
    is_built && exit 0
    if [ -e "$LIB/.built" ]; then say "moldau: rebuilding, because the sources have changed"
    else say "moldau: building this clone with Maven; this happens once and takes a minute or two, plus downloads"; fi
    JAVA_HOME=$JDK PATH=$JDK/bin:$PATH MAVEN_OPTS="${MAVEN_OPTS:-} --sun-misc-unsafe-memory-access=allow" \
      mvn -B -Dstyle.color=never -Dmaven.test.skip=true -pl tools/cli,node/plugins -am package 2>&1 9>&- | progress 9>&-
    [ "${PIPESTATUS[0]}" = 0 ] || exit 1
    rm -f "$LIB"/*.aot
    build_step "preparing quick starts"
    train 9>&-
    build_step built
  ) || { say "moldau: the build failed, see above"; exit 1; }
}

build_step() { printf '  %3d s  %s\n' "$SECONDS" "$*" >&2; }

# Of Maven's lines: which module it is at, that it still fetches, and all that is not mere information.
progress() {
  local line modules=0 fetched=0 module='^\[INFO\] Building ([^ ]+) .*\[[0-9]+/([0-9]+)\]$'
  while IFS= read -r line; do
    if [[ $line =~ $module ]]; then
      build_step "$((++modules))/${BASH_REMATCH[2]} ${BASH_REMATCH[1]}"
    elif [[ $line == *"Downloaded from "* ]]; then
      if ((++fetched % 50 == 1)); then build_step "fetching libraries and Maven's plug-ins: $fetched so far"; fi
    elif [[ $line == *[A-Za-z][A-Za-z]* && $line != *"[INFO]"* && $line != *"[WARNING]"* ]]; then
      say "$line"
    fi
  done
}

# The JVM ignores an AOT cache unless it adds and exports the same modules as the training did, and remote JMX needs
# this one. A Java agent adds another and so runs without the cache, whose classes would be loaded before it sees them.
CACHE_MODULES='--add-modules=jdk.management.agent --add-exports=jdk.management.agent/jdk.internal.agent=ALL-UNNAMED'

# The AOT caches: classes loaded and linked beforehand, one for a server and one for every other command,
# which should not map a broker to print three lines. They belong to one JDK build and these jars. Java 25 would run
# the old classes of a cache whose jars have been replaced, so CACHE is empty then, and we start a little slower.
find_cache() { # [COMMAND]
  local role=${MOLDAU_ROLE:-tool} jar
  # Formatting a directory takes a server's classes.
  [ "${1:-}" != kafka-storage ] || role=server
  CACHE=$LIB/moldau-$role-$JDK_BUILD.aot
  for jar in "$LIB"/*.jar; do
    [ ! "$jar" -nt "$CACHE" ] || CACHE=
  done
  if [ -e "$CACHE" ] || [ -n "${MOLDAU_LIB:-}" ]; then return; fi
  # After a build by Maven, with another JDK, or at a distribution's first run, the caches are made beside this command.
  # A training takes seconds, so a much older marker was left by one that was killed.
  if [ -w "$LIB" ] && [ -z "$(find "$LIB/.training" -mmin -15 2> /dev/null)" ]; then
    ( train & ) > /dev/null 2>&1 < /dev/null
  fi
}

# The server starts the command it is given, with its own address behind it: so both learn at once, and
# neither learns the other's classes. It may run beside a node that starts, so it must not take the port of that
# node's agent or JMX.
train() (
  unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS
  local server=$LIB/moldau-server-$JDK_BUILD.aot tool=$LIB/moldau-tool-$JDK_BUILD.aot log=$LIB/training.log
  local flags="$JAVA_FLAGS $CACHE_MODULES -XX:+UseSerialGC -Xlog:aot=off -Xlog:cds=off"
  # Cached adapters are machine code for this processor, and can crash the JVM once the installation runs on another.
  flags+=' -XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching'
  : > "$LIB/.training"
  # The commands' cache gets no method profiles. Those of a short tour would keep hot methods from being optimized.
  "$JDK/bin/java" -XX:AOTCacheOutput="$server.new" $flags -Xmx512m \
    -cp "$LIB/moldau-cli.jar" moldau.cli.Main train \
    "$JDK/bin/java" -XX:AOTCacheOutput="$tool.new" $flags -Xmx256m -XX:TieredStopAtLevel=1 -XX:-AOTRecordTraining \
    -cp "$LIB/moldau-cli.jar" moldau.cli.Main tour > "$log" 2>&1 \
    && mv -f "$server.new" "$server" && mv -f "$tool.new" "$tool" && rm -f "$log"
  rm -f "$server.new" "$tool.new" "$LIB/.training"
)

# Sets DUCKDB to the directory of DuckDB's jar. The jar as it is published unpacks 70 MB at every start, so the first
# query splits it, if it may write there. The copy has the jar's time, by which a replaced jar is noticed.
find_duckdb() {
  local jar=$LIB/sql/duckdb_jdbc.jar split=$LIB/sql/split work
  DUCKDB=$LIB/sql
  # In a package, the jar is split already.
  if [ ! -e "$jar" ] || compgen -G "$LIB/sql/libduckdb*" > /dev/null; then return 0; fi
  if [ -d "$split" ] && [ ! "$jar" -nt "$split" ] && [ ! "$jar" -ot "$split" ]; then DUCKDB=$split; return; fi
  [ -z "${MOLDAU_LIB:-}" ] && [ -x "$JDK/bin/jar" ] && work=$(mktemp -d "$split.XXXXXX" 2> /dev/null) || return 0
  [ ! -d "$split" ] || rm -rf "$split"
  # Another query may have done the same meanwhile.
  if split_duckdb "$jar" "$work" 2> /dev/null && chmod 755 "$work" && touch -r "$jar" "$work" && [ ! -e "$split" ] \
      && mv "$work" "$split"; then DUCKDB=$split
  else rm -rf "$work"; fi
}

# Puts a jar with only DuckDB's classes into a directory, and beside it the native library for this platform, where
# DuckDB looks for it next.
split_duckdb() { # ABSOLUTE_PATH_OF_JAR DIRECTORY [ARCHITECTURE]
  local system=linux arch=amd64 library jar=("$JDK/bin/jar" -J-XX:TieredStopAtLevel=1)
  case ${OSTYPE:-} in darwin*) system=macos ;; esac
  case ${3:-$(uname -m)} in x86_64) ;; aarch64 | arm64) arch=arm64 ;; *) return 1 ;; esac
  library=libduckdb_java.so_${system}_$arch
  (cd "$2" && "${jar[@]}" xf "$1" org META-INF "$library" && [ -e "$library" ] \
    && "${jar[@]}" c0fM duckdb_jdbc.jar META-INF org && rm -rf META-INF org)
}

# MaxInlineLevel: with the default of 15 the compiler makes of one connection's turn a method of 9 KB of
# bytecode and 70 KB of code, at a second or two each; with 4 it needs half the time and what it makes is no
# slower (docs/internals/profiles.md).
JAVA_FLAGS='--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow -ea:moldau... -XX:+UseCompactObjectHeaders -XX:MaxInlineLevel=4'

# A command may have one record or millions. With six times the usual thresholds, the optimizing compiler leaves alone
# what only the start runs. The way of a record is a deep chain of small methods, which gains from more inlining.
RECORDS_FLAGS=(-XX:Tier4InvocationThreshold=30000 -XX:Tier4MinInvocationThreshold=3600 -XX:Tier4CompileThreshold=90000
  -XX:Tier4BackEdgeThreshold=240000 -XX:MaxInlineLevel=9)

# Without a locale (cron, services, containers) Java would take what is not ASCII in arguments and file
# names for damaged. Only that is changed: dates and numbers stay as they are.
find_letters() {
  case ${LC_ALL:-${LC_CTYPE:-${LANG:-C}}} in C | POSIX) ;; *) return ;; esac
  case ${OSTYPE:-} in darwin*) return ;; esac
  if [ -n "${LC_ALL:-}" ]; then export LC_ALL=C.UTF-8; else export LC_CTYPE=C.UTF-8; fi
}

# The first process of a container inherits all orphans, such as those of health checks, and Java reaps none.
become_java() {
  if [ $$ = 1 ] && type -P tini > /dev/null; then exec tini -- "$JDK/bin/java" "$@"; fi
  exec "$JDK/bin/java" "$@"
}

# A log has the names of topics, users and hosts. If the operator has given its file to a group, that stays.
prepare_log() { # FILE
  mkdir -p "${1%/*}"
  [ -e "$1" ] || (umask 077 && : >> "$1")
  [ ! -f "$1" ] || [ -L "$1" ] || chmod o= "$1" 2> /dev/null || true
}

# run FILE.java [ARGS...]: a program in one file, with our client and Streams at hand.
run() {
  case ${1:-} in -h | --help) launch help run ;; esac
  if [ $# -lt 1 ] || [ ! -r "$1" ]; then
    say "usage: moldau run FILE.java [ARGS...]"
    [ $# -lt 1 ] || say "  cannot read the file $1"
    exit 2
  fi
  find_jdk
  find_lib
  local args=(--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
    -XX:+UseCompactObjectHeaders -XX:MaxInlineLevel=4)
  jvm_options
  become_java "${args[@]}" -cp "$LIB/*" "$@"
}

# MBeans for others, as Kafka's scripts offer them: JMX_PORT, and KAFKA_JMX_OPTS for how. Unless the user says how, Java
# opens the port later, when it knows whether callers must log in. Defaults go first, so that the user's options win.
find_jmx() {
  local jmx=-Dcom.sun.management.jmxremote
  [ -n "${JMX_PORT:-}${KAFKA_JMX_OPTS:-}" ] || return 0
  if [ -n "${KAFKA_JMX_OPTS:-}" ]; then
    # shellcheck disable=SC2206
    args+=($KAFKA_JMX_OPTS)
  elif [[ $GIVEN == *"$jmx.authenticate="* || $GIVEN == *"$jmx.port="* ]]; then
    args=("$jmx.ssl=false" "${args[@]}")
    [[ $GIVEN == *"$jmx.host="* ]] || args+=("$jmx.host=127.0.0.1" -Djava.rmi.server.hostname=127.0.0.1)
  else
    args+=("-Dmoldau.jmx.port=$JMX_PORT")
    return 0
  fi
  [ -z "${JMX_PORT:-}" ] || args=("$jmx.rmi.port=$JMX_PORT" "${args[@]}" "$jmx.port=$JMX_PORT")
}

# launch [ARGS...]: replaces this process by Java.
launch() {
  local args tty= more_jars=
  find_jdk
  find_lib
  case ${1:-} in connect | connect-*) . "$MOLDAU_HOME/bin/worker.sh" && prepare_worker "$@" ;; esac
  # A service runs these with the node's variables, and an agent or JMX would fail on the port that the node holds.
  case "${1:-} ${2:-}" in
    "kafka-server-stop "* | "server stop" | "server status")
      unset KAFKA_HEAP_OPTS KAFKA_JVM_PERFORMANCE_OPTS KAFKA_OPTS JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS ;;
  esac
  # shellcheck disable=SC2206
  args=($JAVA_FLAGS)
  case ${1:-} in
    sql) find_duckdb; more_jars=":$DUCKDB/*" ;;
    # Iceberg's library signs requests with the AWS SDK that is in lib/s3.
    table) find_duckdb; more_jars=":$DUCKDB/*:$LIB/tables/*:$LIB/s3/*" ;;
  esac
  # The optimizing compiler pays in a node, in a service, and in the commands that may handle millions of records.
  case ${1:-} in
    analytics | console) ;;
    produce | consume | replay | backup | restore | sql | table) args+=("${RECORDS_FLAGS[@]}") ;;
    *) [ "${MOLDAU_ROLE:-}" = server ] || args+=(-XX:TieredStopAtLevel=1) ;;
  esac
  # Java would open every jar to look for another provider, which takes a sixth of a short command's time.
  case ${OSTYPE:-} in linux*) args+=(-Djava.nio.channels.spi.SelectorProvider=sun.nio.ch.EPollSelectorProvider) ;; esac
  # A node that restarts may have a new address. Java would remember the old one for 30 seconds, and a missing one for 10.
  [ "${MOLDAU_ROLE:-}" != server ] || args+=(-Dsun.net.inetaddr.ttl=1 -Dsun.net.inetaddr.negative.ttl=1)
  # Web analytics keeps its state stores on the heap.
  case ${1:-} in
    analytics) jvm_options 2g ;;
    console) jvm_options 256m elastic ;;
    sql | table) sql_options "$@" ;;
    *) jvm_options ;;
  esac
  find_cache "${1:-}"
  find_letters
  # The JVM refuses the cache beside the options of class data sharing. By default it would also move the cache to a
  # random address, for which it rewrites every page, so that each process holds a private copy of all of it.
  # Its warnings about the cache have several tags, and would go to the standard output that scripts read.
  [ -e "$CACHE" ] && [[ ! $GIVEN =~ -Xshare|-XX:(Shared|AOTCache|AOTConfiguration|ArchiveClasses|DumpLoaded) ]] \
    && args+=(-XX:AOTCache="$CACHE" '-Xlog:aot*=off' -Xlog:cds=off) \
    && args=(-XX:+UnlockDiagnosticVMOptions -XX:ArchiveRelocationMode=0 "${args[@]}")
  # shellcheck disable=SC2206
  if [ -e "$CACHE" ] || [ "${MOLDAU_ROLE:-}" = server ]; then args+=($CACHE_MODULES); fi
  [ -t 0 ] && tty=i
  [ -t 1 ] && tty=${tty}o
  [ -t 2 ] && tty=${tty}e
  [ "${MOLDAU_ROLE:-}" = server ] && find_jmx
  # This is for the files that the JVM writes by itself, such as crash reports and flight recordings.
  [ "${MOLDAU_ROLE:-}" != server ] || umask o=
  become_java "${args[@]}" -Dmoldau.tty="$tty" -Dmoldau.began="${EPOCHREALTIME:-}" \
    -cp "$LIB/moldau-cli.jar$more_jars" moldau.cli.Main "$@"
}
