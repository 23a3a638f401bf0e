# Sourced by `try`: roots, and what is done with a node in any of them. A trial sets ROOT, and for commands in it their
# USER_IDS, VARIABLES and the HOME_OF_MOLDAU.

fail() { echo "$*" >&2; exit 1; }

# What Debian cannot do without, and what our package declares to depend on. Made once.
bare_debian() {
  local bare=$SCRATCH/bare-$ARCH ID= VERSION_CODENAME= depends architectures=()
  [ ! -d "$bare" ] || return 0
  [ ! -e "$bare.log" ] || return 1
  . /etc/os-release
  [ "$ID" = debian ] || VERSION_CODENAME=stable
  depends=$(dpkg-deb --field "$PACKAGES"/*_"$ARCH".deb Depends | sed 's/([^)]*)//g' | tr -d ' ')
  if [ "$ARCH" != "$OWN_ARCH" ]; then
    VERSION_CODENAME=$("$CLONE/dist/arm-apt" --release)
    architectures=(--architectures="$OWN_ARCH,$ARCH")
    depends=$(sed -E "s/(^|,)z?lib[^,]*/&:$ARCH/g" <<< "$depends")
  fi
  unshare -m mmdebstrap --variant=essential --include="$depends" --dpkgopt=force-unsafe-io --aptopt='Acquire::Languages "none"' \
    "${architectures[@]}" "$VERSION_CODENAME" "$bare.new" > "$bare.log" 2>&1 && mv "$bare.new" "$bare"
}

# Gives ROOT what an engine or a boot would.
boot() {
  local each
  ip link set lo up
  hostname box
  printf '127.0.0.1 localhost box\n' > "$ROOT/etc/hosts"
  mount -t proc proc "$ROOT/proc"
  mount -t tmpfs -o mode=755 dev "$ROOT/dev"
  for each in null zero random urandom; do
    # In the user namespace of dist/emulate, nobody may create a device.
    cp -a "/dev/$each" "$ROOT/dev" 2> /dev/null \
      || { touch "$ROOT/dev/$each" && mount --bind "/dev/$each" "$ROOT/dev/$each"; }
  done
  ln -s /proc/self/fd "$ROOT/dev/fd"
  install -m 755 "$CLONE/.ci/walk" "$ROOT/tmp/walk"
}

become() { exec chroot --userspec="$USER_IDS" "$ROOT" /usr/bin/env -i "${VARIABLES[@]}" "$@"; }

inside() { (become "$@"); }

# Starts a command, and leaves its process in NODE and its output in the file LOG.
spawn() {
  LOG=$(mktemp -p "$SCRATCH")
  become "$@" > "$LOG" 2>&1 < /dev/null &
  NODE=$!
}

await_line() {
  for _ in $(seq $((${PATIENCE_SECONDS:-90} * 10))); do
    ! grep -aq -- "$1" "$LOG" || return 0
    kill -0 "$NODE" 2> /dev/null || break
    sleep 0.1
  done
  cat "$LOG"
  fail "the node did not say: $1"
}

start() {
  spawn "$@"
  await_line 'Kafka Server started'
}

# By TERM, as systemd and engines do it.
stop() {
  local code=0
  kill "$NODE"
  wait "$NODE" || code=$?
  [ $code = 143 ] && grep -q 'shut down completed' "$LOG" || { cat "$LOG"; fail "the node did not stop in good order: $code"; }
  ! grep -a ' ERROR ' "$LOG" || fail "the node has logged errors"
}

moldau() { inside "$HOME_OF_MOLDAU/moldau" "$@"; }

# The README's commands; then what needs more of a machine than they do: native codecs, a locale, the web server.
tour() {
  local codec
  inside /tmp/walk "$HOME_OF_MOLDAU" 9092 || { cat "$LOG"; fail "the tour has failed"; }
  # By itself the tool gives up after six seconds, which a node on a busy machine can need to load a codec.
  for codec in snappy zstd; do
    quietly inside "$HOME_OF_MOLDAU/bin/kafka-console-producer.sh" --bootstrap-server localhost:9092 --topic packed \
      --compression-codec $codec --request-timeout-ms 30000 <<< "Vltava teče $codec"
  done
  [ "$(moldau consume packed --from-beginning --exit -f '%v,')" = "Vltava teče snappy,Vltava teče zstd," ] \
    || fail "packed records did not come back"
  (exec 3<> /dev/tcp/127.0.0.1/9080 && printf 'GET /metrics HTTP/1.0\r\nHost: localhost:9080\r\n\r\n' >&3 && head -1 <&3) \
    | grep -q ' 200 ' || fail "/metrics does not answer"
}

# The place has a table with the three records of the tour.
has_the_tours_table() { # place
  moldau table status clicks --to "$1" -o json | jq -e '.rows == 3' > /dev/null
}

has_the_tours_data() {
  [ "$(moldau consume clicks --from-beginning --exit -f '%v\n' | sort | xargs)" = "one three two" ] \
    || fail "the records of the tour are gone"
}

# Every program and shared library is for ARCH, as bytes 18 and 19 of its header say.
has_binaries_of_its_architecture() { # directory
  local file header found='' machine=3e00
  [ "$ARCH" != arm64 ] || machine=b700
  while read -r file; do
    header=$(od -An -tx1 -w20 -N20 "$file") header=${header// /}
    [[ $header == 7f454c46* ]] || continue
    [ "${header:36}" = $machine ] || fail "${file#"$1"/} is not for $ARCH"
    found+=" ${file##*/} "
  done < <(find "$1" -xdev -type f \( -perm /111 -o -name '*.so*' -o -name jspawnhelper \))
  for file in java libjvm.so "libduckdb_java.so_linux_$ARCH"; do
    [[ $found == *" $file "* ]] || fail "there is no $file"
  done
}

# A cache that does not fit is passed over in silence, and costs every start a second.
has_fitting_caches() {
  inside KAFKA_OPTS=-XX:AOTMode=on "$HOME_OF_MOLDAU/moldau" --version > /dev/null \
    && compgen -G "$ROOT$HOME_OF_MOLDAU/lib/moldau-tool-*.aot" > /dev/null || fail "the caches for quick starts do not fit"
}

# Starts the node over the data of an earlier release, and reads their largest log.
over_earlier_data() { # data folder, command...
  local folder=$ROOT$1 topic
  shift
  [ -n "${EARLIER_DATA:-}" ] || { echo "no EARLIER_DATA: tried over its own only"; return 0; }
  mv "$folder" "$folder.own"
  mkdir "$folder"
  tar -xzf "$EARLIER_DATA" -C "$folder" --strip-components=2 ./data
  chown -R "$USER_IDS" "$folder"
  topic=$(find "$folder" -name '*.log' -not -path '*/__*' -printf '%s %h\n' | sort -n | sed -n '$s|.*/\(.*\)-[0-9]*$|\1|p')
  start KAFKA_CONTROLLER_QUORUM_VOTERS=1@localhost:9093 "$@"
  [ -n "$(moldau consume "$topic" --from-beginning --exit -f '%o\n')" ] || fail "the earlier topic $topic is empty"
  stop
  rm -r "$folder"
  mv "$folder.own" "$folder"
  echo "it reads the data of an earlier release"
}
