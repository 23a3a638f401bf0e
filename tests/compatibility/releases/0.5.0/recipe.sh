# The directory of a killed node with flushed topics and an aborted transaction, and an encrypted backup with its keys.

store() { # DIRECTORY
  start_node "$1" moldau.http.listeners= {offsets.topic,transaction.state.log}.num.partitions=3 moldau.durability=fsync \
    offsets.retention.minutes=5256000
  moldau topic create ledger -p 3 -c retention.ms=-1
  produce_numbers ledger 1 900
  timeout 300 ./moldau run "$RECIPE/AbortAndCommit.java" "$ADDRESS"
  moldau consume ledger -g auditor --from-beginning -n 200 > /dev/null
  openssl genpkey -algorithm RSA -out "$1/private.pem" 2> /dev/null
  openssl pkey -in "$1/private.pem" -pubout -out "$1/public.pem"
  mkdir "$1/backup"
  moldau backup "$1/backup" --store-config "$(key_settings "$1")"
  produce_numbers ledger 901 1000
  stop_node KILL
}

key_settings() { # DIRECTORY: prints the name of a file with the settings for the key pair in this directory
  printf 'encryption.%s\n' enabled=true key.pair.id=k1 key.pairs=k1 "key.pairs.k1.public.key.file=$1/public.pem" \
    "key.pairs.k1.private.key.file=$1/private.pem" > "$SCRATCH/keys.properties"
  echo "$SCRATCH/keys.properties"
}

read_back() { # DIRECTORY
  local topic
  moldau restore "$1/backup" --store-config "$(key_settings "$1")" --topics ledger --as restored --skip-existing >&2
  for topic in ledger restored; do
    echo "$topic $(records $topic -o csv --columns _partition,_offset,_key | tail -n +2 | digest)"
    echo "$topic $(records $topic -f '%p %o %v\n' | grep -v aborted | digest)"
  done
  offsets_of consumer-groups auditor | awk '$2 == "ledger" { sum += $4 } END { print "auditor", sum }'
}
