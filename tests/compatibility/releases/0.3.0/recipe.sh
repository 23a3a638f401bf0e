# A tiered topic, schemas, a queue that is partly done, a Streams group, settings of a group, and a quota.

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
