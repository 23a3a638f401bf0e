# Plain, compressed, compacted and empty topics, committed offsets, and settings of topics and of the broker.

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
