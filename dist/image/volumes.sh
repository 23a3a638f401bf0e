# Sourced by `run`: puts the node's data into the user's volume, wherever that is mounted.

BITNAMIS=/bitnami/kafka/data
CONFLUENTS=/var/lib/kafka/data
# The image declares a VOLUME at CONFLUENTS, so an engine covers that part of a volume above it with an anonymous one.
# The declaration must stay, or Compose would no longer pass an anonymous volume with data on to the next container.
UNCOVERED=/var/lib/kafka/node-data

# An engine gives the volume that it makes for a VOLUME a random name.
ANONYMOUS='(/volumes/[0-9a-f]{64}|/[0-9a-f]{64}/_data)$'
USERS_MOUNTS=()
READ_WRITE_MOUNTS=()
IS_COVERED=
while read -r _ _ _ source target options _; do
  printf -v target %b "${target//\\/\\0}"
  if [[ $target == "$CONFLUENTS" && $source =~ $ANONYMOUS ]]; then IS_COVERED=yes
  elif [ "$target" != / ]; then
    USERS_MOUNTS+=("$target")
    [[ $options != rw* ]] || READ_WRITE_MOUNTS+=("$target")
  fi
done < /proc/self/mountinfo

note() { echo "moldau: $*" >&2; }

has_data() { [ -e "$1/meta.properties" ]; }

is_within() { [[ $1/ == "$2"/* ]]; } # PATH DIRECTORY

is_in_volume() { # DIRECTORY
  local each
  for each in "${USERS_MOUNTS[@]}"; do
    is_within "$1" "$each" || continue
    [ -n "$IS_COVERED" ] && is_within "$1" $CONFLUENTS && ! is_within "$each" $CONFLUENTS || return 0
  done
  return 1
}

has_covered_volume() { [ -n "$IS_COVERED" ] && is_in_volume $UNCOVERED; }

is_empty() { [ -z "$(find "$1" -mindepth 1 -maxdepth 1 ! -name lost+found 2> /dev/null)" ]; }

expect_to_write() { # DIRECTORY
  { mkdir -p "$1" 2> /dev/null && [ -w "$1" ]; } || refuse "user $(id -u) cannot write to the volume at $1. Run the" \
    "container as the volume's owner (Bitnami's is user: \"1001:0\"), or set KAFKA_LOG_DIRS"
}

# Prints the volumes that are mounted below the usual directories, or at a default that this node does not have.
# One that is mounted read-only is not meant for the data.
stray_volumes() {
  local each
  for each in "${READ_WRITE_MOUNTS[@]}"; do
    case $each in
      /tmp/kafka-logs | /tmp/kraft-combined-logs | /var/lib/kafka/* | "$BITNAMIS"/*)
        if [ -d "$each" ] && { has_data "$each" || is_empty "$each"; }; then echo "$each"; fi ;;
    esac
  done | sort -u
}

# Prints the directory that the user's mounts mean for the data, if any.
intended_dir() { # DEFAULT
  local strays
  if is_in_volume $BITNAMIS; then echo $BITNAMIS
  elif is_in_volume $CONFLUENTS || has_covered_volume; then echo $CONFLUENTS
  else
    strays=$(stray_volumes)
    [[ $strays != *$'\n'* ]] || refuse "volumes are mounted at each of ${strays//$'\n'/ }. Set KAFKA_LOG_DIRS to" \
      "those for the node's data"
    if [ -n "$strays" ]; then echo "$strays"
    elif is_for_bitnami && [ -w $BITNAMIS ] && [ ! -d "$1" ]; then echo $BITNAMIS; fi
  fi
}

# A volume that has been mounted at another level before has its data above or below the usual directory.
expect_no_data_nearby() {
  local meta
  meta=$(find /var/lib/kafka /bitnami -maxdepth 4 -name meta.properties 2> /dev/null | head -n 1)
  [ -z "$meta" ] || refuse "there is a node's data in ${meta%/*}. Mount the volume so that this directory is" \
    "$CONFLUENTS, or set KAFKA_LOG_DIRS"
}

# Sets KAFKA_LOG_DIRS to where the node's data is, or belongs. Without a volume of the user's, that is the image's own.
choose_log_dir() { # DEFAULT_OF_APACHES_IMAGE
  local each chosen found=()
  for each in "$1" $BITNAMIS $CONFLUENTS $UNCOVERED; do ! has_data "$each" || found+=("$each"); done
  [ ${#found[@]} -le 1 ] || refuse "there is a node's data in each of ${found[*]}. Set KAFKA_LOG_DIRS to the one to use"
  if [ ${#found[@]} = 1 ]; then chosen=${found[0]}
  elif [ -d "$1" ] && is_in_volume "$1"; then chosen=$1
  else chosen=$(intended_dir "$1"); fi
  chosen=${chosen:-$CONFLUENTS}
  [ "$chosen" = "$1" ] || has_data "$chosen" || expect_no_data_nearby
  expect_to_write "$chosen"
  export KAFKA_LOG_DIRS=$chosen
}

setting() { # NAME FILE: prints the value of a setting, whose name is given as it follows KAFKA_
  local plain=KAFKA_$1 of_bitnami=KAFKA_CFG_$1 key=${1,,}
  if is_given "$1"; then echo "${!plain:-${!of_bitnami}}"
  elif [ -r "$2" ]; then
    sed -En "s/^[[:space:]]*${key//_/\\.}[[:space:]]*[=:[:space:]][[:space:]]*//p" "$2" | tail -n 1 | tr -d '\r'
  fi
}

directories() { tr , '\n' <<< "$1" | sed -E 's/^ +| +$//g; /^$/d'; } # LIST

# Replaces the directories that the anonymous volume covers by their counterparts in the user's volume.
reach_covered_volume() { # FILE
  local name each dirs is_changed
  # The data may have been stored under another engine, or moved by an earlier start.
  has_covered_volume || { [ -d $UNCOVERED ] && is_empty $CONFLUENTS && is_in_volume $UNCOVERED; } || return 0
  for name in LOG_DIRS LOG_DIR METADATA_LOG_DIR; do
    dirs=() is_changed=
    while read -r each; do
      if is_within "$each" $CONFLUENTS && { ! is_in_volume "$each" || [ -d "$UNCOVERED${each#"$CONFLUENTS"}" ]; }; then
        rescue "$each" "$UNCOVERED${each#"$CONFLUENTS"}"
        each=$UNCOVERED${each#"$CONFLUENTS"} is_changed=yes
      fi
      dirs+=("$each")
    done < <(directories "$(setting $name "$1")")
    [ -n "$is_changed" ] || continue
    unset "KAFKA_CFG_$name"
    export "KAFKA_$name=$(IFS=,; echo "${dirs[*]}")"
  done
}

# Copies a node's data out of the anonymous volume. The copy gets its name only when it is complete, and nothing is
# deleted, so a crash at any step loses nothing.
rescue() { # COVERED_DIRECTORY COUNTERPART
  local from=${1%/} to=${2%/}
  expect_to_write "${to%/*}"
  if has_data "$from"; then
    is_empty "$to" || refuse "there is a node's data in $from, but $to is not empty. Empty the one that is not needed"
    note "copying the node's data from $from, which is an anonymous volume, to $to"
    { rm -rf "$to.part" && cp -Rp "$from" "$to.part" && sync -f "$to.part" && mv -T "$to.part" "$to" && sync -f "$to" \
      && mv "$from"/meta.properties{,.copied} && sync -f "$from"; } || {
      rm -rf "$to.part"
      refuse "the data in $from could not be copied to $to. Make room there, or mount the volume at $CONFLUENTS"
    }
  fi
  expect_to_write "$to"
  note "an anonymous volume covers $from, so the node keeps that data in $to"
}

# The user may have named a directory outside of the volume, or the data may have been there before the volume.
warn_of_data_without_volume() { # FILE
  local dirs each volume='' advice
  for each in $BITNAMIS $UNCOVERED $CONFLUENTS; do ! is_in_volume "$each" || volume=$each; done
  advice="${volume:+and not in the volume at $volume. To change that, stop it and move the data there}"
  dirs=$(setting LOG_DIRS "$1")
  [ -n "$dirs" ] || dirs=$(setting LOG_DIR "$1")
  while read -r each; do
    is_in_volume "$(realpath "$each" 2> /dev/null || echo "$each")" || note "the node keeps its data in $each," \
      "${advice:-which is in no volume of yours, and so ends with the container}"
  done < <(directories "${dirs:-/tmp/kafka-logs},$(setting METADATA_LOG_DIR "$1")")
}
