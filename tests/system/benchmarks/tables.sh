#!/usr/bin/env bash
# Writes a backlog of Avro records to Iceberg tables in a directory, and prints what that costs. The parts are:
#   sink     `moldau table` and Iceberg's sink for Kafka Connect take turns on the same backlog
#   memory   `moldau table` writes that backlog, and one of ten times its size
#   updates  many commits apply scattered updates to `latest` tables of both sizes
# Needs Linux, GNU time, curl, jq, 10 GB of disk, and for `sink` what install_iceberg in .ci/install.sh downloads.
#
#   [RECORDS=2500000] [RUNS=3] [COMMITS=30] [PORT=19710] tests/system/benchmarks/tables.sh PART...
set -euo pipefail
[[ "$* " =~ ^((sink|memory|updates)\ )+$ ]] || { echo "usage: $0 sink|memory|updates..." >&2; exit 2; }
# The small backlog fills more than one round, so the writer already needs all the memory that a round takes.
declare -A records=([small]=${RECORDS:-2500000})
records[large]=$((10 * records[small]))
updated_keys=100000 update_commits=${COMMITS:-30} runs=${RUNS:-3} port=${PORT:-19710} ticks=$(getconf CLK_TCK)
# shellcheck source=tests/system/benchmarks/lone-node.sh
. "$(dirname "$0")/lone-node.sh" "$port"
downloads=$root/tests/system/target/connect
writer=
trap 'stop_writer; kill "$node"; wait "$node" || true; rm -rf "$work"' EXIT

stop_writer() {
  [ -z "$writer" ] || { kill "$writer" && kill -CONT "$writer" && wait "$writer"; } || true
  writer=
}

# The first schema of a new cluster has the id 1.
produce() { "$moldau" run "$root/tests/system/benchmarks/TableLoad.java" "$MOLDAU_BROKERS" "$1" 1 "$2" "$3"; }

fill() { # TOPIC
  [ ! -e "$1.filled" ] || return 0
  "$moldau" topic create "$1" -p 6 > /dev/null
  "$moldau" schema add "$1-value" "$root/tests/system/benchmarks/orders.avsc" > /dev/null
  produce "$1" "${records[$1]}" 1
  touch "$1.filled"
}

calculate() { awk "BEGIN { printf \"%.1f\", $1 }"; }
cpu_seconds() { awk -v ticks="$ticks" '{ print ($14 + $15) / ticks }' "/proc/$1/stat"; }
peak_mb() { awk '/^VmHWM/ { print int($2 / 1024) }' "/proc/$1/status"; }

# Prints a figure from the summary of a table's current snapshot, or 0.
summary() { # TABLE FIGURE
  local version
  version=$(cat "lake/$1/metadata/version-hint.text" 2> /dev/null) || { echo 0; return; }
  jq -r --arg figure "$2" '."current-snapshot-id" as $id
    | [.snapshots[] | select(."snapshot-id" == $id).summary[$figure]][0] // 0' "lake/$1/metadata/v$version.metadata.json"
}

await() { # COMMAND...
  local deadline=$((SECONDS + 1800))
  until "$@"; do
    if ! kill -0 "$writer" || ((SECONDS > deadline)); then cat writer.out; echo "gave up on: $*"; exit 1; fi >&2
    sleep 0.2
  done
}

has_rows() { [ "$(summary "$1" total-records)" = "${records[$1]}" ]; }

report() { # WHO TOPIC CPU_SECONDS PEAK_MB
  echo "measured: $1, ${records[$2]} rows: CPU $3 s, $(calculate "$3 * 1e6 / ${records[$2]}") µs a row," \
    "peak memory $4 MB, table $(($(summary "$2" total-files-size) / 1000000)) MB"
  rm -rf lake
}

# All of the process counts, also its start.
append() { # TOPIC
  local user system peak_kb
  /usr/bin/time -o usage -f '%U %S %M' "$moldau" table run "$1" --to lake --until-caught-up > writer.out
  has_rows "$1" || { cat writer.out >&2; exit 1; }
  read -r user system peak_kb < usage
  report 'moldau table' "$1" "$(calculate "$user + $system")" $((peak_kb / 1024))
}

# Neither the worker's start counts, nor what it would have used in the same time without records. The sink has one
# task, as we have one thread, and writes no checksum files beside its data files.
connector() { # NAME HEAP
  local rest=127.0.0.1:$((port + 2)) worker before began spent took idle peak
  "$moldau" topic create "control-$1" > /dev/null
  KAFKA_HEAP_OPTS=-Xmx$2 MOLDAU_CONNECT_LIB=$downloads/worker "$moldau" connect --port "${rest#*:}" \
    --set plugin.discovery=service_load > writer.out 2>&1 &
  writer=$!
  await grep -q 'The worker is ready' writer.out
  worker=$(pgrep -P "$writer" -x java)
  before=$(cpu_seconds "$worker") began=$SECONDS
  curl -fsS -o /dev/null -X PUT -H 'Content-Type: application/json' "$rest/connectors/$1/config" -d @- << END
{"connector.class": "org.apache.iceberg.connect.IcebergSinkConnector", "topics": "small", "tasks.max": 1,
 "key.converter": "org.apache.kafka.connect.converters.ByteArrayConverter",
 "value.converter": "moldau.registry.connect.RegistryConverter", "consumer.override.max.poll.records": 2000,
 "iceberg.tables": "small", "iceberg.tables.auto-create-enabled": true,
 "iceberg.control.topic": "control-$1", "iceberg.control.commit.interval-ms": 20000,
 "iceberg.catalog.type": "hadoop", "iceberg.catalog.warehouse": "$work/lake",
 "iceberg.hadoop.fs.file.impl": "org.apache.hadoop.fs.RawLocalFileSystem"}
END
  await has_rows small
  spent=$(cpu_seconds "$worker") took=$((SECONDS - began)) peak=$(peak_mb "$worker")
  # The compiler may still be at work after the commit, which is no idling.
  sleep 5
  idle=$(cpu_seconds "$worker")
  sleep 5
  idle=$(calculate "($(cpu_seconds "$worker") - $idle) * $took / 5")
  curl -fsS -X DELETE "$rest/connectors/$1"
  stop_writer
  report "the sink with a heap of $2 (without $before s for its start and $idle s for idling)" small \
    "$(calculate "$spent - $before - $idle")" "$peak"
}

sink() {
  local run
  fill small
  mkdir -p moldau-connect/plugins
  ln -sfn "$downloads/iceberg" moldau-connect/plugins/iceberg
  for ((run = 1; run <= runs; run++)); do
    append small
    # These are the worker's default heap, and ours.
    connector "roomy-$run" 2g
    connector "tight-$run" 256m
  done
}

memory() {
  local topic
  for topic in small large; do
    fill "$topic"
    append "$topic"
  done
}

has_read() { grep -q "from $1 records 0 errors; caught up" < <(tr -d , < writer.out); }

# The writer is paused while the updates are produced, so that one round gets them all. Its merges count too.
update() { # TOPIC
  local size before commit
  size=$(summary "$1" total-files-size) before=$(cpu_seconds "$writer")
  for ((commit = 1; commit <= update_commits; commit++)); do
    kill -STOP "$writer"
    produce "$1" "$updated_keys" $((records[$1] / updated_keys))
    kill -CONT "$writer"
    await has_read $((records[$1] + commit * updated_keys))
    await is_idle
  done
  echo "measured: $update_commits commits of $updated_keys updates in a table of $((size / 1000000)) MB:" \
    "CPU $(calculate "($(cpu_seconds "$writer") - $before) / $update_commits") s each," \
    "$(grep -c merged writer.out || true) merges, peak memory $(peak_mb "$writer") MB"
  grep 'rows from' writer.out | tail -1 | tr -d , | grep -q ": ${records[$1]} rows" || { cat writer.out >&2; exit 1; }
}

is_idle() {
  local before
  before=$(cpu_seconds "$writer")
  sleep 0.5
  awk "BEGIN { exit ($(cpu_seconds "$writer") - $before > 0.1) }"
}

updates() {
  local topic
  for topic in small large; do
    fill "$topic"
    : > writer.out
    "$moldau" table run "$topic" --to lake --mode latest --interval 2s > writer.out 2>&1 &
    writer=$!
    await has_read "${records[$topic]}"
    await is_idle
    echo "measured: a latest table is built from ${records[$topic]} records: CPU $(cpu_seconds "$writer") s"
    update "$topic"
    stop_writer
    rm -rf lake
  done
}

# The first query of an installation unpacks DuckDB.
"$moldau" sql 'select 1' > /dev/null
# The updates come last, because they lengthen the topics.
for part in sink memory updates; do
  [[ " $* " != *" $part "* ]] || "$part"
done
