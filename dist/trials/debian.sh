# Sourced by `try`: the Debian package, by dpkg on a bare Debian. No systemd runs there: the trial does what the unit says.

debian() {
  ROOT=$SCRATCH/debian/root VARIABLES=(PATH=/usr/sbin:/usr/bin:/sbin:/bin) HOME_OF_MOLDAU=/usr/lib/moldau
  local unit=$ROOT/lib/systemd/system/moldau.service settings=$ROOT/etc/moldau/server.properties node
  cp -a "$SCRATCH/bare-$ARCH" "$ROOT"
  boot
  cp "$PACKAGES"/*_"$ARCH".deb "$ROOT/tmp/moldau.deb"
  as_root dpkg --install /tmp/moldau.deb
  [ -L "$ROOT/etc/systemd/system/multi-user.target.wants/moldau.service" ] || fail "the service is not enabled"
  USER_IDS=$(grep "^$(of_unit User):" "$ROOT/etc/passwd" | cut -d: -f3,4)
  read -ra node <<< "$(of_unit ExecStart)"

  is_debian_package_of_its_architecture
  has_fitting_caches
  start "${node[@]}"
  tour
  as_root moldau server status -c /etc/moldau/server.properties
  stop

  echo 'num.partitions=2' >> "$settings"
  as_root dpkg --install /tmp/moldau.deb
  grep -q '^num.partitions=2' "$settings" || fail "the upgrade has taken the operator's settings"
  start "${node[@]}"
  has_the_tours_data
  stop
  over_earlier_data /var/lib/moldau/data "${node[@]}"

  as_root dpkg --remove moldau
  [ ! -e "$ROOT/usr/lib/moldau" ] && [ -e "$settings" ] || fail "the removal has left the program, or taken the settings"
  as_root dpkg --purge moldau
  [ ! -e "$ROOT/etc/moldau" ] || fail "the purge has left the settings"

  as_root dpkg --install /tmp/moldau.deb
  start "${node[@]}"
  has_the_tours_data
  stop
  echo "the data outlast upgrade, removal and purge"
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
