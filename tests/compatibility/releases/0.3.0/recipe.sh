# A tiered topic, schemas, a queue that is partly done, a Streams group, settings of a group, and a quota.

store() { # DIRECTORY
  local topic total='{"name":"total","type":"long"}' country='{"name":"country","type":"string","default":"DE"}'
  mkdir "$1/tier"
  start_node "$1" moldau.http.listeners= offsets.topic.num.partitions=3 remote.log.storage.system.enable=true \
    share.coordinator.state.topic.{num.partitions=3,replication.factor=1,min.isr=1} \
    rlmm.config.remote.log.metadata.topic.{num.partitions=3,replication.factor=1} remote.log.manager.task.interval.ms=500 \
    log.retention.check.interval.ms=500 log.initial.task.delay.ms=100 log.segment.delete.delay.ms=0
  moldau topic create tiered -c remote.storage.enable=true -c retention.ms=-1 -c local.retention.ms=1000 -c segment.bytes=1048576
  seq -f '%0100g' 30000 | moldau produce tiered
  for topic in avro proto jobs; do moldau topic create $topic; done
  produce_with_schema avro avsc '{"type":"record","name":"Order","fields":['"$total"']}' '{"total":120}'
  produce_with_schema avro avsc '{"type":"record","name":"Order","fields":['"$total,$country"']}' '{"total":7,"country":"CZ"}'
  produce_with_schema proto proto 'syntax = "proto3"; message Visit { string page = 1; int32 seconds = 2; }' \
    '{"page":"/home","seconds":3}'
  kafka configs --alter --entity-type groups --entity-name workers \
    --add-config share.auto.offset.reset=earliest,share.delivery.count.limit=7
  kafka configs --alter --entity-type clients --entity-name loud --add-config producer_byte_rate=1048576
  seq 100 | moldau produce jobs
  timeout 300 ./moldau run "$RECIPE/WorkerAndTally.java" "$ADDRESS" "$SCRATCH/state"
  await 'the first segment is only in remote storage' test ! -e "$1/data/tiered-0/00000000000000000000.log"
  stop_node TERM
}

produce_with_schema() { # TOPIC EXTENSION SCHEMA VALUE
  echo "$3" > "$SCRATCH/schema.$2"
  moldau schema add "$1-value" "$SCRATCH/schema.$2"
  echo "$4" | moldau produce "$1" --encode
}

read_back() {
  local topic
  echo "tiered $(records tiered -f '%p %o %v\n' | digest)"
  for topic in avro proto; do echo "$topic $(records $topic --decode | tr -d ' \n')"; done
  offsets_of share-groups workers
  kafka configs --describe --entity-type groups --entity-name workers | grep -oE '^ *(moldau\.)?share\.[a-z.]*=[a-z0-9]*' \
    | tr -d ' ' | sort -u
  kafka configs --describe --entity-type clients --entity-name loud | grep -o 'producer_byte_rate=[0-9.E]*'
  kafka streams-groups --describe --group tally | awk '$1 == "tally" { print $1, $2, $3, $NF }' | sort
}
