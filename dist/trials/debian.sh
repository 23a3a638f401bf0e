# Sourced by `try`: the Debian package, by dpkg on a bare Debian. No systemd runs there: the trial does what the unit says.

debian() {
  ROOT=$SCRATCH/debian/root VARIABLES=(PATH=/usr/sbin:/usr/bin:/sbin:/bin) HOME_OF_MOLDAU=/usr/lib/moldau
  local unit=$ROOT/lib/systemd/system/moldau.service settings=$ROOT/etc/moldau/server.properties node
  local wants=$ROOT/etc/systemd/system/multi-user.target.wants
  cp -a "$SCRATCH/bare-$ARCH" "$ROOT"
  boot
  cp "$PACKAGES"/*_"$ARCH".deb "$ROOT/tmp/moldau.deb"
  as_root dpkg --install /tmp/moldau.deb
  [ -L "$wants/moldau.service" ] || fail "the service is not enabled"
  ! compgen -G "$wants/moldau-table*" || fail "a writer of tables is enabled"
  USER_IDS=$(grep "^$(of_unit User):" "$ROOT/etc/passwd" | cut -d: -f3,4)
  read -ra node <<< "$(of_unit ExecStart)"

  is_debian_package_of_its_architecture
  has_fitting_caches
  start "${node[@]}"
  tour
  as_root moldau server status -c /etc/moldau/server.properties
  writes_a_table_by_its_unit
  stop

  echo 'num.partitions=2' >> "$settings"
  as_root dpkg --install /tmp/moldau.deb
  grep -q '^num.partitions=2' "$settings" || fail "the upgrade has taken the operator's settings"
  start "${node[@]}"
  has_the_tours_data
  stop
  over_earlier_data /var/lib/moldau/data "${node[@]}"

  ln -s /lib/systemd/system/moldau-table@.service "$wants/moldau-table@example.service"
  as_root dpkg --remove moldau
  [ ! -e "$ROOT/usr/lib/moldau" ] && [ -e "$settings" ] || fail "the removal has left the program, or taken the settings"
  as_root dpkg --purge moldau
  [ ! -e "$ROOT/etc/moldau" ] || fail "the purge has left the settings"
  ! compgen -G "$wants/moldau*" || fail "the purge has left a service enabled"

  as_root dpkg --install /tmp/moldau.deb
  start "${node[@]}"
  has_the_tours_data
  has_the_tours_table /var/lib/moldau-tables || fail "the table is gone"
  stop
  echo "the data outlast upgrade, removal and purge"
}

# The instance `example`, whose file the package brings. A shell expands the variables of its command as systemd does.
writes_a_table_by_its_unit() {
  local of_node=$unit unit=$SCRATCH/$TRIAL/moldau-table@example.service NODE LOG variables code=0
  sed 's/%i/example/g' "$ROOT/lib/systemd/system/moldau-table@.service" > "$unit"
  ! grep -E '^(NoNew|Private|Protect|Restrict|Lock|Remove|SystemCall|UMask|User)' "$of_node" | grep -vxFf "$unit" \
    || fail "the writer's unit lacks a restriction of the node's"
  as_root getent group "$(of_unit Group)"
  [ "$(of_unit Group)" != moldau ] || fail "the readers of tables would be in the node's group"
  as_root install -d -o moldau -g moldau "/var/lib/$(of_unit StateDirectory)" "/var/cache/$(of_unit CacheDirectory)"
  read -ra variables <<< "$(of_unit Environment)"
  spawn "${variables[@]}" sh -ac ". $(of_unit EnvironmentFile); TOPICS=clicks; cd $(of_unit WorkingDirectory)
    exec $(of_unit ExecStart)"
  PATIENCE_SECONDS=${PATIENCE_SECONDS:-90} eventually "the service has a table" has_the_tours_table /var/lib/moldau-tables
  kill "$NODE"
  wait "$NODE" || code=$?
  [[ $code == 0 || $code == "$(of_unit SuccessExitStatus)" ]] || { cat "$LOG"; fail "the writer has ended with $code"; }
}

is_debian_package_of_its_architecture() {
  [ "$(dpkg-deb --field "$ROOT/tmp/moldau.deb" Architecture)" = "$ARCH" ] \
    || fail "the control file names another architecture"
  has_binaries_of_its_architecture "$ROOT$HOME_OF_MOLDAU"
}

of_unit() { sed -n "s/^$1=//p" "$unit"; }

as_root() {
  USER_IDS=0:0 inside "$@" > "$SCRATCH/$TRIAL/said" 2>&1 || { cat "$SCRATCH/$TRIAL/said"; fail "failed: $*"; }
}
