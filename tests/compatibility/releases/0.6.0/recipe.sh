# The directory of a killed node with seals, a purge mark, a leader's pin, restored producers, a queue with a backoff and a
# delayed job, a replay's journal, a parallel consumer's commit, a promoted registry, a paused mirror and a fenced topic.
# Its audit log lies beside it, and so does a backup of a second node, whose queue can thus only come from the backup.

FILES=$(cd -P "$(dirname "${BASH_SOURCE[0]}")" && pwd)
export SHOP_PASSWORD=throwaway

store() { # DIRECTORY
  local other small=(moldau.http.listeners= {offsets.topic,transaction.state.log}.num.partitions=1
    share.coordinator.state.topic.{num.partitions,replication.factor,min.isr}"=1" offsets.retention.minutes=5256000
    group.initial.rebalance.delay.ms=0 log.cleaner.backoff.ms=500)
  start_node "$SCRATCH/other" "${small[@]}"
  other=$ADDRESS
  start_node "$1" "${small[@]}" authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer \
    super.users=User:ANONYMOUS "moldau.audit.dir=$1/audit" moldau.audit.file.bytes=16384 moldau.audit.files=2
  store_mirrors
  store_applications "$1"
  moldau replay dlq.jobs --yes
  moldau consume ledger -g auditor --from-beginning --committed --exit > /dev/null
  moldau backup "$SCRATCH/ledger" --topics ledger --allow-unencrypted
  moldau restore "$SCRATCH/ledger" --topics ledger --as restored -c segment.ms=1000
  on_other moldau backup "$1/backup" --allow-unencrypted
  # This rolls the segments, which writes the snapshots of the restored producers.
  produce_numbers restored 1 10
  store_pin "$1"
  produce_numbers ledger 1 10
  stop_node KILL
  sed -i '/^moldau.audit/d' "$1/settings"
  audited_changes "$1" > "$1/audited"
}

on_other() { ADDRESS=$other "$@"; }

has_50_records() { [ "$(records "$1" -f '%o\n' 2> /dev/null | wc -l)" = 50 ]; }

store_mirrors() {
  on_other moldau topic create copied promoted tasks -c retention.ms=-1
  moldau topic create moved -c retention.ms=-1
  echo '{"type":"record","name":"Count","fields":[{"name":"n","type":"long"}]}' > "$SCRATCH/count.avsc"
  on_other moldau schema add promoted-value "$SCRATCH/count.avsc"
  seq -f '{"n":%g}' 50 | on_other moldau produce promoted --encode
  seq 50 | on_other moldau produce copied
  seq 50 | moldau produce moved
  moldau mirror create promoted --from "$other" --topics 'promoted|_schemas' --copy none
  await 'promoted is copied' has_50_records promoted
  moldau mirror promote promoted --still 1s --timeout 2m
  moldau mirror create copied --from "$other" --topics copied --copy none
  await 'copied is copied' has_50_records copied
  moldau mirror pause copied
  on_other moldau mirror create moved --from "$ADDRESS" --topics moved --copy none
  await 'moved is copied' on_other has_50_records moved
  on_other moldau mirror promote moved --still 1s --timeout 2m --fence-source --accept-left-out
}

store_applications() { # DIRECTORY
  local topic
  moldau apply "$FILES/cluster.yaml"
  for topic in ledger profiles; do moldau topic alter $topic -c segment.ms=1000; done
  on_other kafka configs --alter --group packers \
    --add-config share.auto.offset.reset=earliest,moldau.share.not.before.header=at,moldau.share.retry.backoff.ms=600000
  produce_jobs jobs
  on_other produce_jobs tasks
  for topic in parcels profiles; do produce_numbers $topic 1 30; done
  seq -f '%g ' 10 | moldau produce profiles -f '%k %v\n' -Z
  timeout 300 ./moldau run "$FILES/Applications.java" store "$ADDRESS" "$other"
  await 'the tombstones are purged' rolls_and_has_purged "$1"
  for topic in ledger profiles; do moldau topic alter $topic --unset segment.ms; done
}

produce_jobs() { # TOPIC
  seq 20 | sed 's/.*/& &/' | moldau produce "$1" -f '%k %v\n' -H trace=a
  echo later | moldau produce "$1" -H at=2036-06-01T00:00:00Z
}

rolls_and_has_purged() { # DIRECTORY
  echo last | moldau produce profiles -k 30 && compgen -G "$1/data/profiles-0/moldau-purged-[1-9]*"
}

# Only a topic with three replicas is pinned, so two brokers come and go.
store_pin() { # DIRECTORY
  local id guests=()
  for id in 2 3; do
    {
      grep -vE '^(advertised|moldau.audit)' "$1/server.properties"
      printf '%s\n' process.roles=broker node.id=$id "listeners=PLAINTEXT://127.0.0.1:$(free_port)" "log.dirs=$SCRATCH/$id"
    } > "$SCRATCH/$id.properties"
    CLUSTER_ID=$(sed -n 's/^cluster.id=//p' "$1/data/meta.properties") \
      ./moldau server start -c "$SCRATCH/$id.properties" --format > "$SCRATCH/$id.log" 2>&1 &
    guests+=($!)
    await "broker $id has started" grep -qsE 'ready in|Server started' "$SCRATCH/$id.log"
  done
  kafka topics --create --topic pinned --replica-assignment 1:2:3 --config retention.ms=-1
  seq 10 | moldau produce pinned --acks 1
  echo '{"version":1,"partitions":[{"topic":"pinned","partition":0,"replicas":[1]}]}' > "$SCRATCH/plan.json"
  kafka reassign-partitions --execute --reassignment-json-file "$SCRATCH/plan.json"
  kill "${guests[@]}"
  wait "${guests[@]}" || true
  for id in 2 3; do bin/kafka-cluster.sh unregister --bootstrap-server "$ADDRESS" --id $id; done
}

audited_changes() { ./moldau audit --dir "$1/audit" --changes -o json; } # DIRECTORY

read_back() { # DIRECTORY
  local topic group topics=(ledger restored copied promoted moved jobs dlq.jobs tasks pinned)
  moldau restore "$1/backup" --topics tasks --skip-existing >&2
  moldau replay dlq.jobs --yes >&2
  echo "a second replay ends with $?"
  moldau consume "${topics[@]}" --from-beginning --exit --committed --decode -f '%t %p %o %k %v\n' > "$SCRATCH/all"
  for topic in "${topics[@]}"; do echo "$topic $(grep -a "^$topic " "$SCRATCH/all" | digest)"; done
  echo "profiles $(records profiles -f '%k %v\n' | last_value_of_each_key | digest)"
  for topic in copied moved; do echo x | moldau produce $topic >&2 || echo "$topic refuses writes"; done
  for group in workers packers; do offsets_of share-groups $group; done
  kafka configs --describe --group packers | grep -oE '^ *(moldau\.)?share\.[a-z.]*=[a-z0-9]*' | tr -d ' ' | sort -u
  offsets_of consumer-groups auditor
  echo "apply: $(moldau apply "$FILES/cluster.yaml" --dry-run)"
  echo '"long"' > "$SCRATCH/long.avsc"
  moldau schema add :.new:count "$SCRATCH/long.avsc" | grep -qE '[0-9]{7}' && echo "a new context skips the source's schema ids"
  [ -s "$1/audited" ] && audited_changes "$1" | cmp - "$1/audited" && echo 'the audit log is the same'
  timeout 300 ./moldau run "$FILES/Applications.java" read "$ADDRESS" | grep '^unfinished '
}
