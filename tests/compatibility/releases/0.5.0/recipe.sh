# The directory of a killed node with flushed topics and an aborted transaction, and an encrypted backup with its keys.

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
