# The directory of a killed node without `fsync` whose topics have it: the coordinators' batches that demand a flush,
# `flushedTransactions`, an open transaction with offsets, and a queue's `progressEpoch`. It also has the files
# `moldau-address`, `moldau-restored` and `moldau-spare-…`, and a deleted topic whose replica is `DOUBTFUL`.
#
# Beside it lie Iceberg tables: `sales` in the mode `append`, `stock` in the mode `latest`, and `gaps`, which is stopped
# for the second time. Their topics have lost the records that the tables have, so no table can be built again. `sales`
# and `stock` have newer records too, which a later release must add.

# The files of a table name each other by their absolute paths, so the tables are only ever opened here.
LAKE=/tmp/moldau-recorded-tables

store() { # DIRECTORY
  start_node "$1" moldau.http.listeners= group.initial.rebalance.delay.ms=0 \
    {offsets.topic,transaction.state.log,share.coordinator.state.topic}.num.partitions"=1" \
    share.coordinator.state.topic.{replication.factor,min.isr}"=1" moldau.topic.undelete.{hours=24,min.free.percent=0}
  mkdir "$1/lake"
  with_lake "$1" store_tables
  store_doubt_and_restore "$1"
  store_flushed_state "$1"
  store_spare_files "$1"
  stop_node KILL
}

with_lake() ( # DIRECTORY COMMAND
  exec 8> "$LAKE.lock" && flock 8 && rm -rf "$LAKE" && mv "$1/lake" "$LAKE" || exit
  home=$1
  trap 'mv "$LAKE" "$home/lake"' EXIT
  "$2"
)

# These need the launcher, which adds the jars of Iceberg.
table() { timeout 180 ./moldau table "$@" --to "$LAKE" -b "$ADDRESS"; }

catch_up() { table run "$@" --schema "$RECIPE/sale.avsc" --until-caught-up; } # TOPIC... [OPTION...]

sell() { # TOPIC ID:TOTAL..., where an empty total is a tombstone
  local each
  for each in "${@:2}"; do
    printf '%s ' "${each%:*}"
    [ -z "${each#*:}" ] || printf '{"id":%s,"total":%s,"tags":["t%s"],"extra":{"a":1}}' "${each%:*}" "${each#*:}" \
      "${each%:*}"
    echo
  done | moldau produce "$1" -f '%k %v\n' -Z
}

store_tables() {
  moldau topic create sales stock gaps -c retention.ms=-1
  sell sales 1:1.5 2:20 3:'"no number"' 2:
  sell stock 1:1.5 2:20 3:30 4:40 2:21 4:
  sell gaps 1:1
  catch_up sales gaps
  catch_up stock --mode latest
  moldau topic trim sales --before 4 --yes
  moldau topic trim stock --before 6 --yes
  sell sales 5:50
  sell stock 1:2.5 3: 5:50
  leave_gap 3
  table resume gaps
  catch_up gaps
  leave_gap 6
}

leave_gap() { # END
  sell gaps 7:7 8:8 9:9
  moldau topic trim gaps --before "$1" --yes
  catch_up gaps 2>&1 | grep 'deleted before the table had them' || [ "${PIPESTATUS[1]}" = 0 ]
}

# The log of a deleted topic loses its newest segment while the node is down.
store_doubt_and_restore() { # DIRECTORY
  local key
  moldau topic create doubted -c segment.bytes=1048576
  for key in kept lost; do printf '%0600000d\n' 0 | moldau produce doubted -k $key -z none; done
  await 'the first segment is sealed' compgen -G "$1/data/doubted-0/moldau-seal-*"
  moldau topic delete doubted --yes
  await 'the replica is flushed' grep -qa FLUSHED "$1"/data/__cluster_metadata-0/*.log
  stop_node TERM
  rm "$1"/data/doubted-0.*/00000000000000000001.*
  ./moldau server restore -c "$1/server.properties" --in-place --once rehearsal
  start_node "$1"
  await 'the doubt is stored' grep -qa DOUBTFUL "$1"/data/__cluster_metadata-0/*.log
}

# The bytes are the tag 10001. Only 1.0.0 itself writes it for transactions too.
store_flushed_state() { # DIRECTORY
  moldau topic create orders payments jobs -c moldau.durability=fsync -c retention.ms=-1
  seq 10 | moldau produce orders
  moldau consume orders -g reader --from-beginning -n 4
  kafka configs --alter --group workers --add-config share.auto.offset.reset=earliest
  seq 3 | moldau produce jobs
  moldau consume jobs --share workers -n 3
  seq 4 6 | moldau produce jobs
  timeout 180 ./moldau run "$RECIPE/Payer.java" "$ADDRESS"
  grep -qaP '\x91\x4e' "$1"/data/__share_group_state-0/*.log
}

# A segment that is nearly full has the files of its next roll.
store_spare_files() { # DIRECTORY
  moldau topic create rolling -c segment.bytes=1048576 -c retention.ms=-1
  seq -f '%0999g' 1500 | moldau produce rolling -z none
  await 'there are spare files' compgen -G "$1/data/rolling-0/moldau-spare-*"
}

read_tables() {
  catch_up sales stock >&2 || echo 'a table does not go on'
  table status -o json | grep -oE '"(table|cause)":"[A-Za-z_]*"' | paste -sd' '
  run_program "$RECIPE/TableRows.java" "$LAKE"/{sales,stock,gaps} | grep -E '^(sales|stock|gaps) '
}

read_back() { # DIRECTORY
  local group
  moldau topic undelete doubted >&2
  echo "doubted: $(records doubted -f '%k\n' | xargs)"
  echo "committed payments: $(records payments --committed | xargs)"
  echo "all payments: $(records payments -X isolation.level=read_uncommitted | xargs)"
  kafka transactions list | awk 'NR > 1 { print $1, $NF }'
  for group in reader payer; do offsets_of consumer-groups $group; done
  offsets_of share-groups workers
  echo "rolling $(records rolling -f '%o %v\n' | digest)"
  with_lake "$1" read_tables
}
