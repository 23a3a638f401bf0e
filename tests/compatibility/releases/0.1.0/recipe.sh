# Plain, compressed, compacted and empty topics, committed offsets, and settings of topics and of the broker.

store() { # DIRECTORY
  start_node "$1" log.segment.bytes=1048576 log.cleaner.backoff.ms=100
  kafka topics --create --topic plain --partitions 3
  kafka topics --create --topic packed --config compression.type=zstd
  kafka topics --create --topic latest --config cleanup.policy=compact
  kafka topics --create --topic short --partitions 2 --config retention.bytes=123456789 --config retention.ms=315360000000
  produce_numbers plain 1 3000
  produce_numbers packed 1 1000
  seq 30000 | awk '{ printf "%d %0100d\n", $1 % 50, $1 }' | moldau produce latest -f '%k %v\n'
  await 'the topic is compacted' is_compacted
  kafka consumer-groups --group readers --reset-offsets --topic plain --to-offset 500 --execute
  moldau consume packed -g newer --from-beginning -n 300 > /dev/null
  kafka configs --alter --entity-type brokers --entity-name 1 --add-config log.cleaner.threads=2
  stop_node TERM
}

is_compacted() { (($(records latest | wc -l) < 30000)); }

read_back() {
  local topic
  for topic in plain packed short; do
    echo "$(kafka get-offsets --topic $topic | sort | xargs) $(records $topic -f '%p %o %k %v\n' | digest)"
  done
  echo "latest $(records latest -f '%k %v\n' | last_value_of_each_key | digest)"
  offsets_of consumer-groups readers
  offsets_of consumer-groups newer
  kafka configs --describe --entity-type topics --entity-name short | grep -oE 'retention.[a-z]*=[0-9]+' | sort -u
  kafka configs --describe --entity-type brokers --entity-name 1 | grep -o 'log.cleaner.threads=[0-9]*' | sort -u
}
