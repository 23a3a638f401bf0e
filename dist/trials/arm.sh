# Sourced by `try`: the packages for arm64 on a machine of another architecture, under qemu. That is many times slower,
# so only the archive takes the whole tour. Their scripts and jars are those of the packages that the other trials try.
# shellcheck disable=SC2034 # root.sh reads the variables that a trial sets.

under_qemu() {
  PATIENCE_SECONDS=300
  VARIABLES+=("QEMU_CPU=$QEMU_CPU" "PATIENCE_SECONDS=$PATIENCE_SECONDS")
}

# A bare Debian of this machine's architecture, with the libraries for arm64 that the Debian package depends on.
boot_debian_with_arm() {
  ROOT=$SCRATCH/$TRIAL/root VARIABLES=(PATH=/usr/sbin:/usr/bin:/sbin:/bin)
  under_qemu
  mkdir "$ROOT"
  tar -c -C "$SCRATCH/bare-$ARCH" --numeric-owner --exclude './dev/*' . | tar -x -C "$ROOT"
  boot
}

arm_archive() {
  USER_IDS=1234:1234 HOME_OF_MOLDAU=/srv/moldau
  boot_debian_with_arm
  mkdir -p "$ROOT"/srv/{moldau,data} "$ROOT/tmp/unzipped"
  chown "$USER_IDS" "$ROOT/srv/data"
  tar -xzf "$PACKAGES"/*-linux-"$ARCH".tar.gz -C "$ROOT/srv/moldau" --strip-components=1
  unzip -q "$PACKAGES"/*-linux-"$ARCH".zip -d "$ROOT/tmp/unzipped"
  diff -r "$ROOT/srv/moldau" "$ROOT"/tmp/unzipped/*/

  (cd "$PACKAGES" && sha256sum --quiet -c ./*"$ARCH"*.sha256)
  has_binaries_of_its_architecture "$ROOT/srv/moldau"
  has_native_code_in_its_jars "$ROOT/srv/moldau"
  has_true_inventory "$ROOT/srv/moldau"
  cmp "$ROOT/srv/moldau/sbom.cdx.json" "$PACKAGES"/*-linux-"$ARCH".cdx.json

  # Under qemu, the optimizing compiler would take most of the time.
  VARIABLES+=(KAFKA_OPTS=-XX:TieredStopAtLevel=1)
  # Its user cannot write to it, so the node starts without a cache, and trains none.
  start /srv/moldau/bin/kafka-server-start.sh /srv/moldau/config/server.properties --format --override log.dirs=/srv/data/logs
  # The commands borrow the cache of the Debian package, which saves the minutes of a training.
  dpkg-deb --fsys-tarfile "$PACKAGES"/*_"$ARCH".deb \
    | tar -x -C "$ROOT/srv/moldau" --strip-components=4 --wildcards '*/moldau-tool-*.aot'
  has_fitting_caches
  tour
  stop
}

# A jar that has native code for Linux has it for arm64 too.
has_native_code_in_its_jars() { # installation
  local jar libraries
  while read -r jar; do
    libraries=$(unzip -Z1 "$jar" | grep -iE 'linux.*\.so') || continue
    grep -qE 'aarch_?64|arm64' <<< "$libraries" || fail "${jar#"$1"/} has native code, but not for arm64"
  done < <(find "$1/lib" -name '*.jar')
}

arm_debian() {
  HOME_OF_MOLDAU=/usr/lib/moldau
  boot_debian_with_arm
  cp "$PACKAGES"/*_"$ARCH".deb "$ROOT/tmp/moldau.deb"
  as_root dpkg --install /tmp/moldau.deb
  USER_IDS=$(grep ^moldau: "$ROOT/etc/passwd" | cut -d: -f3,4)
  is_debian_package_of_its_architecture
  serves_with_its_caches /usr/bin/moldau server start -c /etc/moldau/server.properties
}

# Here the shell and all other programs are for arm64 too.
arm_image() {
  read_image
  under_qemu
  new_container root
  has_binaries_of_its_architecture "$ROOT"
  inside sh -c 'uname -m' | grep -qx aarch64 || fail "the image's shell and tools do not run"
  serves_with_its_caches "${IMAGE_COMMAND[@]}"
}

serves_with_its_caches() { # command...
  has_fitting_caches
  compgen -G "$ROOT$HOME_OF_MOLDAU/lib/moldau-server-*.aot" > /dev/null || fail "there is no cache for the node"
  start KAFKA_OPTS=-XX:AOTMode=on "$@"
  round_trip -b localhost:9092
  stop
  echo "a node starts with its cache, and a record comes back"
}
