# The directory of a node that was killed during a compaction. It also has a corrupt batch that recovery has set aside, a
# delayed job whose queue has never had a worker, and records of the registry's converter. Beside it lies the state of a
# Streams application, with a restored store of large values and an outdated global store.

# The script `downgrade` runs this with the current build.
store() { # DIRECTORY
  HTTP=http://127.0.0.1:$(free_port)
  start_node "$1" "moldau.http.listeners=$HTTP" offsets.topic.num.partitions=1 offsets.retention.minutes=5256000 \
    share.coordinator.state.topic.{num.partitions,replication.factor,min.isr}"=1" group.initial.rebalance.delay.ms=0 \
    log.retention.ms=-1 log.cleaner.backoff.ms=500 log.cleaner.io.max.bytes.per.second=500000
  moldau topic create damaged documents prices rows
  moldau topic create profiles -c segment.bytes=1048576
  moldau apply "$RECIPE/cluster.yaml"
  echo later | moldau produce mail.jobs -H at=2036-06-01T00:00:00Z
  run_program "$RECIPE/Rows.java" "$HTTP" | moldau produce rows -f '%k{hex} %v{hex}\n'
  store_streams "$1"
  large_records 600 250 | moldau produce profiles -f '%k %v\n' -z none
  store_corruption "$1"
  moldau topic alter profiles -c cleanup.policy=compact
  await 'the compaction is under way' compgen -G "$1/data/profiles-0/moldau-compacting-*"
  stop_node KILL
  compgen -G "$1/data/profiles-0/moldau-compacting-*"
  sed -i '/^log.cleaner.io/d; s/^\(moldau.http.listeners=\).*/\1/' "$1/settings"
}

large_records() { # COUNT KEYS
  local number
  for number in $(seq "$1"); do printf '%d %09000d\n' $((number % $2)) "$number"; done
}

store_streams() { # DIRECTORY
  large_records 40 40 | moldau produce documents -f '%k %v\n'
  produce_numbers prices 1 6
  run_program "$RECIPE/Catalog.java" "$ADDRESS" "$SCRATCH/first-run"
  # Only a restoration writes LZ4 blocks.
  run_program "$RECIPE/Catalog.java" "$ADDRESS" "$1/streams"
  grep -qa LZ4 "$1"/streams/catalog/*/rocksdb/documents/*.sst
  # The application would leave this empty file if it fell behind the topic's start while it runs.
  moldau topic trim prices --before 3 --yes
  touch "$1/streams/catalog/global/moldau-outdated"
}

store_corruption() { # DIRECTORY
  local word
  for word in first spoiled third; do echo $word | moldau produce damaged -z none; done
  # The clean stop flushes the log, and the kill makes the next start read it.
  stop_node TERM
  start_node "$1"
  echo last | moldau produce damaged
  stop_node KILL
  sed -i s/spoiled/SPOILED/ "$1"/data/damaged-0/*.log
  start_node "$1"
  await 'the corrupt batch is set aside' compgen -G "$1/data/damaged-0/*.log.corrupt"
  await 'the loss is noted' grep -qs records-lost "$1/data/moldau.warnings"
}

read_back() { # DIRECTORY
  local part
  moldau consume damaged mail.jobs rows --from-beginning --exit --decode -f '%t %o %k %v\n' | sort
  echo "profiles $(records profiles -f '%k %v\n' | last_value_of_each_key | digest)"
  for part in key value; do echo "rows-$part $(moldau schema get rows-$part | tr -d ' \n' | digest)"; done
  echo "apply: $(moldau apply "$RECIPE/cluster.yaml" --prune --dry-run)"
  grep -qa SPOILED "$1"/data/damaged-0/*.log.corrupt && echo 'the corrupt bytes are kept'
  run_program "$RECIPE/Catalog.java" "$ADDRESS" "$1/streams" | grep '^store '
}
