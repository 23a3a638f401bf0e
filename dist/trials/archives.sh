# Sourced by `try`: the archives with a runtime, unpacked by a user without rights on a bare Debian.

# Apache's worker starts on the bundled runtime, joins its group, and ends with its command.
runs_connect() {
  local NODE LOG
  spawn KAFKA_OPTS=-XX:TieredStopAtLevel=1 "$HOME_OF_MOLDAU/moldau" connect --set plugin.discovery=service_load
  await_line 'The worker is ready'
  kill "$NODE"
  wait "$NODE" || true
  ! compgen -G "$ROOT/tmp/moldau-connect-*" > /dev/null || fail "the worker's settings were left behind"
}

archives() {
  ROOT=$SCRATCH/archives/root USER_IDS=1234:1234 VARIABLES=(PATH=/usr/bin:/bin) HOME_OF_MOLDAU=/srv/moldau
  local node=(/srv/moldau/bin/kafka-server-start.sh /srv/moldau/config/server.properties --format --override log.dirs=/srv/data/logs)
  local unzipped=$SCRATCH/archives/unzipped
  cp -a "$SCRATCH/bare-$ARCH" "$ROOT"
  boot
  mkdir -p "$ROOT"/srv/{moldau,data} "$unzipped"
  tar -xzf "$PACKAGES"/*-linux-"$ARCH".tar.gz -C "$ROOT/srv/moldau" --strip-components=1
  chown -R "$USER_IDS" "$ROOT/srv"

  # Of two that are the same, one takes the tour and the other is the upgrade.
  if compgen -G "$PACKAGES/*-$ARCH.zip" > /dev/null; then
    unzip -q "$PACKAGES"/*-"$ARCH".zip -d "$unzipped"
  else
    echo "no .zip was made"
    tar -xzf "$PACKAGES"/*-linux-"$ARCH".tar.gz -C "$unzipped"
  fi
  diff -r "$ROOT/srv/moldau" "$unzipped"/*/
  diff <(cd "$ROOT/srv/moldau" && find . -printf '%p %M\n' | sort) <(cd "$unzipped"/*/ && find . -printf '%p %M\n' | sort)

  has_binaries_of_its_architecture "$ROOT/srv/moldau"
  has_true_inventory "$ROOT/srv/moldau"
  ! tar -tzf "$CLONE"/target/moldau-*.tar.gz | grep -E '/lib/(sql|tables)/' || fail "the small archive is not small"
  (cd "$PACKAGES" && sha256sum --quiet -c ./*.sha256)

  start "${node[@]}"
  # Its first use makes the caches, beside the node.
  for _ in $(seq 900); do
    [ -e "$ROOT/srv/moldau/lib/.training" ] || break
    sleep 0.1
  done
  has_fitting_caches
  tour
  runs_connect
  stop

  # This one is root's, as below /opt: its user can write nothing there.
  rm -r "$ROOT/srv/moldau"
  mv "$unzipped"/*/ "$ROOT/srv/moldau"
  start "${node[@]}"
  has_the_tours_data
  moldau table run clicks --to /srv/data/lake --until-caught-up
  has_the_tours_table /srv/data/lake || fail "the table lacks the records of the tour"
  stop
  # With a file, this script takes no settings from variables.
  over_earlier_data /srv/data/logs "${node[@]}" --override controller.quorum.voters=1@localhost:9093
  rm -r "$ROOT/srv/moldau"
  [ -e "$ROOT/srv/data/logs/meta.properties" ] || fail "the data went with the archive"
}

# The bill of materials names every jar of others with its checksum, and the notices have a license text for each.
has_true_inventory() { # installation
  local jar
  diff <(jq -r '.components[] | select(.type == "library") | .hashes[0].content + "  " + ."bom-ref"' "$1/sbom.cdx.json" | sort) \
    <(cd "$1" && find lib -name '*.jar' ! -name 'moldau-*' -exec sha256sum {} + | sort)
  grep -q '^lib/avro-.*\.jar: META-INF/NOTICE$' "$1/THIRD-PARTY.txt" || fail "THIRD-PARTY.txt lacks Avro's notice"
  for jar in $(cd "$1" && find lib -name '*.jar' ! -name 'moldau-*'); do
    grep -q "^$jar: " "$1/THIRD-PARTY.txt" || fail "THIRD-PARTY.txt has no license text for $jar"
  done
  grep -A12 '^lib/sql/duckdb_jdbc.jar (yyjson): MIT, Copyright' "$1/THIRD-PARTY.txt" | grep -q '^Permission is hereby granted' \
    || fail "THIRD-PARTY.txt lacks the license of a work inside DuckDB"
  grep -q '^Eclipse Public License - v 2.0' "$1/THIRD-PARTY.txt" || fail "THIRD-PARTY.txt lacks the text of Jetty's license"
  [ -s "$1/runtime/legal/java.base/LICENSE" ] || fail "the runtime has no license"
  grep -qxF "JAVA_RUNTIME_VERSION=$(jq '.components[] | select(.type == "platform") | .version' "$1/sbom.cdx.json")" \
    "$1/runtime/release" || fail "the bill of materials names another runtime"
}
